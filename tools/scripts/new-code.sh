#!/usr/bin/env bash
# Separates new code from code that is older than the linters. Uncommitted changes count as new.
#
#   new-code.sh added PATHSPEC...     prints the files that were added
#   new-code.sh changed PATHSPEC...   prints the files that were added or edited
#   new-code.sh findings [REGEX]      copies "file:line" findings from standard input, except those
#                                     on old lines that match REGEX, and fails if any remain
set -euo pipefail
cd "$(dirname "$0")/../.."

base=${LINT_BASE:-0d0f814b} # v1.3.0
if ! git cat-file -e "$base^{commit}" 2>/dev/null; then
	echo "new-code: commit $base is missing: run 'git fetch --unshallow', or set LINT_BASE" >&2
	exit 2
fi

diff_base() { git -c core.quotePath=false diff --no-color --no-ext-diff --find-renames -l0 "$base" "$@"; }

files() {
	diff_base --name-only --diff-filter="$1" -- "${@:2}"
	git -c core.quotePath=false ls-files --others --exclude-standard -- "${@:2}"
}

moves=.git-blame-ignore-revs

# moved_files prints the files of the base that the listed commits have moved. A diff takes one for a new
# file if most of it was edited before.
moved_files() {
	[ -f "$moves" ] || return 0

	sed '/^#/d; /^$/d' "$moves" | git diff-tree --stdin --no-commit-id -r -M -l0 --diff-filter=R --name-status |
		awk -F'\t' 'NR == FNR { isOld[$0] = 1; next } $2 in isOld { print $3; isOld[$3] = 1 }' <(git ls-tree -r --name-only "$base") -
}

# was_only_moved FILE LINE reports whether a line is from the base, apart from the commits that moved packages.
# A diff cannot see that if they changed its qualifiers.
was_only_moved() {
	local origin
	[ -f "$moves" ] || return 1

	origin=$(git blame --porcelain --ignore-revs-file "$moves" -L "$2,$2" "^$base" -- "$1") || return 1
	grep -qx boundary <<<"$origin"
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

			mayBeOld = (place[1] in tracked) && line > 0 && $0 ~ ENVIRON["EXEMPT"]
			if (mayBeOld && !((place[1], line) in isNew)) next

			print (mayBeOld ? line : 0), $0
		}
	' input=tracked "$scratch/tracked" input=diff "$scratch/diff" input=findings - >"$scratch/findings"

	local line finding status=0

	while read -r line finding; do
		if [ "$line" = 0 ] || ! was_only_moved "${finding%%:*}" "$line"; then
			printf '%s\n' "$finding"
			status=1
		fi
	done <"$scratch/findings"

	return "$status"
}

case ${1:-} in
added) files A "${@:2}" | awk 'moved { isMoved[$0] = 1; next } !($0 in isMoved)' moved=1 <(moved_files) moved=0 - ;;
changed) files AMR "${@:2}" ;;
findings) findings "${2:-.}" ;;
*)
	echo "usage: new-code.sh added PATHSPEC... | changed PATHSPEC... | findings [REGEX]" >&2
	exit 2
	;;
esac
