#!/usr/bin/env bash
# Builds the newest release in the changelog from the Git history, as bin/previous-release/scrip, for
# the upgrade test. Its version is its commit.
set -euo pipefail
cd "$(dirname "$0")/../.."

commit=$(tools/scripts/last-release.sh)
to=$PWD/bin/previous-release

if ! git cat-file -e "$commit^{commit}" 2>/dev/null; then
	echo "previous-release: the history lacks commit '$commit', the newest release in CHANGELOG.md. In a shallow clone, run: git fetch --unshallow" >&2
	exit 1
fi

if [ -x "$to/scrip" ] && [ "$(cat "$to/commit" 2>/dev/null)" = "$commit" ]; then
	exit 0
fi

source=$(mktemp -d)
trap 'rm -rf "$source"' EXIT

git archive "$commit" | tar x -C "$source" --exclude='*_test.go'

# Optimizing Scrip's own packages would take longer than the test runs.
CGO_ENABLED=0 go build -C "$source" -trimpath -buildvcs=false -gcflags='github.com/scrip-engine/scrip/...=-N -l -dwarf=false' \
	-ldflags "-s -w -X main.version=$commit" -o "$to/scrip" ./cmd/scrip
echo "$commit" >"$to/commit"
