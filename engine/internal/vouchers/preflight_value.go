package vouchers

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/codepool"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A code can override its campaign's limit, discount or balance, and be worth more than all others
// together.

// manyUsesNamedMax bounds the multi-use codes listed in a response.
const manyUsesNamedMax = 5

// codeValue is the maximum value of a set of codes, ignoring campaign limits.
type codeValue struct {
	uses, all bound
	each      bound // per use
	// multiUse counts multi-use codes. named lists some that have their own limit.
	multiUse int64
	named    []wire.CodeOfManyUses
	// singleUse is the value of the other codes.
	singleUse *codeValue
}

func (w *codeValue) add(uses, each bound) {
	if uses.set && uses.value == 0 {
		return
	}
	w.uses = bound{min(w.uses.value+uses.value, money.IntMax), w.uses.set && uses.set}
	w.all = bound{min(w.all.value+saturatingMul(uses.value, each.value), money.IntMax), w.all.set && uses.set && each.set}
	w.each = bound{max(w.each.value, each.value), w.each.set && each.set}
}

// addCodes counts codes with the same terms.
func (w *codeValue) addCodes(codes, quantity int64, each bound) {
	if codes == 0 {
		return
	}
	w.add(bound{saturatingMul(codes, quantity), quantity != catalog.Unlimited}, each)
	if isMultiUse(quantity) {
		w.multiUse += codes
	} else if w.singleUse != nil {
		w.singleUse.addCodes(codes, quantity, each)
	}
}

func isMultiUse(quantity int64) bool { return quantity > 1 || quantity == catalog.Unlimited }

// valueOf returns the value of a number of a campaign's codes. freeIn restricts them to unassigned
// codes issued in those spans. After an error, the value lacks the codes that were not read.
func (svc *Service) valueOf(v catalog.View, p *catalog.Project, m *catalog.Campaign, codes int64, freeIn *shard.Spans) (*codeValue, error) {
	usual, quantity, isCard := svc.maxPerUse(v, p, m), m.Voucher.Quantity, m.Voucher.Type == wire.VoucherGift
	w := &codeValue{uses: bound{set: true}, all: bound{set: true}, each: usual}
	w.singleUse = &codeValue{uses: w.uses, all: w.all, each: usual}
	if isCard { // a card is worth its balance, however often it is used
		quantity = 1
	}
	err := svc.eachCustomCode(m, freeIn, func(code *tables.CodeView) {
		uses, each := quantity, usual
		if code.Mask&tables.SpecDiscount != 0 {
			each = maxDiscount(code.Discount, p)
		}
		if isCard {
			each.value = max(each.value, code.Issued, code.Balance)
		} else if code.Mask&tables.SpecLimit != 0 {
			uses = code.Limit
		}
		if uses != quantity && isMultiUse(uses) && len(w.named) < manyUsesNamedMax {
			w.named = append(w.named, wire.CodeOfManyUses{ID: svc.domain.VoucherID(code.Slot, code.Ordinal), CodeLastFour: declinelog.TailOf(string(code.Code)),
				Uses: bound{uses, uses != catalog.Unlimited}.opt()})
		}
		w.addCodes(1, uses, each)
		codes--
	})
	w.addCodes(max(0, codes), quantity, usual)
	if freeIn == nil && quantity == catalog.Unlimited { // even without any codes yet
		w.add(bound{}, usual)
	}
	return w, err
}

// eachCustomCode visits the codes that override their campaign's terms.
func (svc *Service) eachCustomCode(m *catalog.Campaign, freeIn *shard.Spans, visit func(*tables.CodeView)) error {
	var found []journal.CodePlace
	var l shard.Look

	counts := func(g *core.ShardGroup, place journal.CodePlace) (bool, error) {
		err := g.State.Lookup(&shard.Query{Project: m.Project, ByPlace: true, Slot: place.Slot, Ordinal: place.Ordinal}, &l)

		switch {
		case !l.View.Found || freeIn == nil:
			return l.View.Found, err
		case !freeIn.Has(l.View.Created):
			return false, nil
		}

		return g.State.CheckFree(place, domain.IsShared(m))
	}

	for _, g := range svc.core.Shards {
		search := shard.FreeCodes{Campaign: m.Ordinal, Special: true}

		for done := false; !done; {
			found, done = search.Find(g.State, found[:0], codepool.CodesMax)

			for _, place := range found {
				switch isCounted, err := counts(g, place); {
				case err != nil:
					return err
				case isCounted:
					visit(&l.View)
				}
			}
		}

		if search.Err != nil {
			return search.Err
		}
	}

	return nil
}
