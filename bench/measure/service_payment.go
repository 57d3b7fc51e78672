package main

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/valyala/fasthttp"
)

// The shop service has Scrip's short payment too. Its token seals the code, the order number and the arguments of
// redeemLua, so a payment neither reads nor prices the cart.

const tokenSeparator = "\x00"

func newQuoteSealer() (cipher.AEAD, error) {
	key := make([]byte, 32)
	rand.Read(key) // never fails

	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}

	return cipher.NewGCMWithRandomNonce(block)
}

// addToken adds a token to the response of a reservation that was made with args.
func (s *shopService) addToken(response []byte, r *shopRequest, cart *serviceCart, args []string) ([]byte, error) {
	stored, err := json.Marshal(cart)
	if err != nil {
		return nil, err
	}

	total := strconv.FormatInt(cart.Amount-cart.ItemsDiscount-cart.codeDiscount, 10)

	fields := slices.Concat([]string{r.Redeemables[0].ID, cart.SourceID}, args, []string{total, r.Customer.Email, string(stored)})
	for _, offer := range cart.offers {
		fields = append(fields, offer.ID)
	}

	sealed := s.sealer.Seal(nil, nil, []byte(strings.Join(fields, tokenSeparator)), nil)
	response = append(response[:len(response)-len("}")], `,"quote_token":"`...)

	return append(base64.RawURLEncoding.AppendEncode(response, sealed), `"}`...), nil
}

// handlePayment redeems a token as paid, and appends the response.
func (s *shopService) handlePayment(c *fasthttp.RequestCtx, dst []byte) ([]byte, error) {
	fields, err := s.openToken(c.PostBody())
	if err != nil {
		return nil, err
	}

	code, order, args := fields[0], fields[1], fields[2:]
	customer, session, total := args[0], args[1], args[3]
	keys := append(keysOfCart(code, customer, session), "k:"+string(c.Request.Header.Peek("Idempotency-Key")), "p:"+customer, "o:"+order)

	result, err := s.redeem.Exec(context.Background(), s.redis, keys, args).ToString()
	if err != nil {
		return nil, err
	}

	serial, _, isRedeemed := strings.Cut(result, " ")
	if !isRedeemed {
		return nil, fmt.Errorf("declined: %s", result)
	}

	return appendPayment(dst, serial, code, order, total, args[6:]), nil
}

func appendPayment(b []byte, serial, code, order, total string, promotions []string) []byte {
	begin := func(before string, part int, relatedType, relatedID string) {
		b = appendTexts(b, before, `{"id":"r_`, serial, "_", strconv.Itoa(part), `","object":"redemption","customer_id":"cust_`, serial,
			`","result":"SUCCESS","status":"SUCCEEDED","related_object_type":"`, relatedType, `","related_object_id":"`, relatedID, `"`)
	}

	begin(`{"redemptions":[`, 1, "voucher", code)
	b = appendTexts(b, `,"voucher":{"code":"`, code, `","object":"voucher"}}`)

	for i, id := range promotions {
		begin(",", i+2, "promotion_tier", id)
		b = appendTexts(b, `,"promotion_tier":{"id":"`, id, `","object":"promotion_tier"}}`)
	}

	begin(`],"parent_redemption":`, 0, "redemption", serial)

	return appendTexts(b, `},"order":{"id":"ord_`, serial, `","source_id":"`, order, `","status":"PAID","currency":"USD","total_amount":`, total,
		`,"metadata":{},"customer_id":null,"referrer_id":null,"object":"order"},"paid":true}`)
}

func (s *shopService) openToken(body []byte) ([]string, error) {
	var payment struct {
		Token string `json:"quote_token"`
	}

	if err := json.Unmarshal(body, &payment); err != nil {
		return nil, err
	}

	sealed, err := base64.RawURLEncoding.DecodeString(payment.Token)
	if err != nil {
		return nil, err
	}

	plain, err := s.sealer.Open(nil, nil, sealed, nil)
	if err != nil {
		return nil, err
	}

	return strings.Split(string(plain), tokenSeparator), nil
}
