#!/usr/bin/env bash
# Records the CPU profile that guides the compiler, by running checkouts against bin/scrip.
set -euo pipefail
cd "$(dirname "$0")/.."

seconds=${PGO_SECONDS:-45}
dir=$(mktemp -d)
: >"$dir/startup"
: >"$dir/progress"

# A copy keeps the path of the working tree out of the profile.
cp bin/scrip "$dir/scrip"
"$dir/scrip" serve -o json --data "$dir/data" --http-addr 127.0.0.1:0 --ops-addr 127.0.0.1:0 --log-level warn >"$dir/startup" &
server=$!
trap 'kill "$server" && wait "$server"; rm -rf "$dir"' EXIT

# await PID FILE TEXT waits until the process has written TEXT to FILE.
await() {
	until grep -q "$3" "$2"; do
		kill -0 "$1"
		sleep 0.1
	done
}
startup_field() { sed -n "s/.*\"$1\": *\"\([^\"]*\)\".*/\1/p" "$dir/startup" | head -1; }

await "$server" "$dir/startup" ops_url
bin/scrip bench orders --target "$(startup_field url)" --writes-to-this-server --data "$dir/data" \
	-c 256 --runs 1 --warm-up 2s -d "${seconds}s" 2> >(tee "$dir/progress" >&2) &
load=$!
await "$load" "$dir/progress" 'run 1 of 1: orders'
curl -fsS -o "$dir/profile" "$(startup_field ops_url)/debug/pprof/profile?seconds=$seconds"
wait "$load"
mv "$dir/profile" cmd/scrip/checkout.pgo
