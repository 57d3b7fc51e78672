#!/usr/bin/env bash
# Checks for the C compiler that the race detector needs. As root on Debian, it installs a missing one.
set -euo pipefail

# Compiles and links a program, to detect missing libc headers too.
compiles() {
	local cc scratch result=0
	cc=$(go env CC)
	scratch=$(mktemp -d)
	printf '#include <stdlib.h>\nint main(void) { return EXIT_SUCCESS; }\n' >"$scratch/probe.c"
	$cc -o "$scratch/probe" "$scratch/probe.c" 2>/dev/null || result=1
	rm -r "$scratch"
	return $result
}

if ! compiles && [ "$(id -u)" = 0 ] && [ -f /etc/debian_version ]; then
	echo "race-deps: installing gcc for the race detector"
	apt-get update -q
	DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends gcc libc6-dev
fi

if ! compiles; then
	echo "race-deps: the race detector needs a C compiler and its libc headers (Debian: gcc libc6-dev); tried '$(go env CC)'" >&2
	exit 1
fi
