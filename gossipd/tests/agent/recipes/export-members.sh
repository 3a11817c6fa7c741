# Needs: jq

agent 1 --zone a
agent 2 "$seeds"
agent 3 "$seeds" --name not_a_host
log_in n1
sh "$(block 'targets:')" targets.out 2> targets.log &
sh "$(block '.gossip"')" hosts.out 2> hosts.log &

has_hosts() { [[ -f hosts.out && $(xargs < hosts.out) == "$1" ]]; }
has_targets() {
    local list='map("\(.labels.member),\(.labels.zone),\(.targets[])") | join(" ")'
    [[ -f targets.out && $(jq -r "$list" targets.out) == "$1" ]]
}
eventually has_targets 'n1,a,10.0.0.1:7002 n2,,10.0.0.2:7002 not_a_host,,10.0.0.3:7002'
eventually has_hosts '10.0.0.1 n1.gossip 10.0.0.2 n2.gossip'

on n2 drain
on n3 leave
eventually has_hosts '10.0.0.1 n1.gossip'
eventually has_targets 'n1,a,10.0.0.1:7002 n2,,10.0.0.2:7002'

# The files outlast the agent, and follow the next one.
kill -9 "${pid[1]}"
wait "${pid[1]}" || true
eventually test -s hosts.log
prints n1.gossip cat hosts.out
agent 1 --zone b "$seeds"
on n2 undrain
eventually has_targets 'n1,b,10.0.0.1:7002 n2,,10.0.0.2:7002'
eventually has_hosts '10.0.0.1 n1.gossip 10.0.0.2 n2.gossip'
