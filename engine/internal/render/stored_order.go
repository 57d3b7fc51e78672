package render

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

var ErrSteps = errors.New("the steps of an order do not fit its record")

// StoredOrder is a stacked redemption as read from the journal: a parent record and one child per
// code.
type StoredOrder struct {
	Parent   *journal.Record
	Children []journal.Record
	OrderSteps
	IsJoined bool      // covers all requests for the order; see JoinSales
	Paid     []PaidUse // if joined: each redemption with its amount at payment time

	ShowsLinesOnce bool // the request asked for the response of automatic promotions
}

// ResponseOrder returns the indexes of the children in response order.
func (s *StoredOrder) ResponseOrder() []int {
	order := make([]int, len(s.Children))
	for i := range order {
		order[i] = i
	}
	if !s.IsJoined {
		decodePlaces(order, journal.DetailOf(s.Parent.Details, journal.TagPlaces))
	}
	return order
}

// Members returns the records of journal.Record.Members.
func (s *StoredOrder) Members() []journal.Record {
	if len(s.Children) == 0 && s.Parent.IsEmptySelection() {
		return []journal.Record{*s.Parent}
	}

	return s.Children
}

const typicalStackSize = 5

// ReadStoredOrder loads the children and steps of a parent record.
func ReadStoredOrder(b *Buffer, g *core.ShardGroup, parent *journal.Record) (*StoredOrder, error) {
	s, err := ReadChildren(b, g, parent)
	if err != nil {
		return nil, err
	}

	s.OrderSteps, err = ReadSteps(b, parent, s.Children)

	return s, err
}

// ReadChildren is ReadStoredOrder without the lines and steps.
func ReadChildren(b *Buffer, g *core.ShardGroup, parent *journal.Record) (*StoredOrder, error) {
	ids := journal.Children(make([]coupon.ID, 0, typicalStackSize), parent)
	s := &StoredOrder{Parent: parent, Children: b.newChildren(len(ids))}
	for i, id := range ids {
		if ok, err := domain.Event(g, id, &s.Children[i]); !ok {
			return nil, fmt.Errorf("a redemption of an order: %w", errors.Join(node.ErrHistory, err))
		}
	}
	return s, nil
}

// OrderFor returns the order as it was after rec's code, and the request details. For a stacked
// redemption these are the parent's.
func OrderFor(b *Buffer, g *core.ShardGroup, rec *journal.Record) (*wire.OrderCalculated, []byte, error) {
	switch {
	case rec.Kind == journal.KindOrder:
		s, err := ReadStoredOrder(b, g, rec)
		if err != nil {
			return nil, nil, err
		}
		order, err := s.RenderFinal()
		return order, rec.Details, err
	case rec.Flags&journal.RecordChild == 0:
		order, err := renderOrder(b, rec)
		return order, rec.Details, err
	}
	parent, err := readParent(g, rec)
	if err != nil {
		return nil, nil, err
	}
	return orderAfterChild(b, g, parent, rec.ID)
}

func readParent(g *core.ShardGroup, child *journal.Record) (*journal.Record, error) {
	parent := new(journal.Record)
	if ok, err := domain.Event(g, child.Ref, parent); !ok {
		return nil, fmt.Errorf("the order of a redemption: %w", errors.Join(node.ErrHistory, err))
	}

	return parent, nil
}

func orderAfterChild(b *Buffer, g *core.ShardGroup, parent *journal.Record, child coupon.ID) (*wire.OrderCalculated, []byte, error) {
	s, err := ReadStoredOrder(b, g, parent)
	if err != nil {
		return nil, nil, err
	}

	order, err := s.RenderAfter(s.IndexOf(child) + 1)

	return order, parent.Details, err
}

// LacksDiscount reports whether a code's discount is unknown. Older single-code records stored it only
// if it fit.
func (s *StoredOrder) LacksDiscount() bool {
	for i := range s.Children {
		if s.Steps[i].Discount == nil && s.Children[i].Flags&journal.RecordIsGift == 0 && len(s.Order.Items) > 0 {
			return true
		}
	}
	return false
}

// Replay returns the order after all steps.
func (s *StoredOrder) Replay() (*discount.Result, error) {
	res := new(discount.Result)
	if discount.Replay(s.OrderOrNil(), s.Steps, res) != coupon.OK {
		return nil, ErrSteps
	}
	return res, nil
}

func (s *StoredOrder) OrderOrNil() *discount.Order {
	if !s.HasOrder {
		return nil
	}
	return &s.Order
}

// IndexOf returns the index of a child, or -1.
func (s *StoredOrder) IndexOf(id coupon.ID) int {
	return slices.IndexFunc(s.Children, func(red journal.Record) bool { return red.ID == id })
}

// AppendJoined stores the redemptions that a return was computed with.
func (s *StoredOrder) AppendJoined(details []byte) []byte {
	if !s.IsJoined {
		return details
	}
	var ids, took []byte
	for i := range s.Children {
		red := &s.Children[i]
		ids = binary.AppendUvarint(binary.AppendUvarint(ids, uint64(red.ID.Slot)), uint64(red.ID.Seq))
		took = binary.AppendUvarint(took, uint64(s.Paid[i].Amount))
	}
	return journal.AppendDetail(journal.AppendDetail(details, journal.TagWhole, ids), journal.TagWholeTook, took)
}

// PaidUse is a redemption with its deduction at payment time.
type PaidUse struct {
	ID     coupon.ID
	Amount int64
}

func DeductionOf(red *journal.Record) int64 { return red.Applied + red.Money() }

// Uses returns the redemptions with their full deductions.
func (s *StoredOrder) Uses() (all []PaidUse) {
	for i := range s.Children {
		all = append(all, PaidUse{s.Children[i].ID, DeductionOf(&s.Children[i])})
	}
	return all
}

// PurchasedLines returns the lines without discounts or free units.
func (s *StoredOrder) PurchasedLines() []wire.OrderItem {
	items := WithoutDiscounts(slices.Clone(s.Items))
	for i := range items {
		it := &s.Order.Items[i]
		if items[i].Quantity.Set {
			items[i].Quantity = wire.Some(it.Quantity)
		}
		if items[i].Amount.Set {
			items[i].Amount = wire.Some(it.Amount)
		}
	}
	return items
}

// AsRequest returns the order in request form.
func (s *StoredOrder) AsRequest() *wire.Order {
	if !s.HasOrder {
		return nil
	}
	return &wire.Order{ID: s.Head.ID, SourceID: s.Head.SourceID, Status: s.Head.Status, Currency: s.Head.Currency, Metadata: s.Head.Metadata, Items: s.Items}
}

// LinesOf returns the order's lines, followed by those that codes added.
func (s *StoredOrder) LinesOf(res *discount.Result) []discount.Item {
	return append(s.Order.Items[:len(s.Order.Items):len(s.Order.Items)], res.Added...)
}

// OrderHeader renders an order without amounts and lines.
func OrderHeader(c *orderlines.Cart, o *wire.Order) wire.OrderCalculated {
	return wire.OrderCalculated{ID: o.ID, SourceID: o.SourceID, Status: o.Status, Currency: c.Currency.String(),
		Metadata: domain.MetadataOr(o.Metadata), Object: "order"}
}
