#!/usr/bin/env bash
# Records the CPU profile that guides the compiler, by running redemptions and whole visits against bin/scrip.
set -euo pipefail
cd "$(dirname "$0")/../.."

seconds=${PGO_SECONDS:-120} # in total; the profile is flat, so a short one misses many calls
dir=$(mktemp -d)
server=

# A copy keeps the path of the working tree out of the profile.
cp bin/scrip "$dir/scrip"

stop_server() { [ -z "$server" ] || { kill "$server" && wait "$server"; }; }
trap 'stop_server; rm -rf "$dir"' EXIT

# start_server replaces the running server with an empty one.
start_server() {
	stop_server
	rm -rf "$dir/data"
	: >"$dir/startup"

	"$dir/scrip" serve -o json --data "$dir/data" --http-addr 127.0.0.1:0 --ops-addr 127.0.0.1:0 --log-level warn \
		--webhook-networks 127.0.0.0/8 >"$dir/startup" &
	server=$!
	await "$server" "$dir/startup" ops_url
}

# await PID FILE TEXT waits until the process has written TEXT to FILE.
await() {
	until grep -q "$3" "$2"; do
		kill -0 "$1"
		sleep 0.1
	done
}
startup_field() { sed -n "s/.*\"$1\": *\"\([^\"]*\)\".*/\1/p" "$dir/startup" | head -1; }
ops_token() { sed -n 's/.*"ops_token": *"\([^"]*\)".*/\1/p' "$dir/data/credentials.json"; }

# profile NAME SECONDS SCENARIO [FLAG...] profiles the server under a load, and stops the load
# before its audit.
profile() {
	local log=$dir/$1.log load
	echo "bench-pgo: profiling $1 for $2 s" >&2
	: >"$log"
	bin/scrip bench "${@:3}" --target "$(startup_field url)" --writes-to-this-server --data "$dir/data" \
		--runs 1 --warm-up 0s -d "$(($2 + 10))s" 2> >(tee "$log" >&2) &
	load=$!

	await "$load" "$log" "run 1 of 1: $3"
	curl -fsS -H "Authorization: Bearer $(ops_token)" -o "$dir/$1.pprof" \
		"$(startup_field ops_url)/debug/pprof/profile?seconds=$2"
	disown "$load"
	kill -KILL "$load"
}

# share PERCENT prints that part of the total time in seconds, rounded up.
share() { echo $(((seconds * $1 + 99) / 100)); }

start_server
profile redemptions "$(share 24)" orders -c 256
profile one-code "$(share 12)" shop --promotions 0
profile promotions "$(share 24)" shop

start_server # the production shop needs an unused project
profile production "$(share 40)" shop --production --scale 0.02 --seed 1

go tool pprof -proto -symbolize=none -output "$dir/profile" "$dir"/*.pprof
mv "$dir/profile" cmd/scrip/checkout.pgo
