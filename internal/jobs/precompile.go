package jobs

import (
	"context"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

type compiledRow struct {
	spec tables.Spec
	bad  *wire.Error
	err  error
	done bool
}

// compileAhead concurrently compiles rows that reference customers, so their log writes are
// batched. It returns nil if there are none.
func (w *jobRun) compileAhead(ctx context.Context, rows []routedRow) []compiledRow {
	var out []compiledRow
	pool := newKeyedPool(rowConcurrency)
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
			out = make([]compiledRow, len(rows))
		}
		c := &out[i]
		err := pool.add(names, func() error {
			c.spec, c.bad, c.err = w.compile(ctx, p.campaign, p.item)
			c.done = true
			return nil
		})
		if err != nil {
			c.err = err
		}
	}
	_ = pool.wait() // each row has its own error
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
	if customer := item.Holder; customer != nil {
		add(customer.ID, customer.SourceID, customer.Email, customer.Phone)
	}
	if users := item.Redemption.RedeemedBy; users != nil {
		for _, customer := range *users {
			add(customer.ID, customer.SourceID, customer.Email, customer.Phone)
		}
	}
	return names
}
