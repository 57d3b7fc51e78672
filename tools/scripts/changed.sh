#!/usr/bin/env bash
# changed.sh: prints the files that differ from CI_BASE, or else from the commit at which this branch
# left main. Fails if there is no such base, as in a clone of main: any number of its commits may be
# untested.
set -euo pipefail
cd "$(dirname "$0")/../.."

base=${CI_BASE:-}
if [ -z "$base" ]; then
	base=$(git merge-base HEAD origin/main 2>/dev/null || git merge-base HEAD main 2>/dev/null)
	[ "$base" != "$(git rev-parse HEAD)" ]
fi
git -c core.quotePath=false diff --name-only --no-renames "$base" --
git -c core.quotePath=false ls-files --others --exclude-standard
