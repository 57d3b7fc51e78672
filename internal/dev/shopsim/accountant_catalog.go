package shopsim

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
)

// ordersPerEdit is the number of orders whose refunds are compared around a catalog edit.
const ordersPerEdit = 2

// catalogBook records what the staff did to the shop's offers.
type catalogBook struct {
	requests     []*exchange          // the successful ones
	seasonal     []string             // the season's campaigns, unless deleted
	tiers        map[string]string    // names by ID
	ended        map[string]*exchange // the request that ended, paused or deleted each campaign or tier
	editedLimits map[string]bool      // by campaign

	// These have the campaigns that have ever been so. An unmarked one had its sale flag cleared.
	sales, unmarked, exclusive map[string]bool

	limits map[string][]campaignLimit // the current ones, by campaign
}

func newCatalogBook() *catalogBook {
	return &catalogBook{
		tiers:        map[string]string{},
		ended:        map[string]*exchange{},
		editedLimits: map[string]bool{},
		sales:        map[string]bool{},
		unmarked:     map[string]bool{},
		exclusive:    map[string]bool{},
		limits:       map[string][]campaignLimit{},
	}
}

func (c *catalogBook) record(x *exchange) {
	c.requests = append(c.requests, x)
	c.recordFlags(x)
	delete(c.ended, x.resumes)

	if x.ends != "" {
		c.ended[x.ends] = x
	}

	switch {
	case x.Method == http.MethodDelete:
		c.seasonal = slices.DeleteFunc(c.seasonal, func(name string) bool { return name == x.ends })
	case x.Path == "/v1/campaigns" && strings.HasPrefix(x.sent.Name, "SALE"):
		c.seasonal = append(c.seasonal, x.sent.Name)
	case strings.HasSuffix(x.Path, "/tiers") && x.Binds != "":
		c.tiers[x.reply.ID] = x.sent.Name
	}

	if len(x.sent.Limits) > 0 {
		campaign := cmp.Or(x.sent.Name, x.campaign())
		c.limits[campaign] = x.sent.Limits
		c.editedLimits[campaign] = x.Kind == kindEdit
	}
}

// editsTerms reports whether an operation edits the catalog. Limits are not terms: they are shared
// with other orders, so a change always observes the current ones.
func (op Operation) editsTerms() bool {
	if op.Kind == kindEdit {
		return !strings.Contains(op.Body, `"limits"`)
	}

	return slices.Contains(catalogKinds, op.Kind)
}

// watchEdit previews refunds before a catalog edit. The returned function previews them again.
func (a *Accountant) watchEdit(edit Operation) (check func()) {
	type preview struct {
		order  *probe
		before *exchange
	}

	var (
		probes   []*probe
		previews []preview
	)

	for _, book := range a.ordersAffectedBy(edit) {
		p := a.newProbe(book)
		probes = append(probes, p)

		if r, found := p.chooseRemoval(); found {
			for _, x := range []*exchange{p.dryReturn(r, "KEEP"), p.dryReturn(r, "RECOMPUTE"), p.dryChange(r.items)} {
				previews = append(previews, preview{p, x})
			}
		}
	}

	return func() {
		for _, p := range previews {
			p.order.checkSameRefund(edit, p.before, a.try(p.before.Kind, p.before.Request))
		}

		for _, p := range probes {
			p.checkExchange()
		}
	}
}

// ordersAffectedBy returns the latest open order with the edited campaign, and other recent ones, on
// which it may have lost or which may qualify for it now.
func (a *Accountant) ordersAffectedBy(edit Operation) []*orderBook {
	open := slices.DeleteFunc(slices.Clone(a.books), func(b *orderBook) bool { return !b.isOpen() })
	campaign := edit.campaign()

	var chosen []*orderBook

	for i, book := range slices.Backward(open) {
		if book.given[campaign] > 0 {
			chosen = append(chosen, book)
			open = slices.Delete(open, i, i+1)

			break
		}
	}

	// The campaigns outside the season compete only where an order names them.
	if edit.Kind == kindEdit {
		return chosen
	}

	recent := open[max(len(open)-3*ordersPerEdit, 0):]

	return append(chosen, sample(a.shop.layout, ordersPerEdit-len(chosen), recent)...)
}

func (p *probe) checkSameRefund(edit Operation, before, after *exchange) {
	evidence := p.evidence(editsAlterNothing, before, edit.Request, after)

	evidence.require(editsAlterNothing, before.refund() == after.refund(), "%s, was %s", after.refund(), before.refund())
}
