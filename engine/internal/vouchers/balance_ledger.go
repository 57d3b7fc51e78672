package vouchers

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/orders"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Transactions lists a gift or loyalty card's ledger. The entries add up to its balance.
func (svc *Service) Transactions(ctx context.Context, c core.Call, code string, p queries.Page) (*wire.List[wire.Transaction], error) {
	out, _, err := lists.ListOfCode(ctx, svc.lists, &c, code, views.Transactions, p, lists.TransactionShape(), func(g *core.ShardGroup, rec *journal.Record) (*wire.Transaction, error) {
		if rec.Kind == journal.KindImport { // one record for many cards
			var card shard.Look
			r := svc.domain.Resolve(domain.ProjectOf(&c, svc.core.Catalog.View()), code, nil)
			if err := r.Lookup(&card); err != nil {
				return nil, core.AsWire(&c, err)
			}
			t, err := svc.OpeningTransaction(&c, rec, &card.View)
			t.By = svc.transactionActor(&c, rec)
			return &t, err
		}
		t, err := svc.renderTransaction(g, rec)
		switch {
		case t == nil:
			return nil, err
		case core.AsShopper(&c) != nil: // shoppers do not see the actor
			return t, svc.renderOwnerDetails(&c, g, rec, &t.Details)
		}
		return t, svc.renderStaffDetails(&c, g, rec, t)
	})
	if err != nil {
		return nil, err
	}
	out.MoreStartingAfter = out.NextCursor
	return out, nil
}

// renderStaffDetails adds the actor, sale and reason to an entry.
func (svc *Service) renderStaffDetails(c *core.Call, g *core.ShardGroup, rec *journal.Record, t *wire.Transaction) error {
	t.By = svc.transactionActor(c, rec)
	if err := svc.RenderSaleCause(c, g, rec, &t.Details); err != nil {
		return domain.HistoryError(c, err)
	}
	return orders.InheritReason(c, g, rec, &t.Reason)
}

// transactionActor returns Transaction.By.
func (svc *Service) transactionActor(c *core.Call, rec *journal.Record) *wire.Actor {
	if !domain.IsManualAdjustment(rec) && c.Caller.Staff == 0 {
		return nil
	}
	return svc.domain.RenderRecordActor(c, svc.core.Catalog.View(), rec)
}

// renderOwnerDetails adds the store, order and reward that a card paid for. A refund shows the original
// purchase.
func (svc *Service) renderOwnerDetails(c *core.Call, g *core.ShardGroup, rec *journal.Record, out *wire.TransactionDetails) error {
	if out.Redemption == nil {
		return nil
	}
	v, paid := svc.core.Catalog.View(), rec
	if at := rec.Spot(); at.Branch != 0 {
		out.Branch = svc.core.LocationContent(v.Document(at.Branch)).Name
	}
	if rec.Kind == journal.KindRollback {
		paid = new(journal.Record)
		if ok, err := domain.Event(g, rec.Ref, paid); err != nil {
			return domain.HistoryError(c, err)
		} else if !ok {
			return nil
		}
	}
	sale := paid
	if paid.Flags&journal.RecordChild != 0 { // the parent has the order
		sale = new(journal.Record)
		if _, err := domain.Event(g, paid.Ref, sale); err != nil {
			return domain.HistoryError(c, err)
		}
	}
	if order := svc.render.OrderOf(sale); order != nil {
		out.Order = &wire.OrderRef{ID: order.ID, SourceID: wire.Nullable(order.SourceID)}
	}
	if _, reward := render.RewardFor(v, paid); reward != nil {
		out.Reward = svc.domain.RenderReward(v, reward).Name
	}
	return nil
}

// renderTransaction adapts TransactionOf for lists.
func (svc *Service) renderTransaction(g *core.ShardGroup, rec *journal.Record) (*wire.Transaction, error) {
	if t, ok := svc.TransactionOf(g, rec); ok {
		return &t, nil
	}
	return nil, nil
}

// ImportedEntry marks the ID of an imported card's first entry, which derives from the card's ID
// because one record covers many cards. No slot has this many records.
const ImportedEntry = 1 << 31

// OpeningTransaction renders an imported card's first entry. The record has only the chunk's total, so the
// amount comes from the next entry or the current balance.
func (svc *Service) OpeningTransaction(c *core.Call, rec *journal.Record, card *tables.CodeView) (wire.Transaction, error) {
	g := svc.core.ShardOf(card.Slot)
	next, err := svc.domain.Views.List(views.ListQuery{Kind: views.Transactions, Project: card.Project,
		Code: &views.Place{Slot: card.Slot, Ordinal: card.Ordinal}, Offset: 1, Limit: 1})
	if err != nil {
		return wire.Transaction{}, domain.ViewError(c, err)
	}
	first := card.Balance
	for _, ref := range next.Refs {
		var after journal.Record
		if ok, err := domain.Record(g, ref.Seq, &after); !ok {
			return wire.Transaction{}, domain.HistoryError(c, err)
		}
		first = after.Balance - domain.CreditsOf(&after)
	}
	creation := journal.Record{Kind: journal.KindCreate, Stamp: rec.Stamp, Campaign: rec.Campaign, Gift: first, Balance: first,
		ID: g.State.CodeID(card.Slot, card.Ordinal), Ordinal: card.Ordinal, Currency: card.Currency}
	creation.ID.Seq |= ImportedEntry
	t, _ := svc.TransactionOf(g, &creation)
	return t, nil
}

// CampaignTransactions lists the combined ledger of a campaign's cards. Other vouchers have no
// ledger.
func (svc *Service) CampaignTransactions(ctx context.Context, c core.Call, campaign string, p queries.Page) (*wire.List[wire.Transaction], error) {
	found, err := svc.domain.FindCampaign(ctx, &c, campaign, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return svc.LedgersOf(ctx, &c, found, p)
}

func (svc *Service) LedgersOf(ctx context.Context, c *core.Call, found *catalog.Campaign, p queries.Page) (*wire.List[wire.Transaction], error) {
	w, err := svc.lists.ReadFilters(c, domain.ProjectOf(c, svc.core.Catalog.View()), lists.TransactionShape(), p.Filters)
	if err != nil {
		return nil, err
	}
	if err := svc.customers.AwaitViews(ctx); err != nil {
		return nil, domain.ViewError(c, err)
	}
	out, err := lists.ListRecords(svc.lists, c, &views.ListQuery{Kind: views.Transactions, Project: found.Project, Campaign: found.Ordinal}, p, lists.TransactionShape(), w, svc.renderTransaction)
	if err != nil {
		return nil, err
	}
	out.MoreStartingAfter = out.NextCursor
	return out, nil
}
