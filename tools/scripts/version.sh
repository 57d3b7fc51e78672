#!/usr/bin/env bash
# Prints the version of this tree: v1.2.0 at a release tag, or v1.2.0-57-g0123abcd 57 commits later.
# Without tags it prints v1.2.0-next-DATE-COMMIT, based on the newest release in the changelog.
set -euo pipefail
cd "$(dirname "$0")/../.."

git describe --tags --dirty 2>/dev/null && exit
release=$(awk '/^## v/ { print $2; exit }' CHANGELOG.md)
commit=$(git log -1 --format=%cd --date=format:%Y%m%d 2>/dev/null)-$(git describe --always --dirty 2>/dev/null) || commit=
echo "$release-next${commit:+-$commit}"
