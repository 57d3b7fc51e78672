#!/usr/bin/env bash
# Copies the manual, and every file it links to, into a release directory.
# Usage: dist-docs.sh VERSION DIRECTORY
set -euo pipefail
version=$1
mkdir -p "$2"
target=$(realpath "$2")
cd "$(dirname "$0")/.."

# copy copies a file, and for a page also the files it links to.
copy() {
	local file link
	file=$(realpath --relative-to=. "$1")
	[[ -f $file && ! -e $target/$file ]] || return 0
	cp --parents "$file" "$target/"
	[[ $file == *.md ]] || return 0
	while read -r link; do
		copy "$(dirname "$file")/$link"
	done < <(grep -oP '\]\(\K[^)#: ]+(?=[)#])' "$file" | sort -u)
}

sed "s|@VERSION@|$version|" packaging/README.md.in >"$target/README.md"
for file in LICENSE SECURITY.md docs/*.*; do
	[[ $file == *.go ]] || copy "$file"
done
