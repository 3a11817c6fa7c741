# Usage: harness.sh SCRIPT GOSSIPD, in new namespaces, and in a directory with `page` and `blocks`.
# Sets up a private host, and runs the script of one page on it.
set -eEu
((PPID == 1)) || { echo "this mounts over /etc: only recipes/mod.rs may run it" >&2; exit 2; }
PATH=/run/bin:$PATH:/usr/sbin:/sbin

# The checkout may be below /run or /var/lib, so take its files before those are hidden.
mkdir run
mount -n -t tmpfs tmpfs run
mkdir run/{bin,etc,gossipd,work}
cp -r page blocks "$1" run
touch run/bin/gossipd
mount -n --bind "$2" run/bin/gossipd
mount -n --rbind run /run
cp /etc/{group,passwd} /run/etc
[[ ! -d /etc/alternatives ]] || mount --bind -o X-mount.mkdir {,/run}/etc/alternatives
mount --rbind /run/etc /etc
mount -t tmpfs tmpfs /var/lib
cd /run/work

# All addresses 10.0.0.x are this host's.
ip link set lo up
ip address add 10.0.0.1/24 dev lo
echo 'hosts: files' > /etc/nsswitch.conf
printf '%s\n' '127.0.0.1 localhost' '10.0.0.2 members.shop' '10.0.0.9 db1 db2 db3' > /etc/hosts

# On a busy machine, shorter leases would cause evictions.
export GOSSIP_LEASE_LENGTH=3s

trap 'echo "failed at ${BASH_SOURCE[0]##*/}:$LINENO: $BASH_COMMAND" >&2' ERR
trap 'echo "timed out in: ${awaited:-$BASH_COMMAND}" >&2; exit 1' TERM
trap '(($? == 0)) || tail -v -n 12 /run/work/*.{log,out} >&2' EXIT

# Prints the path of the one block that contains a text.
block() {
    local found
    found=$(grep -lF -- "$1" /run/blocks/*)
    [[ -f $found ]] || { echo "not exactly one block contains: $1" >&2; return 1; }
    echo "$found" | tee -a /run/used
}

# Runs that block in this shell.
recipe() {
    local path
    path=$(block "$1") || exit
    . "$path"
}

# Runs a command that the page has in a sentence or a table.
inline() {
    grep -qF -- "\`$1\`" /run/page || { echo "the page lacks: $1" >&2; exit 1; }
    eval "$1"
}

# Repeats a command until it succeeds.
eventually() {
    awaited=$*
    until "$@"; do sleep 0.2; done
    awaited=
}

# prints PATTERN COMMAND...: whether a line of the command's output matches.
prints() { "${@:2}" 2>&1 | tee last.out | grep -E -- "$1" > /dev/null; }

# on NAME ARGUMENTS...: asks the agent of another host.
on() { gossipd --socket "$1.sock" "${@:2}"; }

# agent N OPTIONS...: starts the agent nN of another host, and sets pid[N].
agent() {
    gossipd --socket "n$1.sock" run --cluster orders --name "n$1" --bind "10.0.0.$1:7001" \
        --keys /etc/gossipd.keys "${@:2}" 2>> "n$1.log" &
    pid[$1]=$!
}
seeds=--seeds=10.0.0.1:7001,10.0.0.2:7001,10.0.0.3:7001
(umask 077; gossipd keys new > /etc/gossipd.keys)

# Makes an agent the one that commands ask by default.
log_in() { ln -sf "$PWD/$1.sock" /run/gossipd/api.sock; }

# token OPTIONS...: takes a lease, and prints its fencing token.
token() { gossipd "$@" lease hold job --again -- printenv GOSSIP_TOKEN | tail -n 1; }

# start_etcd URL OPTIONS...: starts an etcd, which is no job of this shell.
start_etcd() {
    local data
    data=$(mktemp -d etcd.XXX)
    (etcd --data-dir "$data" --listen-client-urls "$1" --advertise-client-urls "$1" \
        --listen-peer-urls "unix://$data:0" --heartbeat-interval 20 --election-timeout 100 \
        --bcrypt-cost 4 "${@:2}" 2> "$data.log" &)
    eventually grep -qs 'ready to serve client requests' "$data.log"
}

# The application of the pages, which is healthy while the file `health` exists.
cat > /run/bin/my-server <<'END'
#!/usr/bin/env perl
use IO::Socket::INET;
($|, $SIG{PIPE}) = (1, 'IGNORE');
$server = IO::Socket::INET->new(LocalAddr => '127.0.0.1:8080', Listen => 5, ReuseAddr => 1) or die;
print "started\n";
while ($client = $server->accept) {
    while (<$client>) { last if /^\r$/ }
    print $client 'HTTP/1.0 ', -e 'health' ? '200 OK' : '503 Unavailable', "\r\n\r\n";
    close $client;
}
END
chmod +x /run/bin/my-server

. "/run/${1##*/}"

for path in /run/blocks/*; do
    grep -qsxF "$path" /run/used || { echo "${path##*/} is neither run nor marked" >&2; exit 1; }
done
