package domain

import (
	"encoding/binary"
	"encoding/hex"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// A code or promotion tier can have its own validation rule and schedule in addition to its
// campaign's. Few do, so these terms are a catalog document. It is keyed by the code's text and
// written first, so a new code is never redeemable without it.

type termsCache struct {
	core.Decoded[catalog.Document, offerterms.CompiledTerms]
}

func (k *termsCache) Of(d *catalog.Document) (*offerterms.CompiledTerms, bool) {
	return k.Find(d, func() (t offerterms.CompiledTerms, err error) {
		if err := json.Unmarshal(d.Body, &t.CodeTerms); err != nil || len(t.Schedule) == 0 {
			return t, err
		}
		var w wire.Schedule
		if err := json.Unmarshal(t.Schedule, &w); err != nil {
			return t, err
		}
		schedule, err := discount.ReadSchedule(&w)
		t.CompiledSchedule = &schedule
		return t, err
	})
}

// TermsKey returns the document key for a code's text as issued.
func (svc *Service) TermsKey(p *catalog.Project, issued []byte) string {
	h := svc.core.Secret.Hash(p.ID, coupon.DomainCode, issued)

	var key [16]byte
	binary.BigEndian.PutUint64(key[:], h.Hi)
	binary.BigEndian.PutUint64(key[8:], h.Lo)

	return hex.EncodeToString(key[:])
}

// AssignmentOfCode renders the rule assignment of a code or tier, which shares the ID of its terms.
func AssignmentOfCode(d *catalog.Document, t *offerterms.CompiledTerms, object, id string) *wire.RuleAssignment {
	return &wire.RuleAssignment{ID: d.ID, RuleID: t.Rule, RelatedObjectID: id, RelatedObjectType: object,
		CreatedAt: wire.Time(t.Assigned), Object: "validation_rules_assignment"}
}
