package main

import (
	"context"
	"crypto/cipher"
	"encoding/json"
	"errors"
	"net/http"
	"strconv"

	"github.com/redis/rueidis"
	"github.com/valyala/fasthttp"
)

// peerShop is the Redis service with automatic promotions, reservations and paid orders.
const peerShop = "shop"

// The scripts of a cart share these arguments. Any result that does not start with a digit is a decline.
//
//	KEYS  code, its customers, its reservations, the customer's reservation, session, idempotency key, customer, order
//	ARGV  customer, session key, amount after promotions, expected total, email, order, promotions...
const (
	checkCodeLua = `
local v = redis.call('HMGET', KEYS[1], 'active', 'from', 'until', 'quantity', 'used', 'percent')
` + checkActiveLua + `
if redis.call('HEXISTS', KEYS[2], ARGV[1]) == 1 then return 'quantity_exceeded' end
local holder = redis.call('GET', KEYS[4])
if holder and holder ~= ARGV[2] then return 'locked_by_session' end
local used, quantity = tonumber(v[5]), tonumber(v[4])
if quantity > 0 and not holder and used + redis.call('ZCOUNT', KEYS[3], now, '+inf') >= quantity then
  return 'quantity_exceeded'
end
local total = ARGV[3] - math.floor((ARGV[3] * v[6] + 5000) / 10000)
local result = (used + 1) .. ' ' .. v[6]
`
	priceLua   = checkCodeLua + `return result`
	reserveLua = checkCodeLua + `
redis.call('ZADD', KEYS[3], now + 900000, ARGV[2])
redis.call('SET', KEYS[4], ARGV[2], 'PX', 900000)
redis.call('SET', KEYS[5], total, 'PX', 900000)
return result`
	redeemLua = `
local stored = redis.call('GET', KEYS[6])
if stored then return stored end` + checkCodeLua + `
if tonumber(ARGV[4]) ~= total then return 'outdated_copy' end
redis.call('ZREM', KEYS[3], ARGV[2])
redis.call('DEL', KEYS[4], KEYS[5])
redis.call('HSET', KEYS[2], ARGV[1], 1)
redis.call('HINCRBY', KEYS[1], 'used', 1)
for i = 7, #ARGV do redis.call('HINCRBY', 'promotion-uses', ARGV[i], 1) end
redis.call('SET', KEYS[6], result, 'PX', 86400000)
redis.call('SET', KEYS[7], ARGV[5], 'NX')
redis.call('HSET', KEYS[8], 'status', 'PAID', 'paid', total, 'paid_at', now, 'result', result, 'cart', ARGV[6])
redis.call('XADD', 'redemptions', '*', 'code', KEYS[1], 'customer', ARGV[1], 'order', KEYS[8], 'total', total)
redis.call('XADD', 'paid-orders', '*', 'order', KEYS[8], 'total', total)
return result`
)

type shopRequest struct {
	Redeemables []struct{ ID string }
	Customer    struct {
		SourceID string `json:"source_id"`
		Email    string
	}
	Order   checkoutOrder
	Session struct{ Key string }
}

// shopService prices carts in memory, and makes one call to Redis per request.
type shopService struct {
	redis                  rueidis.Client
	index                  productIndex
	sealer                 cipher.AEAD
	price, reserve, redeem *rueidis.Lua
}

func serveShop(addr, redisAddr string) error {
	redis, err := rueidis.NewClient(rueidis.ClientOption{InitAddress: []string{redisAddr}, DisableCache: true, AlwaysPipelining: true})
	if err != nil {
		return err
	}
	defer redis.Close()

	index, err := loadPromotions(context.Background(), redis)
	if err != nil {
		return err
	}

	sealer, err := newQuoteSealer()
	if err != nil {
		return err
	}

	s := &shopService{
		redis: redis, index: index, sealer: sealer,
		price: rueidis.NewLuaScript(priceLua), reserve: rueidis.NewLuaScript(reserveLua),
		redeem: rueidis.NewLuaScript(redeemLua),
	}

	return fasthttp.ListenAndServe(addr, s.handle)
}

func (s *shopService) handle(c *fasthttp.RequestCtx) {
	if string(c.Request.Header.Peek("X-App-Token")) != appToken {
		c.SetStatusCode(http.StatusUnauthorized)
		return
	}

	respond := s.handleCart
	if string(c.Path()) == "/v1/redemptions" {
		respond = s.handlePayment
	}

	body, err := respond(c, c.Response.SwapBody(nil)[:0])
	if err != nil {
		c.Error(err.Error(), http.StatusBadRequest)
		return
	}

	c.SetContentType("application/json")
	c.Response.SwapBody(body)
}

// handleCart prices or reserves a cart, and appends the response.
func (s *shopService) handleCart(c *fasthttp.RequestCtx, dst []byte) ([]byte, error) {
	var r shopRequest
	if err := json.Unmarshal(c.PostBody(), &r); err != nil {
		return nil, err
	}
	if len(r.Redeemables) != 1 {
		return nil, errors.New("the request needs one code")
	}

	cart := s.index.price(&r.Order)
	code, customer := r.Redeemables[0].ID, r.Customer.SourceID
	args := []string{customer, r.Session.Key, strconv.FormatInt(cart.Amount-cart.ItemsDiscount, 10)}

	script := s.price
	if r.Session.Key != "" {
		script = s.reserve
	}

	result, err := script.Exec(context.Background(), s.redis, keysOfCart(code, customer, r.Session.Key), args).ToString()
	if err != nil {
		return nil, err
	}
	if err := cart.applyCode(result); err != nil {
		return nil, err
	}

	dst = cart.appendValidation(dst, &r)
	if script != s.reserve {
		return dst, nil
	}

	return s.addToken(dst, &r, cart, args)
}

func keysOfCart(code, customer, session string) []string {
	return []string{"v:" + code, "c:" + code, "r:" + code, "h:" + code + ":" + customer, "s:" + session}
}
