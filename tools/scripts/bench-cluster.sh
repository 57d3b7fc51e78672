#!/usr/bin/env bash
# bench-cluster.sh [PART...]: benchmarks a local cluster and prints the results.
#
#   silence  downtime after a leader failure, measured TIMES times
#   cluster  CPU time per redemption on each of three nodes, by target node, compared with a
#            standalone node and extrapolated to other cluster sizes. Runs ROUNDS rounds of
#            SECONDS_EACH per case; MORE=1 includes the rounds of earlier runs
#   join     CPU time for a non-voting node to join with CODES codes, compared with a restart,
#            measured JOINS times
#
# Requires bin/scrip, bin/scrip-wrongclock and 12 ports starting at PORT. For a quick run:
# TIMES=1 ROUNDS=1 SECONDS_EACH=2 CODES=100000 JOINS=1 tools/scripts/bench-cluster.sh
set -euo pipefail
shopt -s inherit_errexit
cd "$(dirname "$0")/../.."

seconds=${SECONDS_EACH:-4} rounds=${ROUNDS:-10} codes=${CODES:-10000000} joins=${JOINS:-3}
port=${PORT:-21000}
mkdir -p tmp
dir=$(mktemp -d tmp/cluster.XXXXXX)

declare -A pids # by node
# stop_nodes NODE...
stop_nodes() {
	local n
	for n in "$@"; do kill "${pids[$n]}" || echo "node $n had ended" >&2; done
	for n in "$@"; do
		wait "${pids[$n]}" || echo "node $n has failed" >&2
		unset "pids[$n]"
	done
}
trap 'stop_nodes "${!pids[@]}"; rm -rf "$dir"' EXIT

export SCRIP_APP_ID=bench SCRIP_APP_TOKEN=token-of-the-cluster-that-is-measured
export SCRIP_OPS_TOKEN=ops-token-of-the-cluster-that-is-measured
at() { echo "127.0.0.1:$((port + $1 * 4 + $2))"; }                       # kind 0 to 2, node 0 to 3
client() { bin/scrip "${@:2}" --ops "http://$(at 1 "$1")"; }              # node, command
cpu_total() { awk '{print ($14 + $15) / 100}' "/proc/${pids[$1]}/stat"; } # CPU seconds used by a node

# start_node NODE PEERS [FLAG...]
start_node() {
	bin/scrip serve --data "$dir/nodes/$1" --node-id "n$1" --cluster-addr "$(at 2 "$1")" --join "$2" \
		--http-addr "$(at 0 "$1")" --ops-addr "$(at 1 "$1")" --log-level error "${@:3}" >/dev/null &
	pids[$1]=$!
}

# ready waits until a node responds or exits.
ready() {
	until curl -sf -o /dev/null "http://$(at 1 "$1")/readyz"; do
		kill -0 "${pids[$1]}"
		sleep 0.1
	done
}

# members waits until a node's cluster has the given size.
members() { until [ "$(client "$1" cluster status 2>/dev/null | grep -c ' member  *yes ')" = "$2" ]; do sleep 0.2; done; }

silence() {
	echo '| seconds to the next success after | samples | median | max |'
	echo '| --- | ---: | ---: | ---: |'
	SCRIP_NEMESIS_TIMES=${TIMES:-40} tools/scripts/nemesis.sh go test -tags e2e,nemesis -count=1 -timeout 1h -v -run '^TestNemesisFigures$' ./test >"$dir/figures" || { cat "$dir/figures" >&2; exit 1; }
	sed -n 's/^ *nemesis_[a-z_]*\.go:[0-9]*: \(| .*\)/\1/p' "$dir/figures"
}

# count prints the time in nanoseconds, total redemptions, command entries proposed by node 1, and
# each node's CPU time in microseconds.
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

# run_load CONNECTIONS NODE...: redeems one code on the given nodes. Prints the rate, CPU time per
# redemption on each node, and commands per entry. Excludes client startup and audit.
run_load() {
	local connections=$1 clients=() start before after n
	shift
	trap '[ ${#clients[@]} = 0 ] || kill "${clients[@]}"' TERM INT # runs in a subshell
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
	local results=tmp/bench-cluster.asked connections target_nodes n figures
	[ -n "${MORE:-}" ] || : >"$results"
	for _ in $(seq "$rounds"); do
		start_node 0 "$(at 2 0)" --memory-budget 512MiB # standalone
		for n in 1 2 3; do start_node "$n" "$(at 2 1),$(at 2 2),$(at 2 3)" --memory-budget 512MiB; done
		members 0 1
		members 1 3
		client 1 cluster transfer n1 >/dev/null
		for connections in 64 512; do
			for target_nodes in 0 1 '2 3' '1 2 3'; do
				# shellcheck disable=SC2086 # several nodes
				figures=$(run_load "$connections" $target_nodes)
				echo "$connections ${target_nodes// /+} $figures"
			done
		done >"$dir/round"
		tee -a "$results" <"$dir/round" >&2
		stop_nodes 0 1 2 3
		rm -rf "$dir/nodes"
	done
	awk -v thread=380 -v seconds="$seconds" -f tools/scripts/bench-cluster.awk "$results"
}

join() {
	local restarted led
	start_node 0 "$(at 2 0)"
	ready 0
	echo '{"name": "many", "voucher": {"type": "DISCOUNT_VOUCHER", "discount": {"type": "PERCENT", "percent_off": 10}, "redemption": {"quantity": 1}}}' >"$dir/campaign"
	bin/scrip generate --server "http://$(at 0 0)" --campaign many --create "$dir/campaign" --count "$codes" >/dev/null
	echo "| CPU seconds until ready with $codes codes | restart | new non-voting node | ratio | leader during the join |"
	echo '| --- | ---: | ---: | ---: | ---: |'
	for round in $(seq "$joins"); do
		stop_nodes 0
		start_node 0 "$(at 2 0)"
		ready 0
		restarted=$(cpu_total 0)
		start_node 1 "$(at 2 0)" --no-vote
		ready 1
		led=$(cpu_total 0)
		echo "$round $restarted $(cpu_total 1) $led" | awk '{printf "| round %d | %.1f | %.1f | %.2f | %.1f |\n", $1, $2, $3, $3 / $2, $4 - $2}'
		stop_nodes 1
		rm -rf "$dir/nodes/1"
	done
	stop_nodes 0
	rm -rf "$dir/nodes"
}

[ $# -gt 0 ] || set -- silence cluster join
for part in "$@"; do
	[[ $part =~ ^(silence|cluster|join)$ ]] || { echo "bench-cluster: $part is not silence, cluster or join" >&2; exit 2; }
	echo "- measured: $(date -u '+%Y-%m-%d %H:%M UTC'), by \`make bench-cluster PARTS=$part\`, commit $(git describe --always 2>/dev/null || echo unknown)"
	echo "- machine: $(sed -n 's/^model name.*: //p' /proc/cpuinfo | head -1), $(nproc) cores, Linux $(uname -r). All nodes and clients share it"
	echo
	"$part"
done
