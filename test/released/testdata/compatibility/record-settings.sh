#!/usr/bin/env bash
# Records settings-v1.7.0: the fixture variants-v1.5.0, with sales under every removed setting.
# Usage: record-settings.sh SCRIP_V1.7.0 PORT    (uses PORT and PORT+1 on loopback)
set -euo pipefail
out=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
api=127.0.0.1:$2
ops=127.0.0.1:$(($2 + 1))

tar -xzf "$out/variants-v1.5.0.tar.gz" -C "$work"
"$1" serve --data "$work" --http-addr "$api" --ops-addr "$ops" &
pid=$!
trap '[ -z "$pid" ] || kill "$pid"; rm -rf "$work"' EXIT
curl -fs --retry 120 --retry-delay 1 --retry-all-errors "http://$ops/readyz"

request() {
  curl -fsS -X "$1" "http://$api$2" -d "$3" -H 'Content-Type: application/json' \
    -H 'X-App-Id: case' -H 'X-App-Token: case-token-0123456789abcdef0123456789' "${@:4}"
}

# parcel CARD NUMBER PRODUCT PRICE CREDITS pays for one part of the order named CARD.
parcel() {
  local items="[{\"product_id\":\"$3\",\"price\":$4,\"quantity\":1}]"
  request POST "/v1/vouchers/$1/redemption" "{\"gift\":{\"credits\":$5},\"order\":{\"source_id\":\"$1\",\"items\":$items}}" -H "Idempotency-Key: $2"
}

request PUT /v1/project '{"compatibility":"v1.1.0","idempotency_source":"header","sessions_take_over":false,
  "questions_stop_imports":false,"stacking_rules":{"gift_cards":"REQUESTED_ORDER"}}'

for card in EQUAL UNEQUAL PARTLY FIRST; do
  request POST "/v1/vouchers/$card" '{"type":"GIFT_VOUCHER","gift":{"amount":10000}}'
done

request PUT /v1/project '{"evaluation":1}'
parcel EQUAL 1 x 2000 2000
parcel EQUAL 2 x 2000 2000
parcel UNEQUAL 1 x 2000 2000
parcel UNEQUAL 2 y 3000 3000
parcel PARTLY 1 x 3000 500
parcel PARTLY 2 y 2000 700
request PUT /v1/project '{"evaluation":3}'

request POST /v1/redemptions '{"options":{"automatic_promotions":true},"order":{"source_id":"variants","status":"PAID",
  "items":[{"source_id":"small","quantity":2},{"source_id":"large","quantity":2}]}}' -H 'Idempotency-Key: variants'

request POST /v1/vouchers/HALF '{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":50}}'
request POST /v1/redemptions '{"redeemables":[{"object":"voucher","id":"FIRST","gift":{"credits":2000}},{"object":"voucher","id":"HALF"}],
  "order":{"source_id":"card-first","status":"PAID","items":[{"product_id":"x","price":5000,"quantity":2}]}}' -H 'Idempotency-Key: card-first'

kill "$pid"
wait "$pid"
pid=
tar -czf "$out/settings-v1.7.0.tar.gz" --owner=0 --group=0 -C "$work" .
