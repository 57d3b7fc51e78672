#!/usr/bin/env bash
# Checks for Valgrind, which `make bench-check` uses on linux/amd64. As root on Debian, installs it.
set -euo pipefail

if [ "$(go env GOOS)/$(go env GOARCH)" != linux/amd64 ] || command -v valgrind >/dev/null; then
	exit 0
fi
if [ "$(id -u)" != 0 ] || [ ! -f /etc/debian_version ]; then
	echo "bench-check-deps: install valgrind, which counts instructions" >&2
	exit 1
fi
apt-get update -qq
DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends valgrind >/dev/null
