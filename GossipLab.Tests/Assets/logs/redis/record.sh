#!/usr/bin/env bash
# Records the logs of a real Redis or Valkey cluster under one fault, at the default log level, in a network namespace.
# usage: record.sh SERVER CLI REPLICAS FAULT > FILE     Needs Linux, unshare, ip and nft. Takes about a minute.
# REPLICAS is 0 (four primaries) or 1 (three primaries with one replica each). The fault hits the primary n2.
set -euo pipefail
[[ ${ISOLATED:-} ]] || ISOLATED=1 exec unshare --map-root-user --net "$0" "$@"
server=$1 cli=$2 replicas=$3 fault=$4 count=$(($3 ? 6 : 4)) folder=$(mktemp -d) pids=()
trap 'kill -9 "${pids[@]}" 2>/dev/null || true; rm -rf "$folder"' EXIT
ip link set lo up

start() {
  mkdir -p "$folder/$1"
  "$server" --bind "127.0.1.$1" --bind-source-addr "127.0.1.$1" --cluster-announce-ip "127.0.1.$1" --protected-mode no \
    --cluster-enabled yes --cluster-node-timeout 5000 --repl-diskless-sync-delay 0 --dir "$folder/$1" --logfile log &
  pids[$1]=$!
  disown
}
cut() { # Drops all packets between the given nodes and the others.
  local side; side=$(printf '127.0.1.%s,' "$@")
  nft -f - <<< "table ip cut { chain incoming { type filter hook input priority 0;
    ip saddr { $side } ip daddr != { $side } drop; ip daddr { $side } ip saddr != { $side } drop; }; }"
}

for node in $(seq $count); do start "$node"; done
sleep 3
"$cli" --cluster create $(seq -f '127.0.1.%g:6379' $count) --cluster-replicas "$replicas" --cluster-yes >&2
sleep 12
replica=$("$cli" -h 127.0.1.2 role | sed -n 3p)
case $fault in
  healthy) sleep 20 ;;
  crash) kill -9 "${pids[2]}" ;;
  crash-restart) kill -9 "${pids[2]}"; sleep 14; start 2 ;;
  shutdown-restart) kill "${pids[2]}"; sleep 14; start 2 ;;
  half-crash) kill -9 "${pids[2]}" "${pids[3]}" ;;
  pause) kill -STOP "${pids[2]}"; sleep 12; kill -CONT "${pids[2]}" ;;
  partition) cut 2; sleep 18; nft flush ruleset ;;
  lasting-partition) cut 2 ;;
  even-partition) cut 2 3; sleep 18; nft flush ruleset ;;
  manual-failover) "$cli" -h "$replica" cluster failover >&2 ;;
  replica-crash) kill -9 "${pids[${replica##*.}]}" ;;
  replica-pause) kill -STOP "${pids[${replica##*.}]}"; sleep 12; kill -CONT "${pids[${replica##*.}]}" ;;
  *) echo "unknown fault: $fault" >&2; exit 2 ;;
esac
sleep 22
for node in $(seq $count); do echo "==> n$node <=="; grep -v 'WARNING\|Warning: no config' "$folder/$node/log"; done
