package events

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// rowsOf reads the current rows of the touched objects.
func (e *Events) rowsOf(ctx context.Context, project uint32, t *touched) (*queues.Batch, error) {
	c := core.SystemCall(project)
	c.Stale = true // local state is as new as the local journals
	r := &rowReader{e: e, c: &c, v: e.core.Catalog.View(), out: new(queues.Batch), orders: map[coupon.ID]string{}, read: map[string]bool{}}
	r.p = r.v.Project(project)
	for ordinal := range t.campaigns {
		r.campaign(ordinal)
	}
	cards, err := r.codes(t)
	if err != nil {
		return nil, err
	}
	if err := e.customers.AwaitViews(ctx); err != nil { // after reading the codes, so the views cover their balances
		return nil, err
	}
	for id := range t.orders {
		if err := r.order(id); err != nil {
			return nil, err
		}
	}
	r.out.Redemptions = slices.Grow(r.out.Redemptions, len(t.redemptions))
	for _, red := range t.redemptions {
		if err := r.redemption(red); err != nil {
			return nil, err
		}
	}
	for i := range t.moved {
		if err := r.entry(&t.moved[i], cards); err != nil {
			return nil, err
		}
	}
	if err := r.customers(t); err != nil {
		return nil, err
	}
	return r.out, nil
}

// rowReader makes the rows of one batch.
type rowReader struct {
	e      *Events
	c      *core.Call
	v      catalog.View
	p      *catalog.Project
	out    *queues.Batch
	orders map[coupon.ID]string // order IDs by record ID
	read   map[string]bool      // orders that have a row
}

// The range of times that both encoding/json and PostgreSQL accept. It excludes Go's zero time,
// which is written as NULL.
const (
	momentMin = -62_135_510_400_000 // 0001-01-02T00:00:00Z
	momentMax = 253_402_300_799_999 // 9999-12-31T23:59:59.999Z
)

// columnTime converts Unix milliseconds to a column value. Unset and unbounded times become zero.
func columnTime(ms int64) time.Time {
	if ms == 0 || ms == tables.AlwaysFrom || ms == tables.AlwaysUntil {
		return time.Time{}
	}
	return time.UnixMilli(min(max(ms, momentMin), momentMax)).UTC()
}

func (r *rowReader) campaign(ordinal uint32) {
	m := r.v.Campaign(ordinal)
	if m == nil {
		return
	}
	if m.Deleted != 0 {
		r.out.Ended = append(r.out.Ended, m.ID)
	}
	row := queues.Campaign{ID: m.ID, Name: m.Name, Type: m.CampaignType, Active: m.Active && m.Deleted == 0, StartsAt: columnTime(m.Start), EndsAt: columnTime(m.End),
		Metadata: m.Metadata, CreatedAt: columnTime(m.Created), Deleted: m.Deleted != 0}
	if template, err := json.Marshal(r.e.render.CampaignVoucher(m)); err == nil && !offerterms.IsPromotion(m) {
		row.Gives = template
	}
	r.out.Campaigns = append(r.out.Campaigns, row)
}

// codes adds the code rows and returns the cards among them.
func (r *rowReader) codes(t *touched) (map[journal.CodePlace]*tables.CodeView, error) {
	cards := map[journal.CodePlace]*tables.CodeView{}
	for place := range t.codes {
		var l shard.Look
		if err := r.e.domain.LookupAt(r.p.Ordinal, place, &l); err != nil {
			return nil, err
		}
		code := &l.View
		if !code.Found {
			continue // deleted with its campaign
		}
		row := queues.Code{ID: r.e.domain.VoucherID(place.Slot, place.Ordinal), Code: string(code.Code), Type: wire.VoucherDiscount, Active: !code.Disabled && !code.Deleted,
			Uses: code.Used, CreatedAt: columnTime(code.Created), Deleted: code.Deleted}
		if m := r.v.Campaign(code.Campaign); m != nil {
			row.CampaignID = m.ID
		}
		if code.Holder != (coupon.ID{}) && code.Holder.Slot < coupon.Slots {
			row.CustomerID = r.e.domain.CustomerID(code.Holder)
		}
		if code.Mask&tables.SpecFrom != 0 {
			row.StartsAt = columnTime(code.From)
		}
		if code.Mask&tables.SpecUntil != 0 {
			row.EndsAt = columnTime(code.Until)
		}
		if len(code.Metadata) > 0 {
			row.Metadata = append(json.RawMessage(nil), code.Metadata...)
		}
		if code.IsGift {
			cards[place], row.Type, row.Balance, row.Currency = code, wire.VoucherGift, &code.Balance, money.Currency(code.Currency).String()
			if code.InPoints() {
				row.Type, row.Currency = wire.VoucherLoyalty, ""
			}
		}
		r.out.Codes = append(r.out.Codes, row)
	}
	return cards, nil
}

// order reads the order that a record belongs to, once.
func (r *rowReader) order(id coupon.ID) error {
	records, err := r.e.orderState.FindIndexedOrder(r.c, r.p, r.e.core.Secret.FormatID(coupon.PrefixOrder, id))
	if err != nil || records.ID == (coupon.ID{}) {
		return err
	}
	o, err := r.e.orderState.RenderSummary(records)
	if err != nil {
		return err
	}
	r.orders[id] = o.ID
	if r.read[o.ID] { // by another of its records
		return nil
	}
	r.read[o.ID] = true
	row := queues.Order{ID: o.ID, SourceID: o.SourceID, CustomerID: string(o.CustomerID), Status: o.Status, Currency: cmp.Or(o.Currency, r.p.Currency), Amount: o.Amount,
		DiscountAmount: o.TotalDiscountAmount, TotalAmount: o.TotalAmount, ReturnedAmount: o.ReturnedAmount.Or(0), Past: o.Past, CreatedAt: columnTime(int64(o.CreatedAt))}
	if string(o.Metadata) != "{}" {
		row.Metadata = json.RawMessage(o.Metadata)
	}
	r.out.Orders = append(r.out.Orders, row)
	return nil
}

func (r *rowReader) redemption(red *journal.Record) error {
	about, err := r.e.reports.EventData(r.v, r.p, r.e.core.ShardOf(red.ID.Slot), red)
	if err != nil {
		return err
	}
	row := queues.Redemption{ID: about.RedemptionID, OrderID: r.orders[red.OrderID()], CodeID: about.VoucherID, PromotionTierID: about.TierID, CampaignID: about.CampaignID,
		CustomerID: about.CustomerID, Currency: about.Currency, Past: about.Past, RedeemedAt: columnTime(domain.HappenedAt(red))}
	taken := red.Applied
	switch {
	case red.Flags&journal.RecordIsGift == 0:
		row.DiscountAmount = red.Applied
	case red.Currency == money.Points.Numeric():
		row.Points, taken, row.Currency, row.DiscountAmount = red.Gift, red.Gift, "", red.Applied
	default:
		row.GiftAmount, taken = red.Gift, red.Gift
	}
	var rollback journal.Record
	found, err := domain.NewestRollback(r.e.core.ShardOf(red.ID.Slot), red, &rollback)
	if found {
		row.GivenBack = red.CreditsFor(rollback.Applied)
		if row.RolledBack = rollback.Flags&journal.RecordEnd != 0; row.RolledBack {
			row.GivenBack = taken
		}
	}
	r.out.Redemptions = append(r.out.Redemptions, row)
	return err
}

// entry adds a record's ledger row.
func (r *rowReader) entry(m *ledgerRecord, cards map[journal.CodePlace]*tables.CodeView) error {
	tx, ok := wire.Transaction{}, false
	if m.issued == nil {
		tx, ok = r.e.vouchers.TransactionOf(m.g, m.rec)
	} else if card := cards[*m.issued]; card != nil {
		var err error
		if tx, err = r.e.vouchers.OpeningTransaction(r.c, m.rec, card); err != nil {
			return err
		}
		ok = true
	}
	if !ok {
		return nil
	}
	row := queues.Entry{ID: tx.ID, CodeID: tx.VoucherID, CampaignID: string(tx.CampaignID), Type: tx.Type, Amount: tx.Details.Balance.Amount, Balance: tx.Details.Balance.Total,
		SourceID: string(tx.SourceID), Reason: string(tx.Reason), HappenedAt: columnTime(int64(tx.CreatedAt))}
	if tx.Details.Redemption != nil {
		row.RedemptionID = tx.Details.Redemption.ID
	}
	if m.rec.Kind != journal.KindImport && m.rec.Currency != money.Points.Numeric() {
		row.Currency = money.Currency(m.rec.Currency).String()
	} else if m.issued != nil && !cards[*m.issued].InPoints() {
		row.Currency = money.Currency(cards[*m.issued].Currency).String()
	}
	r.out.Ledger = append(r.out.Ledger, row)
	return nil
}

func (r *rowReader) customers(t *touched) error {
	for id, now := range t.merged {
		delete(t.customers, id)
		r.out.Customers = append(r.out.Customers, queues.Customer{ID: r.e.domain.CustomerID(id), MergedInto: r.e.domain.CustomerID(now)})
	}
	for id := range t.customers {
		customer, err := r.e.customers.Profile(r.c, id)
		if core.IsKey(err, wire.KeyNotFound) {
			continue // erased since
		}
		if err != nil {
			return err
		}
		row := queues.Customer{ID: r.e.domain.CustomerID(id), SourceID: customer.SourceID, Name: customer.Name, Email: customer.Email, Phone: customer.Phone, CreatedAt: columnTime(int64(customer.CreatedAt))}
		if customer.Address != nil {
			row.City, row.Country = customer.Address.City, customer.Address.Country
		}
		if string(customer.Metadata) != "{}" {
			row.Metadata = json.RawMessage(customer.Metadata)
		}
		r.out.Customers = append(r.out.Customers, row)
	}
	for id := range t.erased {
		r.out.Erased = append(r.out.Erased, r.e.domain.CustomerID(id))
	}
	return nil
}
