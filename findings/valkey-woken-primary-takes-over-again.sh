#!/usr/bin/env bash
# Valkey: a frozen primary that has been replaced takes its shard back from its healthy successor when it wakes up, if
# that successor had been flagged as failed meanwhile too. In Redis it stays a replica.
#
# Programs: Valkey 9.1.0 and Redis 8.8.0 of conda-forge; three primaries with a replica each on the loopback network,
# with a node timeout of 3 s. Needs micromamba. Takes two minutes.
#
# Behavior: a primary and its replica are frozen together, as when their machine stands still. The replica continues
# first and takes over. Ten seconds later the old primary continues, and becomes its replica. It then reads the verdict
# on that node which has waited in its connections. In Valkey it starts an election at once, and wins it. That was also
# seen with the default timeout of 15 s.
#
# Why it matters: a second failover hits a healthy cluster, at a moment when nothing has failed.
#
# Output seen (clusters in which the old primary has each role, 5 s after it has woken up):
#   redis: 8 slave
#   valkey: 8 master
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
micromamba create -q -y -p "$work/redis" -c conda-forge redis-server=8.8.0 > /dev/null
micromamba create -q -y -p "$work/valkey" -c conda-forge valkey-server=9.1.0 > /dev/null
cli=$work/redis/bin/redis-cli

role() { "$cli" -p "$1" role | sed -n 1p; }

# Prints the role of the old primary 5 s after it has woken up, or "none" if its replica had not taken over.
measure() (
  local program=$1 first=$2 pids=() port replica
  trap 'kill -9 "${pids[@]}" 2> /dev/null || true' EXIT
  for port in $(seq "$first" $((first + 5))); do
    mkdir -p "$work/$port"
    "$work/$program/bin/$program-server" --port "$port" --bind 127.0.0.1 --cluster-enabled yes --save "" \
      --cluster-node-timeout 3000 --dir "$work/$port" --logfile log &
    pids+=($!)
    disown
  done
  sleep 3
  "$cli" --cluster create $(seq -f '127.0.0.1:%g' "$first" $((first + 5))) --cluster-replicas 1 \
    --cluster-yes > /dev/null
  sleep 10
  for port in $(seq 30); do "$cli" -c -p "$first" set "key$port" 1 > /dev/null; done
  sleep 2
  replica=$("$cli" -p "$first" role | sed -n 4p)
  kill -STOP "${pids[0]}" "${pids[replica - first]}"
  sleep 10
  kill -CONT "${pids[replica - first]}"
  sleep 10
  [[ $(role "$replica") == master ]] || { echo none; exit; }
  kill -CONT "${pids[0]}"
  sleep 5
  role "$first"
)

port=21500
for program in redis valkey; do
  for _ in 1 2 3 4 5 6 7 8; do
    measure "$program" "$port" >> "$work/$program.roles" &
    port=$((port + 10))
  done
  wait
  echo "$program: $(sort "$work/$program.roles" | uniq -c | xargs)"
done

count() { grep -c "$2" "$work/$1.roles" || true; }
(($(count redis slave) > 4 && $(count valkey master) > 4)) || { echo "changed"; exit 1; }
