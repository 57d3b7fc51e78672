package cli

import (
	"cmp"
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

type orderCmd struct {
	connection
	Order string `arg:"" help:"Your order ID, or the ID assigned by Scrip."`
}

func (c *orderCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	o, err := cl.Order(a.ctx, c.Order)
	if err != nil {
		return err
	}
	return a.show(o, func(t *table) {
		t.field("Id", o.ID)
		t.field("Number", o.SourceID)
		t.field("State", o.Status)
		t.field("Customer", string(o.CustomerID))
		t.field("Created", o.CreatedAt)
		t.field("Amount", formatMoney(o.Amount, o.Currency))
		t.field("Discount", formatMoney(o.TotalDiscountAmount+o.ReturnedDiscountAmount, o.Currency))
		returned, some := o.ReturnedAmount.Get()
		if some {
			t.field("Returned", formatMoney(returned, o.Currency))
		}
		t.field("To pay", formatMoney(o.TotalAmount-returned, o.Currency))
		for i := range o.Items {
			it := &o.Items[i]
			t.row("Item", wire.FormatPortions(it.Portions(), it.IsMeasured()), cmp.Or(it.Product.Name, it.SourceID, it.SKUID, it.ProductID), formatMoney(it.Amount.Value, o.Currency))
		}
		for _, id := range slices.Sorted(maps.Keys(o.Redemptions)) {
			state := "redeemed"
			if r := o.Redemptions[id]; r.RollbackDate != 0 {
				state = "rolled back"
			}
			t.row("Redemption", id, state)
		}
	})
}
