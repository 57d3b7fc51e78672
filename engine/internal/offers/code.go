package offers

import (
	"bytes"
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// codeRef is a code as a request named it: text that can be looked up.
type codeRef struct {
	Query shard.Query
	Group *core.ShardGroup
	Known bool // false: no code can have this name
	// imagined is a campaign, where the code is one that it could give.
	imagined *catalog.Campaign
}

// findCodes locates the request's codes.
func (ld *loader) findCodes() error {
	if err := ld.spread(); err != nil {
		return err
	}
	ld.group, ld.Codes = nil, ld.buf.newCodes(len(ld.wanted))
	folded := ld.buf.folded
	for i := range ld.Codes {
		ref := ld.E.refOf(ld.project, &ld.wanted[i], folded)
		if i == 0 && ref.Known && !ref.Query.ByPlace {
			ld.buf.folded = ref.Query.Folded
		}
		if err := ld.addCode(i, ref); err != nil {
			return err
		}
		folded = nil
	}
	return nil
}

// addCode takes note of one code. All live on one shard, or there is no one step that could
// use them together.
func (ld *loader) addCode(i int, ref codeRef) error {
	p := &ld.Codes[i]
	p.index, p.asked, p.Ref = i, &ld.wanted[i], ref
	p.Look.View, p.Look.HasReceipt = shard.CodeView{}, false // nothing was looked at yet
	switch {
	case !ref.Known:
	case ld.group == nil:
		ld.group = ref.Group
	case ld.group != ref.Group:
		return core.Field(ld.C, wire.KeyNotSupported, ld.place(i),
			"is on a different shard than the preceding vouchers; stacking across shards is not supported")
	}
	return nil
}

func RulesOf(p *catalog.Project) coupon.CodeRules {
	return coupon.CodeRules{Version: p.CodeVersion, Fold: !p.CaseSensitive}
}

// Resolve finds what somebody named by the text of a code: the code with this text, else one that
// looks the same.
func (e *Offers) Resolve(p *catalog.Project, text string, folded []byte) codeRef {
	r := e.ResolveText(p, text, folded)
	if isPlain(text) {
		return r
	}
	return e.orLooksLike(p, text, r, true)
}

// ResolveText normalises a code and finds its shard. Text that no code can have
// gives a ref that is not known; a public id names the code at its place, unless
// there is a code of the same text. The folded text is written into folded's
// capacity, which belongs to the ref from then on.
func (e *Offers) ResolveText(p *catalog.Project, text string, folded []byte) codeRef {
	rules := RulesOf(p)
	folded, err := rules.AppendFolded(folded[:0], []byte(text))
	if err != nil || e.isTierCode(folded) {
		return codeRef{}
	}
	h := e.core.Secret.Hash(p.ID, coupon.DomainCode, folded)
	r := codeRef{Known: true, Group: e.core.ShardOf(h.Slot()),
		Query: shard.Query{Project: p.Ordinal, Rules: rules, Hash: h, Folded: folded}}
	id, ok := e.core.Secret.ParseID(coupon.PrefixVoucher, text)
	if !ok {
		return r
	}
	var l shard.Look
	if r.Group.State.Look(&r.Query, &l); l.View.Found && !l.View.Deleted {
		return r
	}
	r = e.Place(p, id)
	if r.Look(&l); e.isTierCode(l.View.Code) { // it has a place like a voucher's, and is none
		return codeRef{}
	}
	return r
}

// isTierCode reports the text of a code that a promotion tier counts with.
func (e *Offers) isTierCode(text []byte) bool {
	return bytes.HasPrefix(text, []byte(coupon.PrefixTier)) && e.isTierID(string(text))
}

// IsID reports a text that is the id of a voucher, a promotion tier or a promotion stack. No new code gets one:
// who names the object by its id would mean the code from then on, and a retry of theirs redeem
// that.
func (e *Offers) IsID(folded string) bool {
	_, ok := e.core.Secret.ParseID(coupon.PrefixVoucher, folded)
	if !ok && !e.isTierID(folded) {
		_, ok = e.core.Secret.ParseCatalogID(coupon.PrefixStack, folded)
		return ok
	}
	return true
}

func TakenByID(c *core.Call) *wire.Error {
	return core.Field(c, wire.KeyInvalidCode, "code", "is the ID of a voucher or promotion and cannot be used as a code")
}

// Place is the code behind a public id: its ordinal counts from 1 there.
func (e *Offers) Place(p *catalog.Project, id coupon.ID) codeRef {
	n := uint32(id.Seq) // the generation stands above it
	if n == 0 {
		return codeRef{}
	}
	g := e.core.ShardOf(id.Slot)
	if g.State.CodeID(id.Slot, n-1) != id {
		return codeRef{} // not there, or lost in a restore
	}
	return codeRef{Known: true, Group: g,
		Query: shard.Query{Project: p.Ordinal, ByPlace: true, Slot: id.Slot, Ordinal: n - 1}}
}

// VoucherID is the public id of the code at a place.
func (e *Offers) VoucherID(slot uint16, ordinal uint32) string {
	id := e.core.ShardOf(slot).State.CodeID(slot, ordinal)
	if id == (coupon.ID{}) {
		return ""
	}
	return e.core.Secret.FormatID(coupon.PrefixVoucher, id)
}

// expect has memory come near that look will need.
func (r *codeRef) expect() {
	if r.Known && !r.Query.ByPlace {
		r.Group.State.PrefetchIndex(r.Query.Hash)
	}
}

// Look reads the code. In a flood of guesses the filter answers first for text that was
// never issued.
func (r *codeRef) Look(l *shard.Look) {
	if !r.Known {
		l.View, l.HasReceipt = shard.CodeView{}, false
		if r.imagined != nil {
			r.imagine(l)
		}
		return
	}
	if !r.Query.ByPlace && r.Group.Bloom.Denies(r.Query.Hash) {
		l.View, l.HasReceipt = shard.CodeView{}, false
		return
	}
	r.Group.State.Look(&r.Query, l)
	r.Group.Bloom.Learn(l.View.Found)
	if l.View.Found && l.View.Project != r.Query.Project {
		l.View, l.HasReceipt = shard.CodeView{}, false // a place may be another project's
	}
}

// lookCurrent reads the code after a read index that began after the
// caller's request arrived: its answer is linearizable, also that there is no such code (P1).
func (e *Offers) lookCurrent(ctx context.Context, r *codeRef, l *shard.Look) error {
	if !r.Known {
		l.View, l.HasReceipt = shard.CodeView{}, false
		return nil
	}
	if _, err := r.Group.Log.ReadIndex(ctx); err != nil {
		return err
	}
	r.Query.Clock = e.core.Clock.UnixMilli()
	return r.lookWithReceipt(l)
}

// ProjectOf returns the caller's project as a view of the catalog has it.
func ProjectOf(c *core.Call, v catalog.View) *catalog.Project { return v.Project(c.Caller.Project) }
