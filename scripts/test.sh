#!/usr/bin/env bash
# test.sh [FLAG...]: all tests of the module, with these flags for go test.
#
# The race detector makes a test up to ten times as long, and can find nothing where only
# one goroutine works. So these run without it:
#   - packages in whose files nothing runs beside anything else,
#   - in other packages, tests with the line //test:norace above them.
# Vet is left to `make check`.
set -euo pipefail
cd "$(dirname "$0")/.."

files() { grep -r --include='*_test.go' --exclude-dir=node_modules "$@"; }
names() { sed -nE 's/^func ((Test|Fuzz)\w+)\(.*/\1/p' | sort; }

marked=$(files -hA1 '^//test:norace$' . | names)
# -skip goes by name alone: another test of that name would never run.
all=$(files -hE '^func (Test|Fuzz)' . | names | grep -Fx -f <(echo "$marked"))
if [ "$marked" != "$all" ]; then
	diff <(echo "$marked") <(echo "$all") >&2 || true
	echo "test: the tests above have the name of one with //test:norace: mark them too, or give them another" >&2
	exit 1
fi
pattern="^($(echo "$marked" | uniq | paste -sd'|'))\$"

alone=() together=()
for dir in $(go list -tags e2e -f '{{if or .TestGoFiles .XTestGoFiles}}{{.Dir}}{{end}}' ./...); do
	if grep -qE '^\s*go [a-z]|\.Go\(|\.Parallel\(|httptest\.' "$dir"/*.go; then
		together+=("$dir")
	else
		alone+=("$dir")
	fi
done

scripts/gotest.sh -vet=off -tags e2e "$@" "${alone[@]}"
scripts/gotest.sh -vet=off -tags e2e "$@" -run "$pattern" $(files -l '^//test:norace$' . | xargs -n1 dirname | sort -u)
# The race detector needs cgo, with which Pebble would link a compressor in C: minutes of
# building, and not what is released.
CGO_ENABLED=1 scripts/gotest.sh -vet=off -tags e2e,pebblegozstd "$@" -race -skip "$pattern" "${together[@]}"
