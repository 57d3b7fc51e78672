package offers

import (
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

var errSteps = errors.New("the steps of an order do not fit its record")

// storedOrder is a stacked redemption as read from the journal: a parent record and one child per
// code.
type storedOrder struct {
	parent   *shard.Record
	children []shard.Record
	orderSteps
	isJoined bool      // covers all requests for the order; see joinSales
	paid     []paidUse // if joined: each redemption with its amount at payment time
}

// withResponseOrder stores the response order of the redemptions if it differs from the order of
// application.
func (ev *Evaluation) withResponseOrder(details []byte) []byte {
	places := make([]byte, len(ev.chosen))
	for i := range places {
		places[i] = byte(i)
	}
	if places = inResponseOrder(places, ev.chosen); slices.IsSorted(places) {
		return details
	}
	ev.buf.details = shard.AppendDetail(details, shard.TagPlaces, places)
	return ev.buf.details
}

// responseOrder returns the indexes of the children in response order.
func (s *storedOrder) responseOrder() []int {
	order := make([]int, len(s.children))
	for i := range order {
		order[i] = i
	}
	if places := shard.DetailOf(s.parent.Details, shard.TagPlaces); len(places) == len(order) && !s.isJoined {
		for i, at := range places {
			order[i] = int(at)
		}
	}
	return order
}

const typicalStackSize = 5

// readStoredOrder loads the children and steps of a parent record.
func readStoredOrder(b *renderBuffer, g *core.ShardGroup, parent *shard.Record) (*storedOrder, error) {
	ids := shard.Children(make([]coupon.ID, 0, typicalStackSize), parent)
	s := &storedOrder{parent: parent, children: make([]shard.Record, len(ids))}
	for i, id := range ids {
		if ok, err := Event(g, id, &s.children[i]); !ok {
			return nil, fmt.Errorf("a redemption of an order: %w", errors.Join(node.ErrHistory, err))
		}
	}
	var err error
	s.orderSteps, err = readSteps(b, parent, s.children)
	return s, err
}

// orderFor returns the order as it was after rec's code, and the request details. For a stacked
// redemption these are the parent's.
func orderFor(b *renderBuffer, g *core.ShardGroup, rec *shard.Record) (*wire.OrderCalculated, []byte, error) {
	switch {
	case rec.Kind == shard.KindOrder:
		s, err := readStoredOrder(b, g, rec)
		if err != nil {
			return nil, nil, err
		}
		order, err := s.RenderFinal()
		return order, rec.Details, err
	case rec.Flags&shard.RecordChild == 0:
		order, err := renderOrder(b, rec)
		return order, rec.Details, err
	}
	var parent shard.Record
	if ok, err := Event(g, rec.Ref, &parent); !ok {
		return nil, nil, fmt.Errorf("the order of a redemption: %w", errors.Join(node.ErrHistory, err))
	}
	s, err := readStoredOrder(b, g, &parent)
	if err != nil {
		return nil, nil, err
	}
	at := slices.IndexFunc(s.children, func(c shard.Record) bool { return c.ID == rec.ID })
	order, err := s.renderAfter(at + 1)
	return order, parent.Details, err
}

// respondStacked renders a stacked redemption from its records.
func (r *Redemption) respondStacked(b *renderBuffer, rec *shard.Record, replayed bool, out *wire.RedeemResponse) error {
	g := r.group
	s, err := readStoredOrder(b, g, rec)
	if err == nil {
		err = r.E.renderStackedRedemption(b, out, r.C, g, s, replayed)
	}
	if err != nil {
		return core.AsWire(r.C, err)
	}
	out.Inapplicable, out.Skipped, err = r.E.decodeOmitted(r.C, rec)
	return err
}

// renderStackedRedemption renders the parent redemption and each child with the order after that step.
func (svc *Offers) renderStackedRedemption(b *renderBuffer, out *wire.RedeemResponse, c *core.Call, g *core.ShardGroup, s *storedOrder, replayed bool) error {
	out.Redemptions = slices.Grow(out.Redemptions[:0], len(s.children))[:len(s.children)]
	look := new(shard.Look)
	for at, i := range s.responseOrder() {
		one := &out.Redemptions[at]
		order, err := s.renderAfter(i + 1)
		switch {
		case err != nil:
		case c.Minimal:
			rec := &s.children[i]
			g.State.Look(&shard.Query{Project: rec.Project, ByPlace: true, Slot: rec.ID.Slot, Ordinal: rec.Ordinal}, look)
			err = svc.renderMinimal(b, one, c, g, rec, order, &look.View, replayed)
		default:
			err = svc.renderFull(b, one, c, g, &s.children[i], s.parent.Details, order, look)
		}
		if err != nil {
			return err
		}
		one.Replayed = replayed
	}
	parent, err := svc.renderParent(b, c, g, s, replayed)
	if err != nil {
		return err
	}
	parent.Replayed = replayed
	out.Parent, out.Order = parent, parent.Order
	return nil
}

// renderMinimal renders the fields that wire's AppendMinimal writes.
func (svc *Offers) renderMinimal(b *renderBuffer, out *wire.Redemption, c *core.Call, g *core.ShardGroup, rec *shard.Record, order *wire.OrderCalculated, code *shard.CodeView, replayed bool) error {
	*out = wire.Redemption{ID: svc.idAndOrder(b, rec, order), Object: "redemption", Result: wire.ResultSuccess, Status: wire.StatusSucceeded, Order: order}
	fillAmount(out, rec)
	if replayed { // a new redemption cannot have been rolled back yet
		if err := svc.renderRollbackStatus(g, rec, out); err != nil {
			return HistoryError(c, err)
		}
	}
	if rec.Customer != (coupon.ID{}) {
		out.CustomerID = wire.Nullable(b.id(svc, coupon.PrefixCustomer, rec.Customer))
	}
	if rec.Kind == shard.KindOrder {
		out.RelatedObjectType, out.RelatedObjectID = "redemption", out.ID
		return nil
	}
	svc.renderRelatedMinimal(out, rec.Campaign, b.id(svc, coupon.PrefixVoucher, code.ID), b.string(code.Code), b.newVoucher())
	return nil
}

// renderParent renders a parent redemption. It counts as rolled back when all of its children are.
func (svc *Offers) renderParent(b *renderBuffer, c *core.Call, g *core.ShardGroup, s *storedOrder, replayed bool) (*wire.Redemption, error) {
	order, err := s.RenderFinal()
	if err != nil {
		return nil, err
	}
	out := new(wire.Redemption)
	if c.Minimal && !replayed {
		return out, svc.renderMinimal(b, out, c, g, s.parent, order, nil, false)
	}
	if err := svc.renderFull(b, out, c, g, s.parent, s.parent.Details, order, nil); err != nil {
		return nil, err
	}
	var stacked []string
	if len(s.children) > 0 {
		out.Status = wire.StatusRolledBack
	}
	for _, i := range s.responseOrder() {
		stacked = append(stacked, svc.RedemptionID(s.children[i].ID))
		var one wire.Redemption
		if err := svc.renderRollbackStatus(g, &s.children[i], &one); err != nil {
			return nil, err
		}
		if one.Status != wire.StatusRolledBack {
			out.Status = wire.StatusSucceeded
		}
		if one.ReplacedBy != "" {
			by, err := replacedBy(g, &s.children[i], new(shard.Record))
			if err != nil {
				return nil, err
			}
			out.ReplacedBy = svc.RedemptionID(by.By)
		}
	}
	if order != nil && out.ID != "" {
		order.Redemptions = map[string]wire.OrderRedemption{out.ID: {Date: out.Date, RelatedObjectType: "redemption",
			RelatedObjectID: out.ID, Stacked: stacked}}
	}
	return out, nil
}

// RedemptionID returns a redemption's public ID, or "" if it was never committed.
func (svc *Offers) RedemptionID(id coupon.ID) string {
	if id.Seq == 0 {
		return ""
	}
	return svc.core.Secret.FormatID(coupon.PrefixRedemption, id)
}
