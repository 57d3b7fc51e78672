#!/usr/bin/env bash
# Runs the same simulated shops on a revision (v1.7.0 or later) and on the working tree, and compares all
# responses and journal records. Use it to check that a refactoring changes no behavior.
#
#   [SEED=0] [SHOPS=10] [OUT=bin/compare-shops] tools/scripts/compare-shops.sh REVISION
#
# OUT keeps the test binaries and transcripts.
set -euo pipefail
cd "$(dirname "$0")/../.."

commit=$(git rev-parse --short=9 --verify "${1:?usage: compare-shops.sh REVISION}^{commit}")
out=${OUT:-bin/compare-shops}
mkdir -p "$out"
out=$(cd "$out" && pwd -P)

# Both sides run the working tree's shops. Each writes its own transcripts, because that needs its packages.
driver=(internal/dev/shopsim)
driver_sum=$(find "${driver[@]}" tools/scripts/compare-shops.sh -type f | LC_ALL=C sort | xargs cat | cksum | cut -d' ' -f1)
old=$out/$commit-$driver_sum
new=$out/tree

temp=$(mktemp -d "$out/build.XXXXXX")
trap 'rm -rf "$temp"' EXIT

# build SOURCE NAME keeps only the workers that run jobs. The timers of the others would write at varying
# log positions, from which IDs are derived.
build() {
	local file=engine/engine.go

	sed -e 's/e\.beginLeaderWork()/for _, work := range append(e.bulk.Lead(), e.backtest.Lead()...) { e.core.LeaderWork(work) }/' \
		-e '/e\.access\.Begin()/d' -e '/e\.node\.DriveErasures/d' "$1/$file" >"$temp/engine.go"

	if [ "$(diff "$1/$file" "$temp/engine.go" | grep -c '^<')" != 3 ]; then
		echo "compare-shops: $file starts its workers differently; update this script" >&2
		exit 2
	fi

	printf '{"Replace": {"%s": "%s"}}' "$file" "$temp/engine.go" >"$temp/overlay.json"
	go test -C "$1" -c -vet=off -trimpath -tags transcript -overlay "$temp/overlay.json" -o "$2.test" ./engine/test
}

run() {
	rm -rf "$1"
	mkdir "$1"
	"$1.test" -test.run '^TestTranscripts$' -sim.seed "${SEED:-0}" -sim.seeds "${SHOPS:-10}" -sim.transcripts "$1"
}

if [ ! -x "$old.test" ]; then
	mkdir "$temp/source"
	git archive "$commit" | tar x -C "$temp/source" --exclude=internal/dev/shopsim
	tar c "${driver[@]}" | tar x -C "$temp/source"
	build "$temp/source" "$old"
fi

build . "$new"
run "$old"
run "$new"

# A difference alters later requests, so only the first of each file is shown, one field per line.
fields() { sed -n "$2p" "$1" | tr ',' '\n'; }
status=0

for before in "$old"/*; do
	after=$new/${before##*/}
	if difference=$(LC_ALL=C cmp "$before" "$after" 2>&1); then
		continue
	fi

	status=1
	line=${difference##* }
	echo "$difference"
	sed -n "$((line > 1 ? line - 1 : 1))p" "$after" | cut -c1-1000
	diff -U2 <(fields "$before" "$line") <(fields "$after" "$line") | sed -n '3,30p' | cut -c1-400 || true
done

if [ "$status" = 0 ]; then
	echo "compare-shops: no differences from $commit"
fi

exit "$status"
