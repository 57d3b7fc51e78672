package reports

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// liabilityStepsMax bounds the work per page. If most cards are empty, a page may be short and still
// have a cursor.
const liabilityStepsMax = 200

type liabilityScan struct {
	e       *Service
	c       *core.Call
	q       views.OwedQuery
	mask    func(string) string
	scopeID string // campaign or project ID
	more    bool
}

// OwedCards lists cards with a balance at a given time, newest first. Their total equals the
// closing balance of Liability.
func (svc *Service) OwedCards(ctx context.Context, c core.Call, q queries.OwedCardsQuery) (*wire.OwedCards, error) {
	o, err := svc.newLiabilityScan(ctx, &c, &q)
	if err != nil {
		return nil, err
	}
	limit, at := cmp.Or(q.Limit, coupon.ListLimitDefault), &o.q.After
	if limit < 1 || limit > coupon.ListLimitMax {
		return nil, core.Field(&c, wire.KeyInvalidQueryParams, "limit", fmt.Sprintf("must be from 1 to %d", coupon.ListLimitMax))
	}
	if q.Cursor != "" {
		if _, err := fmt.Sscanf(q.Cursor, "%d-%d", &at.Shard, &at.Below); err != nil || at.Shard < 0 || at.Shard >= len(svc.core.Shards) || at.Below < 0 {
			return nil, core.Field(&c, wire.KeyInvalidQueryParams, "cursor", "is not a valid cursor for this list")
		}
	}
	out := &wire.OwedCards{Object: "list", DataRef: wire.ListData, Data: []wire.OwedCard{}}
	for step := 0; o.more && len(out.Data) < limit && step < liabilityStepsMax; step++ {
		if out.Data, err = o.next(ctx, out.Data, limit-len(out.Data)); err != nil {
			return nil, err
		}
	}
	if out.HasMore = o.more; o.more {
		out.NextCursor = fmt.Sprintf("%d-%d", at.Shard, at.Below)
	}
	return out, nil
}

// OwedCardsCSV streams all of OwedCards in constant memory.
func (svc *Service) OwedCardsCSV(ctx context.Context, c core.Call, q queries.OwedCardsQuery, w io.Writer) error {
	o, err := svc.newLiabilityScan(ctx, &c, &q)
	if err != nil {
		return err
	}
	if q.Mask == nil {
		svc.domain.Audit(ctx, &c, "code_list.exported", o.scopeID)
	}
	out := csvout.NewWriter(svc.WhileOpen(&c, w))
	rows := [][]string{{"Code", "Voucher Id", "Campaign", "Money Origin", "Created At", "Expiration Date", "Currency", "Owed"}}
	for cards := []wire.OwedCard(nil); o.more; rows = rows[:0] {
		if cards, err = o.next(ctx, cards[:0], lists.ExportPage); err != nil {
			return err
		}
		for i := range cards {
			rows = append(rows, liabilityCells(&cards[i]))
		}
		if err := out.WriteAll(rows); err != nil {
			return core.AsWire(&c, err)
		}
	}
	return nil
}

func liabilityCells(k *wire.OwedCard) []string {
	in, _ := money.ParseCurrency(k.Currency) // always valid
	return []string{k.Code, k.VoucherID, k.Campaign, k.Origin, k.CreatedAt.String(), k.ExpirationDate.String(),
		k.Currency, in.Decimal(k.Owed)}
}

// newLiabilityScan waits until the views are complete up to q.To, capped at the present.
func (svc *Service) newLiabilityScan(ctx context.Context, c *core.Call, q *queries.OwedCardsQuery) (*liabilityScan, error) {
	_, p, err := svc.lists.BeginList(ctx, c)
	if err != nil {
		return nil, err
	}
	o := &liabilityScan{e: svc, c: c, q: views.OwedQuery{Project: p.Ordinal}, mask: q.Mask, scopeID: p.ID, more: true}
	if q.Campaign != "" {
		campaign, err := svc.domain.FindCampaign(ctx, c, q.Campaign, core.RoleViewer)
		if err != nil {
			return nil, err
		}
		o.q.Campaign, o.scopeID = campaign.Ordinal, campaign.ID
	}
	for _, g := range svc.core.Shards {
		complete, err := svc.domain.AwaitViewsUntil(ctx, c, g, int64(q.To))
		if err != nil {
			return nil, err
		}
		o.q.Until = max(o.q.Until, complete+1)
	}
	if q.To != 0 {
		o.q.Until = min(o.q.Until, int64(q.To))
	}
	return o, nil
}

// next scans a bounded number of cards and appends those that had a balance.
func (o *liabilityScan) next(ctx context.Context, out []wire.OwedCard, maximum int) ([]wire.OwedCard, error) {
	if err := ctx.Err(); err != nil {
		return nil, core.Fail(o.c, wire.KeyUnavailable, err.Error())
	}
	g := o.e.core.Shards[o.q.After.Shard]
	o.q.Limit = maximum
	cards, next, more, err := o.e.domain.Views.CardsBefore(o.q)
	if err == nil && len(cards) > 0 {
		err = o.e.domain.Views.WaitFor(ctx, g.Index, g.State.LastSeq())
	}
	if err == nil {
		err = o.e.domain.Views.OwedOn(cards, o.q.Until)
	}
	if err != nil {
		return nil, domain.ViewError(o.c, err)
	}
	o.q.After, o.more = next, more
	v := o.e.core.Catalog.View()
	for _, card := range slices.DeleteFunc(cards, func(k *views.OwedCard) bool { return k.Owed == 0 }) {
		out = append(out, o.render(v, card))
	}
	return out, nil
}

func (o *liabilityScan) render(v catalog.View, card *views.OwedCard) wire.OwedCard {
	code := &card.View
	out := wire.OwedCard{VoucherID: o.e.domain.VoucherID(code.Slot, code.Ordinal), Code: string(code.Code), Origin: domain.OriginNames[code.Mask.Origin()],
		Currency: money.Currency(code.Currency).String(), Owed: card.Owed, CreatedAt: wire.Time(code.Created), Deleted: code.Deleted}
	if o.mask != nil {
		out.Code = o.mask(out.Code)
	}
	m := v.Campaign(code.Campaign)
	if m != nil {
		out.CampaignID, out.Campaign = m.ID, m.Name
	}
	if ends := domain.CodeExpiry(code, m); ends != tables.AlwaysUntil {
		out.ExpirationDate = wire.Time(ends)
	}
	return out
}
