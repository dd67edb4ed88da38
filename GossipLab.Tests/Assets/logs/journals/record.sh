#!/usr/bin/env bash
# Records the journals of a real cluster whose members are services of systemd, each in a container of its own.
# Consul has three servers and two clients; Redis has three primaries with one replica each. Each container also runs
# cron, and a service "backup" that fails every 25 s.
# Usage: record.sh ROOT consul|redis NAME [STEP...], where a step is a number of seconds or ACTION:MEMBER, as "kill:2".
# ROOT comes from "debootstrap --include=systemd,cron bookworm ROOT". Needs root, ip and systemd-nspawn.
# Writes the journals to NAME/n1 and so on, for "journalctl -D", and the steps with their times to NAME/steps.txt.
# The variable RESTART is the setting of the service; its default is "no". ZONE is the time zone; its default is UTC.
set -euo pipefail
[[ ${ISOLATED:-} ]] || ISOLATED=1 exec unshare --net --mount "$0" "$@"
root=$1 program=$2 out=$(realpath "$3") folder=$(mktemp -d)
shift 3
mkdir -p "$out"
mount -t tmpfs none /run
members=$([[ $program == consul ]] && echo 5 || echo 6)
executable=$(realpath "$(command -v "${program/redis/redis-server}")")
prefix=$(dirname "$(dirname "$executable")")

# Each systemd needs control groups of its own. They lie below those of this script, whose limits still hold.
groups=()
for tree in $(findmnt -n -o TARGET -t cgroup2); do groups+=("$tree$(sed -n 's/^0:://p' /proc/self/cgroup)"); done
while IFS=: read -r _ kind path; do groups+=("/sys/fs/cgroup/${kind#name=}$path"); done \
  < <(grep -E ':(name=systemd|memory):' /proc/self/cgroup)

init() { pgrep -P "$(cat "$folder/$1.pid")"; }
inside() { local n=$1; shift; nsenter -t "$(init "$n")" -a "$@"; }
signal() { inside "$1" bash -c "kill -$2 $(inside "$1" systemctl show -P MainPID "$program")"; }
finish() {
  for n in $(seq "$members"); do inside "$n" systemctl kill -s STOP systemd-journald 2> /dev/null || true; done
  for n in $(seq "$members"); do kill -9 "$(init "$n")" 2> /dev/null || true; done
  wait
  for group in "${groups[@]}"; do find "$group/journals-$$" -depth -type d -delete; done
  rm -rf "$folder"
}
trap finish EXIT

boot() {
  (
    for group in "${groups[@]}"; do
      mkdir -p "$group/journals-$$/$1"
      echo $BASHPID > "$group/journals-$$/$1/cgroup.procs"
    done
    SYSTEMD_NSPAWN_LOCK=0 exec systemd-nspawn -q -b -D "$root" --volatile=overlay -M "n$1" --register=no --keep-unit \
      --console=passive --link-journal=no --timezone=off --network-namespace-path="/run/netns/n$1" \
      --bind-ro="$prefix" --bind="$folder/$1:/data" --bind="$out/n$1:/var/log/journal" \
      --bind-ro="$folder/$1/hostname:/etc/hostname" --bind-ro="$folder/$1/units:/etc/systemd/system"
  ) > "$out/console-$1.txt" 2>&1 &
  echo $! > "$folder/$1.pid"
}

install() {
  local n=$1 units=$folder/$1/units options
  mkdir -p "$units/multi-user.target.wants" "$out/n$n"
  echo "n$n" > "$folder/$n/hostname"
  if [[ $program == consul ]]; then
    options="agent -config-file=/data/own.hcl -bind=10.61.0.1$n -data-dir=/data $(echo -retry-join=10.61.0.1{1,2,3})"
    ((n > 3)) || options+=" -server -bootstrap-expect=3"
    echo 'disable_update_check = true' > "$folder/$n/own.hcl"
  else
    options="/data/own.conf --protected-mode no --cluster-enabled yes --dir /data"
    touch "$folder/$n/own.conf"
  fi
  printf '%s\n' '[Unit]' "Description=${program^}" '[Service]' "ExecStart=$executable $options" \
    "Restart=${RESTART:-no}" "Environment=TZ=${ZONE:-UTC}" 'TimeoutStopSec=20' > "$units/$program.service"
  printf '%s\n' '[Service]' 'ExecStart=/bin/sh -c "echo [ERROR] cannot reach the bucket; exit 1"' 'Restart=always' \
    'RestartSec=25' 'SyslogIdentifier=backup' > "$units/backup.service"
  ln -s "../$program.service" ../backup.service /lib/systemd/system/cron.service "$units/multi-user.target.wants"
}

play() {
  local n=$2
  case $1 in
    kill) signal "$n" KILL ;;
    abort) signal "$n" ABRT ;;
    freeze) signal "$n" STOP ;;
    wake) signal "$n" CONT ;;
    start | stop | restart) inside "$n" systemctl "$1" "$program" || true ;;
    misconfigure) echo 'no such setting' | tee -a "$folder/$n"/own.* > /dev/null ;;
    cut) ip link set "port$n" nomaster ;;
    repair) ip link set "port$n" master switch ;;
    power-off) kill -9 "$(init "$n")"; ip link set "port$n" nomaster ;;
    power-on) ip link set "port$n" master switch; boot "$n" ;;
    *) echo "unknown action: $1" >&2; exit 2 ;;
  esac
}

ip link add switch type bridge
ip link set switch up
for n in $(seq "$members"); do
  ip netns add "n$n"
  ip link add "port$n" type veth peer name eth0 netns "n$n"
  ip link set "port$n" master switch up
  ip -n "n$n" -batch - <<< "address add 10.61.0.1$n/24 dev eth0"$'\nlink set eth0 up\nlink set lo up'
  install "$n"
  boot "$n"
  sleep 2
done
sleep 8
if [[ $program == redis ]]; then
  ip netns exec n1 redis-cli --cluster create 10.61.0.1{1..6}:6379 --cluster-replicas 1 --cluster-yes > /dev/null
  sleep 8
  for key in $(seq 30); do ip netns exec n1 redis-cli -c set "key$key" 1 > /dev/null; done
fi
sleep 35
for step; do
  if [[ $step == *:* ]]; then
    echo "$(date -u +%T) $step" >> "$out/steps.txt"
    play "${step%:*}" "${step#*:}"
  else
    sleep "$step"
  fi
done
