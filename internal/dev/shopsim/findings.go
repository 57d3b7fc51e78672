package shopsim

import (
	"fmt"
	"strings"
)

// invariant is an accounting rule that holds whatever the offers are.
type invariant string

const (
	cashRefunds    invariant = "cash refunds match the cash paid"
	cardRefunds    invariant = "no card, points or budget get back more than they gave"
	changesSettle  invariant = "a change charges the difference from what was paid"
	fullReturn     invariant = "returning everything refunds every payment"
	fullReversal   invariant = "a full reversal restores balances, budgets and units"
	retriesReplay  invariant = "a retry refunds nothing more"
	quotesHold     invariant = "a quote equals its redemption"
	layoutIsFree   invariant = "splitting and reordering lines changes no total"
	pagesMatch     invariant = "a cart has the sale prices of its page"
	giftsInStock   invariant = "promotions add no unavailable gift"
	previewsMatch  invariant = "previews equal checkout"
	backtestsMatch invariant = "backtests equal checkout"
	reportsAddUp   invariant = "reports equal the sum of responses"
	validResponses invariant = "responses are well-formed and no server errors"

	returnsAddUp      invariant = "returned quantities add up on their lines"
	resendIsEmpty     invariant = "resending an order equals an empty change"
	editsAlterNothing invariant = "catalog edits alter no refund"
	repeatKeepsGoods  invariant = "repeating a change's lines keeps the goods"
	addedAtPagePrice  invariant = "an added unit costs at most its page price"
	saleCountsOnce    invariant = "a sale counts once per order against its limits"
	overLimitIsUnpaid invariant = "over-limit amounts are never refunded"

	reportIsRedemption invariant = "reporting a quote and redeeming it leave equal books"

	lateIsQuoted       invariant = "a late payment is recorded as quoted"
	lateIsRecordedOnce invariant = "repeating a late payment changes nothing"

	paidIsRefundable      invariant = "every paid order can be returned, changed and rolled back"
	refundsWithinPayments invariant = "a paid order refunds no more than cash and each card paid"
	refundsAgree          invariant = "responses, events and the stored order state the same refunds"
	resentOrderIsInert    invariant = "writing an order again alters no refund"
	advanceCountsOnce     invariant = "a card's rollback by amount is an advance on its returns"
	soldCardsAddUp        invariant = "a sold card is either refunded or spent"
	floorsHold            invariant = "no discount goes below a minimum price"
	payoutsAddUp          invariant = "goodwill, fees and store credit add up with the cash"
	sharesAreRefunds      invariant = "a line refunds its price less its stated shares"

	unchangedIsFree   invariant = "an unchanged order moves nothing"
	sizeIsFree        invariant = "another size moves nothing"
	undoRestores      invariant = "undoing a change restores the total"
	recomputeIsChange invariant = "RECOMPUTE equals the change"
	recomputeIsRefund invariant = "RECOMPUTE never charges"
	endedIsCapped     invariant = "an ended offer gives no more than before"
)

var invariants = []invariant{
	cashRefunds, cardRefunds, changesSettle, fullReturn, fullReversal, retriesReplay, quotesHold,
	layoutIsFree, giftsInStock, pagesMatch, previewsMatch, backtestsMatch, reportsAddUp, validResponses,
	returnsAddUp, resendIsEmpty, editsAlterNothing, repeatKeepsGoods, overLimitIsUnpaid, reportIsRedemption,
	addedAtPagePrice, saleCountsOnce, lateIsQuoted, lateIsRecordedOnce,
	paidIsRefundable, refundsWithinPayments, refundsAgree, resentOrderIsInert, advanceCountsOnce, soldCardsAddUp,
	payoutsAddUp, sharesAreRefunds, floorsHold,
	unchangedIsFree, sizeIsFree, undoRestores, recomputeIsChange, recomputeIsRefund, endedIsCapped,
}

// Findings holds the results of one or more accountants.
type Findings struct {
	// Violations describes each broken invariant, with the requests that led to it.
	Violations []string

	checked  map[invariant]int
	broken   map[invariant]int
	hasSales bool // a shop has had sale prices

	hasCountedSales bool // an order got a sale with a limit on redemptions
	hasFloors       bool // a product has had a minimum price
}

// NewFindings returns empty findings.
func NewFindings() *Findings {
	return &Findings{checked: map[invariant]int{}, broken: map[invariant]int{}}
}

// Add adds the findings of another shop.
func (f *Findings) Add(other *Findings) {
	f.Violations = append(f.Violations, other.Violations...)
	f.hasSales = f.hasSales || other.hasSales
	f.hasCountedSales = f.hasCountedSales || other.hasCountedSales
	f.hasFloors = f.hasFloors || other.hasFloors

	for _, rule := range invariants {
		f.checked[rule] += other.checked[rule]
		f.broken[rule] += other.broken[rule]
	}
}

// Unchecked returns the invariants that never applied.
func (f *Findings) Unchecked() []string {
	var unchecked []string
	for _, rule := range invariants {
		applies := true

		switch rule {
		case addedAtPagePrice:
			applies = f.hasSales
		case saleCountsOnce:
			applies = f.hasCountedSales
		case floorsHold:
			applies = f.hasFloors
		}

		if applies && f.checked[rule] == 0 {
			unchecked = append(unchecked, string(rule))
		}
	}

	return unchecked
}

// String reports how often each invariant was checked and broken.
func (f *Findings) String() string {
	lines := []string{"  checked  broken"}
	for _, rule := range invariants {
		lines = append(lines, fmt.Sprintf("%9d %7d  %s", f.checked[rule], f.broken[rule], rule))
	}

	return strings.Join(lines, "\n")
}

// trail is the evidence for a group of checks, such as those of one order. It reports only its first
// violation, because later ones tend to follow from it.
type trail struct {
	findings *Findings
	entries  []fmt.Stringer
	violated bool
}

func (t *trail) note(entry fmt.Stringer) { t.entries = append(t.entries, entry) }

func (t *trail) require(rule invariant, holds bool, format string, args ...any) {
	t.findings.checked[rule]++
	if holds || t.violated {
		return
	}

	lines := []string{string(rule) + ": " + fmt.Sprintf(format, args...)}
	for _, entry := range t.entries {
		lines = append(lines, entry.String())
	}

	t.violated = true
	t.findings.broken[rule]++
	t.findings.Violations = append(t.findings.Violations, strings.Join(lines, "\n\t"))
}

func (t *trail) equal(rule invariant, name string, got, want int) {
	t.require(rule, got == want, "%s = %d, want %d", name, got, want)
}

func (t *trail) atMost(rule invariant, name string, got, limit int) {
	t.require(rule, 0 <= got && got <= limit, "%s = %d, want 0 to %d", name, got, limit)
}
