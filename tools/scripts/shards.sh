#!/usr/bin/env bash
# shards.sh N: prints the go flag that builds binaries and tests with N in-memory shards. Results must
# not depend on N (shard/doc.go, S14), so it is a source overlay rather than a setting.
set -euo pipefail
cd "$(dirname "$0")/../.."

[[ ${1:-} =~ ^(1|2|4|8|16|32|64)$ ]] || { echo "shards: give a power of two from 1 to 64" >&2; exit 2; }
source=shard/tables/arenas.go line='	n := arenas' dir=$PWD/tmp/shards-$1
grep -qFx "$line" "$source" || { echo "shards: $source has no line '$line' any more" >&2; exit 1; }
mkdir -p "$dir"
awk -v line="$line" -v n="$1" '{print $0 == line ? "\tn := " n : $0}' "$source" >"$dir/source"
printf '{"Replace": {"%s": "%s"}}\n' "$PWD/$source" "$dir/source" >"$dir/overlay.json"
echo "-overlay=$dir/overlay.json"
