#!/usr/bin/env bash
# Installs Redis for `make bench-headline` and PostgreSQL for `make bench-peers`, on Debian.
set -euo pipefail

[ "$(id -u)" = 0 ] || { echo "bench-peers-deps: run this as root" >&2; exit 1; }
apt-get update -q
DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends redis-server redis-tools postgresql

echo "bench-peers-deps: done. The packages may have started servers of their own; stop them while measuring, they share the machine."
