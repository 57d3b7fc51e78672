#!/usr/bin/env bash
# Prints a version's section of the changelog, with absolute links. It fails if there is none.
# A release candidate, such as v1.8.0-rc1, gets the section Unreleased.
# Usage: release-notes.sh VERSION
set -euo pipefail
cd "$(dirname "$0")/../.."

section=$1
[[ $1 != *-rc* ]] || section=Unreleased

notes=$(awk -v section="$section" '$1 == "##" { inside = $2 == section; next } inside' CHANGELOG.md)
if [ -z "$notes" ]; then
	echo "release-notes: CHANGELOG.md has no section $section" >&2
	exit 1
fi

base=https://github.com/scrip-engine/scrip/blob/$1
sed -E -e 's|\]\(#|](CHANGELOG.md#|g' -e "s|\]\(([^):]+)\)|]($base/\1)|g" <<<"$notes"
