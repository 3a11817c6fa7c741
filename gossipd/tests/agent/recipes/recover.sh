# Needs: curl etcd jq

# Two of three named voters lose their disks.
agent 1 "$seeds" --data /var/lib/gossipd --voters n1,n2,n3
for n in 2 3; do agent $n "$seeds" --data n$n.data --voters n1,n2,n3; done
log_in n1
gossipd wait quorum
old=$(gossipd lease hold job --again -- printenv GOSSIP_GENESIS | tail -n 1)
kill -9 "${pid[2]}" "${pid[3]}"
wait "${pid[2]}" "${pid[3]}" || true
rm -r n2.data n3.data

recipe '/v1/view'
[[ $id == "$old" ]]
inline 'gossipd leave'
wait
rm /run/gossipd/api.sock
recipe '--abandon-history' 2> n1.log &
for n in 2 3; do agent $n "$seeds" --data n$n.data --voters n1,n2,n3 --abandon-history "$id"; done
inline 'gossipd wait quorum'
prints history_abandoned gossipd watch --past --json
new=$(gossipd lease hold job --again -- printenv GOSSIP_GENESIS | tail -n 1)
[[ $new && $new != "$old" ]]

# A cluster with a store loses its only voter.
start_etcd http://127.0.0.1:2379
export GOSSIP_STORE=etcd://127.0.0.1:2379/other GOSSIP_STORE_GRACE=never
gossipd store init
agent 5 --cluster other
on n5 wait quorum
agent 6 --cluster other
export GOSSIP_SOCKET=n6.sock
before=$(token --socket n5.sock)
gossipd wait quorum
kill -9 "${pid[5]}"
eventually prints '"may_fail":null' gossipd voters --json
recipe 'take-over'
(($(token) > before))
prints '^n6 ' gossipd voters
