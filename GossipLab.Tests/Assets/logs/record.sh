#!/usr/bin/env bash
# Records the logs of a real cluster under real faults. Each member has a network namespace of its own.
# Needs root, ip, nft and the programs: serf, and consul or nomad for the cases whose names begin so.
# Usage: record.sh [CASE...]; without names, all cases. Writes CASE.log beside itself.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

program() { [[ $1 =~ ^(consul|nomad)- ]] && echo "${BASH_REMATCH[1]}" || echo serf; }

# The cluster has as many members as the name of the case ends with; otherwise 8, or 5 of Consul and Nomad.
size() { [[ $1 =~ -of-([0-9]+)$ ]] && echo "${BASH_REMATCH[1]}" || { [ "$(program "$1")" = serf ] && echo 8 || echo 5; }; }

in_member() { local n=$1; shift; ip netns exec "$case-n$n" "$@"; }

# A member's network: an interface in its namespace, connected to the switch of the cluster.
add_host() {
  local n=$1 address=${2:-10.77.0.1$1}
  ip netns add "$case-n$n"
  ip -n "$case-lan" link add "port$n" type veth peer name eth0 netns "$case-n$n"
  ip -n "$case-lan" link set "port$n" master switch up
  ip -n "$case-n$n" address add "$address/24" dev eth0
  ip -n "$case-n$n" link set eth0 up
  ip -n "$case-n$n" link set lo up
  in_member "$n" nft -f - <<< "table inet faults { chain in { type filter hook input priority 0; }; }"
}

# The first member of Consul is the only server; only servers of Nomad gossip. Logs of even members are JSON.
options() {
  local n=$1 address=$2 json=$(( $1 % 2 == 0 ))
  case $(program "$case") in
    serf) echo "-node=n$n -bind=$address ${key:+-encrypt=$(printf %16s "$key" | base64)}" ;;
    consul) echo "-node=n$n -bind=$address -data-dir=$logs/data$n -log-json=$json" \
      "$([ "$n" = 1 ] && echo "-server -bootstrap-expect=1")" ;;
    nomad) echo "-node=n$n -bind=$address -data-dir=$logs/data$n -log-json=$json -server -bootstrap-expect=$members" ;;
  esac
}

start() {
  local n=$1 address=${2:-10.77.0.1$1}
  # The priority keeps other work on this machine from adding faults of its own.
  exec_in="exec nice -n -15 ip netns exec $case-n$n"
  # shellcheck disable=SC2086 # The options are words.
  ($exec_in "$(program "$case")" agent $(options "$n" "$address") -retry-join=10.77.0.11 -retry-join=10.77.0.12 \
    -retry-interval=2s -log-level=debug >> "$logs/n$n" 2>&1) &
  pid[n]=$!
  disown
}

stop() { local n; for n; do kill -"$signal" "${pid[n]}"; done; }

# Consul and Nomad also log about Raft, HTTP and jobs. Only starts, ends and gossip are kept.
lines() { [ "$(program "$case")" = serf ] || echo 'serf: |memberlist: |initial configuration|state syncer|hutdown|Node name'; }

# The number of members that the second one believes alive.
count() {
  local list=members
  [ "$(program "$case")" != nomad ] || list="server members -address=http://10.77.0.12:4646"
  # shellcheck disable=SC2086 # The command is words.
  in_member 2 "$(program "$case")" $list 2> /dev/null | grep -cw alive || true
}

# Drops packets that a member receives and that match a rule of nft.
drop() { in_member "$1" nft add rule inet faults in iifname eth0 "${@:2}" drop; }

# Drops packets from and to a member.
cut() {
  local n=$1 other
  drop "$n" "${@:2}"
  for other in $(seq $members); do drop "$other" ip saddr "10.77.0.1$n" "${@:2}"; done
}

heal() { local n; for n in $(seq $members); do in_member "$n" nft flush table inet faults; done; }

# Limits a process to a share of a CPU: microseconds for each 100 ms.
limit_cpu() {
  local group=/sys/fs/cgroup/cpu/$case-$1
  mkdir "$group"
  echo "${3:-100000}" > "$group/cpu.cfs_period_us"
  echo "$2" > "$group/cpu.cfs_quota_us"
  echo "${pid[$1]}" > "$group/cgroup.procs"
}

free_cpu() { echo -1 > "/sys/fs/cgroup/cpu/$case-$1/cpu.cfs_quota_us"; }

declare -A faults=(
  [frozen-process]='kill -STOP "${pid[4]}"; sleep 25; kill -CONT "${pid[4]}"; sleep 20'
  [crashed]='signal=KILL stop 5; sleep 40'
  [isolated]='cut 6; sleep 40; heal; sleep 40'
  [partition]='for n in 1 2 3; do for m in 4 5 6 7 8; do
    drop $n ip saddr 10.77.0.1$m; drop $m ip saddr 10.77.0.1$n; done; done; sleep 40; heal; sleep 40'
  [one-link]='drop 2 ip saddr 10.77.0.17; drop 7 ip saddr 10.77.0.12; sleep 90; heal; sleep 5'
  [udp-blocked-member]='cut 5 meta l4proto udp; sleep 75; heal; sleep 10'
  [udp-blocked-everywhere]='for n in $(seq 8); do drop $n meta l4proto udp; done; sleep 40; heal; sleep 10'
  [packet-loss]='for n in $(seq 8); do drop $n numgen random mod 100 "<" 35; done; sleep 90'
  [mass-restart]='signal=KILL stop 3 4 5 6 7 8; sleep 12; for n in 3 4 5 6 7 8; do start $n; done; sleep 40'
  [new-address]='signal=KILL stop 3; ip -n $case-n3 address add 10.77.0.33/24 dev eth0; start 3 10.77.0.33; sleep 50'
  [key-wrong]='signal=KILL stop 3; sleep 1; key=other start 3; sleep 20'
  [key-missing]='members=9; add_host 9; key= start 9; sleep 10'
  [starved-member]='limit_cpu 4 1000 1000000; sleep 90; free_cpu 4; sleep 10'
  [overloaded-by-events]='limit_cpu 3 3000 1000000; for n in $(seq 700); do
    in_member 1 serf event -coalesce=false "deploy-$n" > /dev/null; sleep 0.1; done'
  [isolated-of-12]='cut 2; sleep 25; heal; sleep 30'
  [halves-of-12]='for n in 1 3 5 7 9 11; do for m in 2 4 6 8 10 12; do
    drop $n ip saddr 10.77.0.1$m; drop $m ip saddr 10.77.0.1$n; done; done; sleep 60; heal; sleep 40'
  [restarted-of-12]='signal=KILL stop 9; sleep 30; start 9; sleep 20'
  [starved-of-12]='limit_cpu 11 1000 700000; sleep 90'
  [healthy-joins-leaves]='members=10; for n in 9 10; do add_host $n 10.77.0.2$n; start $n 10.77.0.2$n; sleep 8; done
    signal=INT stop 9; sleep 10; signal=INT stop 4; sleep 10; start 4; sleep 15; in_member 2 serf event deploy > /dev/null; sleep 15'
  [healthy-idle]='sleep 60'
  [consul-healthy]='sleep 30; signal=INT stop 5; sleep 15'
  [consul-frozen]='kill -STOP "${pid[4]}"; sleep 20; kill -CONT "${pid[4]}"; sleep 20'
  [consul-udp-blocked]='cut 3 meta l4proto udp; sleep 60; heal; sleep 10'
  [consul-partition]='for n in 1 2; do for m in 3 4 5; do
    drop $n ip saddr 10.77.0.1$m; drop $m ip saddr 10.77.0.1$n; done; done; sleep 40; heal; sleep 40'
  [consul-starved]='limit_cpu 4 2000 1000000; sleep 80; free_cpu 4; sleep 10'
  [nomad-healthy]='sleep 40'
  [nomad-crashed]='signal=KILL stop 5; sleep 70'
  [nomad-frozen]='kill -STOP "${pid[4]}"; sleep 60; kill -CONT "${pid[4]}"; sleep 30'
  [nomad-isolated]='cut 2; sleep 70; heal; sleep 50'
)

record() {
  case=$1 logs=$(mktemp -d) members=$(size "$1")
  pid=() key=
  [[ $case != key-* ]] || key=common
  trap clean EXIT
  ip netns add "$case-lan"
  ip -n "$case-lan" link add switch type bridge
  ip -n "$case-lan" link set switch up
  for n in $(seq $members); do add_host "$n"; done
  for n in $(seq $members); do start "$n"; done
  for _ in $(seq 60); do [ "$(count)" = $members ] && break; sleep 1; done
  [ "$(count)" = $members ] || { echo "$case: the cluster did not form" >&2; exit 1; }
  sleep 12
  eval "${faults[$case]}"
  for n in $(seq $members); do echo "==> n$n <=="; grep -E "$(lines)" "$logs/n$n" | grep -vE 'serf: message|Received event|agent.ipc|^ *$'; done > "$here/$case.log"
  echo "$case: $(wc -l < "$here/$case.log") lines"
}

clean() {
  kill -KILL "${pid[@]}" 2> /dev/null || true
  sleep 1
  for n in $(ip netns list | grep -o "^$case-[a-z0-9]*"); do ip netns delete "$n"; done
  for group in /sys/fs/cgroup/cpu/"$case"-*; do [ ! -d "$group" ] || rmdir "$group" || true; done
  rm -rf "$logs"
}

[ $# -gt 0 ] || set -- "${!faults[@]}"
for each; do (record "$each"); done
