#!/usr/bin/env bash
# Valkey: a killed primary is flagged as failed seconds later than a frozen one. Redis treats both alike.
#
# Programs: Valkey 9.1.0 and Redis 8.8.0 of conda-forge; six primaries without replicas on the loopback network, with
# the default node timeout of 15 s. Needs micromamba. Takes two minutes.
#
# Behavior: the timeout counts from the first unanswered ping. A frozen node keeps its connections, so one of the
# random pings of each second soon goes to it. A killed node has no connection, and a node without one gets no random
# ping. Redis tries a new connection at every tick, so there nearly always is one. Valkey tries only now and then, so
# the first ping mostly waits until the last pong is half a timeout old.
#
# Why it matters: after a move from Redis to Valkey with the same settings, a crash costs 3 to 4 s more. And a test
# with SIGSTOP understates the time for a crash, although a closed socket is the clearer sign.
#
# Output seen (median of 7 clusters, seconds from the signal to the first "Marking node ... as failing"):
#   redis: killed 19.2, frozen 19.7
#   valkey: killed 22.2, frozen 19.2
#
# Source: outbound_link_attempt_time in src/cluster_legacy.c of the Valkey repository.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
micromamba create -q -y -p "$work/redis" -c conda-forge redis-server=8.8.0 > /dev/null
micromamba create -q -y -p "$work/valkey" -c conda-forge valkey-server=9.1.0 > /dev/null

# Prints the seconds until one cluster flags its last node.
measure() (
  local program=$1 signal=$2 first=$3 pids=() port start
  trap 'kill -9 "${pids[@]}" 2> /dev/null || true' EXIT
  for port in $(seq "$first" $((first + 5))); do
    mkdir -p "$work/$first/$port"
    "$work/$program/bin/$program-server" --port "$port" --bind 127.0.0.1 --cluster-enabled yes --save "" \
      --dir "$work/$first/$port" --logfile log &
    pids+=($!)
    disown
  done
  sleep 8
  "$work/redis/bin/redis-cli" --cluster create $(seq -f '127.0.0.1:%g' "$first" $((first + 5))) \
    --cluster-yes > /dev/null
  sleep "$((20 + RANDOM % 5)).$((RANDOM % 10))"
  start=$(date +%s.%N)
  kill "-$signal" "${pids[5]}"
  sleep 30
  date -d "$(cat "$work/$first"/*/log | awk '/as failing/ { print $2, $3, $4, $5 }' | sort | head -1)" +%s.%N |
    awk -v start="$start" '{ printf "%.1f\n", $1 - start }'
)

port=21000
for program in redis valkey; do
  for signal in KILL STOP; do
    for _ in 1 2 3 4 5 6 7; do
      measure "$program" "$signal" "$port" >> "$work/$program-$signal" &
      port=$((port + 10))
    done
  done
  wait
done

median() { sort -n "$work/$1" | sed -n 4p; }
for program in redis valkey; do echo "$program: killed $(median $program-KILL), frozen $(median $program-STOP)"; done
awk -v killed="$(median valkey-KILL)" -v frozen="$(median valkey-STOP)" -v redis="$(median redis-KILL)" \
  'BEGIN { exit !(frozen > 15 && killed > frozen + 1.5 && killed > redis + 1.5) }' || { echo "changed"; exit 1; }
