package offers

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/refusals"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A code can override its campaign's limit, discount or balance, and be worth more than all others
// together.

// manyUsesNamedMax bounds the multi-use codes listed in a response.
const manyUsesNamedMax = 5

// worth is the maximum value of a set of codes, ignoring campaign limits.
type worth struct {
	uses, all bound
	each      bound // per use
	// ofManyUses counts multi-use codes. named lists some that have their own limit.
	ofManyUses int64
	named      []wire.CodeOfManyUses
	// once is the value of the other codes.
	once *worth
}

func (w *worth) add(uses, each bound) {
	if uses.set && uses.most == 0 {
		return
	}
	w.uses = bound{min(w.uses.most+uses.most, coupon.IntMax), w.uses.set && uses.set}
	w.all = bound{min(w.all.most+times64(uses.most, each.most), coupon.IntMax), w.all.set && uses.set && each.set}
	w.each = bound{max(w.each.most, each.most), w.each.set && each.set}
}

// addCodes counts codes with the same terms.
func (w *worth) addCodes(codes, quantity int64, each bound) {
	if codes == 0 {
		return
	}
	w.add(bound{times64(codes, quantity), quantity != catalog.Unlimited}, each)
	if worksOften(quantity) {
		w.ofManyUses += codes
	} else if w.once != nil {
		w.once.addCodes(codes, quantity, each)
	}
}

func worksOften(quantity int64) bool { return quantity > 1 || quantity == catalog.Unlimited }

// worthOf returns the value of a number of a campaign's codes. freeIn restricts them to unassigned
// codes issued in those spans.
func (e *Offers) worthOf(v catalog.View, p *catalog.Project, m *catalog.Campaign, codes int64, freeIn *shard.Spans) *worth {
	usual, quantity, isCard := e.eachOf(v, p, m), m.Voucher.Quantity, m.Voucher.Type == wire.VoucherGift
	w := &worth{uses: bound{set: true}, all: bound{set: true}, each: usual}
	w.once = &worth{uses: w.uses, all: w.all, each: usual}
	if isCard { // a card is worth its balance, however often it is used
		quantity = 1
	}
	e.eachSpecial(m, freeIn, func(code *shard.CodeView) {
		uses, each := quantity, usual
		if code.Mask&shard.SpecDiscount != 0 {
			each = mostOff(code.Discount, p)
		}
		if isCard {
			each.most = max(each.most, code.Issued, code.Balance)
		} else if code.Mask&shard.SpecLimit != 0 {
			uses = code.Limit
		}
		if uses != quantity && worksOften(uses) && len(w.named) < manyUsesNamedMax {
			w.named = append(w.named, wire.CodeOfManyUses{ID: e.VoucherID(code.Slot, code.Ordinal), CodeLastFour: refusals.TailOf(string(code.Code)),
				Uses: bound{uses, uses != catalog.Unlimited}.opt()})
		}
		w.addCodes(1, uses, each)
		codes--
	})
	w.addCodes(max(0, codes), quantity, usual)
	if freeIn == nil && quantity == catalog.Unlimited { // even without any codes yet
		w.add(bound{}, usual)
	}
	return w
}

// eachSpecial visits the codes that override their campaign's terms.
func (e *Offers) eachSpecial(m *catalog.Campaign, freeIn *shard.Spans, visit func(*shard.CodeView)) {
	var found []shard.CodePlace
	var l shard.Look
	counts := func(g *core.ShardGroup, place shard.CodePlace) bool {
		g.State.Look(&shard.Query{Project: m.Project, ByPlace: true, Slot: place.Slot, Ordinal: place.Ordinal}, &l)
		return l.View.Found && (freeIn == nil || freeIn.Has(l.View.Created) && g.State.IsFree(place, IsShared(m)))
	}
	for _, g := range e.core.Shards {
		search := shard.FreeCodes{Campaign: m.Ordinal, Special: true}
		for done := false; !done; {
			found, done = search.Find(g.State, found[:0], poolCodesMax)
			for _, place := range found {
				if counts(g, place) {
					visit(&l.View)
				}
			}
		}
	}
}
