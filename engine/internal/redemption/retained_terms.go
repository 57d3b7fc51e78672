package redemption

import (
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/saleterms"
)

// readTerms returns the terms on which an order was sold, given its requests, oldest first.
func (svc *Service) readTerms(project uint32, requests []*orderstate.OrderRequest) (*saleterms.Terms, error) {
	var active, replaced []*render.StoredOrder

	for _, request := range requests {
		switch {
		case request.IsActive():
			active = append(active, request.StoredOrder)
		case request.IsReplaced():
			replaced = append(replaced, request.StoredOrder)
		}
	}

	view := svc.core.Catalog.View()

	return render.ReadSaleTerms(saleterms.Catalog{Decoded: svc.domain, View: view, Project: view.Project(project)}, active, replaced)
}

// sold returns the recorded terms of a retained offer, or nil.
func (p *loadedCode) sold() *saleterms.Offer {
	if p.previous == nil {
		return nil
	}

	return p.previous.terms
}

// meetsOriginalRules checks the order against the rules that a retained offer, or an alternative, had
// at the sale.
func (ev *Evaluation) meetsOriginalRules(p *Part) bool {
	offer := p.sold()

	switch {
	case offer != nil:
	case len(p.Rules) == 0:
		return true
	default:
		offer = ev.replaces.Terms.Infer(p.Campaign, p.terms, p.previous.since)
	}

	return len(offer.Rules) == 0 || ev.soldCart.MeetsRequest(offer, ev.orderRequest(p))
}

// soldLine returns the line of a changed order if it was sold with recorded terms, or else nil.
func (ev *Evaluation) soldLine(i int) *saleterms.Line {
	if ev.soldCart == nil || !ev.soldCart.Lines[i].WasSold() {
		return nil
	}

	return &ev.soldCart.Lines[i]
}

// restoreRoles keeps sold lines the merchandise, shipping or fees that they were.
func (ev *Evaluation) restoreRoles() {
	for i := range ev.Cart.Order.Items {
		if facts, wasSold := ev.soldCart.Lines[i].Facts(); wasSold {
			ev.Cart.Order.Items[i].Role = facts.Role
		}
	}
}
