recipe '--name n1' 2> n1.log &
for n in 2 3; do agent $n "$seeds" --data n$n.data --voters n1,n2,n3; done
recipe 'gossipd wait quorum' > voters.out
[[ $(grep -c '^n[123] ' voters.out) == 3 ]]
eventually prints '"may_fail":1' gossipd voters --json
(($(token) > 0))

# A member without seeds finds the others in SRV records, which are listed as `dig` prints them.
dig() { printf '%s\n' ';; communications error to 10.0.0.53#53: timed out' '1 1 7001 members.shop'; }
agent 4
# The loop would try again, but here a failed command ends it.
on n4 wait ready
GOSSIP_SOCKET=n4.sock recipe 'dig +short' 2> seeds.log &
on n4 wait member n1
