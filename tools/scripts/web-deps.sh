#!/usr/bin/env bash
# Installs the console's npm packages, for builds and browser tests.
set -euo pipefail
cd "$(dirname "$0")/../../web"
[ node_modules/.package-lock.json -nt package-lock.json ] && exit 0
npm ci --no-audit --no-fund --loglevel=error
touch node_modules/.package-lock.json
