#!/usr/bin/env bash
# ci-step.sh TARGET [FLAG...]: runs a make target for .ci/run, unless it has passed already, and prints
# its output in one piece. The result is the file TARGET.passed or TARGET.failed in CI_RESULTS.
set -euo pipefail

[ $# -gt 0 ] || exit 0 # xargs also runs an empty list

target=$1
result=$CI_RESULTS/$target

if [ -e "$result.passed" ]; then
	echo "ci: make $target passed in an earlier run"
	exit
fi

echo "ci: make $target (output in $result.log)"

verdict=passed
TIMEFORMAT="ci: $target took %0R s, and %0U + %0S s of CPU time"
{ time make --no-print-directory --keep-going "$@" >"$result.log" 2>&1; } 2>"$result.time" || verdict=failed

touch "$result.$verdict"
cat "$result.time" "$result.log"
