#!/usr/bin/env bash
# Captures the manual's screenshots from a temporary demo server. Run tools/scripts/browser-deps.sh and
# `make build` first.
set -euo pipefail
cd "$(dirname "$0")/../.."
tools/scripts/web-deps.sh

data=$(mktemp -d)
exec 3< <(exec "${SCRIP:-bin/scrip}" serve --demo -o json --data "$data" \
  --http-addr "${HTTP_ADDR:-127.0.0.1:0}" --ops-addr "${OPS_ADDR:-127.0.0.1:0}")
server=$!
trap 'kill "$server" && wait "$server" || true; rm -rf "$data"' EXIT

# The startup output contains the first owner's sign-in link.
link=$(grep -m1 -o 'http[^"]*/console/welcome#[^"]*' <&3)
node web/measure/screenshot.mjs "${link%%/console/*}" "$link" docs/images
