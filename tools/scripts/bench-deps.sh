#!/usr/bin/env bash
# Installs Redis for `make bench-headline`, on Debian.
set -euo pipefail

[ "$(id -u)" = 0 ] || { echo "bench-deps: run this as root" >&2; exit 1; }
apt-get update -q
DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends redis-server redis-tools

echo "bench-deps: done. The package may have started a server of its own; stop it while you measure."
