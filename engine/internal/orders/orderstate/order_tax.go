package orderstate

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/wire"
)

// Exclusive tax is part of an order's unitemized amount, so it does not affect pricing. Lines state
// their share of it for returns and order changes.

// HasTax reports whether any line states its tax, even as zero.
func HasTax(items []wire.OrderItem) bool {
	for i := range items {
		if items[i].ExclusiveTaxAmount.Set {
			return true
		}
	}
	return false
}

// Retaxed replaces the tax of the old lines in an unitemized amount with that of the new ones.
func Retaxed(unitemized int64, old, lines []wire.OrderItem) int64 {
	return unitemized - min(ledger.TotalTax(old), max(unitemized, 0)) + ledger.TotalTax(lines)
}

// CheckTax rejects an order whose amount, at the path field, does not include its lines' tax.
func CheckTax(c *core.Call, field string, o *wire.Order) error {
	tax := ledger.TotalTax(o.Items)
	if least := ledger.OrderAmount(&wire.Order{Items: o.Items}) + tax; tax > 0 && o.Amount.Value < least {
		return core.Field(c, wire.KeyInvalidOrder, field, fmt.Sprintf("must be at least %d, the sum of the items and their exclusive_tax_amount", least))
	}
	return nil
}
