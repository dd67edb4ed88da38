#!/usr/bin/env bash
# Records the logs of real clusters with the mistakes of real deployments. Each member has a network namespace.
# Needs root, ip, nft, curl, python3 and the program: serf, consul, prometheus-alertmanager, dockerd with docker, or
# dskit-member. The last is any program that gives its flags and its log to dskit's memberlist client, as Loki does.
# Usage: record.sh PROGRAM-LEVEL-FAULT, for example consul-info-loopback. Writes CASE.log into the current folder.
set -euo pipefail
case=$1
IFS=- read -r program level fault <<< "$case"
logs=$(mktemp -d) members=4
pid=() address=() announce=() contacts=()
declare -A ports=([serf]=7946 [consul]=8301 [alertmanager]=9094 [docker]=7946 [dskit]=7946)
port=${ports[$program]}

in_member() { local n=$1; shift; ip netns exec "$case-n$n" "$@"; }

add_host() {
  local n=$1
  address[n]=10.77.0.1$n contacts[n]="10.77.0.11 10.77.0.12"
  ip netns add "$case-n$n"
  ip -n "$case-lan" link add "port$n" type veth peer name eth0 netns "$case-n$n"
  ip -n "$case-lan" link set "port$n" master switch up
  ip -n "$case-n$n" -batch - <<< "address add ${address[n]}/24 dev eth0"$'\nlink set eth0 up\nlink set lo up'
  in_member "$n" nft -f - <<< "table inet faults { chain in { type filter hook input priority 0; }
    chain out { type filter hook output priority 0; }; }"
}

# Packets to other networks go to a router that drops them.
add_router() {
  ip -n "$case-n$1" neighbor add 10.77.0.1 lladdr 02:00:00:00:00:01 dev eth0
  ip -n "$case-n$1" route add default via 10.77.0.1
}

command_of() {
  local n=$1 name=$2 own=${announce[$1]:-${address[$1]}} peer
  case $program in
    serf)
      echo "serf agent -node=$name -advertise=$own -log-level=$level -retry-interval=10s"
      for peer in ${contacts[n]}; do echo "-retry-join=$peer"; done ;;
    consul)
      echo "consul agent -node=$name -advertise=$own -log-level=$level -retry-interval=10s -data-dir=$logs/$name.d"
      echo "-disable-host-node-id -log-json=$((n % 2 == 0)) -hcl=disable_update_check=true"
      [[ $n != [15] ]] || echo "-server -bootstrap-expect=1"
      for peer in ${contacts[n]}; do echo "-retry-join=$peer"; done ;;
    alertmanager)
      [[ $own == *:* ]] || own=$own:$port
      echo "prometheus-alertmanager --config.file=$logs/alertmanager.yml --storage.path=$logs/$name.d"
      echo "--cluster.listen-address=0.0.0.0:$port --cluster.advertise-address=$own --log.level=$level"
      for peer in ${contacts[n]}; do echo "--cluster.peer=$peer:$port"; done ;;
    docker)
      echo "unshare --mount --uts --pid --mount-proc --kill-child bash $logs/swarm.sh $name $own $level $logs" ;;
    dskit)
      echo "dskit-member -memberlist.nodename=$name -memberlist.advertise-addr=${own%:*} -log.level=$level"
      [[ $own != *:* ]] || echo "-memberlist.advertise-port=${own#*:}"
      for peer in ${contacts[n]}; do echo "-memberlist.join=$peer:$port"; done ;;
  esac
}

# An engine without containers. n1 is the manager. An engine that restarts is still in its swarm.
cat > "$logs/swarm.sh" << 'END'
mount -t tmpfs none /run
hostname "$1"
dockerd --iptables=false --bridge=none --storage-driver=vfs --data-root="$4/$1.d" --config-file="$4/docker.json" \
  --log-level="$3" &
until docker info; do sleep 1; done &> /dev/null
if [[ $1 == n1 ]]; then docker swarm init --advertise-addr "$2" && docker swarm join-token -q worker > "$4/token"
else
  until [[ -s $4/token ]]; do sleep 1; done
  docker swarm join --advertise-addr "$2" --token "$(< "$4/token")" 10.77.0.11
fi &> /dev/null
wait
END
echo '{}' > "$logs/docker.json"

# The priority keeps other work on this machine from adding faults of its own.
start() {
  local n=$1 name=${2:-n$1}
  # shellcheck disable=SC2046 # The command is words.
  (exec nice -n -15 nsenter --net="/run/netns/$case-n$n" $(command_of "$n" "$name") >> "$logs/$name.log" 2>&1) &
  pid[n]=$!
  disown
}

start_all() { local n; for n in $(seq $members); do start "$n"; sleep 1; done; }
settle() { start_all; sleep 20; }
crash() { kill -KILL "${pid[$1]}"; }
signal() { ip netns pids "$case-n$2" | xargs kill "-$1"; }
drop() { in_member "$1" nft add rule inet faults in iifname eth0 "${@:2}" drop; }

# Asks one agent to remove many members, which fills its queue of joins and leaves.
force_leaves() {
  in_member "$1" python3 - << 'END'
import resource, socket
resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
text = lambda s: b'\xda' + len(s).to_bytes(2, 'big') + s.encode()
header = lambda command, number: b'\x82' + text('Command') + text(command) + text('Seq') + bytes([number])
connections = [socket.create_connection(('127.0.0.1', 7373)) for _ in range(5000)]
for i, each in enumerate(connections):
    each.send(header('handshake', 1) + b'\x81' + text('Version') + b'\x01'
              + header('force-leave', 2) + b'\x81' + text('Node') + text(f'old-{i}-' + 'x' * 700))
for each in connections: each.recv(100)
END
}

declare -A faults=(
  [loopback]='announce[4]=127.0.0.1; start_all; sleep 75'
  [bridge-address]='for n in 1 2 3 4; do add_router $n; done; ip -n $case-n3 address add 172.17.0.2/32 dev lo
    announce[3]=172.17.0.2; start_all; sleep 75'
  [same-address]='for n in 1 2 3 4; do ip -n $case-n$n address add 10.0.2.15/32 dev lo; announce[n]=10.0.2.15; done
    start_all; sleep 60'
  [wrong-port]='announce[3]=10.77.0.13:7000; start_all; sleep 75'
  [port-closed]='for n in 1 2; do drop $n ip saddr 10.77.0.14 th dport $port; done; start_all; sleep 70'
  [name-unknown]='contacts[3]=peers.invalid; start_all; sleep 50'
  [old-addresses]='contacts[4]="10.77.0.98 10.77.0.99"; start_all; sleep 50'
  [udp-unpublished]='drop 3 udp dport $port; start_all; sleep 60'
  [udp-after-restart]='settle; crash 4; drop 4 meta l4proto udp; sleep 2; start 4; sleep 60'
  [merged]='members=6; add_host 5; add_host 6; contacts[5]=10.77.0.15 contacts[6]=10.77.0.15; settle
    crash 4; sleep 2; contacts[4]=10.77.0.15 ; start 4 n7; sleep 80'
  [send-refused]='settle; in_member 3 nft add rule inet faults out oifname eth0 meta l4proto udp drop; sleep 45'
  [scanner]='add_host 9; settle; for _ in $(seq 8); do for n in 1 2 3; do
    in_member 9 curl -s -m 1 --noproxy "*" "http://10.77.0.1$n:$port/metrics" > /dev/null || true
    in_member 9 bash -c ": > /dev/tcp/10.77.0.1$n/$port"; done; sleep 5; done'
  [crashed]='settle; crash 3; sleep 55'
  [partition]='settle; for n in 1 3; do for m in 2 4; do
    drop $n ip saddr 10.77.0.1$m; drop $m ip saddr 10.77.0.1$n; done; done; sleep 60'
  [rolling-crashes]='settle; for n in 2 3 4; do crash $n; sleep 7; start $n; sleep 8; done; sleep 20'
  [late-contacts]='start 3; start 4; sleep 25; start 1; start 2; sleep 50'
  [frozen]='settle; signal STOP 2; sleep 50; signal CONT 2; sleep 35'
  [one-leaves]='settle; signal TERM 4; sleep 55'
  [healthy]='settle; sleep 55'
  [intent-queue]='settle; force_leaves 2; sleep 35'
)

clean() {
  kill -KILL "${pid[@]}" 2> /dev/null || true
  sleep 1
  for n in $(ip netns list | grep -oE "^$case-(lan|n[0-9]+)"); do ip netns delete "$n"; done
  rm -rf "$logs"
}

trap clean EXIT
echo '{route: {receiver: none}, receivers: [{name: none}]}' > "$logs/alertmanager.yml"
ip netns add "$case-lan"
ip -n "$case-lan" link add switch type bridge
ip -n "$case-lan" link set switch up
for n in $(seq $members); do add_host "$n"; done
eval "${faults[$fault]}"
for file in "$logs"/*.log; do
  echo "==> $(basename "$file" .log) <=="
  grep -vE 'serf: message|agent.ipc|tlsutil|Retry join is supported|xxxxxxxx|^ *$' "$file" |
    grep -vE '^time=.*(module=|plugin|containerd|Registering|Calling|kernel|cgroup|iptables|docker-init|libnetwork/)' |
    sed -E '/^time=.*ncryption key/d; s/Keys:\[\[[][0-9 ]*\]\]/Keys:[removed]/; s/SWMTKN[-a-z0-9]*/removed/' |
    sed -E "s|$logs|/data|g; /peers\.invalid/s/[0-9.]+:53\b/10.77.0.53:53/g"
done > "$case.log"
