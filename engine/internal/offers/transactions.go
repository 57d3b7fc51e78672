package offers

import (
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// Transactions lists a gift or loyalty card's ledger. The entries add up to its balance.
func (e *Offers) Transactions(ctx context.Context, c core.Call, code string, p Page) (*wire.List[wire.Transaction], error) {
	out, _, err := listOfCode(ctx, e, &c, code, views.Transactions, p, TransactionShape(), func(g *core.ShardGroup, rec *shard.Record) (*wire.Transaction, error) {
		if rec.Kind == shard.KindImport { // one record for many cards
			var card shard.Look
			r := e.Resolve(ProjectOf(&c, e.core.Catalog.View()), code, nil)
			r.Look(&card)
			t, err := e.IssuedBy(&c, rec, &card.View)
			t.By = e.whoBooked(&c, rec)
			return &t, err
		}
		t, err := e.showTransaction(g, rec)
		switch {
		case t == nil:
			return nil, err
		case core.AsShopper(&c) != nil: // shoppers do not see the actor
			return t, e.tellHolder(&c, g, rec, &t.Details)
		}
		return t, e.tellShop(&c, g, rec, t)
	})
	if err != nil {
		return nil, err
	}
	out.MoreStartingAfter = out.NextCursor
	return out, nil
}

// tellShop adds the actor, sale and reason to an entry.
func (e *Offers) tellShop(c *core.Call, g *core.ShardGroup, rec *shard.Record, t *wire.Transaction) error {
	t.By = e.whoBooked(c, rec)
	if err := e.nameSale(c, g, rec, &t.Details); err != nil {
		return HistoryError(c, err)
	}
	return inheritReason(c, g, rec, &t.Reason)
}

// whoBooked returns Transaction.By.
func (e *Offers) whoBooked(c *core.Call, rec *shard.Record) *wire.Actor {
	if !isBookedByHand(rec) && c.Caller.Staff == 0 {
		return nil
	}
	return e.whoRecorded(c, e.core.Catalog.View(), rec)
}

// tellHolder adds the store, order and reward that a card paid for. A refund shows the original
// purchase.
func (e *Offers) tellHolder(c *core.Call, g *core.ShardGroup, rec *shard.Record, out *wire.TransactionDetails) error {
	if out.Redemption == nil {
		return nil
	}
	v, paid := e.core.Catalog.View(), rec
	if at := rec.Spot(); at.Branch != 0 {
		out.Branch = e.core.SpotContent(v.Document(at.Branch)).Name
	}
	if rec.Kind == shard.KindRollback {
		paid = new(shard.Record)
		if ok, err := Event(g, rec.Ref, paid); err != nil {
			return HistoryError(c, err)
		} else if !ok {
			return nil
		}
	}
	sale := paid
	if paid.Flags&shard.RecordChild != 0 { // the parent has the order
		sale = new(shard.Record)
		if _, err := Event(g, paid.Ref, sale); err != nil {
			return HistoryError(c, err)
		}
	}
	if order, ok := orderHead(nil, sale); ok {
		out.Order = &wire.OrderRef{ID: order.ID, SourceID: wire.Nullable(order.SourceID)}
	}
	if _, reward := rewardFor(v, paid); reward != nil {
		out.Reward = e.RenderReward(v, reward).Name
	}
	return nil
}

// showTransaction adapts TransactionOf for lists.
func (e *Offers) showTransaction(g *core.ShardGroup, rec *shard.Record) (*wire.Transaction, error) {
	if t, ok := e.TransactionOf(g, rec); ok {
		return &t, nil
	}
	return nil, nil
}

// importedEntry marks the ID of an imported card's first entry, which derives from the card's ID
// because one record covers many cards. No slot has this many records.
const importedEntry = 1 << 31

// IssuedBy renders an imported card's first entry. The record has only the chunk's total, so the
// amount comes from the next entry or the current balance.
func (e *Offers) IssuedBy(c *core.Call, rec *shard.Record, card *shard.CodeView) (wire.Transaction, error) {
	g := e.core.ShardOf(card.Slot)
	next, err := e.Views.List(views.ListQuery{Kind: views.Transactions, Project: card.Project,
		Code: &views.Place{Slot: card.Slot, Ordinal: card.Ordinal}, Offset: 1, Limit: 1})
	if err != nil {
		return wire.Transaction{}, ViewError(c, err)
	}
	first := card.Balance
	for _, ref := range next.Refs {
		var after shard.Record
		if ok, err := Record(g, ref.Seq, &after); !ok {
			return wire.Transaction{}, HistoryError(c, err)
		}
		first = after.Balance - creditsOf(&after)
	}
	one := shard.Record{Kind: shard.KindCreate, Stamp: rec.Stamp, Campaign: rec.Campaign, Gift: first, Balance: first,
		ID: g.State.CodeID(card.Slot, card.Ordinal), Ordinal: card.Ordinal, Currency: card.Currency}
	one.ID.Seq |= importedEntry
	t, _ := e.TransactionOf(g, &one)
	return t, nil
}

// CampaignTransactions lists the combined ledger of a campaign's cards.
func (e *Offers) CampaignTransactions(ctx context.Context, c core.Call, campaign string, p Page) (*wire.List[wire.Transaction], error) {
	found, err := e.FindCampaign(ctx, &c, campaign, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return e.LedgersOf(ctx, &c, found, p)
}

func (e *Offers) LedgersOf(ctx context.Context, c *core.Call, found *catalog.Campaign, p Page) (*wire.List[wire.Transaction], error) {
	w, err := e.ReadFilters(c, ProjectOf(c, e.core.Catalog.View()), TransactionShape(), p.Filters)
	if err != nil {
		return nil, err
	}
	if err := e.AwaitViews(ctx); err != nil {
		return nil, ViewError(c, err)
	}
	out, err := ListRecords(e, c, &views.ListQuery{Kind: views.Transactions, Project: found.Project, Campaign: found.Ordinal}, p, TransactionShape(), w, e.showTransaction)
	if err != nil {
		return nil, err
	}
	out.MoreStartingAfter = out.NextCursor
	return out, nil
}
