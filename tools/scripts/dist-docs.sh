#!/usr/bin/env bash
# Copies the manual, and every file it links to, into a release directory.
# Usage: dist-docs.sh VERSION DIRECTORY
set -euo pipefail
version=$1
mkdir -p "$2"
target=$(realpath "$2")
cd "$(dirname "$0")/../.."

# links prints the targets of a page's links, relative to the root.
links() {
	local root=$PWD
	grep -oP '\]\(\K[^)#: ]+(?=[)#])' "$1" | sort -u |
		(cd "$(dirname "$1")" && xargs -rd '\n' realpath -m --relative-to="$root" --)
}

# copy copies a file, given relative to the root, and for a page also the files it links to.
copy() {
	local file=$1 linked
	[[ -f $file && ! -e $target/$file ]] || return 0
	cp --parents "$file" "$target/"
	[[ $file == *.md ]] || return 0
	while read -r linked; do
		copy "$linked"
	done < <(links "$file")
}

sed "s|@VERSION@|$version|" packaging/README.md.in >"$target/README.md"
for file in LICENSE SECURITY.md docs/*.*; do
	[[ $file == *.go ]] || copy "$file"
done

# Prometheus configurations name the rules in a release by this path.
mv "$target/packaging/monitoring" "$target/monitoring"
find "$target" -name '*.md' -exec sed -i 's|packaging/monitoring/|monitoring/|g' {} +
rmdir --ignore-fail-on-non-empty "$target/packaging"
