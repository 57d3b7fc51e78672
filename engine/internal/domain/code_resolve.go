package domain

import (
	"bytes"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// CodeRef is the lookup key of a code named in a request.
type CodeRef struct {
	Query shard.Query
	Group *core.ShardGroup
	Known bool // false if no code can have this text
	// IsRegrouped is set if the code has other separators than the text; see ResolveEntered.
	IsRegrouped bool
	// Hypothetical is set for a simulated code of that campaign.
	Hypothetical *catalog.Campaign

	err error // of a lookup that was needed to resolve the text; Lookup returns it
}

func RulesOf(p *catalog.Project) coupon.CodeRules {
	return offerterms.CodeRules(p)
}

// Resolve returns the code with exactly this text or, failing that, a lookalike.
func (svc *Service) Resolve(p *catalog.Project, text string, folded []byte) CodeRef {
	r := svc.ResolveText(p, text, folded)
	if IsPlain(text) {
		return r
	}
	return svc.resolveLookalike(p, text, r, true)
}

// ResolveText normalizes a code and finds its shard. Impossible text yields an invalid ref. A
// public ID resolves to its code unless another code has that text. The ref takes ownership of
// folded, which is used as a buffer.
func (svc *Service) ResolveText(p *catalog.Project, text string, folded []byte) CodeRef {
	rules := RulesOf(p)
	folded, err := rules.AppendFolded(folded[:0], []byte(text))
	if err != nil || svc.IsTierCode(folded) {
		return CodeRef{}
	}
	h := svc.core.Secret.Hash(p.ID, coupon.DomainCode, folded)
	r := CodeRef{Known: true, Group: svc.core.ShardOf(h.Slot()),
		Query: shard.Query{Project: p.Ordinal, Rules: rules, Hash: h, Folded: folded}}
	id, ok := svc.core.Secret.ParseID(coupon.PrefixVoucher, text)
	if !ok {
		return r
	}
	var l shard.Look

	r.err = r.Group.State.Lookup(&r.Query, &l)
	if r.err != nil || l.View.Found && !l.View.Deleted {
		return r
	}

	r = svc.RefByID(p, id)
	r.err = r.Lookup(&l)

	if svc.IsTierCode(l.View.Code) { // stored like a voucher, but not one
		return CodeRef{}
	}
	return r
}

// IsTierCode reports whether text is the hidden code that counts a promotion tier's usage.
func (svc *Service) IsTierCode(text []byte) bool {
	return bytes.HasPrefix(text, []byte(coupon.PrefixTier)) && svc.IsTierID(string(text))
}

// IsID reports whether folded is the ID of a voucher, promotion tier or stack. New codes cannot use
// such text: they would shadow the object, even for retries.
func (svc *Service) IsID(folded string) bool {
	_, ok := svc.core.Secret.ParseID(coupon.PrefixVoucher, folded)
	if !ok && !svc.IsTierID(folded) {
		_, ok = svc.core.Secret.ParseCatalogID(coupon.PrefixStack, folded)
		return ok
	}
	return true
}

func ErrCodeIsID(c *core.Call) *wire.Error {
	return core.Field(c, wire.KeyInvalidCode, "code", "is the ID of a voucher or promotion and cannot be used as a code")
}

// RefByID returns the code with a public ID, in which ordinals start at 1.
func (svc *Service) RefByID(p *catalog.Project, id coupon.ID) CodeRef {
	n := uint32(id.Seq) // the high bits hold the generation
	if n == 0 {
		return CodeRef{}
	}
	g := svc.core.ShardOf(id.Slot)
	if g.State.CodeID(id.Slot, n-1) != id {
		return CodeRef{} // nonexistent, or lost in a restore
	}
	return CodeRef{Known: true, Group: g,
		Query: shard.Query{Project: p.Ordinal, ByPlace: true, Slot: id.Slot, Ordinal: n - 1}}
}

// VoucherID returns the public ID of a code.
func (svc *Service) VoucherID(slot uint16, ordinal uint32) string {
	id := svc.core.ShardOf(slot).State.CodeID(slot, ordinal)
	if id == (coupon.ID{}) {
		return ""
	}
	return svc.core.Secret.FormatID(coupon.PrefixVoucher, id)
}

// Prefetch warms the CPU cache for a lookup.
func (r *CodeRef) Prefetch() {
	if r.Known && !r.Query.ByPlace {
		r.Group.State.PrefetchIndex(r.Query.Hash)
	}
}

// Lookup reads the code. During a flood of guesses, Bloom filters first reject text that was never
// issued. An error wraps shard.ErrUndecided.
func (r *CodeRef) Lookup(l *shard.Look) error {
	if !r.Known || r.err != nil || r.isExcluded() {
		l.View, l.HasReceipt = tables.CodeView{}, false

		if !r.Known && r.Hypothetical != nil {
			r.simulate(l)
		}

		return r.err
	}

	if err := r.Group.State.Lookup(&r.Query, l); err != nil {
		return err
	}

	r.Group.Bloom.Observe(l.View.Found)

	if l.View.Found && l.View.Project != r.Query.Project {
		l.View, l.HasReceipt = tables.CodeView{}, false // an ID may belong to another project
	}

	return nil
}

func (r *CodeRef) isExcluded() bool {
	return !r.Query.ByPlace && r.Group.Bloom.Excludes(r.Query.Hash) && !r.Group.State.MayBeRetired(&r.Query)
}

// LookupForDisplay is Lookup for a detail that a response can omit. It logs an error instead of returning it.
func (svc *Service) LookupForDisplay(r *CodeRef, l *shard.Look) { svc.LogOmitted(r.Lookup(l)) }

// LogOmitted reports an error, if there is one, for which a response lacks a detail of a code.
func (svc *Service) LogOmitted(err error) {
	if err == nil {
		return
	}

	if _, isDue := svc.core.LogLimiter.Due("omitted code", time.Now()); isDue {
		svc.core.Log.Warn("a response omits a detail of a retired code", "error", err)
	}
}

// LookupAt reads the code at a place, with the points that have expired by now.
func (svc *Service) LookupAt(project uint32, place journal.CodePlace, l *shard.Look) error {
	q := shard.Query{Project: project, ByPlace: true, Slot: place.Slot, Ordinal: place.Ordinal, Clock: svc.core.Clock.UnixMilli()}
	return svc.core.ShardOf(place.Slot).State.Lookup(&q, l)
}

// LookupNow is LookWithReceipt at the current time, which expires points.
func (svc *Service) LookupNow(r *CodeRef, l *shard.Look) error {
	r.Query.Clock = svc.core.Clock.UnixMilli()

	return r.LookWithReceipt(l)
}

// ProjectOf returns the caller's project in v.
func ProjectOf(c *core.Call, v catalog.View) *catalog.Project { return v.Project(c.Caller.Project) }

// LookWithReceipt is Look for callers that need the receipt of r.Query.Key wherever it is.
func (r *CodeRef) LookWithReceipt(l *shard.Look) error {
	if err := r.Lookup(l); err != nil {
		return err
	}

	return r.AddArchivedReceipt(l)
}

// AddArchivedReceipt completes a Look that did not find the key's receipt in memory.
func (r *CodeRef) AddArchivedReceipt(l *shard.Look) error {
	q := &r.Query
	if !r.Known || !l.View.Found || l.HasReceipt && l.Receipt.Key == q.Key {
		return nil
	}
	k := shard.KeyRef{Kind: q.Kind, Slot: l.View.Slot, Key: q.Key, Anchor: uint64(l.View.Ordinal)}
	if q.Kind == journal.KindCreate {
		k.Anchor, k.Code = 0, q
	}
	found, err := r.Group.ArchivedReceipt(k, &l.Receipt)
	l.HasReceipt = l.HasReceipt || found
	return err
}

// simulate fills l with a hypothetical new code of the campaign.
func (r *CodeRef) simulate(l *shard.Look) {
	l.Now = r.Group.State.Now()
	l.View = tables.CodeView{Found: true, Project: r.Hypothetical.Project, Campaign: r.Hypothetical.Ordinal, Ordinal: journal.NoCode, Limit: 1,
		From: tables.AlwaysFrom, Until: tables.AlwaysUntil, Holder: r.Query.Customer}
	if terms := &r.Hypothetical.Voucher; terms.Type == wire.VoucherGift {
		currency, _ := money.ParseCurrency(terms.Currency) // validated with the campaign
		l.View.IsGift, l.View.Balance, l.View.Currency = true, terms.GiftAmount, currency.Numeric()
	}
}
