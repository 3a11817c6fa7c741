recipe '--name n1' 2> n1.log &
for n in 2 3; do agent $n "$seeds" --data n$n.data --voters n1,n2,n3; done
recipe 'gossipd wait quorum' > voters.out
[[ $(grep -c '^n[123] ' voters.out) == 3 ]]
eventually prints '"may_fail":1' gossipd voters --json
(($(token) > 0))

# A member without seeds finds the others in SRV records, which are listed as `dig` prints them.
# A thousand of them do not fit into one request to the agent.
dig() {
    echo ';; communications error to 10.0.0.53#53: timed out'
    printf '1 %s 7001 members.shop\n' {1..1000}
}
agent 4
# The loop would try again, but here a failed command ends it.
on n4 wait ready
GOSSIP_SOCKET=n4.sock recipe 'dig +short' 2> seeds.log &
on n4 wait member n1
