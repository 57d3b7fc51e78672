package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/shard/tables"
)

// reviver makes retired codes resident again, so that the other rules deal only with rows in memory. A
// rule must revive all of its codes before it looks up any, because that moves rows.
//
// Its methods report whether the command can proceed, which is while r.Outcome remains OK. LookAgain asks
// the proposer for all codes that are missing so far; see Shard.WithRetired.
type reviver struct {
	tx     *tables.Tx
	budget *tables.Budget
	codes  *tables.Codes

	searchedUpTo uint64               // of the current command
	publications retired.Publications // that it carries; they alias the command
	text         tables.Text
	scratch      []byte
}

// isNeeded reports whether a code has ever been retired.
func (rv *reviver) isNeeded() bool { return rv.codes.LastRetirement() != 0 }

// begin revives the codes that a command carries.
func (rv *reviver) begin(carried *carriedCodes, r *Reply) bool {
	rv.searchedUpTo, rv.publications = carried.UpTo, carried.publications

	for stored := range carried.Codes.All() {
		place := journal.Unpack(stored.Place)

		// A newer batch takes precedence over the proposer's copy.
		rv.reviveAt(place, retired.Found{UpTo: carried.UpTo, Codes: retired.List(nil).With(&stored)}, r)
	}

	if carried.isPartial {
		askForRetired(r)
	}

	return r.Outcome == coupon.OK
}

// carriedPublication returns the result of the proposer's search for a name, or else that of an empty search.
func (rv *reviver) carriedPublication(name coupon.Hash) (found retired.FoundPublication, isCarried bool) {
	entry, isCarried := rv.publications.Find(name)
	if !isCarried {
		return retired.FoundPublication{}, false
	}

	return retired.FoundPublication{UpTo: rv.searchedUpTo, Entry: entry}, true
}

// at revives the code at a place, if it is retired.
func (rv *reviver) at(place journal.CodePlace, r *Reply) bool {
	rv.reviveAt(place, retired.Found{}, r)
	return r.Outcome == coupon.OK
}

func (rv *reviver) atAll(places []journal.CodePlace, r *Reply) bool {
	for _, place := range places {
		rv.at(place, r)
	}

	return r.Outcome == coupon.OK
}

func (rv *reviver) reviveAt(place journal.CodePlace, found retired.Found, r *Reply) {
	if !rv.codes.IsRetired(place) {
		return
	}

	if code := rv.codes.RetiredAt(place, found); code.Exists() {
		rv.revive(code, r)
		return
	}

	askForRetired(r)
	r.Retired = append(r.Retired, place)
}

// ofRedemptions revives the codes of archived redemptions. Those of the others are resident.
func (rv *reviver) ofRedemptions(rollbacks []Rollback, r *Reply) bool {
	for i := range rollbacks {
		if f := journal.Encoded(rollbacks[i].Archived); len(f) > 0 && f.Kind() == journal.KindRedeem {
			rv.at(journal.CodePlace{Slot: f.ID().Slot, Ordinal: f.Ordinal()}, r)
		}
	}

	return r.Outcome == coupon.OK
}

// withTexts revives the newest code with the text of each new one. The proposer has searched for them,
// so only later batches can hold any.
func (rv *reviver) withTexts(project uint32, rules coupon.CodeRules, codes []tables.NewCode, r *Reply) bool {
	for i := 0; i < len(codes) && rv.isNeeded(); i++ {
		if n := &codes[i]; rv.codes.ChainSeq(n.Hash.Slot()) > rv.searchedUpTo {
			rv.withText(project, rules, n, r)
		}
	}

	return r.Outcome == coupon.OK
}

func (rv *reviver) withText(project uint32, rules coupon.CodeRules, n *tables.NewCode, r *Reply) {
	folded, err := rules.AppendFolded(rv.text.Folded[:0], n.Issued)
	if err != nil {
		return // issuer.findCode reports it
	}

	rv.text = tables.Text{Project: project, Rules: rules, Hash: n.Hash, Folded: folded}
	if rv.codes.Find(&rv.text, &rv.scratch).Exists() {
		return
	}

	switch code, isDecided := rv.codes.RetiredWithText(&rv.text, retired.Found{UpTo: rv.searchedUpTo}, &rv.scratch); {
	case !isDecided:
		askForRetired(r)
	case code.Exists():
		rv.revive(code, r)
	}
}

// revive may use the reserve, since it serves changes to existing codes.
func (rv *reviver) revive(code tables.Code, r *Reply) {
	if rv.budget.ReserveExhausted(int(code.Cost())) {
		r.Outcome, r.NeedsRetired = coupon.CapacityExceeded, false
		return
	}

	rv.codes.Revive(code)
	rv.tx.Commit()
}

// askForRetired keeps CapacityExceeded, which another attempt would only repeat.
func askForRetired(r *Reply) {
	if r.Outcome != coupon.CapacityExceeded {
		r.Outcome, r.NeedsRetired = coupon.LookAgain, true
	}
}
