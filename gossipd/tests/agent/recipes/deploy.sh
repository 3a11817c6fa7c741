recipe '--name n1' 2> n1.log &
for n in 2 3; do agent $n "$seeds" --data n$n.data --voters n1,n2,n3; done
recipe 'gossipd wait quorum' > voters.out
[[ $(grep -c '^n[123] ' voters.out) == 3 ]]
eventually prints '"may_fail":1' gossipd voters --json
(($(token) > 0))
