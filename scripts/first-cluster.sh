#!/usr/bin/env bash
# Builds the first version with cluster support from git history, as bin/first-cluster/scrip, for
# upgrade tests. Without history, the current version is used instead.
set -euo pipefail
cd "$(dirname "$0")/.."

first=fe8f575
to=$PWD/bin/first-cluster
[ -x "$to/scrip" ] && exit 0
mkdir -p "$to" tmp
if ! git cat-file -e "$first^{commit}" 2>/dev/null; then
	echo "first-cluster: no commit $first here: today's program takes its place" >&2
	cp bin/scrip "$to/scrip"
	exit 0
fi
source=$(mktemp -d tmp/first-cluster.XXXXXX)
trap 'rm -rf "$source"' EXIT
git archive "$first" | tar x -C "$source" --exclude='*_test.go' --exclude=testdata --exclude=docs
CGO_ENABLED=0 go build -C "$source" -trimpath -buildvcs=false -ldflags "-s -w -X main.version=$first" -o "$to/scrip" ./cmd/scrip
