#!/usr/bin/env bash
# Installs Debian's Chromium for the browser tests. Requires root.
set -euo pipefail
command -v chromium >/dev/null && command -v chromium-headless-shell >/dev/null && exit 0
export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
apt-get install -y -qq --no-install-recommends chromium chromium-headless-shell >/dev/null
