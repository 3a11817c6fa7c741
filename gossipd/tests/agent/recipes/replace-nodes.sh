for n in 1 2 3; do agent $n "$seeds" --data n$n.data --voters n1,n2,n3; done
on n1 wait quorum
before=$(token --socket n1.sock)

recipe '--name n4' 2> n4.log &
gossipd wait ready
recipe 'voters n1,n2,n4' > change.out
eventually prints '"may_fail":1' gossipd voters --json
[[ $(inline 'gossipd voters' | grep -o '^n[0-9]' | xargs) == 'n1 n2 n4' ]]
GOSSIP_SOCKET=n3.sock inline 'gossipd leave'

# n1 and n4 are a majority only of the new voters.
kill -9 "${pid[2]}"
(($(token) > before))
