# Needs: curl perl

# A member without voters. Its readiness takes longest, so this comes first.
agent 2 --cluster shop --meta role=db
on n2 wait ready
(GOSSIP_NOT_READY=true recipe '--cluster shop' 2> shop.log &)
gossipd wait ready
me=$(hostname)
gossipd wait member n2
touch health
(my-server > server.out &)
(recipe 'set-ready' > ready.out 2>&1 &)
on n2 wait member "$me"
eventually prints 10.0.0.7 gossipd pool
recipe 'gossipd place' > pool.out
[[ $(grep -c 10.0.0.7:7001 pool.out) == 2 && $(< pool.out) != *10.0.0.2* ]]
rm health
on n2 leave
wait

# Three on one host.
recipe 'run n1 7001' > members.out
for n in 1 2 3; do
    eventually prints "^n$n +alive +nobody +127.0.0.1:700$n" gossipd members
done
inline 'kill -9 $!'
gossipd wait gone n3
prints dead inline 'gossipd why n3'
inline 'kill $(jobs -p)'
wait
unset GOSSIP_SOCKET

# The health check has failed since, while the agent runs.
eventually grep -q readiness_expired shop.log
eventually prints '"members":\[\]' gossipd pool --json --meta role=cache
prints 10.0.0.7 gossipd pool --include-unready
