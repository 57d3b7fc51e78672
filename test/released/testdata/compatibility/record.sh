#!/usr/bin/env bash
# Records the fixtures of settings_test.go with the released binaries.
# Usage: record.sh SCRIP_V1.1.0 SCRIP_V1.2.0 PORT    (uses PORT and PORT+1 on loopback)
set -euo pipefail
out=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
api=127.0.0.1:$3
ops=127.0.0.1:$(($3 + 1))
pid=
trap '[ -z "$pid" ] || kill "$pid"; rm -rf "$work"' EXIT
export SCRIP_APP_ID=app-released SCRIP_APP_TOKEN=token-of-the-released-directories-0123456789

start() {
  "$1" serve --data "$work/data" --currency EUR --http-addr "$api" --ops-addr "$ops" &
  pid=$!
  curl -fs --retry 120 --retry-delay 1 --retry-all-errors "http://$ops/readyz"
}

# finish BINARY NAME archives a backup and the stopped data directory.
finish() {
  "$1" backup --to "$work/$2" --ops "http://$ops"
  kill "$pid"
  wait "$pid"
  pid=
  tar -czf "$out/$2-backup.tar.gz" --owner=0 --group=0 -C "$work/$2" .
  tar -czf "$out/$2-data.tar.gz" --owner=0 --group=0 -C "$work/data" .
}

request() {
  curl -fsS -X "$1" "http://$api$2" -d "$3" -H 'Content-Type: application/json' \
    -H "X-App-Id: $SCRIP_APP_ID" -H "X-App-Token: $SCRIP_APP_TOKEN" "${@:4}"
}

# key NAME SCOPE creates a key. Tests obtain its token by rotating it.
key() { request POST /v1/keys "{\"name\":\"$1\",\"role\":\"USER\",\"scopes\":[\"$2\"]}"; }

card='{"type":"GIFT_VOUCHER","gift":{"amount":10000}}'
start "$1"
request PUT /v1/project '{"time_zone":"Europe/Berlin"}'
request POST /v1/vouchers/CARD "$card"
request POST /v1/vouchers/HALF "$card"
request POST /v1/vouchers/HALF/redemption '{"order":{"source_id":"half","amount":2000}}' -H 'Idempotency-Key: first'
request POST /v1/campaigns "{\"name\":\"Cards\",\"voucher\":$card}"
request POST /v1/loyalties '{"name":"Club","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}'
request POST /v1/orders '{"source_id":"o","amount":1,"metadata":{"shop":"north"}}'
request POST /v1/keys '{"name":"checkout","role":"CHECKOUT"}'
for scope in codes offers redemptions; do key "$scope" "$scope"; done
finish "$1" v1.1.0

# v1.2.0 serves the same directory without raising the log format.
start "$2"
key newer codes
finish "$2" v1.2.0
date -u +%Y-%m-%dT%H:%M:%SZ >"$out/recorded.txt"
