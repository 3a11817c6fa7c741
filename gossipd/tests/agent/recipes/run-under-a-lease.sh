# Needs: curl perl

# A handover may take a third of this.
export GOSSIP_LEASE_LENGTH=30s
gossipd run --cluster orders --data /var/lib/gossipd --voters "$(hostname)" 2> agent.log &

# A command that hangs takes longest, so it has an agent of its own and starts first.
agent 2 --cluster watched --data n2.data --voters n2 --lease-length 3s
on n2 wait quorum
cp "$(block 'exec "$@"')" watched.sh
touch health
# The server is healthy until a `lease check` has succeeded.
mkdir spy
printf '%s\n' '#!/bin/sh' "'$(command -v gossipd)' \"\$@\" && rm health" > spy/gossipd
chmod +x spy/gossipd
PATH=$PWD/spy:$PATH GOSSIP_SOCKET=n2.sock recipe '--watchdog' > server.out 2> server.log &

gossipd wait quorum
printf '%s\n' '#!/bin/sh' 'echo "$GOSSIP_LEASE $GOSSIP_TOKEN $*"' > /run/bin/make-reports
chmod +x /run/bin/make-reports
prints '^reports [0-9]+ --all$' recipe 'make-reports'

cp "$(block 'leading with token')" leader.sh
inline 'gossipd lease hold leader --again --watchdog 10s -- sh leader.sh' > leader.out 2> leader.log &
leads() { grep -E '^leading with token [0-9]+ in cluster [0-9a-f]{16}$' leader.out; }
eventually leads > /dev/null
recipe 'gossipd handover' 2> next.log &
eventually test -s next.log
gossipd wait quorum
steps=$(leads | wc -l)
leads_on() { (($(leads | wc -l) > steps)); }
eventually leads_on
[[ $(leads | uniq | wc -l) == 1 ]]

# The server has passed one health check and failed the next ones, so it is started again.
is_restarted() { [[ ! -e health ]] && (($(grep -c started server.out) > 1)); }
eventually is_restarted
