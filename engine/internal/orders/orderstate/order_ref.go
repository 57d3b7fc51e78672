package orderstate

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// RefKind states how a text identifies an order. Callers choose their order numbers, so a number can
// equal the ID of another order.
type RefKind uint8

const (
	ByID     RefKind = iota // a text that is no order ID is a number
	ByNumber                // the source ID, whatever its form
	ByPath                  // either, and an error if that is ambiguous
)

// resolveRef is resolveOrder for any kind of reference.
func (svc *Service) resolveRef(ctx context.Context, c *core.Call, p *catalog.Project, kind RefKind, ref string) (o *ShopOrder, first *RedeemedOn, err error) {
	if kind == ByNumber {
		return &ShopOrder{Name: []byte(ref)}, new(RedeemedOn), nil
	}

	o, first, err = svc.resolveOrder(c, p, ref)
	if kind == ByID || err != nil || string(o.Name) == ref {
		return o, first, err
	}

	switch isNumber, err := svc.hasNumber(ctx, p, []byte(ref)); {
	case err != nil:
		return nil, nil, domain.ViewError(c, err)
	case !isNumber:
		return o, first, nil
	case first == nil:
		return svc.resolveRef(ctx, c, p, ByNumber, ref)
	}

	return nil, nil, core.Fail(c, wire.KeyInvalidOrder,
		ref+" is the id of one order and the source_id of another. Use the source_id of the first, or the id of the second")
}

// hasNumber reports whether an order has a source ID. It waits for the views only if they may lack it.
func (svc *Service) hasNumber(ctx context.Context, p *catalog.Project, number []byte) (bool, error) {
	mayExist := false

	for _, g := range svc.core.Shards {
		bound := max(g.State.Written(p.Ordinal, number), g.State.Paid(p.Ordinal, number), g.Untracked)
		if bound == 0 {
			continue
		}

		mayExist = true
		if err := svc.domain.Views.WaitFor(ctx, g.Index, bound); err != nil {
			return false, err
		}
	}

	if !mayExist {
		return false, nil
	}

	return svc.domain.Views.HasOrder(p.Ordinal, number)
}

// FindOrderBy reads an order, including all writes that this node has applied. A missing order has a
// zero ID.
func (svc *Service) FindOrderBy(ctx context.Context, c *core.Call, p *catalog.Project, kind RefKind, ref string) (*ShopOrder, error) {
	o, first, err := svc.resolveRef(ctx, c, p, kind, ref)
	if first == nil {
		return o, err
	}

	if err := svc.customers.AwaitViews(ctx); err != nil {
		return nil, domain.ViewError(c, err)
	}

	return o, svc.ReadRecords(c, p, o, first)
}
