package orderstate

import (
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A ShopOrder reads and decodes each of its records once. It lives for one request, so nothing decoded
// outlasts an erasure. Rollbacks and returns are never cached. Callers must not modify the results.

// requestRecords are the records of one redemption request, and their decoded forms.
type requestRecords struct {
	parent journal.Record   // or the only redemption
	codes  []journal.Record // the children, or the only redemption

	lines  *render.Lines       // nil until decoded
	steps  []discount.Step     // of the children, if the caller has them
	stored *render.StoredOrder // nil until decoded
	memory *render.OrderMemory // see ShopOrder.UseMemory
}

// readRequest reads the request to which a record belongs.
func readRequest(g *core.ShardGroup, rec *journal.Record) (*requestRecords, error) {
	request := new(requestRecords)

	if id := rec.OrderID(); id == rec.ID {
		request.parent = *rec
	} else if ok, err := domain.Event(g, id, &request.parent); !ok {
		return nil, errors.Join(node.ErrHistory, err)
	}

	if request.parent.Kind != journal.KindOrder {
		request.codes = []journal.Record{*rec}
		return request, nil
	}

	ids := journal.Children(nil, &request.parent)
	request.codes = make([]journal.Record, len(ids))

	for i, id := range ids {
		if id == rec.ID {
			request.codes[i] = *rec
		} else if ok, err := domain.Event(g, id, &request.codes[i]); !ok {
			return nil, errors.Join(node.ErrHistory, err)
		}
	}

	return request, nil
}

func (r *requestRecords) decodeLines() (*render.Lines, error) {
	if r.lines != nil {
		return r.lines, nil
	}

	return r.memory.ReadLines(&r.parent)
}

// has reports whether one of the codes has a sequence number.
func (r *requestRecords) has(seq uint64) bool {
	for i := range r.codes {
		if r.codes[i].Seq == seq {
			return true
		}
	}

	return false
}

// load reads the request unless ReadRecords has. It rereads r.Rec, which a caller may have taken from
// the journal without decrypting it.
func (r *RedeemedOn) load() (err error) {
	if r.request != nil {
		return nil
	}

	var rec journal.Record
	if ok, err := domain.Event(r.Group, r.Rec.ID, &rec); !ok {
		return errors.Join(node.ErrHistory, err)
	}

	r.request, err = readRequest(r.Group, &rec)

	return err
}

// codes returns the children of a parent, or else the redemption itself.
func (r *RedeemedOn) codes() ([]journal.Record, error) {
	if err := r.load(); err != nil {
		return nil, err
	}

	all := r.request.codes
	for i := range all {
		if all[i].ID == r.Rec.ID {
			return all[i : i+1], nil
		}
	}

	return all, nil
}

// members returns the records of journal.Record.Members.
func (r *RedeemedOn) members() ([]journal.Record, error) {
	if r.Rec.IsEmptySelection() {
		return []journal.Record{r.Rec}, nil
	}

	return r.codes()
}

// sale is SaleOf for r.
func (r *RedeemedOn) sale() (*render.StoredOrder, error) {
	if err := r.load(); err != nil {
		return nil, err
	}

	request := r.request
	if request.stored != nil {
		return request.stored, nil
	}

	lines, err := request.decodeLines()
	if err != nil {
		return nil, err
	}

	s := &render.StoredOrder{Parent: &request.parent, Children: request.codes}
	if s.Parent.Kind == journal.KindOrder {
		s.OrderSteps, err = lines.Steps(request.memory, s.Parent, s.Children, request.steps)
	} else {
		s.OrderSteps, err = singleSteps(s.Parent, lines.Items)
	}
	if err != nil {
		return nil, err
	}

	request.lines, request.stored = lines, s

	return s, nil
}

// UseMemory makes the order decode and render its lines in m, which may be nil.
func (o *ShopOrder) UseMemory(m *render.OrderMemory) {
	o.memory = m

	for i := range o.Redemptions {
		if request := o.Redemptions[i].request; request != nil {
			request.memory = m
		}
	}
}

// Stored returns the records of one of the ledger's requests. Ledger or Purchase must have succeeded.
func (o *ShopOrder) Stored(request int) *render.StoredOrder {
	return o.Redemptions[request].request.stored
}

// findLines returns the first decoded lines that match, or nil.
func (o *ShopOrder) findLines(matches func(*render.Lines) bool) *render.Lines {
	if matches(o.saleLines) {
		return o.saleLines
	}

	for i := range o.Redemptions {
		if request := o.Redemptions[i].request; request != nil && matches(request.lines) {
			return request.lines
		}
	}

	return nil
}

// linesOfSale returns the lines of o.Sale.
func (o *ShopOrder) linesOfSale() ([]wire.OrderItem, error) {
	if known := o.findLines(func(l *render.Lines) bool { return l.AreStoredIn(o.Sale) }); known != nil {
		return known.Items, nil
	}

	lines, err := o.memory.ReadLines(o.Sale)
	if err != nil {
		return nil, err
	}
	o.saleLines = lines

	return lines.Items, nil
}
