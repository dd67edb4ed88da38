#!/usr/bin/env bash
# Consul: a server that is restarted at once with a wrong advertise address stays alive, and reports the others.
#
# Program: Consul 1.7.3 of conda-forge; three servers on the loopback network. Needs micromamba. Takes two minutes.
#
# Behavior: a server is stopped, and started at once with an address that nobody has. The others refuse that address
# as a conflict, keep the old one, and go on to reach it there. A minute later none has suspected it, it has its vote,
# and writes through it work. But the answers to its own pings go to the address that it announces. So it alone warns,
# about every other member, that only TCP works.
#
# Why it matters: these are the lines of blocked UDP, and they name the healthy members. No firewall is involved.
#
# Output seen:
#   the others list it: 127.0.54.3:8301 alive
#   it lists itself: 127.0.54.99:8301 alive
#   it votes: true
#   suspicions: 0
#   members that warn of failed probes: n3
#   Success! Data written to: key
set -euo pipefail

work=$(mktemp -d)
pids=()
trap 'kill -9 "${pids[@]}" 2> /dev/null || true; rm -rf "$work"' EXIT
micromamba create -q -y -p "$work/env" -c conda-forge consul=1.7.3 > /dev/null
consul=$work/env/bin/consul

# Starts the server with a number, and with the last byte of the address that it announces.
start() {
  "$consul" agent -server -bootstrap-expect 3 -node "n$1" -bind "127.0.54.$1" -client "127.0.54.$1" \
    -advertise "127.0.54.$2" -data-dir "$work/$1" -retry-join 127.0.54.1 -retry-interval 1s -disable-host-node-id \
    -hcl "disable_update_check = true" > "$work/n$1.log" 2>&1 &
  pids[$1]=$!
}

entry() { "$consul" members -http-addr "127.0.54.$1:8500" | awk '$1 == "n3" { print $2, $3 }'; }

for server in 1 2 3; do start "$server" "$server"; done
sleep 25
kill "${pids[3]}"
wait "${pids[3]}" || true
start 3 99
disown -a

# A probe can fall into the moment of the restart.
sleep 10
before=$(cat "$work"/n[12].log | grep -c "Suspect n3" || true)
sleep 50

others=$(entry 1)
own=$(entry 3)
votes=$("$consul" operator raft list-peers -http-addr 127.0.54.1:8500 | awk '/127.0.54.3:/ { print $5 }')
suspicions=$(($(cat "$work"/n[12].log | grep -c "Suspect n3" || true) - before))
warners=$(cd "$work" && grep -l "but other probes failed" n?.log | cut -d. -f1 | xargs)
printf '%s\n' "the others list it: $others" "it lists itself: $own" "it votes: $votes" "suspicions: $suspicions" \
  "members that warn of failed probes: $warners"
[[ "$others, $own, $votes, $suspicions, $warners" == "127.0.54.3:8301 alive, 127.0.54.99:8301 alive, true, 0, n3" ]] \
  && "$consul" kv put -http-addr 127.0.54.3:8500 key value || { echo "changed"; exit 1; }
