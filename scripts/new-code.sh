#!/usr/bin/env bash
# Separates new code from code that is older than the linters. Uncommitted changes count as new.
#
#   new-code.sh added PATHSPEC...     prints the files that were added
#   new-code.sh changed PATHSPEC...   prints the files that were added or edited
#   new-code.sh findings [REGEX]      copies "file:line" findings from standard input, except those
#                                     on old lines that match REGEX, and fails if any remain
set -euo pipefail
cd "$(dirname "$0")/.."

base=${LINT_BASE:-0d0f814b} # v1.3.0
if ! git cat-file -e "$base^{commit}" 2>/dev/null; then
	echo "new-code: commit $base is missing: run 'git fetch --unshallow', or set LINT_BASE" >&2
	exit 2
fi

diff_base() { git -c core.quotePath=false diff --no-color --no-ext-diff --find-renames "$base" "$@"; }

files() {
	diff_base --name-only --diff-filter="$1" -- "${@:2}"
	git -c core.quotePath=false ls-files --others --exclude-standard -- "${@:2}"
}

# Input that names no tracked file, such as a linter's own error, is never dropped.
findings() {
	scratch=$(mktemp -d)
	trap 'rm -r "$scratch"' EXIT
	git -c core.quotePath=false ls-files >"$scratch/tracked"
	diff_base --unified=0 --inter-hunk-context=0 --no-prefix -- ':!web/dist' >"$scratch/diff"

	EXEMPT=$1 ROOT=$(pwd -P)/ awk '
		input == "tracked" { tracked[$0] = 1 }

		input == "diff" && /^\+\+\+ / { file = substr($0, 5); sub(/\t$/, "", file) }
		input == "diff" && /^@@ / {
			count = split(substr($3, 2), hunk, ",") == 2 ? hunk[2] : 1
			for (i = 0; i < count; i++) isNew[file, hunk[1] + i] = 1
		}

		input == "findings" && NF > 0 {
			if (index($0, ENVIRON["ROOT"]) == 1) $0 = substr($0, length(ENVIRON["ROOT"]) + 1)
			split($0, place, ":")
			line = place[2] + 0

			isOld = (place[1] in tracked) && line > 0 && !((place[1], line) in isNew)
			if (isOld && $0 ~ ENVIRON["EXEMPT"]) next

			print
			failed = 1
		}

		END { exit failed }
	' input=tracked "$scratch/tracked" input=diff "$scratch/diff" input=findings -
}

case ${1:-} in
added) files A "${@:2}" ;;
changed) files AMR "${@:2}" ;;
findings) findings "${2:-.}" ;;
*)
	echo "usage: new-code.sh added PATHSPEC... | changed PATHSPEC... | findings [REGEX]" >&2
	exit 2
	;;
esac
