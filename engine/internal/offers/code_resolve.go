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

// codeRef is the lookup key of a code named in a request.
type codeRef struct {
	Query shard.Query
	Group *core.ShardGroup
	Known bool // false if no code can have this text
	// hypothetical is set for a simulated code of that campaign.
	hypothetical *catalog.Campaign
}

func (ld *loader) resolveCodes() error {
	if err := ld.expandRedeemables(); err != nil {
		return err
	}
	ld.group, ld.Codes = nil, ld.buf.newCodes(len(ld.requested))
	folded := ld.buf.folded
	for i := range ld.Codes {
		ref := ld.E.refOf(ld.project, &ld.requested[i], folded)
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

// addCode adds the i-th code. All codes must be on one shard to be redeemed atomically.
func (ld *loader) addCode(i int, ref codeRef) error {
	p := &ld.Codes[i]
	p.index, p.requested, p.Ref = i, &ld.requested[i], ref
	p.Look.View, p.Look.HasReceipt = shard.CodeView{}, false // not loaded yet
	switch {
	case !ref.Known:
	case ld.group == nil:
		ld.group = ref.Group
	case ld.group != ref.Group:
		return core.Field(ld.C, wire.KeyNotSupported, ld.fieldPath(i),
			"is on a different shard than the preceding vouchers; stacking across shards is not supported")
	}
	return nil
}

func RulesOf(p *catalog.Project) coupon.CodeRules {
	return coupon.CodeRules{Version: p.CodeVersion, Fold: !p.CaseSensitive}
}

// Resolve returns the code with exactly this text or, failing that, a lookalike.
func (svc *Offers) Resolve(p *catalog.Project, text string, folded []byte) codeRef {
	r := svc.ResolveText(p, text, folded)
	if isPlain(text) {
		return r
	}
	return svc.resolveLookalike(p, text, r, true)
}

// ResolveText normalizes a code and finds its shard. Impossible text yields an invalid ref. A
// public ID resolves to its code unless another code has that text. The ref takes ownership of
// folded, which is used as a buffer.
func (svc *Offers) ResolveText(p *catalog.Project, text string, folded []byte) codeRef {
	rules := RulesOf(p)
	folded, err := rules.AppendFolded(folded[:0], []byte(text))
	if err != nil || svc.isTierCode(folded) {
		return codeRef{}
	}
	h := svc.core.Secret.Hash(p.ID, coupon.DomainCode, folded)
	r := codeRef{Known: true, Group: svc.core.ShardOf(h.Slot()),
		Query: shard.Query{Project: p.Ordinal, Rules: rules, Hash: h, Folded: folded}}
	id, ok := svc.core.Secret.ParseID(coupon.PrefixVoucher, text)
	if !ok {
		return r
	}
	var l shard.Look
	if r.Group.State.Look(&r.Query, &l); l.View.Found && !l.View.Deleted {
		return r
	}
	r = svc.RefByID(p, id)
	if r.Lookup(&l); svc.isTierCode(l.View.Code) { // stored like a voucher, but not one
		return codeRef{}
	}
	return r
}

// isTierCode reports whether text is the hidden code that counts a promotion tier's usage.
func (svc *Offers) isTierCode(text []byte) bool {
	return bytes.HasPrefix(text, []byte(coupon.PrefixTier)) && svc.isTierID(string(text))
}

// IsID reports whether folded is the ID of a voucher, promotion tier or stack. New codes cannot use
// such text: they would shadow the object, even for retries.
func (svc *Offers) IsID(folded string) bool {
	_, ok := svc.core.Secret.ParseID(coupon.PrefixVoucher, folded)
	if !ok && !svc.isTierID(folded) {
		_, ok = svc.core.Secret.ParseCatalogID(coupon.PrefixStack, folded)
		return ok
	}
	return true
}

func ErrCodeIsID(c *core.Call) *wire.Error {
	return core.Field(c, wire.KeyInvalidCode, "code", "is the ID of a voucher or promotion and cannot be used as a code")
}

// RefByID returns the code with a public ID, in which ordinals start at 1.
func (svc *Offers) RefByID(p *catalog.Project, id coupon.ID) codeRef {
	n := uint32(id.Seq) // the high bits hold the generation
	if n == 0 {
		return codeRef{}
	}
	g := svc.core.ShardOf(id.Slot)
	if g.State.CodeID(id.Slot, n-1) != id {
		return codeRef{} // nonexistent, or lost in a restore
	}
	return codeRef{Known: true, Group: g,
		Query: shard.Query{Project: p.Ordinal, ByPlace: true, Slot: id.Slot, Ordinal: n - 1}}
}

// VoucherID returns the public ID of a code.
func (svc *Offers) VoucherID(slot uint16, ordinal uint32) string {
	id := svc.core.ShardOf(slot).State.CodeID(slot, ordinal)
	if id == (coupon.ID{}) {
		return ""
	}
	return svc.core.Secret.FormatID(coupon.PrefixVoucher, id)
}

// prefetch warms the CPU cache for a lookup.
func (r *codeRef) prefetch() {
	if r.Known && !r.Query.ByPlace {
		r.Group.State.PrefetchIndex(r.Query.Hash)
	}
}

// Lookup reads the code. During a flood of guesses, a Bloom filter first rejects text that was never
// issued.
func (r *codeRef) Lookup(l *shard.Look) {
	if !r.Known {
		l.View, l.HasReceipt = shard.CodeView{}, false
		if r.hypothetical != nil {
			r.simulate(l)
		}
		return
	}
	if !r.Query.ByPlace && r.Group.Bloom.Excludes(r.Query.Hash) {
		l.View, l.HasReceipt = shard.CodeView{}, false
		return
	}
	r.Group.State.Look(&r.Query, l)
	r.Group.Bloom.Observe(l.View.Found)
	if l.View.Found && l.View.Project != r.Query.Project {
		l.View, l.HasReceipt = shard.CodeView{}, false // an ID may belong to another project
	}
}

// lookupLinearizable reads the code after a read index, so that even its absence is linearizable (P1).
func (svc *Offers) lookupLinearizable(ctx context.Context, r *codeRef, l *shard.Look) error {
	if !r.Known {
		l.View, l.HasReceipt = shard.CodeView{}, false
		return nil
	}
	if _, err := r.Group.Log.ReadIndex(ctx); err != nil {
		return err
	}
	r.Query.Clock = svc.core.Clock.UnixMilli()
	return r.lookWithReceipt(l)
}

// ProjectOf returns the caller's project in v.
func ProjectOf(c *core.Call, v catalog.View) *catalog.Project { return v.Project(c.Caller.Project) }
