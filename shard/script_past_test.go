package shard

import "github.com/scrip-engine/scrip/internal/journal"

// pastLine writes down a redemption from before: happened CODE customer=ann shop=o-1.
func (sc *script) pastLine(a args) string {
	q := Order{Project: uint32(a.num("project", 1)), Currency: 978, Amount: 1000, Customer: sc.customers[a.opts["customer"]], Parts: []Part{sc.part(a.names[0])}}
	p := &q.Parts[0]
	p.Details = journal.AppendPast(journal.AppendDetail(nil, journal.TagOrderSource, []byte(a.opts["shop"])), a.num("placed", 0))
	q.Anchor = p.Ordinal
	return sc.send(AppendOrder(sc.head(journal.KindPast, p.Slot, a), &q), a.opts["as"])
}
