#!/usr/bin/env bash
# Prints the default of COMPILER_ENV. The compiler is faster with fewer collections, but one runs on each
# CPU, so that needs enough memory for all of them.
set -euo pipefail

mib=$((1 << 20))

# Systems without these values keep the compiler's defaults.
pages=$(getconf _PHYS_PAGES 2>/dev/null) || exit 0
memory=$((pages * $(getconf PAGESIZE)))

for file in /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes; do
	if [ -r "$file" ] && [[ $(<"$file") =~ ^[0-9]+$ ]] && ((BASH_REMATCH[0] < memory)); then
		memory=${BASH_REMATCH[0]}
	fi
done

share=$((memory / mib / 2 / $(getconf _NPROCESSORS_ONLN)))

if ((share >= 1536)); then
	echo "GOGC=600 GOMEMLIMIT=$((share < 3072 ? share : 3072))MiB"
fi
