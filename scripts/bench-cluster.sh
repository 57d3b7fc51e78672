#!/usr/bin/env bash
# bench-cluster.sh [PART...]: measures a cluster on this machine, and writes each part into docs/concepts/benchmarks.md.
#
#   silence  how long it is silent when its leader fails, TIMES times
#   cluster  what processor time a redemption takes in each of three nodes, by which of them clients ask, beside one
#            node alone, and what follows for other numbers of machines: ROUNDS rounds of SECONDS_EACH for each case.
#            With MORE=1 the rounds of the runs before count, too
#   join     what processor time a node without a vote takes until it is ready with CODES codes, beside a restart: JOINS times
#
# It needs bin/scrip, bin/scrip-wrongclock, and 12 ports from PORT on. To try it:
# TIMES=1 ROUNDS=1 SECONDS_EACH=2 CODES=100000 JOINS=1 scripts/bench-cluster.sh
set -euo pipefail
shopt -s inherit_errexit
cd "$(dirname "$0")/.."

seconds=${SECONDS_EACH:-4} rounds=${ROUNDS:-10} codes=${CODES:-10000000} joins=${JOINS:-3}
port=${PORT:-21000} page=docs/concepts/benchmarks.md
mkdir -p tmp
dir=$(mktemp -d tmp/cluster.XXXXXX)

declare -A pids # by node
# end stops some nodes.
end() {
	local n
	for n in "$@"; do kill "${pids[$n]}" || echo "node $n had ended" >&2; done
	for n in "$@"; do
		wait "${pids[$n]}" || echo "node $n has failed" >&2
		unset "pids[$n]"
	done
}
trap 'end "${!pids[@]}"; rm -rf "$dir"' EXIT

export SCRIP_APP_ID=bench SCRIP_APP_TOKEN=token-of-the-cluster-that-is-measured
at() { echo "127.0.0.1:$((port + $1 * 4 + $2))"; }                       # kind 0 to 2, node 0 to 3
client() { bin/scrip "${@:2}" --ops "http://$(at 1 "$1")"; }              # node, command
processor() { awk '{print ($14 + $15) / 100}' "/proc/${pids[$1]}/stat"; } # seconds that a node has taken

# begin starts a node: its number, whom it joins, and more flags.
begin() {
	bin/scrip serve --data "$dir/nodes/$1" --node-id "n$1" --cluster-addr "$(at 2 "$1")" --join "$2" \
		--http-addr "$(at 0 "$1")" --ops-addr "$(at 1 "$1")" --log-level error "${@:3}" >/dev/null &
	pids[$1]=$!
}

# ready waits until a node answers, or has ended.
ready() {
	until curl -sf -o /dev/null "http://$(at 1 "$1")/readyz"; do
		kill -0 "${pids[$1]}"
		sleep 0.1
	done
}

# members waits until the cluster of a node has so many.
members() { until [ "$(client "$1" cluster status 2>/dev/null | grep -c ' member  *yes ')" = "$2" ]; do sleep 0.2; done; }

silence() {
	echo '| seconds to the next success after | samples | median | max |'
	echo '| --- | ---: | ---: | ---: |'
	SCRIP_NEMESIS_TIMES=${TIMES:-40} scripts/nemesis.sh go test -tags e2e,nemesis -count=1 -timeout 1h -v -run '^TestNemesisFigures$' ./test >"$dir/figures" || { cat "$dir/figures" >&2; exit 1; }
	sed -n 's/^ *nemesis_[a-z_]*\.go:[0-9]*: \(| .*\)/\1/p' "$dir/figures"
}

# count prints the time in nanoseconds, the redemptions of all nodes, the entries with commands that node 1 has proposed, and the
# processor time of each node in microseconds.
count() {
	local n urls=()
	for n in 0 1 2 3; do urls+=("http://$(at 1 "$n")/metrics" -o "$dir/metrics-$n"); done
	curl -sf --no-progress-meter --parallel --parallel-immediate "${urls[@]}"
	awk -v now="$(date +%s%N)" '
		FNR == 1 {n = files++}
		index($1, "scrip_engine_redemptions_total{outcome=\"succeeded\"}") == 1 {done += $2}
		n == 1 && $1 == "scrip_raftstore_batch_commands_count{group=\"shard-0\"}" {entries = $2}
		$1 == "process_cpu_seconds_total" {cpu[n] = $2 * 1e6}
		END {printf "%s %d %d %.0f %.0f %.0f %.0f\n", now, done, entries, cpu[0], cpu[1], cpu[2], cpu[3]}' "$dir"/metrics-[0-3]
}

# ask has clients redeem one code at some nodes, with so many connections to each. It prints the rate, the processor time of a
# redemption in each node, and the commands in an entry. Neither the start nor the audit of the clients counts.
ask() {
	local connections=$1 clients=() start before after n
	shift
	trap '[ ${#clients[@]} = 0 ] || kill "${clients[@]}"' TERM INT # it runs in a shell of its own
	start=$(count | cut -d' ' -f2)
	for n in "$@"; do
		bin/scrip bench hot --target "http://$(at 0 "$n")" --writes-to-this-server --runs 1 --warm-up 500ms -d "$((seconds + 1))s" -c "$connections" >/dev/null 2>"$dir/steps-$n" &
		clients+=($!)
	done
	until [ "$(count | cut -d' ' -f2)" -gt "$((start + 1000))" ]; do sleep 0.1; done
	sleep 0.5
	before=$(count)
	sleep "$seconds"
	after=$(count)
	for n in "${clients[@]}"; do wait "$n" || { cat "$dir"/steps-* >&2; exit 1; }; done
	echo "$before $after" | awk '{
		n = $9 - $2; printf "%.0f", n / ($8 - $1) * 1e9
		for (i = 4; i < 8; i++) printf " %.2f", ($(i + 7) - $i) / n
		printf " %.0f\n", ($10 > $3 ? n / ($10 - $3) : 0)}'
}

cluster() {
	local asked=tmp/bench-cluster.asked connections who n figures
	[ -n "${MORE:-}" ] || : >"$asked"
	for _ in $(seq "$rounds"); do
		begin 0 "$(at 2 0)" --memory-budget 512MiB # it is alone
		for n in 1 2 3; do begin "$n" "$(at 2 1),$(at 2 2),$(at 2 3)" --memory-budget 512MiB; done
		members 0 1
		members 1 3
		client 1 cluster transfer n1 >/dev/null
		for connections in 64 512; do
			for who in 0 1 '2 3' '1 2 3'; do
				# shellcheck disable=SC2086 # several nodes
				figures=$(ask "$connections" $who)
				echo "$connections ${who// /+} $figures"
			done
		done >"$dir/round"
		tee -a "$asked" <"$dir/round" >&2
		end 0 1 2 3
		rm -rf "$dir/nodes"
	done
	awk -v thread=380 -v seconds="$seconds" -f scripts/bench-cluster.awk "$asked"
}

join() {
	local restarted led
	begin 0 "$(at 2 0)"
	ready 0
	echo '{"name": "many", "voucher": {"type": "DISCOUNT_VOUCHER", "discount": {"type": "PERCENT", "percent_off": 10}, "redemption": {"quantity": 1}}}' >"$dir/campaign"
	bin/scrip generate --server "http://$(at 0 0)" --campaign many --create "$dir/campaign" --count "$codes" >/dev/null
	echo "| CPU seconds until ready with $codes codes | restart | new non-voting node | ratio | leader during the join |"
	echo '| --- | ---: | ---: | ---: | ---: |'
	for round in $(seq "$joins"); do
		end 0
		begin 0 "$(at 2 0)"
		ready 0
		restarted=$(processor 0)
		begin 1 "$(at 2 0)" --no-vote
		ready 1
		led=$(processor 0)
		echo "$round $restarted $(processor 1) $led" | awk '{printf "| round %d | %.1f | %.1f | %.2f | %.1f |\n", $1, $2, $3, $3 / $2, $4 - $2}'
		end 1
		rm -rf "$dir/nodes/1"
	done
	end 0
	rm -rf "$dir/nodes"
}

[ $# -gt 0 ] || set -- silence cluster join
for part in "$@"; do
	[[ $part =~ ^(silence|cluster|join)$ ]] || { echo "bench-cluster: $part is not silence, cluster or join" >&2; exit 2; }
	{
		echo "- measured: $(date -u '+%Y-%m-%d %H:%M UTC'), by \`make bench-cluster PARTS=$part\`, commit $(git describe --always 2>/dev/null || echo unknown)"
		echo "- machine: $(sed -n 's/^model name.*: //p' /proc/cpuinfo | head -1), $(nproc) cores, Linux $(uname -r). All nodes and clients share it"
		echo
		"$part"
	} >"$dir/part"
	awk -v name="$part" -v part="$dir/part" '
		$0 == "<!-- end of " name " -->" {while ((getline line <part) > 0) print line; print ""; skip = 0}
		!skip
		$0 == "<!-- measured: " name " -->" {skip = 1; print ""}
	' "$page" >"$dir/page"
	cp "$dir/page" "$page"
	cat "$dir/part"
done
