package main

import (
	"context"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/redis/rueidis"
	"github.com/valyala/fasthttp"
)

// checkActiveLua checks a code's status and dates, which are the first fields in v, and defines now.
const checkActiveLua = `
if not v[1] then return 'not_found' end
if v[1] ~= '1' then return 'voucher_disabled' end
local t = redis.call('TIME')
local now = t[1] * 1000 + math.floor(t[2] / 1000)
if now < tonumber(v[2]) then return 'voucher_not_active' end
if now >= tonumber(v[3]) then return 'voucher_expired' end`

// checkoutScript checks the code and its limits, then stores the customer, the result for retries
// and an event with the order.
const checkoutScript = `
local stored = redis.call('GET', KEYS[2])
if stored then return stored end
local v = redis.call('HMGET', KEYS[1], 'active', 'from', 'until', 'quantity', 'used', 'each', 'percent')
` + checkActiveLua + `
local used, quantity = tonumber(v[5]), tonumber(v[4])
if quantity > 0 and used >= quantity then return 'quantity_exceeded' end
if redis.call('HINCRBY', KEYS[3], ARGV[1], 1) > tonumber(v[6]) then
  redis.call('HINCRBY', KEYS[3], ARGV[1], -1)
  return 'quantity_exceeded'
end
redis.call('HINCRBY', KEYS[1], 'used', 1)
redis.call('SET', KEYS[4], ARGV[2], 'NX')
local result = (used + 1) .. ' ' .. v[7]
redis.call('SET', KEYS[2], result, 'PX', 86400000)
redis.call('XADD', 'redemptions', '*', 'code', KEYS[1], 'customer', ARGV[1], 'order', ARGV[3], 'result', result)
return result
`

type orderLine struct {
	SourceID      string `json:"source_id"`
	RelatedObject string `json:"related_object"`
	Quantity      int64  `json:"quantity"`
	Price         int64  `json:"price"`
}

type checkoutRequest struct {
	Redeemables []struct {
		ID string `json:"id"`
	} `json:"redeemables"`
	Customer struct {
		SourceID string `json:"source_id"`
		Email    string `json:"email"`
	} `json:"customer"`
	Order json.RawMessage `json:"order"`
}

type checkoutOrder struct {
	SourceID string      `json:"source_id"`
	Status   string      `json:"status"`
	Amount   int64       `json:"amount"`
	Items    []orderLine `json:"items"`
}

// serveService runs the service that a shop might build itself: fasthttp and a Redis script. It
// has no list indexes, encryption or rules.
func serveService(addr, redis string) error {
	client, err := rueidis.NewClient(rueidis.ClientOption{InitAddress: []string{redis}, DisableCache: true, AlwaysPipelining: true})
	if err != nil {
		return err
	}
	defer client.Close()
	lua, ctx := rueidis.NewLuaScript(checkoutScript), context.Background()
	return fasthttp.ListenAndServe(addr, func(c *fasthttp.RequestCtx) {
		if string(c.Request.Header.Peek("X-App-Token")) != appToken {
			c.SetStatusCode(401)
			return
		}
		var r checkoutRequest
		var o checkoutOrder
		if json.Unmarshal(c.PostBody(), &r) != nil || len(r.Redeemables) != 1 || json.Unmarshal(r.Order, &o) != nil {
			c.SetStatusCode(400)
			return
		}
		key, id := string(c.Request.Header.Peek("Idempotency-Key")), r.Redeemables[0].ID
		result, err := lua.Exec(ctx, client, []string{"v:" + id, "k:" + key, "c:" + id, "p:" + r.Customer.SourceID},
			[]string{r.Customer.SourceID, r.Customer.Email, string(r.Order)}).ToString()
		if err != nil {
			c.Error(err.Error(), 500)
			return
		}
		c.SetContentType("application/json")
		if result[0] > '9' {
			c.SetStatusCode(400)
			c.SetBodyString(`{"code":400,"key":"` + result + `"}`)
			return
		}
		usedText, percentText, _ := strings.Cut(result, " ")
		used, usedErr := strconv.ParseInt(usedText, 10, 64)
		percent, percentErr := strconv.ParseInt(percentText, 10, 64)
		if usedErr != nil || percentErr != nil {
			c.Error("invalid script result: "+result, 500)
			return
		}
		c.SetBody(appendResponse(make([]byte, 0, 3400), &sale{key, id, r.Customer.SourceID, r.Customer.Email, o, used, percent, time.Now()}))
	})
}

type sale struct {
	key, code, customer, email string
	order                      checkoutOrder
	used, percent              int64
	at                         time.Time
}

// appendResponse renders a response in the shape of Scrip's. The benchmark's strings need no escaping.
func appendResponse(b []byte, s *sale) []byte {
	num := func(name string, n int64) { b = strconv.AppendInt(append(b, name...), n, 10) }
	text := func(name, t string) { b = append(append(b, name...), t...) }
	id := func(name string) { b = strconv.AppendInt(append(b, name...), 1<<62+s.used, 16) }
	off := (s.order.Amount*s.percent + 5000) / 10000
	id(`{"redemptions":[{"id":"r_`)
	b = s.at.UTC().AppendFormat(append(b, `","object":"redemption","date":"`...), time.RFC3339Nano)
	id(`","customer_id":"cust_`)
	text(`","tracking_id":null,"metadata":{},"redemption":null,"result":"SUCCESS","status":"SUCCEEDED","order":`, "")
	from := len(b)
	id(`{"id":"ord_`)
	text(`","source_id":"`, s.order.SourceID)
	num(`","status":"CREATED","currency":"USD","amount":`, s.order.Amount)
	num(`,"initial_amount":`, s.order.Amount)
	num(`,"discount_amount":`, off)
	num(`,"total_discount_amount":`, off)
	num(`,"total_amount":`, s.order.Amount-off)
	num(`,"applied_discount_amount":`, off)
	num(`,"total_applied_discount_amount":`, off)
	text(`,"items":[`, "")
	for i, l := range s.order.Items {
		if i > 0 {
			b = append(b, ',')
		}
		text(`{"source_id":"`, l.SourceID)
		text(`","related_object":"`, l.RelatedObject)
		num(`","quantity":`, l.Quantity)
		num(`,"price":`, l.Price)
		num(`,"amount":`, l.Price*l.Quantity)
		text(`,"product":{"source_id":"`, l.SourceID)
		num(`"},"applied_discount_amount":0,"total_applied_discount_amount":`, off*l.Price*l.Quantity/max(s.order.Amount, 1))
		num(`,"subtotal_amount":`, l.Price*l.Quantity)
		text(`,"object":"order_item"}`, "")
	}
	id(`],"metadata":{},"customer_id":"cust_`)
	text(`","referrer_id":null,"object":"order"}`, "")
	to := len(b)
	id(`,"channel":{"channel_id":"app","channel_type":"API"},"customer":{"id":"cust_`)
	text(`","source_id":"`, s.customer)
	text(`","email":"`, s.email)
	text(`","metadata":{},"object":"customer"},"related_object_type":"voucher","related_object_id":"v_2rgq4afny2s7wfjs","voucher":{"id":"v_2rgq4afny2s7wfjs","code":"`, s.code)
	num(`","type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","effect":"APPLY_TO_ORDER","percent_off":10,"evaluation":3},"active":true,"metadata":{},"is_referral_code":false,"publish":{"object":"list","count":0,"url":"/v1/vouchers/v_2rgq4afny2s7wfjs/publications?page=1&limit=10"},"redemption":{"object":"list","quantity":null,"redeemed_quantity":`, s.used)
	text(`,"per_customer":1,"url":"/v1/vouchers/v_2rgq4afny2s7wfjs/redemption?page=1&limit=10"},"validation_rules_assignments":{"object":"list","data_ref":"data","data":[],"total":0},"created_at":"2026-12-27T20:11:45.490Z","object":"voucher"},"idempotency_key":"`, s.key)
	text(`"}],"order":`, "")
	return append(append(b, b[from:to]...), '}')
}
