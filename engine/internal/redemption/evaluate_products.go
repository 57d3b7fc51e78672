package redemption

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/productindex"
	"github.com/scrip-engine/scrip/engine/internal/saleterms"
	"github.com/scrip-engine/scrip/internal/idfilter"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// This file resolves an order's products and its customer's segments. Products are looked up only
// if the project has any, and the customer only when a rule needs them.

// resolvedLine is an order line as one evaluation sees it.
type resolvedLine struct {
	*productindex.Line
	ev   *Evaluation
	sold *saleterms.Line // overrides the catalog; nil unless a change keeps the line
}

var _ promo.Known = (*resolvedLine)(nil)

// ItemAt resolves an order line for evaluating rules at a given time.
func (svc *Service) ItemAt(project uint32, item *wire.OrderItem, at int64) promo.Item {
	ev := svc.lineEvaluation(project, item)
	ev.Now = at

	it := orderlines.ToItem(item)
	it.Known = &resolvedLine{Line: &ev.resolved.Lines[0], ev: ev}

	return it
}

// resolveLines looks up the order's products and fills in missing names, prices, metadata and IDs.
func (ev *Evaluation) resolveLines() {
	ev.Order, ev.lines, ev.freeUnits = ev.effectiveOrder(), ev.lines[:0], ev.freeUnits[:0]
	if ev.Order == nil {
		return
	}

	if ev.replaces != nil {
		ev.soldCart = ev.replaces.Terms.Cart(ev.Order, ev.Now)
	}

	hadCatalog := ev.soldCart != nil && ev.soldCart.HadCatalog()
	if len(ev.Order.Items) == 0 || !hadCatalog && !ev.hasCatalog() {
		return
	}

	ev.resolved = ev.resolveCart(ev.Order.Items)
	for i := range ev.resolved.Lines {
		ev.lines = append(ev.lines, resolvedLine{&ev.resolved.Lines[i], ev, ev.soldLine(i)})
	}

	ev.Order = ev.completeOrder(ev.Order, ev.resolved)
	if hadCatalog {
		ev.Order = ev.soldCart.Restore(ev.Order)
	}
}

// AttachProducts exposes the resolved products to rules and discounts. Gift cards do not count as
// merchandise.
func (ev *Evaluation) AttachProducts() {
	for i := range ev.lines {
		it := &ev.Cart.Order.Items[i]
		it.Known, it.Role = &ev.lines[i], orderlines.RoleOfProduct(ev.Project, &ev.lines[i].Item, it.Role)
	}

	if ev.soldCart != nil {
		ev.restoreRoles()
	}
}

// In satisfies promo.Known.
func (k *resolvedLine) In(collection string) promo.Answer {
	return k.inCollection(collection, k.ev.PurchasedOnly)
}

func (k *resolvedLine) inCollection(name string, asPurchased bool) promo.Answer {
	if k.sold != nil {
		return k.sold.InCollection(name, asPurchased)
	}

	k.ev.resolved.SetTime(k.ev.Now)

	return k.Line.In(name, asPurchased)
}

// AddNames lets package promo rule out most lines without calling In or Is.
func (k *resolvedLine) AddNames(to *idfilter.Filter, collections bool) {
	if k.sold != nil {
		*to = idfilter.Full()
		return
	}

	k.ev.resolved.SetTime(k.ev.Now)
	k.Line.AddNames(to, collections)
}

// Is satisfies promo.Known.
func (k *resolvedLine) Is(sku bool, id string) bool {
	return k.Line.Is(sku, id) || k.sold != nil && k.sold.Is(sku, id)
}

// inCollection tests a line against a collection, named by ID or name. known is false if that does
// not exist.
func (ev *Evaluation) inCollection(collection string, line int) (in, known bool) {
	it := &ev.Cart.Order.Items[line]
	if it.Known == nil {
		_, known = ev.View.DocumentByRef(ev.Project.Ordinal, catalog.DocumentCollection, collection)
		return false, known
	}
	a := it.Known.In(collection)
	return a == promo.Yes, a != promo.Unknown
}

func (ev *Evaluation) productOf(line int) (metadata wire.Raw, price int64, priced bool) {
	if len(ev.lines) == 0 {
		return nil, 0, false
	}
	k := &ev.lines[line]
	price, priced = k.Price(ev.Project, ev.Cart.Currency.String())
	return k.Metadata(), price, priced
}

// inSegment tests the request's customer against a segment, named by ID or name. known is false if
// either is missing.
func (in *Input) inSegment(segment string) (member, known bool) {
	for i := 0; in.profile != nil && i < len(in.profile.segments); i++ {
		if answer := &in.profile.segments[i]; answer.segment == segment {
			return answer.member, answer.known
		}
	}

	d, ok := in.View.DocumentByRef(in.Project.Ordinal, catalog.DocumentSegment, segment)
	if !ok {
		return false, false
	}
	in.endSpeculation()
	profile := in.customerProfile()
	if profile == nil {
		return false, false
	}

	member, known = in.Service.customers.InSegment(in.View, in.Project, d, profile, in.Customer.Guests)
	in.profile.segments = append(in.profile.segments, segmentAnswer{segment, member, known})

	return member, known
}

// lineEvaluation returns an evaluation without a request, for matching one line against the catalog.
func (svc *Service) lineEvaluation(project uint32, item *wire.OrderItem) *Evaluation {
	v := svc.core.Catalog.View()

	ev := new(Evaluation)
	ev.Input = &Input{Service: svc, View: v, Project: v.Project(project)}
	ev.resolved = ev.resolveCart([]wire.OrderItem{*item})

	return ev
}
