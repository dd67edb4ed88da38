#!/usr/bin/env bash
# Redis: after two primaries have swapped their addresses, the replica of one of them gets too few votes. That lasts
# after CLUSTER MEET, when every node says "ok", and CLUSTER FAILOVER FORCE does not help.
#
# Program: Redis 8.8.0 of conda-forge; three primaries with a replica each on the loopback network, with a node timeout
# of 3 s. The nodes swap their ports here; it was first seen with IP addresses. Needs micromamba. Takes a minute.
#
# Behavior: a primary that restarts at the saved address of another one pings itself, and stores its own config epoch
# for that other node. If its own is the higher one, it then takes the replica of the other for out of date, and denies
# its vote. CLUSTER BUMPEPOCH on the primary with the lower epoch mends that, as long as it runs.
#
# Why it matters: pods that restart together can get each other's addresses. The cluster then looks healthy, but does
# not survive the loss of that primary.
#
# Output seen:
#   as met: epoch 1 is listed as 2; after a kill: slave; after FORCE: slave
#   bumped: epoch 7 is listed as 7; after a kill: master; after FORCE: master
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
micromamba create -q -y -p "$work/redis" -c conda-forge redis-server=8.8.0 > /dev/null

ask() { "$work/redis/bin/redis-cli" -p "$@"; }
role() { ask "$1" role | sed -n 1p; }
epoch() { ask "$1" cluster nodes | awk -v id="$2" '$1 == id { print $7 }'; }

measure() (
  local name=$1 first=$2 second=$(($2 + 1)) pids=() port id replica
  trap 'kill -9 "${pids[@]}" 2> /dev/null || true' EXIT

  # Starts the node of one folder at a port.
  start() {
    mkdir -p "$work/$1"
    "$work/redis/bin/redis-server" --port "$2" --bind 127.0.0.1 --cluster-enabled yes --cluster-node-timeout 3000 \
      --dir "$work/$1" --logfile log &
    pids[$1 - first]=$!
    disown
  }

  for port in $(seq "$first" $((first + 5))); do start "$port" "$port"; done
  sleep 2
  "$work/redis/bin/redis-cli" --cluster create $(seq -f '127.0.0.1:%g' "$first" $((first + 5))) \
    --cluster-replicas 1 --cluster-yes > /dev/null
  sleep 8
  for port in $(seq 30); do ask "$first" -c set "key$port" 1 > /dev/null; done
  sleep 1
  id=$(ask "$first" cluster myid)
  replica=$(ask "$first" role | sed -n 4p)

  kill "${pids[0]}" "${pids[1]}"
  sleep 1
  start "$first" "$second"
  start "$second" "$first"
  sleep 5
  ask "$first" cluster meet 127.0.0.1 "$second" > /dev/null
  ask "$second" cluster meet 127.0.0.1 "$first" > /dev/null
  sleep 5
  if [[ $name == bumped ]]; then ask "$second" cluster bumpepoch > /dev/null; fi
  sleep 3

  echo -n "$name: epoch $(epoch "$second" "$id") is listed as $(epoch "$first" "$id")"
  kill -9 "${pids[0]}"
  sleep 12
  echo -n "; after a kill: $(role "$replica")"
  ask "$replica" cluster failover force > /dev/null
  sleep 6
  echo "; after FORCE: $(role "$replica")"
)

measure "as met" 21700 > "$work/met" &
measure bumped 21710 > "$work/bumped" &
wait
cat "$work/met" "$work/bumped"
grep -q "epoch 1 is listed as 2; after a kill: slave; after FORCE: slave" "$work/met" \
  && grep -q "after a kill: master" "$work/bumped" || { echo "changed"; exit 1; }
