package orders_test

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

const engraving = "For Ann"

func newCheckoutWorld(t *testing.T) *world { return withCheckoutCodes(bootstraptest.New(t, 1)) }

func withCheckoutCodes(base *bootstraptest.World) *world {
	w := &world{base}
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.Create("ITEMS", `{"discount":{"type":"PERCENT","percent_off":20,"effect":"APPLY_TO_ITEMS"},"redemption":{"quantity":null}}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":9000000}}`)

	return w
}

// checkout returns a request on an order of 100.00, whose lines are long enough to be compressed.
func (w *world) checkout(order string, codes ...string) *wire.RedeemRequest {
	var redeemables, lines []string
	for _, code := range codes {
		redeemables = append(redeemables, fmt.Sprintf(`{"object":"voucher","id":%q}`, code))
	}
	for i := range 10 {
		lines = append(lines, fmt.Sprintf(`{"source_id":"p%d","quantity":2,"price":500,"metadata":{"engraving":%q}}`, i, engraving))
	}

	req := new(wire.RedeemRequest)
	w.OK(req.Decode(fmt.Appendf(nil, `{"redeemables":[%s],"customer":{"source_id":"ann"},"order":{"source_id":%q,"items":[%s]}}`,
		strings.Join(redeemables, ","), order, strings.Join(lines, ","))))

	return req
}

func (w *world) redeem(order string, codes ...string) {
	w.Helper()
	w.OK(w.Redemption.Redeem(w.Context(), w.Call, w.checkout(order, codes...), new(wire.RedeemResponse)))
}

func (w *world) markPaid(order string) (*wire.OrderCalculated, error) {
	return w.Orders.UpdateOrder(w.Context(), w.Keyed("paid "+order), order, &wire.OrderPut{Order: wire.Order{Status: wire.OrderPaid}})
}

func (w *world) json(order *wire.OrderCalculated, err error) string {
	w.Helper()
	w.OK(err)

	return string(order.AppendJSON(nil))
}

func (w *world) find(order string) *orderstate.ShopOrder {
	w.Helper()

	o, err := w.OrderState.FindOrder(w.Context(), &w.Call, domain.ProjectOf(&w.Call, w.Core.Catalog.View()), order)
	w.OK(err)

	return o
}

func TestPaidOrderEqualsItsRetryAndLaterReads(t *testing.T) {
	w := newCheckoutWorld(t)

	orders := map[string]struct {
		requests [][]string
		total    int64
	}{
		"one code":      {[][]string{{"TEN"}}, 9000},
		"item discount": {[][]string{{"ITEMS"}}, 8000},
		"stack":         {[][]string{{"ITEMS", "TEN"}}, 7200},
		"two requests":  {[][]string{{"TEN"}, {"CARD"}}, 0},
	}
	events := map[string]func(){"nothing": func() {}, "archiving": w.ArchiveEarly, "a restart": func() { w.Close(); w.Open() }}

	for event, happen := range events {
		for kind, c := range orders {
			order := kind + " after " + event
			for _, codes := range c.requests {
				w.redeem(order, codes...)
			}
			happen()

			paid, err := w.markPaid(order)
			got := w.json(paid, err)

			if paid.TotalAmount != c.total || strings.Count(got, engraving) != 10 {
				t.Errorf("%s = %s, want ten lines and a total of %d", order, got, c.total)
			}
			if retry := w.json(w.markPaid(order)); retry != got {
				t.Errorf("%s: retry = %s, want %s", order, retry, got)
			}

			paid.PaidAmount, paid.RefundedAmount = wire.Some(c.total), wire.Some[int64](0) // only a read has the sums
			got = w.json(paid, nil)

			stored, err := w.Orders.Order(t.Context(), w.Call, order)
			w.OK(err)

			stored.Version = ""
			for i := range stored.Items {
				stored.Items[i].Shares = nil
			}

			if read := w.json(stored, nil); read != got {
				t.Errorf("%s: read = %s, want %s", order, read, got)
			}
		}
	}
}

// payInterrupted returns the response to a write if something happens just after its commit.
func (w *world) payInterrupted(order string, interrupt func()) (*wire.OrderCalculated, error) {
	was := w.find(order)
	_, err := was.Purchase() // decodes the lines
	w.OK(err)

	w.json(w.markPaid(order))
	seq := w.find(order).Sale.Seq
	interrupt()

	project := domain.ProjectOf(&w.Call, w.Core.Catalog.View())

	return w.Orders.FinishOrderWrite(w.Context(), &w.Call, project, w.Core.Shards[0], &shard.Reply{Seq: seq}, was)
}

func TestPaidOrderOmitsLinesDecodedBeforeAnErasure(t *testing.T) {
	w := newCheckoutWorld(t)
	w.redeem("o", "TEN")

	got := w.json(w.payInterrupted("o", func() {
		_, err := w.Customers.DeleteCustomerPermanently(t.Context(), w.Call, "ann")
		w.OK(err)
	}))

	if strings.Contains(got, engraving) || !strings.Contains(got, `"p9"`) {
		t.Errorf("order = %s, want its lines without their metadata", got)
	}
}

func TestPaidOrderKeepsItsDiscountIfAChangeFollows(t *testing.T) {
	w := newCheckoutWorld(t)
	w.redeem("o", "TEN")

	paid, err := w.payInterrupted("o", func() {
		change := bootstraptest.Decode[wire.OrderChange](t, `{"redeemables":[{"object":"voucher","id":"ITEMS"}]}`)
		w.OK(w.Changes.ChangeOrder(t.Context(), w.Keyed("change"), "o", change, new(wire.RedeemResponse)))
	})
	w.OK(err)

	if paid.TotalAmount != 8000 {
		t.Errorf("total = %d, want 8000", paid.TotalAmount)
	}
}

func TestOrderIsNotPaidFromLaggingViews(t *testing.T) {
	w := newCheckoutWorld(t)

	for order, lag := range map[string]func() func(){"frozen": w.FreezeViews, "discarded": w.DiscardViews} {
		resume := lag()
		w.Redeem("TEN", fmt.Sprintf(`,"order":{"source_id":%q,"amount":10000}`, order))

		_, err := w.markPaid(order)
		w.Wants(err, wire.KeyUnavailable)
		resume()

		paid, err := w.markPaid(order)
		w.OK(err)

		if paid.TotalAmount != 9000 {
			t.Errorf("%s: total = %d, want 9000", order, paid.TotalAmount)
		}
	}
}

func TestConcurrentCardIsPartOfALaterPayment(t *testing.T) {
	w := newCheckoutWorld(t)

	for i := range 40 {
		order := fmt.Sprint("o", i)
		w.redeem(order, "TEN")

		var card sync.WaitGroup
		var cardErr error

		req := w.checkout(order, "CARD")
		card.Go(func() { cardErr = w.Redemption.Redeem(t.Context(), w.Call, req, new(wire.RedeemResponse)) })

		paid, err := w.markPaid(order)
		card.Wait()
		w.OK(err)
		w.OK(cardErr)

		o, cash := w.find(order), int64(9000)
		if o.Redemptions[1].Rec.Seq < o.Sale.Seq {
			cash = 0
		}

		payment, err := orderstate.DecodePayment(o.Sale)
		w.OK(err)

		if payment.Cash() != cash || paid.TotalAmount != cash {
			t.Errorf("%s: cash = %d, total = %d, want %d", order, payment.Cash(), paid.TotalAmount, cash)
		}
	}
}

// The stored lines of the two writes are equal, since they lack the strings.
func TestOrderWriteThatChangesOnlyLineStrings(t *testing.T) {
	w := newCheckoutWorld(t)
	w.redeem("o", "ITEMS", "TEN")

	write := &wire.OrderPut{Order: *w.checkout("o", "TEN").Order}
	write.Items[0].Metadata = wire.Raw(`{"engraving":"For Bob"}`)
	w.json(w.Orders.UpdateOrder(t.Context(), w.Call, "o", write))

	if paid := w.json(w.markPaid("o")); strings.Count(paid, "For Bob") != 1 || strings.Count(paid, engraving) != 9 {
		t.Errorf("order = %s, want one new engraving and nine old ones", paid)
	}

	order := w.find("o")
	for _, rec := range []*journal.Record{order.Sale, &order.Redemptions[0].Rec} {
		if lines := string(journal.DetailOf(rec.Details, journal.TagItems)); lines == "" || strings.Contains(lines, "For ") {
			t.Errorf("stored lines = %q, want lines without strings", lines)
		}
	}
}

func TestDryRunKeepsLineStrings(t *testing.T) {
	w := newCheckoutWorld(t)
	w.redeem("earlier", "TEN")

	req, out := w.checkout("o", "ITEMS", "TEN"), new(wire.RedeemResponse)
	req.Dry = true
	w.OK(w.Redemption.Redeem(t.Context(), w.Call, req, out))

	if got := w.json(out.Order, nil); strings.Count(got, engraving) != 10 {
		t.Errorf("order = %s, want ten engravings", got)
	}
}
