#!/usr/bin/env bash
# Records a real cluster at its default log level under one to three faults that the seed draws. They can overlap.
# Consul has three servers and two clients; Redis and Valkey have three primaries with one replica each.
# Usage: record.sh consul|redis SEED [FAULT...]. With FAULT, these are not drawn. Takes about five minutes.
# Needs root, ip, nft, and consul or redis-server and redis-cli. Each member has a network namespace.
# Writes PROGRAM-SEED.log, and PROGRAM-SEED.txt with a line "fault members from until" for each fault.
# With an odd seed the logs lack their start, as after a rotation.
# With DAYS=N, N repaired faults come first, which take two minutes each. A healthy cluster writes next to nothing, so
# each gets an earlier date of its own, and the logs read like those of N + 1 days. Do not record across midnight (UTC).
# With REPAIRS=1, for Redis, two to four faults last while clients write. The logs are copied, and then the faults are
# repaired in a random order. PROGRAM-SEED.lost has the number of acknowledged keys that are missing afterward.
set -euo pipefail
[[ ${ISOLATED:-} ]] || ISOLATED=1 exec unshare --net --mount "$0" "$@"
program=$1 seed=$2 name=$1-$2 folder=$(mktemp -d)
shift 2
export TZ=UTC LC_ALL=C
RANDOM=$seed
mkdir -p /run/netns
mount -t tmpfs none /run/netns
trap 'cat "$folder"/*.pid | xargs kill -9 2> /dev/null || true; rm -rf "$folder"' EXIT

if [[ $program == consul ]]; then
  members=5 faults=(crash crash-restart crash-loop freeze cut-off partition udp tcp wan leave)
  earlier=(crash-restart crash-loop freeze cut-off partition udp tcp wan) calm=75 format=%F
else
  members=6 faults=(crash crash-restart crash-loop freeze cut-off shutdown-restart failover password address)
  earlier=(crash-restart crash-loop freeze cut-off shutdown-restart failover password) calm=45 format='%d %b %Y'
fi

inside() { local n=$1; shift; ip netns exec "n$n" "$@"; }
signal() { kill "-$2" "$(cat "$folder/$1.pid")"; }
cli() { local n=$1; shift; inside "$n" redis-cli -a secret --no-auth-warning "$@"; }
role() { cli "$1" role | sed -n 1p; }

start() {
  local n=$1
  shift
  mkdir -p "$folder/$n"
  if [[ $program == consul ]]; then
    ((n > 3)) || set -- -server -bootstrap-expect=3
    set -- consul agent "$@" -node="n$n" -bind="10.61.0.1$n" -data-dir="$folder/$n" -disable-host-node-id \
      -hcl=disable_update_check=true -retry-join=10.61.0.1{1,2,3}
  else
    set -- redis-server --protected-mode no --cluster-enabled yes --dir "$folder/$n" --requirepass secret \
      --masterauth secret "$@"
  fi
  # Linux wakes the stopped members of a process group that loses its parent. A session of its own prevents that.
  setsid ip netns exec "n$n" "$@" >> "$folder/$n.log" 2>&1 &
  echo $! > "$folder/$n.pid"
  disown
}

# Drops the packets that a rule of nft selects, when they arrive at a member. The rules of a fault are in one table.
drop() { inside "$2" nft -f - <<< "table ip $1 { chain in { type filter hook input priority 0; $3 drop; }; }"; }
repair() { for n in $(seq $members); do inside "$n" nft delete table ip "$1" 2> /dev/null || true; done; }

divide() {
  local table=$1 side n
  shift
  side=$(printf '10.61.0.1%s,' "$@")
  for n in $(seq $members); do
    if [[ " $* " == *" $n "* ]]; then drop "$table" "$n" "iif eth0 ip saddr != { $side }"
    else drop "$table" "$n" "ip saddr { $side }"; fi
  done
}

# Arguments: the fault, its member, a second member, and its duration in seconds, which is 0 if it lasts.
play() {
  local fault=$1 n=$2 other=$3 seconds=$4 who=n$2 from table=f$2
  from=$(date +%T)
  case $fault in
    crash) signal "$n" KILL; seconds=0 ;;
    crash-restart) signal "$n" KILL; seconds=$((seconds ? seconds : 40)); sleep $seconds; start "$n" ;;
    shutdown-restart) signal "$n" TERM; seconds=$((seconds ? seconds : 40)); sleep $seconds; start "$n" ;;
    crash-loop) for _ in 1 2 3; do signal "$n" KILL; sleep 3; start "$n"; sleep 12; done; seconds=45 ;;
    leave) inside "$n" consul leave > /dev/null || true; seconds=0 ;;
    freeze) signal "$n" STOP; ((seconds == 0)) || { sleep "$seconds"; signal "$n" CONT; } ;;
    cut-off) divide "$table" "$n" ;;
    partition) divide "$table" "$n" "$other"; who=n$n,n$other ;;
    udp) drop "$table" "$n" "iif eth0 meta l4proto udp" ;;
    tcp) drop "$table" "$n" "iif eth0 tcp dport 8301"; seconds=0 ;;
    large-packets) drop "$table" "$n" "iif eth0 meta length > 600"; seconds=0 ;;
    wan) drop "$table" "$n" "iif eth0 th dport 8302"; drop "$table" "$n" "iif eth0 th sport 8302"; seconds=0 ;;
    failover) [[ $(role "$n") == slave ]] || return 0; cli "$n" cluster failover > /dev/null; seconds=1 ;;
    password)
      [[ $(role "$n") == slave ]] || return 0
      cli "$n" config set masterauth wrong > /dev/null; cli "$n" client kill type master > /dev/null; seconds=0 ;;
    address) signal "$n" TERM; sleep 2; start "$n" --cluster-announce-ip 10.61.0.99; seconds=0 ;;
    *) echo "unknown fault: $fault" >&2; exit 2 ;;
  esac
  if [[ $fault =~ ^(cut-off|partition|udp)$ ]] && ((seconds > 0)); then sleep "$seconds"; repair "$table"; fi
  echo "$fault $who $from $( ((seconds > 0)) && date +%T || echo lasts)" >> "$folder/faults"
}

copy_logs() {
  touch "$folder/faults"
  sort -k 3 "$folder/faults" > "$name.txt"
  for n in $(seq $members); do
    echo "==> n$n <=="
    echo "s#$folder#/data#g" >> "$folder/$n.sed"
    sed -f "$folder/$n.sed" "$folder/$n.log" | tail -n "+$((1 + $(cat "$folder/$n.skipped" 2> /dev/null || echo 0)))"
  done > "$name.log"
}

# Sends standard input to a node, which may be frozen or gone.
ask() { inside "$1" timeout 1 redis-cli -a secret --no-auth-warning "${@:2}" 2> /dev/null || true; }

# Offers the same new keys to each node, and notes those that one acknowledges.
write_keys() {
  local n
  seq -f "$1-%g" 60 > "$folder/offered"
  for n in $(seq $members); do
    sed 's/.*/set & 1/' "$folder/offered" | ask "$n" --no-raw | paste "$folder/offered" - | awk '$2 == "OK" { print $1 }'
  done >> "$folder/acknowledged"
  sleep 1
}

play_repairs() {
  local lasting=(crash freeze cut-off) repairs=() fault number step
  for number in $(seq $((2 + RANDOM % 3))); do
    write_keys "before$number"
    fault=${lasting[RANDOM % ${#lasting[@]}]}
    take "$fault"
    play "$fault" "$taken" 0 0
    case $fault in
      crash) if ((RANDOM % 3)); then repairs+=("start $taken"); else sleep 2; start "$taken"; fi ;;
      freeze) repairs+=("signal $taken CONT") ;;
      cut-off) repairs+=("repair f$taken") ;;
    esac
    write_keys "after$number"
    sleep $((RANDOM % 25))
  done
  sleep 25
  copy_logs
  while ((${#repairs[@]} > 0)); do
    step=$((RANDOM % ${#repairs[@]}))
    ${repairs[step]}
    repairs=("${repairs[@]:0:step}" "${repairs[@]:step+1}")
    sleep $((RANDOM % 20))
  done
  sleep 80
  for number in $(seq $members); do cli "$number" keys '*'; done | sort -u > "$folder/kept"
  sort -u "$folder/acknowledged" | comm -23 - "$folder/kept" | wc -l > "$name.lost"
}

ip link add switch type bridge
ip link set switch up
for n in $(seq $members); do
  ip netns add "n$n"
  ip link add "port$n" type veth peer name eth0 netns "n$n"
  ip link set "port$n" master switch up
  ip -n "n$n" -batch - <<< "address add 10.61.0.1$n/24 dev eth0"$'\nlink set eth0 up\nlink set lo up'
  start "$n"
  sleep 1
done
if [[ $program == redis ]]; then
  cli 1 --cluster create $(seq -f '10.61.0.1%g:6379' $members) --cluster-replicas 1 --cluster-yes > /dev/null
  sleep 8
  for key in $(seq 30); do cli 1 -c set "key$key" 1 > /dev/null; done
fi
sleep 30
((seed % 2 == 0)) || for n in $(seq $members); do wc -l < "$folder/$n.log" > "$folder/$n.skipped"; done

# Each fault has members of its own. One that needs a server or a replica takes the first that is left.
free=($(seq $members)) count=$(($# ? $# : 1 + RANDOM % 3)) players=()
take() {
  local place=$((RANDOM % ${#free[@]}))
  for index in "${!free[@]}"; do
    [[ $1 == wan && ${free[index]} -le 3 || $1 =~ failover|password && ${free[index]} -ge 4 ]] && place=$index
  done
  taken=${free[place]}
  free=("${free[@]:0:place}" "${free[@]:place+1}")
}
[[ ! ${REPAIRS:-} ]] || { play_repairs; exit; }
for day in $(seq "${DAYS:-0}" -1 1); do
  fault=${earlier[RANDOM % ${#earlier[@]}]}
  take "$fault"
  first=$taken
  take "$fault"
  play "$fault" "$first" "$taken" $((30 + RANDOM % 30))
  if grep -qs lasts "$folder/faults"; then
    sleep 70
    repair "f$first"
    [[ $fault != password ]] || cli "$first" config set masterauth secret > /dev/null
    sed -i "s/lasts/$(date +%T)/" "$folder/faults"
  fi
  sleep $calm
  for n in $(seq $members); do
    for form in "$format" %Y/%m/%d; do
      echo "1,$(wc -l < "$folder/$n.log")s#$(date "+$form")#$(date -d "-$day days" "+$form")#" >> "$folder/$n.sed"
    done
  done
  free=($(seq $members))
done
for number in $(seq "$count"); do
  ((${#free[@]} > 1)) || break
  fault=${!number:-${faults[RANDOM % ${#faults[@]}]}} second=0
  take "$fault"
  first=$taken seconds=$((RANDOM % 3 ? 30 + RANDOM % 30 : 0))
  [[ $fault != wan || $first -le 3 ]] || continue
  [[ $fault != partition ]] || { take "$fault"; second=$taken; }
  play "$fault" "$first" "$second" "$seconds" &
  players+=($!)
  sleep $((20 + RANDOM % 50))
done
wait "${players[@]}"
sleep 80
copy_logs
