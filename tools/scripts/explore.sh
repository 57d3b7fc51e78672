#!/usr/bin/env bash
# explore.sh SEED: runs the randomized tests on a seed that CI does not use. It continues after a
# failure, and ends with the commands that repeat each one.
set -euo pipefail
cd "$(dirname "$0")/../.."

seed=${1:-}
if ! [[ $seed =~ ^[1-9][0-9]{0,17}$ ]]; then
	echo "explore: SEED must be a positive number of at most 18 digits, not '$seed'" >&2
	exit 2
fi

log=$(mktemp)
trap 'rm -f "$log"' EXIT
repeats=()

# Prints a command for each failed package in the output of go test.
failed_tests() {
	awk -v seed="$seed" '
		/^--- FAIL: / { tests = tests (tests ? "|" : "") $3 }
		/^FAIL\t/ {
			printf "SCRIP_SEED=%s go test -tags e2e -count=1 %s%s\n", seed, $2, tests ? " -run \047^(" tests ")$\047" : ""
			tests = ""
		}' "$log"
}

echo "explore: seed $seed"

if ! SCRIP_SEED=$seed tools/scripts/test.sh all -timeout 1h 2>&1 | tee "$log"; then
	mapfile -t repeats < <(failed_tests)
	[ ${#repeats[@]} -gt 0 ] || repeats=("make explore SEED=$seed")
fi

for target in "sim SEED=$seed SEEDS=16" "accountant SEED=$seed LIFECYCLES=2000"; do
	read -ra arguments <<<"$target"
	make --no-print-directory "${arguments[@]}" || repeats+=("make $target")
done

if [ ${#repeats[@]} -gt 0 ]; then
	echo "explore: seed $seed failed. To repeat:"
	printf '  %s\n' "${repeats[@]}"
	exit 1
fi

echo "explore: seed $seed passed"
