# Needs: etcd etcdctl openssl

start_etcd http://127.0.0.1:2379
recipe 'etcd://127.0.0.1' > leaders.out 2> hold.log
eventually grep -q 'leads with token' leaders.out
eventually prints '"may_fail":1' on n1 voters --json
# That is n1, unless its `lease hold` was slow to start.
read -r leader _ _ _ first < <(grep leads leaders.out | tail -n 1)
on "$leader" leave
another_leads() { awk "\$1 != \"$leader\" && \$5 > $first" leaders.out | grep -q leads; }
eventually another_leads
inline 'kill $(jobs -p)'
wait

# An etcd with TLS, and a user that has only the permission that the page names.
new=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -config /dev/null)
"${new[@]}" -subj /CN=ca -keyout ca.key -out ca.crt -addext basicConstraints=CA:TRUE 2> ca.log
"${new[@]}" -subj /CN=db -keyout db.key -out db.crt -addext basicConstraints=CA:FALSE \
    -addext subjectAltName=DNS:db1,DNS:db2,DNS:db3,IP:10.0.0.9 -CA ca.crt -CAkey ca.key 2> ca.log
start_etcd https://10.0.0.9:2379 --cert-file db.crt --key-file db.key
ctl() { etcdctl --endpoints https://db1:2379 --cacert ca.crt --{dial,command}-timeout=60s "$@"; }
echo secret > password
ctl user add root:root
ctl user add orders:secret
ctl role add orders
ctl role grant-permission orders readwrite clusters/orders
ctl user grant-role orders orders
ctl auth enable

recipe 'etcd://db1' > init.out 2> host.log &
gossipd wait quorum
(($(token) > 0))
prints '^clusters/orders$' ctl --user root:root get clusters/orders --keys-only
