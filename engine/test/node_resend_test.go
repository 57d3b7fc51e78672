package test

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/wire"
)

const (
	lostLines    = `"items":[{"product_id":"headphones","quantity":2,"price":7900},{"product_id":"jacket","quantity":1,"price":6000}]`
	lostCustomer = `"customer":{"source_id":"zoe","email":"zoe@example.com"}`
	lostCodes    = `"redeemables":[{"object":"voucher","id":"TEN"},{"object":"voucher","id":"CARD"}]`
	lostCard     = `"redeemables":[{"object":"voucher","id":"CARD"}]`
)

// newShopBeforeLoss has a limited sale, a code that is valid once, and a card.
func newShopBeforeLoss(t *testing.T) *world {
	w := newWorld(t, 1)

	w.promotion("sale", `,"automatic":true,"sale":true,"limits":[{"scope":"per_campaign","units":20}]`,
		`{"name":"49","action":{"discount":{"type":"FIXED","fixed_amount":4900,"effect":"APPLY_TO_ITEMS","applicable_to":[{"id":"headphones"}]}}}`)
	w.shop().TenPercent("welcome", `,"limits":[{"scope":"per_customer_per_campaign","redemptions":1}]`, "")
	w.shop().Add("welcome", "TEN", `{}`)
	w.shop().Create("CARD", `{"gift":{"amount":3000}}`)

	return w
}

// afterRestore restores the backup into dir, reconciles the rows and ends recovery.
func (w *world) afterRestore(dir string, rows ...KnownRedemption) *world {
	w.t.Helper()

	_, err := restoreOneOff(w.fs, "backup", dir, "data")
	w.ok(err)

	r := w.openIn(w.fs, dir, func(c *Config) { c.Reconcile = true })
	for i := range rows {
		_, err := r.bulk.Reconcile(w.t.Context(), &rows[i], true)
		w.ok(err)
	}

	w.ok(r.Close())

	return w.openIn(w.fs, dir, endingRecovery)
}

func (w *world) send(key, body string) (*wire.RedeemResponse, error) {
	out := new(wire.RedeemResponse)

	return out, w.Redeem(w.t.Context(), w.shop().Keyed(key), bootstraptest.Decode[wire.RedeemRequest](w.t, body), out)
}

func (w *world) mustSend(key, body string) *wire.RedeemResponse {
	w.t.Helper()

	out, err := w.send(key, body)
	w.ok(err)

	return out
}

// guideCheckout quotes the lost cart, and returns the checkout guide's second request.
func (w *world) guideCheckout(number string) string {
	w.t.Helper()

	const cart = `{"options":{"automatic_promotions":true},` + lostCodes + `,` + lostCustomer + `,"session":{"key":%[1]q,"paying":true},` +
		`"order":{"source_id":%[1]q,"metadata":{"note":"for Zoe"},` + lostLines + `%s}%s}`

	var quote wire.ValidationResponse
	w.ok(w.Validate(w.t.Context(), w.c, bootstraptest.Decode[wire.RedeemRequest](w.t, fmt.Sprintf(cart, number, "", "")), &quote))

	return fmt.Sprintf(cart, number, `,"status":"PAID"`, `,"sold":true,"quote":`+w.jsonOf(quote.Order, nil))
}

// incidental matches what differs between equal orders: IDs, and the time of an update.
var incidental = regexp.MustCompile(`\b(r|rr|ret|ord|cust)_[0-9a-z]{16}\b|"(updated_at|version)":"[^"]*",`)

// jsonOf encodes a result.
func (w *world) jsonOf(v any, err error) string {
	w.t.Helper()
	w.ok(err)

	text, err := json.Marshal(v)
	w.ok(err)

	return string(text)
}

// books describes the lost order and all that it has used.
func (w *world) books() string {
	w.t.Helper()
	w.ok(w.customers.AwaitViews(w.t.Context()))

	lines := []string{w.jsonOf(w.order("o-1"), nil), w.jsonOf(w.orders.Orders(w.t.Context(), w.c, OrderQuery{}))}

	for _, campaign := range []string{"sale", "welcome"} {
		summary, err := w.reports.CampaignSummary(w.t.Context(), w.c, campaign)
		w.ok(err)

		lines = append(lines, w.jsonOf(summary.Limits, nil))
	}

	count, amount := w.ordersOf("zoe")
	card := w.shop().Voucher("CARD")
	lines = append(lines, fmt.Sprintf("orders %d, spent %d, code uses %d, card uses %d, balance %d",
		count, amount, w.shop().Voucher("TEN").Redemption.RedeemedQuantity, card.Redemption.RedeemedQuantity, card.Gift.Balance.Value))

	return strings.Join(lines, "\n")
}

// lostRow is a row of the lost order.
func lostRow(code string, change func(*KnownRedemption)) KnownRedemption {
	row := KnownRedemption{Code: code, Order: "o-1", OrderAmount: 21800, Customer: "zoe"}
	if change != nil {
		change(&row)
	}

	return row
}

func TestResentOrderEndsAsIfNotReconciled(t *testing.T) {
	t.Parallel()

	plain := func(codes, status string) func(*world) string {
		return func(*world) string {
			return `{` + codes + `,` + lostCustomer + `,"order":{"source_id":"o-1",` + lostLines + status + `}}`
		}
	}
	guide := func(w *world) string { return w.guideCheckout("o-1") }
	keyed := func(k *KnownRedemption) { k.Key = "pay" }
	both := []KnownRedemption{lostRow("TEN", nil), lostRow("CARD", nil)}

	tests := map[string]struct {
		request      func(*world) string
		key          string
		rows         []KnownRedemption
		isWrittenToo bool // the shop writes the order before, and as paid after
	}{
		"guide":                {request: guide, key: "pay", rows: both},
		"guide, keyed rows":    {request: guide, key: "pay", rows: []KnownRedemption{lostRow("TEN", keyed), lostRow("CARD", keyed)}},
		"guide, only the card": {request: guide, key: "pay", rows: both[1:]},
		"guide, wrong total":   {request: guide, key: "pay", rows: []KnownRedemption{lostRow("CARD", func(k *KnownRedemption) { k.OrderAmount = 99900 })}},
		"guide, refunded":      {request: guide, key: "pay", rows: []KnownRedemption{lostRow("CARD", func(k *KnownRedemption) { k.GivenBack = 1139 })}},
		"guide, rolled back":   {request: guide, key: "pay", rows: []KnownRedemption{lostRow("CARD", func(k *KnownRedemption) { k.Key, k.RolledBack = "pay", true })}},
		"stack":                {request: plain(lostCodes, `,"status":"PAID"`), key: "pay", rows: both},
		"stack, keyed rows":    {request: plain(lostCodes, `,"status":"PAID"`), key: "pay", rows: []KnownRedemption{lostRow("TEN", keyed), lostRow("CARD", keyed)}},
		"stack, no key":        {request: plain(lostCodes, ""), rows: both},
		"stack, three calls":   {request: plain(lostCodes, ""), key: "pay", rows: both, isWrittenToo: true},
		"card":                 {request: plain(lostCard, ""), key: "pay", rows: both[1:]},
		"card, keyed row":      {request: plain(lostCard, ""), key: "pay", rows: []KnownRedemption{lostRow("CARD", keyed)}},
	}

	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			w := newShopBeforeLoss(t)
			w.backUp("backup")
			request := tt.request(w)

			history := func(r *world) (steps []string) {
				if tt.isWrittenToo {
					r.shop().PutOrder(`{"source_id":"o-1",` + lostCustomer + `,` + lostLines + `}`)
				}

				for range 2 { // with a retry
					steps = append(steps, r.jsonOf(r.mustSend(tt.key, request).Order, nil), r.books())
				}

				if tt.isWrittenToo {
					r.shop().PutOrder(`{"source_id":"o-1","status":"PAID"}`)
				}

				jacket := bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"product_id":"jacket","quantity":1}]}`)
				refund, err := r.ReturnFromOrder(t.Context(), r.shop().Keyed("return"), "o-1", jacket)
				r.ok(err)

				steps = append(steps, fmt.Sprint(refund.Amount, refund.RefundAmount), r.books())

				return append(steps, r.jsonOf(r.changeOrder("o-1", `{"status":"CANCELED"}`)), r.books())
			}

			want, got := history(w.afterRestore("resent")), history(w.afterRestore("reconciled", tt.rows...))
			for i := range want {
				if got, want := incidental.ReplaceAllString(got[i], ""), incidental.ReplaceAllString(want[i], ""); got != want {
					t.Fatalf("step %d:\n%s\nwant\n%s", i, got, want)
				}
			}
		})
	}
}

func (w *world) cardHas(want int64) {
	w.t.Helper()

	if got := w.shop().Voucher("CARD").Gift.Balance.Value; got != want {
		w.t.Errorf("balance = %d, want %d", got, want)
	}
}

func TestReconciledPaymentSurvivesOtherRequests(t *testing.T) {
	w := newShopBeforeLoss(t)
	w.backUp("backup")
	r := w.afterRestore("restored", lostRow("CARD", func(k *KnownRedemption) { k.Credits = 1000 }))

	const order = `"order":{"source_id":"o-1","amount":21800}`

	_, err := r.send("declined", `{"redeemables":[{"object":"voucher","id":"CARD"},{"object":"voucher","id":"TYPO"}],`+order+`}`)
	r.wants(err, wire.KeyNotFound)
	r.cardHas(2000)

	r.mustSend("dry", `{"dry":true,`+lostCard+`,`+order+`}`)
	r.cardHas(2000)

	r.mustSend("other code", `{"redeemables":[{"object":"voucher","id":"TEN"}],`+lostCustomer+`,`+order+`}`)
	r.cardHas(2000)

	r.mustSend("installment", `{"redeemables":[{"object":"voucher","id":"CARD","gift":{"credits":500}}],`+order+`}`)
	r.cardHas(1500)
}

func TestResentCheckoutSupersedesARowWithOnlyItsKey(t *testing.T) {
	w := newShopBeforeLoss(t)
	w.backUp("backup")

	request := w.guideCheckout("o-1")
	r := w.afterRestore("restored", KnownRedemption{Code: "CARD", Key: "pay", Credits: 3000})

	if out := r.mustSend("pay", request); out.Order.TotalAmount != 11220 || strings.Contains(r.jsonOf(out, nil), "beyond_limit") {
		t.Errorf("response = %s, want a total of 11220 and nothing beyond a limit", r.jsonOf(out, nil))
	}

	if uses := r.shop().Voucher("CARD").Redemption.RedeemedQuantity; uses != 1 || len(r.order("o-1").Redemptions) != 1 {
		t.Errorf("the card was used %d times for %s, want once", uses, r.jsonOf(r.order("o-1"), nil))
	}
}

func TestResendIsRetriedAfterACrash(t *testing.T) {
	w := newShopBeforeLoss(t)
	w.backUp("backup")
	w.ok(w.afterRestore("restored", lostRow("CARD", func(k *KnownRedemption) { k.Key = "pay" })).Close())

	disk := vfs.NewCrashableMem()
	_, err := vfs.Clone(w.fs, disk, "restored", "restored", vfs.CloneSync)
	w.ok(errors.Join(err, durable.SyncDir(disk, "")))

	const request = `{` + lostCard + `,"order":{"source_id":"o-1",` + lostLines + `}}`

	var isSending atomic.Bool

	disks := disksAtEachWrite(disk, isSending.Load, func(files vfs.FS) {
		r := w.openIn(files, "restored", endingRecovery)
		isSending.Store(true)
		r.mustSend("pay", request)
		isSending.Store(false)
		w.ok(r.Close())
	})

	var wasFree bool

	for _, crashed := range disks {
		r := w.openIn(crashed, "restored", endingRecovery)
		wasFree = wasFree || r.shop().Voucher("CARD").Gift.Balance.Value == 3000

		r.ok(r.customers.AwaitViews(t.Context()))
		r.mustSend("pay", request)
		r.cardHas(0)

		if order := r.order("o-1"); len(order.Items) != 2 || len(order.Redemptions) != 1 {
			t.Errorf("order = %s, want two lines and one redemption", r.jsonOf(order, nil))
		}

		w.ok(r.Close())
	}

	if !wasFree {
		t.Error("no crash fell between the rollback and the commit")
	}
}

func TestResentPaymentsOfOneCardAreChargedOnce(t *testing.T) {
	w := newShopBeforeLoss(t)
	w.backUp("backup")

	payment := func(id string, credits int64) KnownRedemption {
		return lostRow("CARD", func(k *KnownRedemption) { k.ID, k.Credits = id, credits })
	}
	r := w.afterRestore("restored", payment("first", 1000), payment("second", 700))

	for _, credits := range []int{1000, 1000, 700, 700} {
		r.mustSend(fmt.Sprint("pay-", credits), fmt.Sprintf(`{"redeemables":[{"object":"voucher","id":"CARD","gift":{"credits":%d}}],"order":{"source_id":"o-1",%s}}`, credits, lostLines))
		r.cardHas(1300)
	}
}

func TestLostIDsFollowTheResentOrder(t *testing.T) {
	w := newShopBeforeLoss(t)
	w.backUp("backup")

	request := w.guideCheckout("o-1")
	lost := w.mustSend("pay", request)

	var rows []KnownRedemption

	for _, red := range lost.Redemptions {
		if red.Voucher != nil {
			rows = append(rows, lostRow(red.Voucher.Code, func(k *KnownRedemption) { k.ID, k.Stack = red.ID, lost.Parent.ID }))
		}
	}

	r := w.afterRestore("restored", rows...)
	r.mustSend("pay", request)
	w.ok(r.Close())

	r = w.openIn(w.fs, "restored", func(c *Config) { c.Reconcile = true })
	for _, row := range append(rows, lostRow("CARD", nil)) {
		if exists, err := r.bulk.Reconcile(t.Context(), &row, true); !exists || err != nil {
			t.Errorf("reconciling %s again: %t, %v", row.Code, exists, err)
		}
	}
	w.ok(r.Close())

	r = w.openIn(w.fs, "restored", endingRecovery)
	_, err := r.orders.Rollback(t.Context(), r.c, rows[1].ID, &wire.RollbackRequest{Amount: wire.Some[int64](100)})
	r.ok(err)
	r.cardHas(100)

	all, err := r.orders.Rollbacks(t.Context(), r.c, lost.Parent.ID, &wire.RollbackRequest{})
	r.ok(err)
	r.cardHas(3000)

	if all.RefundAmount.Value != 11220 {
		t.Errorf("refund = %d, want 11220", all.RefundAmount.Value)
	}
}

// hasCustomers fails unless the project has that many.
func (w *world) hasCustomers(want int) {
	w.t.Helper()
	w.ok(w.customers.AwaitViews(w.t.Context()))

	all, err := w.customers.Customers(w.t.Context(), w.c, CustomerQuery{})
	if text := w.jsonOf(all, err); len(all.Data) != want {
		w.t.Errorf("customers = %s, want %d", text, want)
	}
}

func TestResendingRecreatesNoErasedCustomer(t *testing.T) {
	t.Parallel()

	const order = `"source_id":"o-1","status":"PAID","metadata":{"note":"for Zoe"},` + lostLines

	// Each prepares a sale, which can be sent to any server.
	sales := map[string]func(w *world) func(*world){
		"guide": func(w *world) func(*world) {
			request := w.guideCheckout("o-1")

			return func(to *world) { to.mustSend("pay", request) }
		},
		"guide with its quote": func(w *world) func(*world) {
			request, original := w.guideCheckout("o-1"), w

			return func(to *world) {
				if to != original {
					to.shop().Validate("TEN", `,`+lostCustomer+`,"order":{"source_id":"o-1",`+lostLines+`},"session":{"key":"o-1","paying":true}`)
				}

				to.mustSend("pay", request)
			}
		},
		"redemption": func(*world) func(*world) {
			return func(to *world) { to.mustSend("pay", `{`+lostCodes+`,`+lostCustomer+`,"order":{`+order+`}}`) }
		},
		"batch": func(*world) func(*world) {
			return func(to *world) {
				var batch wire.BatchRequest
				to.ok(batch.Decode([]byte(`{"redemptions":[{"idempotency_key":"pay",` + lostCard + `,` + lostCustomer + `,"order":{` + order + `}}]}`)))

				var out wire.BatchResponse
				to.ok(to.redemption.RedeemBatch(to.t.Context(), to.c, &batch, &out))

				if err := out.Results[0].Error; err != nil {
					to.t.Fatal(err)
				}
			}
		},
		"three calls": func(*world) func(*world) {
			return func(to *world) {
				to.shop().PutOrder(`{"source_id":"o-1",` + lostCustomer + `,` + lostLines + `}`)
				to.mustSend("pay", `{`+lostCodes+`,`+lostCustomer+`,"order":{"source_id":"o-1",`+lostLines+`}}`)
				to.shop().PutOrder(`{"source_id":"o-1","metadata":{"note":"for Zoe"}}`)
				to.shop().PutOrder(`{"source_id":"o-1","status":"PAID"}`)
			}
		},
		"order": func(*world) func(*world) {
			return func(to *world) { to.shop().PutOrder(`{` + lostCustomer + `,` + order + `}`) }
		},
	}

	for name, prepare := range sales {
		for _, inBackup := range []string{"nothing", "customer", "sale"} {
			t.Run(name+", backup has "+inBackup, func(t *testing.T) {
				w := newShopBeforeLoss(t)
				if inBackup == "customer" {
					w.shop().Customer(`{"source_id":"zoe"}`)
				}

				if inBackup != "sale" {
					w.backUp("backup")
				}

				sell := prepare(w)
				if sell(w); inBackup == "sale" {
					w.backUp("backup")
				}

				w.ok(w.customers.DeleteCustomer(t.Context(), w.c, "zoe"))

				r := w.afterRestore("restored")
				for range 2 {
					sell(r)
					r.hasCustomers(0)
				}

				got, want := r.order("o-1"), w.order("o-1")
				if got.Status != wire.OrderPaid || got.TotalAmount != want.TotalAmount || strings.Contains(r.jsonOf(got, nil), "Zoe") {
					t.Errorf("order = %s, want %s", r.jsonOf(got, nil), r.jsonOf(want, nil))
				}

				r.cardHas(w.shop().Voucher("CARD").Gift.Balance.Value)
				r.usedTimes(map[string]int64{"TEN": w.shop().Voucher("TEN").Redemption.RedeemedQuantity})

				r.shop().PutOrder(`{"source_id":"o-2","status":"PAID","amount":100,` + lostCustomer + `}`)
				sell(r)
				r.hasCustomers(1)

				if count, _ := r.ordersOf("zoe"); count != 1 {
					t.Errorf("the returning customer has %d orders, want 1", count)
				}
			})
		}
	}
}

func TestReconcilingRecreatesNoErasedCustomer(t *testing.T) {
	w := newShopBeforeLoss(t)
	kept := w.keepIn(w.place("kept"))
	at := kept.round()

	w.advance(1000)
	w.mustSend("pay", w.guideCheckout("o-1"))
	w.ok(w.customers.DeleteCustomer(t.Context(), w.c, "zoe"))
	kept.round()

	_, err := RestoreTo(t.Context(), RestoreConfig{FS: w.fs, From: "kept", Dir: "restored", At: at})
	w.ok(err)

	r := w.openIn(w.fs, "restored", func(c *Config) { c.Reconcile = true })
	_, err = r.bulk.Reconcile(t.Context(), new(lostRow("TEN", nil)), true)
	w.ok(err)

	r.usedTimes(map[string]int64{"TEN": 1})
	r.hasCustomers(0)
}

func TestErasedOrdersAreListedOnceTheViewsCatchUp(t *testing.T) {
	w := newShopBeforeLoss(t)
	w.backUp("backup")

	request := w.guideCheckout("o-1")
	w.mustSend("pay", request)

	w.ok(w.customers.AwaitViews(t.Context()))
	w.node.Disk.Scarce.Store(true) // stops the views until the restart
	w.ok(w.customers.DeleteCustomer(t.Context(), w.c, "zoe"))

	w.reopen()
	w.ok(w.customers.AwaitViews(t.Context()))
	await.Until(t, "the erased orders are listed", func() bool { return w.node.ListErasedOrders(t.Context()) })

	r := w.afterRestore("restored")
	r.mustSend("pay", request)
	r.hasCustomers(0)
}
