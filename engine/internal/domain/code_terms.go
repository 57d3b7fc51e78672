package domain

import (
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"iter"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// A code or promotion tier can have its own validation rule and schedule in addition to its
// campaign's. Few do, so these terms are a catalog document. It is keyed by the code's text and
// written first, so a new code is never redeemable without it.

type CodeTerms struct {
	Code     string          `json:"code"`               // as issued
	Rule     string          `json:"rule,omitempty"`     // validation rule ID
	Assigned int64           `json:"assigned,omitempty"` // when the rule was assigned
	Schedule json.RawMessage `json:"schedule,omitempty"` // in API format
}

type CompiledTerms struct {
	CodeTerms
	CompiledSchedule *promo.Schedule // nil: always open
}

type termsCache struct {
	core.Decoded[catalog.Document, CompiledTerms]
}

func (k *termsCache) Of(d *catalog.Document) (*CompiledTerms, bool) {
	return k.Find(d, func() (t CompiledTerms, err error) {
		if err := json.Unmarshal(d.Body, &t.CodeTerms); err != nil || len(t.Schedule) == 0 {
			return t, err
		}
		var w wire.Schedule
		if err := json.Unmarshal(t.Schedule, &w); err != nil {
			return t, err
		}
		schedule, err := promo.ReadSchedule(&w)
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
func AssignmentOfCode(d *catalog.Document, t *CompiledTerms, object, id string) *wire.RuleAssignment {
	return &wire.RuleAssignment{ID: d.ID, RuleID: t.Rule, RelatedObjectID: id, RelatedObjectType: object,
		CreatedAt: wire.Time(t.Assigned), Object: "validation_rules_assignment"}
}

// RulesOfCode yields the validation rules of a campaign, and then that of a code's own terms, which is
// nil if it was deleted. campaign and terms may be nil.
func RulesOfCode(v catalog.View, project uint32, campaign *catalog.Campaign, terms *CompiledTerms) iter.Seq[*catalog.ValidationRule] {
	return func(yield func(*catalog.ValidationRule) bool) {
		for i := 0; campaign != nil && i < len(campaign.Rules); i++ {
			if !yield(v.ValidationRule(campaign.Rules[i].Rule)) {
				return
			}
		}

		if terms != nil && terms.Rule != "" {
			own, _ := v.ValidationRuleByID(project, terms.Rule)
			yield(own)
		}
	}
}
