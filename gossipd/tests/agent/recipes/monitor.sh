# Needs: curl

recipe '--http' 2> agent.log &
gossipd wait ready
prints '<title>' curl -fsS http://127.0.0.1:7002
prints '^gossip_members 1$' curl -fsS http://127.0.0.1:7002/metrics
prints 'φ +timeout' recipe '--levels'
