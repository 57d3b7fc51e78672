package access

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A sent email is deleted from the catalog, but its address, code and link remain in the log and
// snapshots until those are rewritten: immediately on customer erasure, otherwise after a day.

// DropMailsTo deletes the queued and abandoned emails to a customer about to be erased, and those
// with gift cards they bought.
func (p *Service) DropMailsTo(project uint32, id coupon.ID) {
	var v tables.CustomerView
	var customer wire.Customer
	if !p.core.ShardOf(id.Slot).State.Customer(project, id, &v) || domain.DecryptProfile(&v, &customer) != nil {
		return
	}
	persons := p.core.ShardOf(id.Slot).State.Persons(id)
	var owned []*catalog.Document
	p.core.Catalog.View().EachDocument(project, catalog.DocumentMail, func(d *catalog.Document) {
		if body, ok := p.mailQueue.bodies.Of(d); ok && (foldEmail(body.To) == foldEmail(customer.Email) || slices.Contains(persons, body.Customer)) {
			owned = append(owned, d)
		}
	})
	for _, d := range owned {
		p.removeMail(d)
	}
}

// isForErasedCustomer detects an email queued concurrently with its customer's erasure.
func (p *Service) isForErasedCustomer(body *mailBody) bool {
	if body.Customer == (coupon.ID{}) {
		return false
	}
	state := p.core.ShardOf(body.Customer.Slot).State
	_, isThere := state.CustomerProject(state.Lead(body.Customer))
	return !isThere
}
