#!/usr/bin/env bash
# Consul: a server that has left, and has removed itself from Raft, can win an election after its next start.
#
# Program: Consul 1.7.3 of conda-forge; three servers on the loopback network. Needs micromamba. Takes two minutes.
#
# Behavior: the leader leaves in order. The other two servers are stopped, and all three are started with their data.
# The one that left loads a configuration without itself, asks the two voters for their votes, gets them, and steps down
# at once. Before its restart it had declined to stand. Here its shorter timeout makes it the first candidate. It was
# also seen with the default timeout, in one of two runs.
#
# Why it matters: "election won" does not show that a server is a voter, nor that an outage is over.
#
# Output seen:
#   voters in its configuration: 2, itself among them: 0
#   election won: tally=2
#   removed ourself, transitioning to follower
set -euo pipefail

work=$(mktemp -d)
pids=()
trap 'kill -9 "${pids[@]}" 2> /dev/null || true; rm -rf "$work"' EXIT
micromamba create -q -y -p "$work/env" -c conda-forge consul=1.7.3 > /dev/null
consul=$work/env/bin/consul

# Starts the server with a number, and with a factor for the timeouts of Raft.
start() {
  "$consul" agent -server -bootstrap-expect 3 -node "n$1" -bind "127.0.53.$1" -client "127.0.53.$1" \
    -data-dir "$work/$1" -retry-join 127.0.53.2 -retry-interval 1s -disable-host-node-id \
    -hcl "disable_update_check = true" -hcl "performance { raft_multiplier = $2 }" > "$work/$1.log" 2>&1 &
  pids[$1]=$!
}

for server in 1 2 3; do start "$server" 5; done
sleep 25
log=$(grep -l "election won" "$work"/*.log)
leader=$(basename "$log" .log)
others=$(seq 3 | grep -v "$leader")
"$consul" leave -http-addr "127.0.53.$leader:8500" > /dev/null &

# They end before the next election, so their Raft logs stay as long as that of the old leader.
sleep 3
for server in $others; do kill "${pids[server]}"; done
wait
for server in $others; do start "$server" 10; done
start "$leader" 1
disown -a
sleep 15

configuration=$(grep "initial configuration" "$log")
voters=$(grep -o "Suffrage:Voter" <<< "$configuration" | wc -l)
itself=$(grep -c "127.0.53.$leader:" <<< "$configuration" || true)
echo "voters in its configuration: $voters, itself among them: $itself"
((voters == 2 && itself == 0)) && grep -m1 -o "election won.*" "$log" \
  && grep -m1 -o "removed ourself.*" "$log" || { echo "changed"; exit 1; }
