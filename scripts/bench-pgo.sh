#!/usr/bin/env bash
# Profiles the checkout scenario, then benchmarks builds with and without PGO alternately. The profile
# stays in tmp/; commit it as cmd/scrip/default.pgo only if the gain exceeds the noise.
set -euo pipefail
cd "$(dirname "$0")/.."

seconds=${PGO_SECONDS:-20}
rounds=${PGO_ROUNDS:-5} # 0 only records the profile
connections=${PGO_CONNECTIONS:-256}
profile=tmp/default.pgo
mkdir -p tmp
dir=$(mktemp -d tmp/pgo.XXXXXX)
server=
end() {
	if [ -n "$server" ]; then
		kill "$server" 2>/dev/null && wait "$server" || true
		server=
	fi
}
trap 'end; rm -rf "$dir"' EXIT

build() { CGO_ENABLED=0 go build -trimpath -buildvcs=false -ldflags '-s -w' -pgo="$1" -o "$2" ./cmd/scrip; }
startup_field() { sed -n "s/.*\"$1\": *\"\([^\"]*\)\".*/\1/p" "$dir/startup" | head -1; }

: >"$dir/startup" && : >"$dir/steps" # may be read before the first write
build off "$dir/without"
"$dir/without" serve -o json --data "$dir/data" --http-addr 127.0.0.1:0 --ops-addr 127.0.0.1:0 --log-level warn >"$dir/startup" &
server=$!
until [ -n "$(startup_field ops_url)" ]; do
	kill -0 "$server"
	sleep 0.1
done
"$dir/without" bench checkout --target "$(startup_field url)" --writes-to-this-server --data "$dir/data" -c "$connections" --runs 1 --warm-up 2s \
	-d "$((seconds + 4))s" --codes 900000 >"$dir/measured" 2>"$dir/steps" &
load=$!
until grep -q 'run 1 of 1: checkout' "$dir/steps"; do # before that, codes are imported
	kill -0 "$load"
	sleep 0.1
done
echo "profiling checkout for $seconds seconds"
go tool pprof -proto -output "$profile" "$(startup_field ops_url)/debug/pprof/profile?seconds=$seconds" >/dev/null 2>&1
wait "$load"
end

build "$profile" "$dir/with"
for round in $(seq "$rounds"); do
	for program in without with; do
		rate=$("$dir/$program" bench checkout -c "$connections" --runs 1 --warm-up 1s -d 3s --codes 400000 -o json |
			sed -n 's/.*"redemptions_per_second": *\([0-9]*\).*/\1/p' | head -1)
		printf 'round %s  %-8s %s redemptions/s\n' "$round" "$program" "$rate"
	done
done
echo "the profile is $profile"
