#!/usr/bin/env bash
# The part of make check that follows the linters. Stops at the first failure and prints the remedy.
set -euo pipefail
cd "$(dirname "$0")/../.."

# The compiler runs faster with fewer collections.
export GOGC=${GOGC:-300}

fail() { echo "check: $1" >&2; exit 1; }

# Lists tracked and unignored files, which excludes build output and data directories.
source_files() { git ls-files --cached --others --exclude-standard -- "$@" | while read -r f; do [ -f "$f" ] && echo "$f"; done; true; }

# Prints a digest per file to detect changes by generators. Unlike `git diff`, this works in a tree
# with uncommitted changes.
fingerprint() { source_files | tr '\n' '\0' | xargs -0 sha256sum; }

echo "check: gofmt"
unformatted=$(source_files '*.go' | xargs -r gofmt -l)
[ -z "$unformatted" ] || fail "not formatted, run 'gofmt -w' on: $unformatted"

echo "check: layers, bans, words"
go test -vet=off -count=1 ./internal/dev/lint

echo "check: files for Kubernetes and Compose"
go test -C tools -vet=off ./packaging

echo "check: go.mod and go.sum of every module"
for mod in $(source_files 'go.mod' '*/go.mod'); do
	go mod tidy -C "$(dirname "$mod")" -diff ||
		fail "$mod is not tidy, run 'go mod tidy' in its folder"
done

echo "check: generated files and web/dist"
before=$(fingerprint)
go generate ./...
tools/scripts/manifest.sh
npm --prefix web run --silent bundle
after=$(fingerprint)
if [ "$before" != "$after" ]; then
	printf '%s\n' "$before" "$after" | sort | uniq -u | awk '{print $2}' | sort -u >&2
	fail "the generated files above were out of date: commit them with the change that caused it"
fi

if [ "${CI:-}" = true ]; then
	echo "check: clean tree"
	dirt=$(git status --porcelain)
	[ -z "$dirt" ] || fail "the tree has uncommitted changes: $dirt"
fi
echo "check: ok"
