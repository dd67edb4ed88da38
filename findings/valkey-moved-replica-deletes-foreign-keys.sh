#!/usr/bin/env bash
# Valkey and Redis: a replica that takes over a shard of which it has no copy yet. What becomes of the keys of its former
# shard differs.
#
# Programs: Valkey 9.1.0 and Redis 8.8.0 of conda-forge; three primaries and a replica on the loopback network, with a
# node timeout of 3 s. Needs micromamba. Takes a minute.
#
# Behavior: the replica has 500 keys of one shard, and is moved to another with CLUSTER REPLICATE. Its new primary is
# killed before it has sent a copy. In both programs the replica keeps its 500 keys while it waits, and is elected.
# Valkey then deletes them. Redis keeps them, in a slot that it does not own. Its DBSIZE leaves them out while the node
# is a replica, and counts them once it is a primary.
#
# Why it matters: the number of keys is the usual check before and after a failover. In Redis, the new primary seems to
# have data although it has no key of its shard.
#
# Output seen (keys by DBSIZE/by INFO keyspace, before and after the election):
#   redis: 0/500, then master with 500/500
#   valkey: 500/500, then master with 0/0
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
micromamba create -q -y -p "$work/redis" -c conda-forge redis-server=8.8.0 > /dev/null
micromamba create -q -y -p "$work/valkey" -c conda-forge valkey-server=9.1.0 > /dev/null
cli=$work/redis/bin/redis-cli

count() { echo "$("$cli" -p "$1" dbsize)/$("$cli" -p "$1" info keyspace | grep -oP 'keys=\K[0-9]+' || echo 0)"; }

measure() (
  local program=$1 first=$2 replica=$(($2 + 3)) pids=() port before
  trap 'kill -9 "${pids[@]}" 2> /dev/null || true' EXIT
  for port in $(seq "$first" "$replica"); do
    mkdir -p "$work/$port"
    "$work/$program/bin/$program-server" --port "$port" --bind 127.0.0.1 --cluster-enabled yes --save "" \
      --cluster-node-timeout 3000 --dir "$work/$port" --logfile log &
    pids+=($!)
    disown
  done
  sleep 2
  "$cli" --cluster create $(seq -f '127.0.0.1:%g' "$first" $((first + 2))) --cluster-yes > /dev/null
  "$cli" -p "$replica" cluster meet 127.0.0.1 "$first" > /dev/null
  sleep 3
  "$cli" -p "$replica" cluster replicate "$("$cli" -p "$first" cluster myid)" > /dev/null
  seq -f 'set {b}%g 1' 500 | "$cli" -p "$first" > /dev/null # Slot 3300 belongs to the first primary.
  sleep 9
  "$cli" -p "$replica" cluster replicate "$("$cli" -p $((first + 1)) cluster myid)" > /dev/null
  sleep 2
  kill -9 "${pids[1]}"
  before=$(count "$replica")
  sleep 12
  echo "$program: $before, then $("$cli" -p "$replica" role | sed -n 1p) with $(count "$replica")"
)

measure redis 21700 | tee "$work/seen"
measure valkey 21710 | tee -a "$work/seen"

expected=$'redis: 0/500, then master with 500/500\nvalkey: 500/500, then master with 0/0'
[[ $(cat "$work/seen") == "$expected" ]] || { echo "changed"; exit 1; }
