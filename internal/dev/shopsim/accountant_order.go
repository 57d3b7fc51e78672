package shopsim

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"
)

// use is one code's redemption on an order, net of refunds.
type use struct {
	id      string
	code    string
	request string // ID of the request's parent or only redemption
	active  bool

	isCancelled bool // a cancellation has rolled it back

	value      int  // deducted from the order
	added      int  // the part of the original value that paid for added free items
	credits    int  // taken from a card, in money or points
	isCard     bool // a gift or loyalty card
	isGiftCard bool
	isForeign  bool // reports exclude other currencies
}

// orderBook is the account of one order.
type orderBook struct {
	*trail
	id         string
	lostPoints func(*quote) bool

	amount    int // before discounts and returns; zero if a change left only gifts
	hasAmount bool

	superseded []int // the amount before each order change

	uses    []*use
	units   []int // not yet returned, per line; nil if no response lists all lines
	till    till
	quote   *quote
	amended bool // by a change, return or cancellation

	wasCancelled bool // with a rollback

	exchanges []*exchange
	probed    map[invariant]*trail // see probe.evidence
	given     map[string]int       // the largest discount so far, by campaign and by tier

	lines         []pricedLine // as sold or last changed
	isRearranged  bool         // the shop has since written them in another layout
	isOverwritten bool         // a delayed redemption has sent the checkout's lines after an amendment
}

// isOpen reports whether the order can be returned and changed, and the books know its goods.
func (b *orderBook) isOpen() bool {
	isKnown := !b.till.bypassed && !b.isOverwritten

	return isKnown && !b.till.cancelled && slices.ContainsFunc(b.uses, func(u *use) bool { return u.active })
}

func (b *orderBook) isAutomatic() bool {
	return slices.ContainsFunc(b.exchanges, func(x *exchange) bool { return x.sent.Options.Automatic })
}

func (b *orderBook) record(x *exchange, now time.Time) {
	x.reply.listEmptyParent()
	b.exchanges = append(b.exchanges, x)
	b.till.expireHolds(now)
	b.checkQuote(x, now)

	if !x.succeeded() {
		return
	}

	b.amended = b.amended || slices.Contains([]Kind{kindChange, kindReturn, kindCancel}, x.Kind)

	switch x.Kind {
	case kindReserve:
		b.recordReservation(x, now)
	case kindRelease:
		delete(b.till.holds, path.Base(x.Path))
	case kindRedeem, kindRedeemMore, kindBatch, kindCapture, kindResend, kindEcho:
		b.recordRedemption(x)
	case kindRecord:
		b.recordWrite(x)
	case kindPay:
		b.recordWrite(x)
		b.till.markPaid(b.balance())
	case kindChange:
		b.recordChange(x)
	case kindReturn:
		b.recordReturn(x)
	case kindRollBack, kindRollBackCode:
		b.recordRollback(x)
	case kindCancel:
		b.recordCancellation()
	}
}

func (b *orderBook) find(id string) *use {
	for _, u := range b.uses {
		if u.id == id {
			return u
		}
	}

	return nil
}

// hasEnded reports whether any code of a request is no longer active.
func (b *orderBook) hasEnded(request string) bool {
	return slices.ContainsFunc(b.uses, func(u *use) bool { return u.request == request && !u.active })
}

func (b *orderBook) activeUses() []*use {
	return slices.DeleteFunc(slices.Clone(b.uses), func(u *use) bool { return !u.active })
}

// balance returns what the active codes and cards leave to pay of an order without returns.
func (b *orderBook) balance() int {
	balance := b.amount
	for _, u := range b.activeUses() {
		balance -= u.value - u.added
	}

	return max(balance, 0)
}

func (b *orderBook) paidByGiftCards() int {
	paid := 0
	for _, u := range b.activeUses() {
		if u.isGiftCard {
			paid += u.credits
		}
	}

	return paid
}

func (b *orderBook) paidByCards() int {
	paid := 0
	for _, u := range b.activeUses() {
		if u.isCard {
			paid += u.value
		}
	}

	return paid
}

// paid returns what the kept goods have cost, in cash and cards.
func (b *orderBook) paid() int { return b.till.cash + b.paidByCards() }

// recordWrite books the lines of an order that the shop stores, if it sends any. A version that a
// change has superseded alters nothing.
func (b *orderBook) recordWrite(x *exchange) {
	if len(x.sent.Items) == 0 {
		return
	}

	if isResent := x.sent.Amount != b.amount && slices.Contains(b.superseded, x.sent.Amount); isResent {
		return
	}

	b.recordAmount(x.sent.Amount)
	b.isRearranged = x.Kind == kindPay
}

// recordAmount notes the amount that a request states. If it differs from the known one, the shop has
// altered the order without an order change, and no response shows what it charged.
func (b *orderBook) recordAmount(amount int) {
	if b.hasAmount && amount != b.amount {
		b.till.bypassed = true
	}

	b.amount, b.hasAmount = amount, true
}

func (b *orderBook) recordLines(order pricedOrder) {
	b.lines = order.Items
	b.units = nil

	for _, item := range order.Items {
		b.units = append(b.units, item.Quantity)
	}
}

func (b *orderBook) addUses(x *exchange) {
	for _, m := range x.reply.Redemptions {
		b.uses = append(b.uses, &use{
			id:         m.ID,
			code:       m.code(),
			request:    cmp.Or(x.reply.Parent.ID, m.ID),
			active:     true,
			value:      m.Order.Deducted,
			added:      addedBy(m, x),
			credits:    m.credits(),
			isCard:     m.credits() > 0,
			isGiftCard: m.Gift.Amount > 0,
			isForeign:  m.Order.Currency != homeCurrency,
		})
	}
}

// addedBy returns the cost of the free items that one code of a request added. Each code reports the
// order after its own step, but not necessarily in the sequence of the steps.
func addedBy(m movement, x *exchange) int {
	deductedBefore := m.Order.Amount - m.Order.Total - m.Order.Deducted

	for _, previous := range x.reply.Redemptions {
		if previous.Order.Amount-previous.Order.Total == deductedBefore {
			return m.Order.Amount - previous.Order.Amount
		}
	}

	return m.Order.Amount - m.Order.Initial
}

// recordReservation books a multi-capture reservation. Its amount includes what the card has already
// paid for the order.
func (b *orderBook) recordReservation(x *exchange, now time.Time) {
	if !x.sent.Session.MultiCapture {
		return
	}

	amount := x.deducted()
	for _, u := range b.activeUses() {
		if u.code == x.sent.Redeemables[0].ID {
			amount -= u.credits
		}
	}

	b.till.holds[x.sent.Session.Key] = hold{amount, now.Add(multiCaptureTTL)}

	if t := &b.till; t.paid && !t.cancelled && amount > 0 {
		t.divide(t.due(), max(t.uncaptured, t.held()))
	}
}

func (b *orderBook) recordRedemption(x *exchange) {
	if isReplay := b.find(x.firstID()) != nil; isReplay {
		return
	}

	order := x.reply.Order
	if expected := x.sent.ExpectedTotal; expected != nil {
		b.equal(quotesHold, "total_amount with expected_total", order.Total, *expected)
	}

	isFirst := len(b.activeUses()) == 0
	addsUnits := slices.ContainsFunc(order.Items, func(l pricedLine) bool { return l.addedUnits() > 0 })

	switch {
	case len(b.uses) == 0:
		b.recordLines(order)
	case isFirst || addsUnits || order.Amount > order.Initial:
		b.units = nil
	}

	if isFirst && len(b.uses) > 0 {
		b.till.reopen()
	}
	if !b.till.hasReturns {
		b.recordAmount(order.Initial)
	}

	if b.amended && len(x.sent.Order.Items) > 0 {
		b.isOverwritten = true
	}

	b.addUses(x)
	b.till.charge(x, isFirst)

	if !b.till.hasReturns && !b.till.bypassed {
		b.equal(reportsAddUp, "total_amount", order.Total, b.balance())
	}
}

func (b *orderBook) recordChange(x *exchange) {
	paidBefore := b.paidByGiftCards()

	b.endUses()
	b.addUses(x)
	b.recordLines(x.reply.Order)
	b.superseded = append(b.superseded, b.amount)
	b.amount, b.hasAmount = x.reply.Order.Initial, true

	if len(x.sent.Order.Items) > 0 {
		b.isRearranged, b.isOverwritten = false, false
	}

	b.equal(changesSettle, "credits_due", x.reply.CreditsDue, b.paidByGiftCards()-paidBefore)
	b.till.settleChange(b.trail, &x.reply)
}

func (b *orderBook) recordReturn(x *exchange) {
	for _, m := range x.reply.Redemptions {
		b.refund(m)
	}
	for _, item := range x.reply.Items {
		if item.Line < len(b.units) {
			b.units[item.Line] -= item.Quantity
		}
	}

	b.till.refund(b.trail, &x.reply)
}

func (b *orderBook) recordRollback(x *exchange) {
	if b.repeatsCancellation(x) {
		b.equal(cashRefunds, "refund_amount after a cancellation", x.reply.Refund, 0)
		return
	}

	isPartial := x.sent.Amount > 0
	b.recordImpliedParent(x)

	for _, m := range slices.Concat(x.reply.Rollbacks, b.unlistedRollbacks(x)) {
		u := b.refund(m)
		if !isPartial {
			b.equal(fullReversal, "credits left on "+u.code, u.credits, 0)
		}
		if mayRemoveLine := u.added > 0 || m.Order.Deducted == 0; mayRemoveLine {
			b.units = nil
		}

		u.active = u.credits > 0
		b.till.hasRollbacks = true

		sameRequest := func(other *use) bool { return other.request == u.request }
		if !slices.ContainsFunc(b.activeUses(), sameRequest) {
			b.till.withdraw(u.request, b.balance())
		}
	}

	if isUnplaced := !b.till.paid && len(b.activeUses()) == 0; isUnplaced {
		b.superseded = nil // a write may place any version anew
	}
}

// repeatsCancellation reports whether a rollback lists only what a cancellation has rolled back.
func (b *orderBook) repeatsCancellation(x *exchange) bool {
	if len(x.reply.Rollbacks) == 0 {
		return b.wasCancelled && len(b.activeUses()) == 0
	}

	u := b.find(x.reply.Rollbacks[0].Redemption)

	return u != nil && u.isCancelled
}

// recordImpliedParent books the parent without children that Scrip gives a paid order with no active
// redemption. The rollback of that order is the first response to name it.
func (b *orderBook) recordImpliedParent(x *exchange) {
	rollback := x.reply.ParentRollback
	id := rollback.Redemption

	namesOrder := strings.HasPrefix(x.Path, "/v1/orders/")
	hasNoChildren := rollback.ID != "" && x.reply.Rollbacks[0].ID == rollback.ID

	if !namesOrder || !hasNoChildren || !b.till.paid || b.find(id) != nil {
		return
	}

	if wasOnlyWritten := len(b.uses) == 0; wasOnlyWritten && b.till.isCollected() && !b.till.bypassed {
		b.equal(cashRefunds, "refund_amount", x.reply.Refund, b.till.cash)
	}

	b.uses = append(b.uses, &use{id: id, request: id, active: true})
}

// unlistedRollbacks returns the empty selections that the rollback of a whole order has ended. Its
// response has an entry only for each code.
func (b *orderBook) unlistedRollbacks(x *exchange) (unlisted []movement) {
	if !strings.HasPrefix(x.Path, "/v1/orders/") {
		return nil
	}

	for _, u := range b.activeUses() {
		isListed := slices.ContainsFunc(x.reply.Rollbacks, func(m movement) bool { return m.Redemption == u.id })
		if u.code == "" && !isListed {
			unlisted = append(unlisted, movement{Redemption: u.id})
		}
	}

	return unlisted
}

// refund books what a return or rollback gave back to one code.
func (b *orderBook) refund(m movement) *use {
	u := b.find(m.Redemption)
	if u == nil || !u.active {
		b.require(cardRefunds, false, "%s is not an active redemption of the order", m.Redemption)
		return new(use)
	}

	value := m.Discount + m.Gift.Amount
	b.atMost(cardRefunds, "value refunded to "+u.code, value, u.value)
	b.atMost(cardRefunds, "credits refunded to "+u.code, m.credits(), u.credits)

	u.value -= value
	u.credits -= m.credits()

	return u
}

func (b *orderBook) recordCancellation() {
	b.till.cancel()

	b.wasCancelled = true

	for _, u := range b.activeUses() {
		u.active, u.isCancelled = false, true
	}
}

func (b *orderBook) endUses() {
	for _, u := range b.uses {
		u.active = false
	}
}
