package jobs

import (
	"context"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

type compiled struct {
	spec shard.Spec
	bad  *wire.Error
	err  error
	done bool
}

// compileAhead concurrently compiles rows that reference customers, so their log writes are
// batched. It returns nil if there are none.
func (w *work) compileAhead(ctx context.Context, rows []placed) []compiled {
	var out []compiled
	crew := newCrew(rowsAtOnce)
	for i := range rows {
		p := &rows[i]
		if p.item == nil {
			continue
		}
		names := customersOf(p.item)
		if len(names) == 0 || w.rejects.unsent(p.row) {
			continue
		}
		if out == nil {
			out = make([]compiled, len(rows))
		}
		c := &out[i]
		err := crew.add(names, func() error {
			c.spec, c.bad, c.err = w.compile(ctx, p.campaign, p.item)
			c.done = true
			return nil
		})
		if err != nil {
			c.err = err
		}
	}
	_ = crew.wait() // each row has its own error
	return out
}

// customersOf returns the row's ordering keys. Rows that share a customer compile in order, so it
// is created once.
func customersOf(item *wire.VoucherImport) (names []coupon.Hash) {
	add := func(texts ...string) {
		for _, text := range texts {
			if text != "" {
				names = append(names, coupon.Hash{Lo: xxhash.Sum64String(text)})
			}
		}
	}
	add(item.HolderID)
	if who := item.Holder; who != nil {
		add(who.ID, who.SourceID, who.Email, who.Phone)
	}
	if users := item.Redemption.RedeemedBy; users != nil {
		for _, who := range *users {
			add(who.ID, who.SourceID, who.Email, who.Phone)
		}
	}
	return names
}
