# Needs: curl

gossipd run --cluster orders --name n1 2> n1.log &
gossipd wait ready
prints '"node":"n1"' recipe '/v1/members'
