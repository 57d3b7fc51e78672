#!/usr/bin/env bash
# test-repeat.sh COUNT [FLAG...]: runs the concurrency and cluster tests COUNT times, with these flags
# for go test, and fails if any run does. It leaves out the tests that need root.
set -euo pipefail
cd "$(dirname "$0")/../.."

count=${1:-}
if [[ ! $count =~ ^[1-9][0-9]*$ ]]; then
	echo "usage: test-repeat.sh COUNT [FLAG...]" >&2
	exit 2
fi

# Listing files with go leaves out other modules and build tags.
sources=$(go list -tags e2e -f '{{range .TestGoFiles}}{{$.Dir}}/{{println .}}{{end}}{{range .XTestGoFiles}}{{$.Dir}}/{{println .}}{{end}}' ./...)
mapfile -t files <<<"${sources//"$PWD"/.}"
selected=$(tools/scripts/concurrency-tests.sh "${files[@]}" | cut -d' ' -f1,2 | uniq)

tests=$(cut -d' ' -f2 <<<"$selected" | sort -u | paste -sd'|')
mapfile -t packages < <(cut -d' ' -f1 <<<"$selected" | xargs dirname | sort -u)
echo "test-repeat: $(wc -l <<<"$selected") tests in ${#packages[@]} packages, $count runs"

# One package more than there are CPUs, because cluster tests wait much of the time.
go test -vet=off -tags e2e -p $(($(getconf _NPROCESSORS_ONLN) + 1)) -count "$count" -failfast "${@:2}" -run "^($tests)\$" "${packages[@]}"
