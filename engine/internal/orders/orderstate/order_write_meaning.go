package orderstate

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A shop's order sync sends its own copy of an order, in many spellings and often late. Only a recorded
// movement changes the money of a sale, so a write is compared with the order's versions (docs/adr/0102):
//
//	it describes a version                 only its status and metadata apply
//	it differs, before payment             it replaces the goods
//	it differs, after payment              it is an order change
//	and misses a return or another change  it is rejected

// SupersededNotice explains a write whose items and amount were ignored.
const SupersededNotice = "The items and amount were ignored, because they repeat a version of the order that a change has replaced. " +
	"To restore that version, use POST /v1/orders/{id}/changes."

const outdatedWrite = "The order has had a return or change that these items and amount do not include. " +
	"Use POST /v1/orders/{id}/changes to edit it, or send only its status and metadata"

// WriteMeaning is what a write does to an order.
type WriteMeaning struct {
	// Stored is the write with only the goods that it may store.
	Stored *wire.OrderPut

	IsSuperseded bool
	Change       *WrittenChange // to record first, or nil
	Rejection    error          // unless the write is a retry
}

// WrittenChange is an order change that the shop has made and settled, and reports with a write.
type WrittenChange struct {
	Order    wire.Order // the new items and amount
	Revision string     // of the order that the write was compared with

	// OverLimit replaces the order's amounts that have no redemption, if it is set. It is on the new items.
	OverLimit wire.Opt[ledger.OverLimits]
}

// writeReading holds the state of one comparison.
type writeReading struct {
	*Service
	call    *core.Call
	project *catalog.Project
	order   *ShopOrder
	request *wire.OrderPut
	sent    *wire.OrderPut // request before its lines were measured like the order's

	ledger   *ledger.Ledger
	versions orderVersions
	written  ledger.Copy
	pending  *PendingSale // nil unless the order lacks its sale
	hasEnded bool         // the order is cancelled or undone, so a write may place it anew
}

// MeaningOf compares a write with an order.
func (svc *Service) MeaningOf(c *core.Call, p *catalog.Project, o *ShopOrder, req *wire.OrderPut) (WriteMeaning, error) {
	if isDraft := len(o.Redemptions) == 0 && !o.IsPaid(); isDraft {
		return WriteMeaning{Stored: req}, nil
	}

	switch statesMoney := len(req.Items) > 0 || req.Amount.Set || req.DiscountAmount.Set; {
	case !statesMoney && req.HasItems(): // an empty list is often just how a serializer writes none
		return WriteMeaning{Stored: withoutGoods(req)}, nil
	case !statesMoney:
		return WriteMeaning{Stored: req}, nil
	}

	r := &writeReading{Service: svc, call: c, project: p, order: o, sent: req}
	if err := r.load(); err != nil {
		return WriteMeaning{}, err
	}

	switch isCorrection, err := r.correctsOverstatement(); {
	case err != nil:
		return WriteMeaning{}, err
	case isCorrection:
		return r.asEdit()
	}

	return r.meaning()
}

func (r *writeReading) meaning() (WriteMeaning, error) {
	o, req := r.order, r.request

	hasRefunds := len(r.versions.unknownToShop) > 0 || r.ledger.OverLimitOn(nil).Has(ledger.Goodwill)
	isOwnOrder := o.isKeptByWrites(r.ledger) && !hasRefunds

	if isOwnOrder && r.mayUndoEdit() || r.hasEnded {
		r.versions.superseded = nil
	}

	switch r.compare() {
	case ledger.Superseded:
		return WriteMeaning{Stored: withoutGoods(req), IsSuperseded: true}, nil
	case ledger.Current:
		if !isOwnOrder || !req.DiscountAmount.Set {
			return WriteMeaning{Stored: r.withOwnAmount()}, nil
		}

		return r.asRestatedDiscount()
	}

	return r.asEdit()
}

func (r *writeReading) load() (err error) {
	if r.ledger, err = r.order.Ledger(); err != nil {
		return domain.HistoryError(r.call, err)
	}

	r.request, r.written = r.measuredLike(r.ledger.Items)
	if r.versions, err = r.readVersions(r.call, r.project, r.order, r.ledger); err != nil {
		return err
	}

	if err := r.addCashAmounts(); err != nil {
		return err
	}

	r.hasEnded = r.order.Sale != nil && r.order.Sale.IsCancelled()

	if !r.hasEnded && !r.ledger.IsActive() && !endsWithoutCodes(r.ledger) {
		r.pending, err = r.pendingSale(r.call, r.project, r.order)
		r.hasEnded = r.pending == nil
	}

	return err
}

// measuredLike reads the write with the measures of a version's lines.
func (r *writeReading) measuredLike(lines []wire.OrderItem) (*wire.OrderPut, ledger.Copy) {
	measured := *r.sent
	measured.Items = ledger.MeasuredAsBefore(r.sent.Items, lines)
	ordered := ledger.AsOrdered(&measured.Order)

	return &measured, ledger.Copy{Items: ordered.Items, Amount: ordered.Amount}
}

// addCashAmounts lets a write state an order with returns by what the shop has collected, or still holds with its
// fees, with or without the cards' payments.
func (r *writeReading) addCashAmounts() error {
	if len(r.ledger.Returns) == 0 {
		return nil
	}

	var cash wire.OrderCalculated

	err := r.RenderCash(r.call, r.project, r.order, &cash)
	if paid, isKnown := cash.PaidAmount.Get(); isKnown {
		kept, held := &r.versions.current[0], paid-cash.RefundedAmount.Value
		kept.Amounts = append(kept.Amounts, paid, held, held+r.ledger.Totals().Paid)
	}

	return err
}

func (r *writeReading) compare() ledger.Match {
	if len(r.written.Items) == 0 && !r.written.Amount.Set {
		return ledger.Current
	}

	// Without a redemption, no response has stated a balance that the shop could copy.
	if len(r.order.Redemptions) == 0 {
		r.versions.current = []ledger.Version{{Items: r.ledger.Items, Amounts: []int64{r.ledger.Amount}}}
		r.versions.current = slices.Repeat(r.versions.current, 2)
	}

	match := r.written.Compare(r.versions.current, r.versions.superseded)
	if match == ledger.Different && slices.ContainsFunc(r.versions.superseded, r.isSupersededInMeasuresOf) {
		return ledger.Superseded
	}

	return match
}

// isSupersededInMeasuresOf compares the write again for an earlier version, which may have counted a product that the
// order now measures, or the reverse.
func (r *writeReading) isSupersededInMeasuresOf(earlier ledger.Version) bool {
	_, written := r.measuredLike(earlier.Items)

	isReadAlike := slices.EqualFunc(written.Items, r.written.Items, func(a, b wire.OrderItem) bool { return a.Measure == b.Measure })
	if isReadAlike {
		return false
	}

	return written.Compare(r.versions.current, r.versions.superseded) == ledger.Superseded
}

// withOwnAmount returns a write that describes the order. It keeps the layout and metadata of the shop's lines
// if those are the order's own.
func (r *writeReading) withOwnAmount() *wire.OrderPut {
	stored, listed := withoutGoods(r.request), r.versions.listed()

	if goods := r.written.Beside(listed); len(goods.Items) > 0 && goods.Rearranges(listed) {
		stored = withGoods(stored, goods.Items, r.ledger.Amount)
	}

	return stored
}

// correctsOverstatement reports whether a write has the true amount of an order that cards have paid in full. A shop
// overstates that in a change, to keep a card's payment until it refunds the card. The connectors may add one
// more minor unit.
func (r *writeReading) correctsOverstatement() (bool, error) {
	statesPrice := len(r.written.Items) > 0 && r.written.Amount.Value >= ledger.OrderAmount(&wire.Order{Items: r.written.Items})
	if !statesPrice || len(r.versions.superseded) == 0 || !r.leavesCardsOverpaid(r.written, r.ledger.Amount) {
		return false, nil
	}

	cash, isSale, err := r.cashOfSale()
	if !isSale {
		cash = r.ledger.Totals().Net()
	}

	return cash <= 1, err
}

// asRestatedDiscount returns the meaning of a write with the order's goods and the shop's own discount.
func (r *writeReading) asRestatedDiscount() (WriteMeaning, error) {
	meaning := WriteMeaning{Stored: r.withOwnAmount()}

	if _, isSale, err := r.cashOfSale(); !isSale || err != nil {
		return meaning, err
	}

	change := &WrittenChange{Order: wire.Order{Items: r.ledger.Items, Amount: wire.Some(r.ledger.Amount)}, Revision: r.ledger.Revision()}

	isNew, err := r.restateDiscount(change)
	if isNew {
		meaning.Change = change
	}

	return meaning, err
}

// asEdit returns the meaning of a write that describes no version of the order.
func (r *writeReading) asEdit() (WriteMeaning, error) {
	cash, isSale, err := r.cashOfSale()
	if !isSale || err != nil {
		return WriteMeaning{Stored: r.request}, err
	}

	meaning, kept := WriteMeaning{Stored: withoutGoods(r.request)}, r.versions.kept()
	if r.request.Status == wire.OrderCanceled { // it refunds whatever is held
		return meaning, nil
	}

	goods := ledger.Copy{Items: r.ledger.WithoutReturned(&wire.Order{Items: r.written.Items}), Amount: r.written.Amount}.Beside(kept)

	isMissed := func(earlier ledger.Version) bool { return !goods.Reflects(earlier, kept) }
	if slices.ContainsFunc(r.versions.unknownToShop, isMissed) {
		meaning.Rejection = core.Field(r.call, wire.KeyOutdatedCopy, "items", outdatedWrite)

		return meaning, nil
	}

	meaning.Change = &WrittenChange{Order: wire.Order{Items: goods.Items, Amount: goods.Amount}, Revision: r.ledger.Revision()}

	if withoutCash := r.ledger.Amount - cash; r.leavesCardsOverpaid(goods, withoutCash) {
		meaning.Change.Order.Amount.Value = withoutCash
		meaning.Stored = withGoods(meaning.Stored, nil, goods.Amount.Value)

		if cash == 0 {
			meaning.Change = nil
		}

		return meaning, nil
	}

	if len(goods.Items) > 0 {
		ledger.AddGifts(&meaning.Change.Order, ledger.AsAmounts(kept.ListedGifts))
	}

	if r.request.DiscountAmount.Set && r.order.isKeptByWrites(r.ledger) {
		_, err = r.restateDiscount(meaning.Change)
	}

	return meaning, err
}

// leavesCardsOverpaid reports whether a write lowers only the amount, and below what the order's codes and cards
// cover. Such a shop refunds the cards later, with a rollback, so the write must not credit them.
func (r *writeReading) leavesCardsOverpaid(goods ledger.Copy, covered int64) bool {
	isBelow := goods.Amount.Set && goods.Amount.Value < covered && r.ledger.Totals().Paid > 0
	hasSameGoods := len(goods.Items) == 0 || goods.Rearranges(r.versions.listed())

	return isBelow && hasSameGoods && len(r.ledger.Returns) == 0
}

// cashOfSale reports whether the order is a sale that a change can settle, and returns the cash that it holds. The
// shop may correct its imported history freely.
func (r *writeReading) cashOfSale() (cash int64, isSale bool, err error) {
	o := r.order
	if r.hasEnded || o.IsPast() || !r.ledger.IsActive() && r.pending == nil {
		return 0, false, nil
	}

	if isRefunded, err := r.IsRefundedByCancellation(r.call, o); isRefunded || err != nil {
		return 0, false, err
	}

	held, err := r.heldCash(r.call, r.project, o)
	isLatePayment := slices.ContainsFunc(o.Redemptions, func(on RedeemedOn) bool { return journal.HasField(on.Rec.Details, journal.TagQuoted) })

	return held.Value, held.Set || isLatePayment, err
}

// restateDiscount gives a change the write's discount, and reports whether the order had another.
func (r *writeReading) restateDiscount(change *WrittenChange) (isNew bool, err error) {
	sold := r.ledger
	if r.pending != nil {
		if sold, err = r.pending.Order.Ledger(); err != nil {
			return false, domain.HistoryError(r.call, err)
		}
	}

	goods := &change.Order
	if len(goods.Items) == 0 {
		goods.Items = r.ledger.Items
	}

	goods.Items = r.domain.PricedItems(r.project, r.domain.AtPricesOf(r.project, goods.Items, r.ledger.Items, true), r.currency())
	goods.Amount = wire.Some(ledger.OrderAmount(goods))

	change.OverLimit.Set = true
	change.OverLimit.Value, isNew = r.order.restateDiscounts(sold, goods, r.request.DiscountAmount.Value)

	return isNew, nil
}

func (r *writeReading) currency() string { return cmp.Or(r.head().Currency, r.project.Currency) }

// mayUndoEdit reports whether a write can restore an earlier version of an order that only writes have edited. One
// that brings a new status is an order sync, and one that raises the amount could invent a payment.
func (r *writeReading) mayUndoEdit() bool {
	keepsStatus := r.request.Status == "" || r.request.Status == r.head().Status

	return keepsStatus && ledger.OrderAmount(&wire.Order{Items: r.written.Items, Amount: r.written.Amount}) <= r.ledger.Amount
}

func (r *writeReading) head() wire.OrderCalculated {
	head, _ := render.OrderHead(nil, r.order.headRecord(r.ledger))

	return head
}

// isKeptByWrites reports whether only the shop has priced the order, and has told Scrip of each edit with a write.
func (o *ShopOrder) isKeptByWrites(l *ledger.Ledger) bool {
	for i := range o.Redemptions {
		rec := &o.Redemptions[i].Rec

		_, isOpened := rec.Opened()
		isOwn := isOpened || isEmptyReport(rec) || isMadeByWrite(rec)

		if !rec.IsEmptySelection() || !isOwn || l.Requests[i].Return != nil || l.Requests[i].IsRolledBack() {
			return false
		}
	}

	return true
}

// withoutGoods returns a write that leaves the order's lines and amount as they are.
func withoutGoods(req *wire.OrderPut) *wire.OrderPut {
	own := wire.OrderPut{Order: req.Order, Customer: req.Customer, Copied: req.Copied, Past: req.Past, KeepCodes: req.KeepCodes}
	own.Items, own.Amount = nil, wire.Opt[int64]{}

	return &own
}

// withGoods returns a write with other lines and another amount. Without lines, it keeps the order's.
func withGoods(req *wire.OrderPut, items []wire.OrderItem, amount int64) *wire.OrderPut {
	own := withoutGoods(req)
	own.Items, own.Amount = items, wire.Some(amount)

	return own
}
