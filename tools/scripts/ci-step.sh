#!/usr/bin/env bash
# ci-step.sh [--always] TARGET [FLAG...]: runs a make target for .ci/run, and prints its output in one
# piece. The result is the file TARGET.passed or TARGET.failed in CI_RESULTS.
#
# A target that has passed with the same inputs is skipped. --always is for targets that build or install
# something, whose result is not enough.
set -euo pipefail
cd "$(dirname "$0")/../.."

[ $# -gt 0 ] || exit 0 # xargs also runs an empty list

may_skip=true
if [ "$1" = --always ]; then
	may_skip=false
	shift
fi

target=$1
result=$CI_RESULTS/$target

existing_files() {
	local file
	git -c core.quotePath=false ls-files --cached --others --exclude-standard | sort -u | while read -r file; do
		if [ -f "$file" ]; then echo "$file"; fi
	done
}

# Prints what the target's result depends on: the toolchain, the variables that select tests, and files.
describe_inputs() {
	go version
	env | sed -nE '/^(SCRIP_[A-Z_]+|SIZE|SHARDS|PAGE_WALKS|MEDUSA_VERSIONS|CI_BASE|LINT_BASE)=/p' | sort
	existing_files | tools/scripts/ci-inputs.sh "$target" | xargs -r -d '\n' sha256sum
}

# Taken before the run, so that a file that is edited meanwhile does not count as tested.
inputs=$(if $may_skip; then describe_inputs | sha256sum; fi)

if $may_skip && [ -e "$result.passed" ] && [ "$(<"$result.passed")" = "$inputs" ]; then
	echo "ci: make $target passed in an earlier run, with the same inputs"
	exit
fi

echo "ci: make $target (output in $result.log)"
rm -f "$result.passed"

verdict=passed
TIMEFORMAT="ci: $target took %0R s, and %0U + %0S s of CPU time"
{ time make --no-print-directory --keep-going "$@" >"$result.log" 2>&1; } 2>"$result.time" || verdict=failed

echo "$inputs" >"$result.$verdict"
cat "$result.time" "$result.log"
