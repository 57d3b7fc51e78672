package offers

import (
	"bytes"
	"encoding/json"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// This file applies authorizeGrant to creating, assigning and reactivating single cards.

// MayIssueCards authorizes creating or assigning cards. It passes if some is false.
func MayIssueCards(c *core.Call, some bool) error {
	if !some {
		return nil
	}
	return authorizeGrant(c, nil, new(grant))
}

// MayPublishCards is MayIssueCards for a publication, which v1.1.0 allowed with the scope codes.
func MayPublishCards(c *core.Call, some bool) error {
	if c.Caller.LegacyRights && c.Caller.May(staff.Codes, staff.Change) {
		return nil
	}
	return MayIssueCards(c, some)
}

// cardGrant returns a card's grant after update q.
func cardGrant(v *shard.CodeView, q *shard.Update) *grant {
	if !v.IsGift || v.Balance <= 0 {
		return nil
	}
	g := &grant{on: !v.Disabled && q.Set.Mask&shard.SpecDisabled == 0 || q.Clear&shard.SpecDisabled != 0}
	g.from, g.until = datesAfter(v, q)
	if (v.Mask&^q.Clear|q.Set.Mask)&shard.SpecHolderOnly != 0 {
		g.rules = []string{"holder_only"}
	}
	if q.Set.Mask&shard.SpecHolder != 0 && q.Set.Holder != v.Holder {
		g.terms = "another holder"
	}
	if !v.PIN.IsZero() && changesPIN(q) {
		g.terms += "another PIN"
	}
	return g
}

func (svc *Offers) hasBalance(p *catalog.Project, code string) bool {
	var l shard.Look
	r := svc.ResolveText(p, code, nil)
	r.Lookup(&l)
	return l.View.Found && !l.View.Deleted && l.View.IsGift && l.View.Balance > 0
}

// mayChangeTerms guards removing a rule or schedule from a card with a balance.
func (svc *Offers) mayChangeTerms(c *core.Call, p *catalog.Project, was, now *codeTerms) error {
	dropped := was.Rule != "" && was.Rule != now.Rule || len(was.Schedule) > 0 && !bytes.Equal(was.Schedule, now.Schedule)
	if !dropped || CanGrantValue(c) || c.Caller.LegacyRights {
		return nil
	}
	return MayIssueCards(c, svc.hasBalance(p, was.Code))
}

// MayChangeCard is authorizeGrant for one card of a bulk update.
func MayChangeCard(c *core.Call, v *shard.CodeView, set wire.CodeFields) error {
	if CanGrantValue(c) {
		return nil
	}
	var q shard.Update
	patchTime(&q, shard.SpecFrom, &q.Set.From, set.StartDate)
	patchTime(&q, shard.SpecUntil, &q.Set.Until, set.ExpirationDate)
	if on, ok := set.Active.Get(); ok && on {
		q.Clear |= shard.SpecDisabled
	}
	return mayUpdateCard(c, v, &q)
}

// MayRestoreCard is MayChangeCard for undoing an update.
func (svc *Offers) MayRestoreCard(c *core.Call, id, was string) error {
	var set wire.CodeFields
	var l shard.Look
	if CanGrantValue(c) {
		return nil
	}
	if err := json.Unmarshal([]byte(was), &set); err != nil {
		return core.AsWire(c, err)
	}
	r := svc.Resolve(ProjectOf(c, svc.core.Catalog.View()), id, nil)
	if r.Lookup(&l); !l.View.Found {
		return nil
	}
	return MayChangeCard(c, &l.View, set)
}
