agent 1
agent 2 "$seeds"
on n1 wait ready
on n2 wait ready
log_in n1
echo '{"ring":[1,2]}' > ring.json
recipe 'state set' > state.out &
eventually grep -q 'n1 set shard/7 = open' state.out
# `get` prints the value alone.
[[ $(< state.out) == open* ]]
eventually prints '^\{"ring":\[1,2\]\}$' on n2 state get n1 ring
on n2 state set other 1
on n2 state set shard/8 closed
eventually grep -q 'n2 set shard/8 = closed' state.out
[[ $(< state.out) != *other* ]]
