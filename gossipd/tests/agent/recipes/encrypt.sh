# Needs: curl

# Each host has a directory with its own key file.
mkdir n1 n2 n3
at() { (cd "$1"; "${@:2}"); }
at n1 recipe 'keys new > gossipd.keys'
cp -p n1/gossipd.keys n2
cp -p n1/gossipd.keys old.keys
for n in 1 2; do agent $n "$seeds" --keys n$n/gossipd.keys; done
on n1 wait member n2
on n2 wait member n1

at n1 recipe 'keys new > new.key'
cp -p n1/new.key n2
cp n1/new.key wanted.keys
for n in 1 2; do at n$n recipe 'cat new.key gossipd.keys'; done
for n in 1 2; do
    log_in n$n
    # The second row is the old entry.
    old_is_unused() { recipe 'keys status' | tee status.out | sed -n 3p | grep -q 'nobody$'; }
    eventually old_is_unused
done
for n in 1 2; do
    at n$n recipe 'cat new.key >'
    cmp wanted.keys n$n/gossipd.keys
    [[ $(stat -c %a n$n/gossipd.keys) == 600 ]]
    prints '"rejected":(0|\{\})' curl -s --unix-socket n$n.sock http://localhost/v1/counters
done

# A running node takes 20 s to drop the old key, so a new one shows what the file now admits.
agent 3 "$seeds" --keys n1/gossipd.keys
on n3 wait member n2
agent 4 --seeds 10.0.0.3:7001 --keys old.keys
eventually prints 'rejected_total\{reason="key"\} [1-9]' \
    curl -s --unix-socket n3.sock http://localhost/metrics
