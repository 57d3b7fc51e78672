#!/usr/bin/env bash
# make fuzz: runs each fuzz target for FUZZTIME. Failing inputs are written to the package's
# testdata/fuzz; commit them with the fix.
set -euo pipefail
cd "$(dirname "$0")/../.."

count=0
while read -r pkg; do
	for target in $(go test -list '^Fuzz' "$pkg" | grep '^Fuzz' || true); do
		echo "fuzz: $pkg $target for $FUZZTIME"
		go test -run '^$' -fuzz "^$target\$" -fuzztime "$FUZZTIME" "$pkg"
		count=$((count + 1))
	done
done < <(grep -rl --include='*_test.go' --exclude-dir=node_modules -e '^func Fuzz' . |
	xargs -r -n1 dirname | sort -u)
[ "$count" -gt 0 ] || { echo "fuzz: no fuzz target found" >&2; exit 1; }
echo "fuzz: $count targets, nothing found"
