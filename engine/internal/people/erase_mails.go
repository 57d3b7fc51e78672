package people

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A mail that was sent is deleted from the catalog, but its address, its code and its link stand in the catalog's log and
// snapshots until these are written anew: at once when a customer is erased, and else after a day.

// DropMailsTo deletes the mails to a customer who is about to be forgotten, and those with the gift cards that she has bought,
// also those that were given up.
func (e *People) DropMailsTo(project uint32, id coupon.ID) {
	var v shard.CustomerView
	var who wire.Customer
	if !e.core.ShardOf(id.Slot).State.Customer(project, id, &v) || offers.DecryptProfile(&v, &who) != nil {
		return
	}
	persons := e.core.ShardOf(id.Slot).State.Persons(id)
	var hers []*catalog.Document
	e.core.Catalog.View().EachDocument(project, catalog.DocumentMail, func(d *catalog.Document) {
		if body, ok := e.mailQueue.bodies.Of(d); ok && (foldEmail(body.To) == foldEmail(who.Email) || slices.Contains(persons, body.Customer)) {
			hers = append(hers, d)
		}
	})
	for _, d := range hers {
		e.forgetMail(d)
	}
}

// isOfErased reports a mail that came into the queue while its customer was erased.
func (e *People) isOfErased(body *mailBody) bool {
	if body.Customer == (coupon.ID{}) {
		return false
	}
	state := e.core.ShardOf(body.Customer.Slot).State
	_, isThere := state.CustomerProject(state.Lead(body.Customer))
	return !isThere
}
