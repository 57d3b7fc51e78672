package views

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// canRepeat reports whether a redemption or an empty selection can be one of a customer's several requests
// on an order.
func (p *projector) canRepeat(rec *journal.Record) bool {
	return p.indexVersion >= indexOfDuplicates && rec.Customer != (coupon.ID{}) &&
		len(journal.DetailOf(rec.Details, journal.TagOrderSource)) > 0
}

// beginRequest projects the first record of a request, which must not be in its order's lists yet.
func (p *projector) beginRequest(rec *journal.Record) error {
	if !p.canRepeat(rec) {
		return nil
	}

	order := p.orders.scope(rec.Project, rec.OrderName())
	if repeats, err := p.hasRequests(order); !repeats {
		return err
	}
	if settled, _, err := p.isSettled(rec); settled || err != nil {
		return err
	}

	edit, err := p.editRepeated(rec.Project, order)
	if err == nil && !edit.state.stored {
		err = edit.loadEarlier()
	}
	if err != nil {
		return err
	}

	return edit.add(rec)
}

// endRequest projects the rollback of a request's last active record.
func (p *projector) endRequest(rec *journal.Record) error {
	if !p.canRepeat(rec) {
		return nil
	}

	edit, err := p.editRepeated(rec.Project, p.orders.scope(rec.Project, rec.OrderName()))
	if err != nil {
		return err
	}

	if i := edit.state.indexOf(rec.OrderID()); i >= 0 {
		return edit.remove(i)
	}

	return nil
}

// endRequests projects the settlement of an order, after which none of its requests counts.
func (p *projector) endRequests(project uint32, order scope) error {
	if p.indexVersion < indexOfDuplicates {
		return nil
	}

	edit, err := p.editRepeated(project, order)
	if err != nil {
		return err
	}

	for i := len(edit.state.requests) - 1; i >= 0; i-- {
		if err := edit.remove(i); err != nil {
			return err
		}
	}
	*edit.state = repeatedOrder{}

	return nil
}

func (p *projector) hasRequests(order scope) (bool, error) {
	if p.exists.lacksLists(order, requestClasses()...) {
		return false, nil
	}

	for _, c := range requestClasses() {
		if n, err := p.lengthOf(order, c); n > 0 || err != nil {
			return err == nil, err
		}
	}

	return false, nil
}

// repeatedEdit changes a repeatedOrder together with its customers' keys. It is valid until the next commit.
type repeatedEdit struct {
	p       *projector
	project uint32
	order   scope
	state   *repeatedOrder
}

func (p *projector) editRepeated(project uint32, order scope) (repeatedEdit, error) {
	p.key = appendRepeated(p.key[:0], p.shard, order)
	state, err := p.repeated.edit(p.db, p.key)

	return repeatedEdit{p: p, project: project, order: order, state: state}, err
}

// loadEarlier adds the active requests in the order's lists.
func (e repeatedEdit) loadEarlier() error {
	p, rec := e.p, &e.p.other
	e.state.stored = true

	refs, err := p.redemptionsOf(e.order)
	if err != nil {
		return err
	}

	// Their order depends on whether they came from memory (V1).
	slices.SortFunc(refs, func(a, b Ref) int { return cmp.Compare(a.Seq, b.Seq) })

	for _, ref := range refs {
		if !p.src.Record(ref.Seq, rec) {
			return unreadable("a redemption of the order")
		}
		if !p.canRepeat(rec) || e.state.indexOf(rec.OrderID()) >= 0 {
			continue
		}

		ended, err := p.isMarked(e.order, spendClass(rec), rec.Seq)
		if err == nil && !ended {
			err = e.add(rec)
		}
		if err != nil {
			return err
		}
	}

	return nil
}

// add adds the request of a record. Beyond the limit, it counts as an order of its own.
func (e repeatedEdit) add(rec *journal.Record) error {
	if len(e.state.requests) == orderExactMax {
		return nil
	}

	if hasOthers := e.state.countOf(rec.Customer) < len(e.state.requests); hasOthers {
		e.p.buffer.set(e.sharedKey(rec.Customer), []byte{1})
	}

	before := e.state.duplicatesOf(rec.Customer)
	request := orderRequest{id: rec.OrderID(), amount: rec.SummedOrder(), foreign: foreign(rec)}
	e.state.requests = append(e.state.requests, customerRequest{request, rec.Customer})

	return e.recount(rec.Customer, before)
}

func (e repeatedEdit) remove(i int) error {
	customer := e.state.requests[i].customer

	before := e.state.duplicatesOf(customer)
	e.state.requests = slices.Delete(e.state.requests, i, i+1)

	if e.state.countOf(customer) == 0 {
		e.p.buffer.set(e.sharedKey(customer), nil)
	}

	return e.recount(customer, before)
}

// recount replaces the order's earlier share of a customer's duplicates with the current one.
func (e repeatedEdit) recount(customer coupon.ID, before duplicates) error {
	p, after := e.p, e.state.duplicatesOf(customer)
	if after == before {
		return nil
	}

	p.key = appendDuplicates(p.key[:0], p.shard, customerScope(e.project, customer))

	sum, err := p.duplicates.edit(p.db, p.key)
	if err != nil {
		return err
	}

	sum.add(before, -1)
	sum.add(after, 1)

	return nil
}

func (e repeatedEdit) sharedKey(customer coupon.ID) []byte {
	hash := orderKeyOf(e.order)

	return append(appendShared(nil, e.p.shard, customerScope(e.project, customer)), hash[:]...)
}
