package vouchers

import (
	"bytes"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// This file applies AuthorizeGrant to creating, assigning and reactivating single cards.

// AuthorizeCardIssue authorizes creating or assigning cards. It passes if some is false.
func AuthorizeCardIssue(c *core.Call, some bool) error {
	if !some {
		return nil
	}
	return domain.AuthorizeGrant(c, nil, new(domain.Grant))
}

// authorizeCardUpdate rejects an update that makes a card easier to spend, unless the caller may change
// balances.
func (svc *Service) authorizeCardUpdate(c *core.Call, v *tables.CodeView, q *shard.Update) error {
	before := *v
	if q.Set.Mask&tables.SpecUntil != 0 && domain.HoldsMoney(v) { // the new date overrides the campaign's
		before.Until = domain.CodeExpiry(v, svc.core.Catalog.View().Campaign(v.Campaign))
	}

	return domain.AuthorizeGrant(c, cardGrant(&before, &shard.Update{}), cardGrant(v, q))
}

// cardGrant returns a card's grant after update q.
func cardGrant(v *tables.CodeView, q *shard.Update) *domain.Grant {
	if !v.IsGift || v.Balance <= 0 {
		return nil
	}
	g := &domain.Grant{On: !v.Disabled && q.Set.Mask&tables.SpecDisabled == 0 || q.Clear&tables.SpecDisabled != 0}
	g.From, g.Until = datesAfter(v, q)
	if (v.Mask&^q.Clear|q.Set.Mask)&tables.SpecHolderOnly != 0 {
		g.Rules = []string{"holder_only"}
	}
	if q.Set.Mask&tables.SpecHolder != 0 && q.Set.Holder != v.Holder {
		g.Terms = "another holder"
	}
	if !v.PIN.IsZero() && changesPIN(q) {
		g.Terms += "another PIN"
	}
	return g
}

// HasBalance reports whether a code is a card with a balance.
func (svc *Service) HasBalance(p *catalog.Project, code string) bool {
	r := svc.domain.ResolveText(p, code, nil)

	var l shard.Look
	if err := r.Lookup(&l); err != nil {
		return true // the result guards a change
	}

	exists := l.View.Found && !l.View.Deleted

	return exists && l.View.IsGift && l.View.Balance > 0
}

// authorizeTermsChange guards removing a rule or schedule from a card with a balance.
func (svc *Service) authorizeTermsChange(c *core.Call, p *catalog.Project, previous, current *offerterms.CodeTerms) error {
	dropped := previous.Rule != "" && previous.Rule != current.Rule || len(previous.Schedule) > 0 && !bytes.Equal(previous.Schedule, current.Schedule)
	if !dropped || domain.CanGrantValue(c) {
		return nil
	}
	return AuthorizeCardIssue(c, svc.HasBalance(p, previous.Code))
}

// AuthorizeCardChange is AuthorizeGrant for one card of a bulk update.
func (svc *Service) AuthorizeCardChange(c *core.Call, v *tables.CodeView, set wire.CodeFields) error {
	if domain.CanGrantValue(c) {
		return nil
	}
	if err := domain.AuthorizeCardEdit(c, v.IsGift); err != nil {
		return err
	}
	var q shard.Update
	patchTime(&q, tables.SpecFrom, &q.Set.From, set.StartDate)
	patchTime(&q, tables.SpecUntil, &q.Set.Until, set.ExpirationDate)
	if on, ok := set.Active.Get(); ok && on {
		q.Clear |= tables.SpecDisabled
	}
	return svc.authorizeCardUpdate(c, v, &q)
}

// AuthorizeCardRestore is AuthorizeCardChange for undoing an update.
func (svc *Service) AuthorizeCardRestore(c *core.Call, id, previous string) error {
	var set wire.CodeFields
	var l shard.Look
	if domain.CanGrantValue(c) {
		return nil
	}
	if err := json.Unmarshal([]byte(previous), &set); err != nil {
		return core.AsWire(c, err)
	}
	r := svc.domain.Resolve(domain.ProjectOf(c, svc.core.Catalog.View()), id, nil)
	if err := r.Lookup(&l); err != nil || !l.View.Found {
		return domain.WireError(c, err)
	}
	return svc.AuthorizeCardChange(c, &l.View, set)
}
