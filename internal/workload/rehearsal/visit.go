package rehearsal

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Outcome is how a shopper's visit has ended.
type Outcome uint8

// The outcomes.
const (
	Unserved  Outcome = iota // the quote was not sent, was rejected for load, or got no response
	Declined                 // at the quote
	Abandoned                // after a valid quote
	Paying                   // the shopper was charged, and Scrip has not confirmed the payment
	Paid
)

// Visit is the record of one shopper.
type Visit struct {
	Outcome Outcome
	// At is the time of the quote's response, since the start of the sale.
	At time.Duration
	// Total is what the quote charges.
	Total int64
	// Reason explains a decline.
	Reason string

	amount int64 // before discounts
	uses   []use
}

// use is one of the sale's offers in a quote.
type use struct {
	offer
	discount, gift, units int64
}

// HasSale reports whether the quote has any of the sale's offers.
func (v *Visit) HasSale() bool { return len(v.uses) > 0 }

// quotedOrder is the part of a wire.OrderCalculated that is audited. The generator shares cores with the server, so
// it decodes no more.
type quotedOrder struct {
	Amount int64               `json:"amount"`
	Total  int64               `json:"total_amount"`
	Offers []wire.AppliedOffer `json:"offers"`
	Items  []struct {
		Adjustments []wire.Adjustment `json:"adjustments"`
	} `json:"items"`
}

// RecordQuote stores the body of a valid quote in a shopper's visit.
func (c *Crowd) RecordQuote(shopper int, body []byte) error {
	_, last, _ := bytes.CutLast(body, []byte(`,"order":`))

	var order quotedOrder
	if err := json.NewDecoder(bytes.NewReader(last)).Decode(&order); err != nil {
		return fmt.Errorf("decode the order of a quote: %w", err)
	}

	visit := &c.Visits[shopper]
	visit.Total, visit.amount = order.Total, order.Amount

	for _, applied := range order.Offers {
		if !c.isOwn(applied) {
			continue
		}

		used := use{offer: c.offers[applied.ID], discount: applied.Amount} // a code belongs to campaign 0
		if applied.Level == wire.LevelPayment {
			used.discount, used.gift = 0, applied.Amount
		}

		for _, item := range order.Items {
			for _, adjustment := range item.Adjustments {
				if adjustment.Offer == applied.ID {
					used.units += adjustment.Quantity
				}
			}
		}

		visit.uses = append(visit.uses, used)
	}

	return nil
}

// Decline summarizes the shoppers who were declined for one reason.
type Decline struct {
	Reason    string `json:"reason"`
	Shoppers  int64  `json:"shoppers"`
	Returning int64  `json:"returning"` // those of them who had come before
	// From and Until are in seconds since the start of the sale.
	From  float64 `json:"from_seconds"`
	Until float64 `json:"until_seconds"`
}

// Reason describes an error key in a team's words. scope is the error's limit_scope, if any.
func Reason(key, scope string) string {
	isPerShopper := strings.HasPrefix(scope, "per_customer") || scope == wire.ScopePerIdentifier

	switch info, _ := wire.Lookup(key); {
	case isPerShopper:
		return "The customer has reached their own limit (" + key + ")"
	case key == wire.KeyLockedBySession:
		return "What is left is reserved by other carts (" + key + ")"
	default:
		return strings.TrimSuffix(cmp.Or(info.Message, "Unknown"), ".") + " (" + key + ")"
	}
}

// Declines groups the declined shoppers by reason, the largest group first.
func (c *Crowd) Declines() []Decline {
	byReason := map[string]Decline{}

	for shopper, visit := range c.Visits {
		if visit.Outcome != Declined {
			continue
		}

		at := visit.At.Seconds()

		group, exists := byReason[visit.Reason]
		if !exists {
			group = Decline{Reason: visit.Reason, From: at}
		}

		group.Shoppers++
		group.From, group.Until = min(group.From, at), max(group.Until, at)

		if isReturning(shopper) {
			group.Returning++
		}

		byReason[visit.Reason] = group
	}

	return slices.SortedFunc(maps.Values(byReason), func(a, b Decline) int {
		return cmp.Or(cmp.Compare(b.Shoppers, a.Shoppers), cmp.Compare(a.Reason, b.Reason))
	})
}

// Totals counts the shoppers by outcome, and sums the paid orders. Amounts are in minor units.
type Totals struct {
	Paid            int64 `json:"paid"`
	PaidWithoutSale int64 `json:"paid_without_sale"` // among Paid
	Abandoned       int64 `json:"abandoned"`
	Declined        int64 `json:"declined"`
	Unserved        int64 `json:"unserved"`

	// The amounts are those of the orders that got the sale.
	Discounts int64 `json:"discount_amount"`
	Gifts     int64 `json:"gift_amount"`
	Revenue   int64 `json:"revenue"`
}

// Totals sums the visits.
func (c *Crowd) Totals() (t Totals) {
	for _, visit := range c.Visits {
		switch visit.Outcome {
		case Declined:
			t.Declined++
		case Abandoned:
			t.Abandoned++
		case Unserved, Paying:
			t.Unserved++
		case Paid:
			t.addOrder(&visit)
		}
	}

	return t
}

func (t *Totals) addOrder(visit *Visit) {
	t.Paid++

	if !visit.HasSale() {
		t.PaidWithoutSale++
		return
	}

	t.Revenue += visit.Total

	for _, used := range visit.uses {
		t.Discounts += used.discount
		t.Gifts += used.gift
	}
}
