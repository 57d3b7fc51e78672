package main

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

const (
	appID    = "app"
	appToken = "token-0123456789abcdef0123456789"
	hotCode  = "HOT"
	codeSeed = 1
	// uniqueRateMax sizes the import of unique codes. A round ends early if they run out.
	uniqueRateMax = 50_000
	// returningCustomers bounds the memory of a sustained workload. Customers are never archived, so
	// a new one in each redemption would fill any budget.
	returningCustomers = 100_000
	// returningUses is the code's limit for each of them. It is checked, but never reached.
	returningUses = 10_000
)

// workload is a redemption, or a variation of it. The plain one redeems a code that is limited to once
// per customer, with a new customer, three order lines and an idempotency key, and gets the full
// response.
type workload struct {
	name        string
	connections int
	kind        bench.Kind // Redeem, Validate or Qualify
	extraLines  int
	extraCodes  []string // stacked on the hot code
	soldOut     bool     // the code has a single use
	ruled       bool     // the code's campaign has a validation rule and a budget
	unique      bool     // each request has its own code
	codes       uint64   // number of unique codes to import
	followers   int
	returning   bool     // the customers repeat
	sustained   bool     // it is measured once snapshots and archiving have begun
	mayBeShed   bool     // rejections are counted, and do not fail the load
	serverFlags []string // for Scrip
	alsoPlainIO bool     // Scrip is also measured without io_uring

	// If shop is set, each request is a visit that makes these calls with one of its carts.
	shop  *shopload.Shop
	calls []shopload.Call
	// retailer, if set, is the source of shop. Only Scrip can serve it.
	retailer *retailer.Retailer
}

func (w *workload) label() string {
	if w.connections == 1 {
		return w.name + ", 1 connection"
	}
	return fmt.Sprintf("%s, %d connections", w.name, w.connections)
}

// usesPerCustomer returns the hot code's limit.
func (w *workload) usesPerCustomer() int {
	if w.returning {
		return returningUses
	}

	return 1
}

// check rejects a round with unexpected responses, which would cost less than the expected ones.
func (w *workload) check(r *bench.Result) error {
	for key, n := range r.Failures {
		if !w.mayBeShed || key != wire.KeyTooManyRequests {
			return fmt.Errorf("%d requests failed with %s", n, key)
		}
	}
	for key, n := range r.Refusals {
		if !w.soldOut || key != wire.KeyQuantityExceeded {
			return fmt.Errorf("%d requests were declined with %s", n, key)
		}
	}
	if unsent := r.Dropped + r.Unfinished; unsent > 0 {
		return fmt.Errorf("%d requests were not sent, because the system could not keep up", unsent)
	}
	if r.Sent == 0 || len(r.Kinds) == 0 {
		return errors.New("no request completed; increase -duration")
	}
	return nil
}

// body returns the request body, with placeholders.
func (w *workload) body() string {
	var lines, codes []string
	amount := 0
	for i := range 3 + w.extraLines {
		quantity, price := [...]int{1, 2, 1}[i%3], [...]int{5000, 2500, 2500}[i%3]
		amount += quantity * price
		lines = append(lines, fmt.Sprintf(`{"source_id":"p%d","related_object":"product","quantity":%d,"price":%d}`, i+1, quantity, price))
	}
	customer := "c#"
	if w.returning {
		customer = "c*"
	}
	cart := fmt.Sprintf(`"customer":{"source_id":"%s","email":"%s@shop.example"},"order":{"source_id":"o#","amount":%d,"items":[%s]}`,
		customer, customer, amount, strings.Join(lines, ","))
	if w.kind == bench.Qualify {
		return "{" + cart + "}"
	}
	first := hotCode
	if w.unique {
		first = "$"
	}
	for _, code := range append([]string{first}, w.extraCodes...) {
		codes = append(codes, `{"object":"voucher","id":"`+code+`"}`)
	}
	return `{"redeemables":[` + strings.Join(codes, ",") + "]," + cart + "}"
}

// peer sends the workload to addr. Returning customers take turns, starting with firstCustomer.
func (w *workload) peer(addr string, firstCustomer uint64) *bench.Peer {
	path := map[bench.Kind]string{bench.Redeem: "redemptions", bench.Validate: "validations", bench.Qualify: "qualifications"}[w.kind]

	return &bench.Peer{Address: addr, Protocol: func(s *bench.Shape) bench.Protocol {
		t := &template{Protocol: bench.NewHTTP(addr, bench.Credentials{}, s), shape: s, op: bench.Op{Kind: w.kind}, firstCustomer: firstCustomer}

		t.parts = splitTemplate(w.body())
		length := len(t.AppendRequest(nil, new(bench.Op)))

		t.parts = splitTemplate("POST /v1/" + path + " HTTP/1.1\r\nHost: " + addr + "\r\nX-App-Id: " + appID + "\r\nX-App-Token: " + appToken +
			"\r\nContent-Type: application/json\r\nIdempotency-Key: #\r\nContent-Length: " + strconv.Itoa(length) + "\r\n\r\n" + w.body())

		return t
	}}
}

// placeholders are those of a request's key, unique code and returning customer. Each value has a
// fixed width.
const placeholders = "#$*"

// template is the HTTP protocol with a workload's request.
type template struct {
	bench.Protocol
	shape         *bench.Shape
	op            bench.Op
	parts         []string // each is a text or a placeholder
	firstCustomer uint64
}

func splitTemplate(text string) (parts []string) {
	for {
		at := strings.IndexAny(text, placeholders)
		if at < 0 {
			return append(parts, text)
		}

		parts = append(parts, text[:at], text[at:at+1])
		text = text[at+1:]
	}
}

// AppendRequest renders the request with the key and code of op.
func (t *template) AppendRequest(dst []byte, op *bench.Op) []byte {
	for _, part := range t.parts {
		switch part {
		case "#":
			dst = t.shape.AppendKey(dst, op.Key)
		case "$":
			dst = t.shape.Codes.Append(dst, op.Code)
		case "*":
			const fixedWidth = 1e9
			dst = strconv.AppendUint(dst, fixedWidth+(t.firstCustomer+op.Key)%returningCustomers, 10)
		default:
			dst = append(dst, part...)
		}
	}

	return dst
}

// Judge classifies the response according to the workload's kind of request.
func (t *template) Judge(_ *bench.Op, r *bench.Reply, v *bench.Verdict) {
	t.Protocol.Judge(&t.op, r, v)
}
