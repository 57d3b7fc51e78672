package orderstate

import (
	"context"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

// An order consists of the shop's latest write (journal.KindSale) and its redemptions; either may be
// missing. The views index them by the order's name, which is its source ID if it has one.

// ShopOrder holds an order's journal records.
type ShopOrder struct {
	Name        []byte
	ID          coupon.ID       // of its first record
	Sale        *journal.Record // the latest write, or nil
	Redemptions []RedeemedOn

	writes    []*journal.Record   // cached by Writes
	saleLines *render.Lines       // see linesOfSale
	draft     *journal.Record     // see markDraft
	memory    *render.OrderMemory // see UseMemory
	until     cutoff
}

// RedeemedOn is a single or stacked redemption on an order.
type RedeemedOn struct {
	Group *core.ShardGroup
	Rec   journal.Record

	request *requestRecords // nil until loaded
}

// HasOrder reports to team members whether a source ID has an order. It only logs errors, because
// its callers work without the views.
func (svc *Service) HasOrder(c *core.Call, number string) bool {
	if c.Caller.Staff == 0 || number == "" {
		return false
	}
	found, err := svc.domain.Views.Order(c.Caller.Project, []byte(number))
	if err != nil {
		svc.core.WarnThrottled("has_order", "failed to read orders; omitting them from a list", "error", err)
		return false
	}
	return found.Sale != (views.Ref{}) || len(found.Redemptions) > 0
}

// FindOrder is FindOrderBy for an ID.
func (svc *Service) FindOrder(ctx context.Context, c *core.Call, p *catalog.Project, id string) (*ShopOrder, error) {
	return svc.FindOrderBy(ctx, c, p, ByID, id)
}

// FindIndexedOrder is FindOrder for a caller that has waited for the views. Waiting for each order of a batch
// would make the views commit a few records at a time.
func (svc *Service) FindIndexedOrder(c *core.Call, p *catalog.Project, ref string) (*ShopOrder, error) {
	o, first, err := svc.resolveOrder(c, p, ref)
	if first == nil {
		return o, err
	}

	return o, svc.ReadRecords(c, p, o, first)
}

// ExposeWrite makes later queries include a customer's write of an order. was has the order's earlier
// records, or is nil if they are unknown.
func (svc *Service) ExposeWrite(g *core.ShardGroup, seq uint64, customer coupon.ID, was *ShopOrder) {
	isOfAnother := func(on RedeemedOn) bool { return on.Rec.Customer != customer }

	if was == nil || slices.ContainsFunc(was.Redemptions, isOfAnother) {
		svc.domain.Views.Expose(g.Index, seq)
		return
	}

	svc.domain.Views.ExposeOwnOrder(g.Index, seq)
}

// resolveOrder returns an order that has only its name. first is the record that ref identifies: empty
// for a source ID, and nil for an unknown ID or after an error.
func (svc *Service) resolveOrder(c *core.Call, p *catalog.Project, ref string) (o *ShopOrder, first *RedeemedOn, err error) {
	id, isID := svc.core.Secret.ParseID(coupon.PrefixOrder, ref)
	if !isID {
		return &ShopOrder{Name: []byte(ref)}, new(RedeemedOn), nil
	}

	first = &RedeemedOn{Group: svc.core.ShardOf(id.Slot)}

	found, err := domain.Event(first.Group, id, &first.Rec)
	if err != nil {
		return nil, nil, domain.HistoryError(c, err)
	}

	if !found || first.Rec.Project != p.Ordinal || first.Rec.OrderID() != id {
		return &ShopOrder{}, nil, nil
	}

	return &ShopOrder{Name: first.Rec.OrderName()}, first, nil
}

// ReadRecords loads an order's records, redemptions oldest first. known is a record that is already
// known.
func (svc *Service) ReadRecords(c *core.Call, p *catalog.Project, o *ShopOrder, known *RedeemedOn) error {
	found, err := svc.domain.Views.Order(p.Ordinal, o.Name)
	if err != nil {
		return domain.ViewError(c, err)
	}

	return svc.loadRecords(c, p, o, known, found)
}

func (svc *Service) loadRecords(c *core.Call, p *catalog.Project, o *ShopOrder, known *RedeemedOn, found views.OrderRecords) error {
	if found.Sale != (views.Ref{}) {
		o.Sale = new(journal.Record)
		if ok, err := domain.Record(svc.core.Shards[found.Sale.Shard], found.Sale.Seq, o.Sale); !ok {
			return domain.HistoryError(c, err)
		}
		o.ID = o.Sale.OrderID()
	}
	seen := map[coupon.ID]bool{}
	if k := known.Rec.Kind; k == journal.KindRedeem || k == journal.KindOrder {
		o.Redemptions, seen[known.Rec.ID] = append(o.Redemptions, *known), true
	}
	if first, isUnnumbered := journal.FirstRecordOf(o.Name); isUnnumbered && !seen[first] {
		if err := svc.addFirstRedemption(p, o, first, seen); err != nil {
			return core.AsWire(c, err)
		}
	}
	for _, ref := range found.Redemptions {
		if err := svc.addRedeemed(o, ref, seen); err != nil {
			return core.AsWire(c, err)
		}
	}
	slices.SortStableFunc(o.Redemptions, func(a, b RedeemedOn) int { return ledger.MomentOf(&a.Rec).Compare(ledger.MomentOf(&b.Rec)) })
	if o.ID == (coupon.ID{}) && len(o.Redemptions) > 0 {
		o.ID = o.Redemptions[0].Rec.ID
	}
	return domain.WireError(c, errors.Join(o.dropSuperseded(), o.SettleCurrency(p), svc.markDraft(p, o)))
}

// nameIfWritten returns the order's name, or nil if there are no writes to look up under it.
func (o *ShopOrder) nameIfWritten() []byte {
	if o.Sale == nil {
		return nil
	}

	return o.Name
}

// addFirstRedemption adds the redemption, if any, that created an order without a source ID. The views do not
// list it under the order's name, which derives from it.
func (svc *Service) addFirstRedemption(p *catalog.Project, o *ShopOrder, first coupon.ID, seen map[coupon.ID]bool) error {
	r := RedeemedOn{Group: svc.core.ShardOf(first.Slot)}
	ok, err := domain.Event(r.Group, first, &r.Rec)
	if !ok {
		return errors.Join(node.ErrHistory, err)
	}
	if r.Rec.Kind != journal.KindSale && r.Rec.Project == p.Ordinal {
		o.Redemptions, seen[r.Rec.ID] = append(o.Redemptions, r), true
	}
	return nil
}

// addRedeemed adds a redemption, or its parent, once.
func (svc *Service) addRedeemed(o *ShopOrder, ref views.Ref, seen map[coupon.ID]bool) error {
	g := svc.core.Shards[ref.Shard]

	if n := len(o.Redemptions); n > 0 {
		last := &o.Redemptions[n-1]
		if err := last.load(); err != nil {
			return err
		}

		if last.Group == g && last.request.has(ref.Seq) {
			return nil
		}
	}

	var rec journal.Record
	if ok, err := domain.Record(g, ref.Seq, &rec); !ok {
		return errors.Join(node.ErrHistory, err)
	}

	if seen[rec.OrderID()] {
		return nil
	}
	seen[rec.OrderID()] = true

	request, err := readRequest(g, &rec)
	if err != nil {
		return err
	}
	o.Redemptions = append(o.Redemptions, RedeemedOn{Group: g, Rec: request.parent, request: request})

	return nil
}

// firstRecord returns the record with the order's ID.
func (svc *Service) firstRecord(o *ShopOrder) (*journal.Record, error) {
	if len(o.Redemptions) > 0 && o.Redemptions[0].Rec.ID == o.ID {
		return &o.Redemptions[0].Rec, nil
	}

	first := new(journal.Record)
	if ok, err := domain.Event(svc.core.ShardOf(o.ID.Slot), o.ID, first); !ok {
		return nil, errors.Join(node.ErrHistory, err)
	}

	return first, nil
}

// Writes returns the shop's writes up to o.Sale, oldest first.
func (svc *Service) Writes(c *core.Call, o *ShopOrder) ([]*journal.Record, error) {
	if o.Sale == nil || len(o.writes) > 0 {
		return o.writes, nil
	}

	refs, _, err := svc.domain.Views.OrderChanges(o.Sale.Project, o.Name)
	if err != nil {
		return nil, domain.ViewError(c, err)
	}

	for _, ref := range refs {
		rec := new(journal.Record)
		if ok, err := domain.Record(svc.core.Shards[ref.Shard], ref.Seq, rec); !ok {
			return nil, domain.HistoryError(c, err)
		}

		if !ledger.MomentOf(o.Sale).IsBefore(rec) {
			o.writes = append(o.writes, rec)
		}
	}

	if n := len(o.writes); n == 0 || o.writes[n-1].ID != o.Sale.ID { // beyond the read limit
		o.writes = append(o.writes, o.Sale)
	}

	return o.writes, nil
}

// WriteAsOf returns the shop's latest write at a moment, or nil.
func (svc *Service) WriteAsOf(c *core.Call, o *ShopOrder, at ledger.Moment) (found *journal.Record, err error) {
	if o.Sale == nil || !at.IsBefore(o.Sale) {
		return o.Sale, nil
	}

	writes, err := svc.Writes(c, o)
	for _, rec := range writes {
		if at.IsBefore(rec) {
			break
		}
		found = rec
	}

	return found, err
}
