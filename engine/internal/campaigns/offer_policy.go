package campaigns

import (
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// tierField is the policy of one field of offerterms.TierBody. Any change outdates a request, so a
// row only states what the approver sees. tierEdit decides what needs approval.
type tierField struct {
	// shown is the field's name in an approval request, or empty if it cannot affect the cost.
	shown string
	// value returns the field's API form, or nil for a default.
	value func(*offerterms.TierBody) any
}

// tierFields is keyed by Go name. A test fails if a field has no row.
var tierFields = map[string]tierField{
	"Name":      {"name", func(t *offerterms.TierBody) any { return t.Name }},
	"Discount":  {"discount", func(t *offerterms.TierBody) any { return shownDiscount(t.Discount) }},
	"Hierarchy": {"hierarchy", func(t *offerterms.TierBody) any { return unless(t.Hierarchy, 0) }},
	"Category":  {"category", func(t *offerterms.TierBody) any { return unless(t.Category, "") }},
	"Off":       {"active", func(t *offerterms.TierBody) any { return unless(!t.Off, true) }},
	"Start":     {"start_date", func(t *offerterms.TierBody) any { return unless(wire.Time(t.Start), 0) }},
	"End":       {"expiration_date", func(t *offerterms.TierBody) any { return unless(wire.Time(t.End), 0) }},
	"Schedule":  {"schedule", func(t *offerterms.TierBody) any { return t.Schedule }},
	"Limits":    {"limits", func(t *offerterms.TierBody) any { return shownLimits(t.Limits) }},

	"Banner":   {},
	"Metadata": {},
}

// shownDiscount returns nil for an absent or unreadable discount, which applies to nothing.
func shownDiscount(encoded []byte) *wire.Discount {
	discount, _, err := discount.DecodeDiscount(encoded)
	if err != nil {
		return nil
	}

	return discount.Shown()
}

func shownLimits(limits []catalog.Limit) (shown []wire.CampaignLimit) {
	for i := range limits {
		shown = append(shown, render.Limit(&limits[i]))
	}

	return shown
}

// documentRole is the part that a kind of document plays in an offer. The zero value is invalid.
type documentRole uint8

const (
	roleTier documentRole = iota + 1
	// roleAssignment assigns a rule to a tier or code.
	roleAssignment
	// roleSet is named by discounts and rules. It needs a row in setFields.
	roleSet
	// roleImplied cannot raise the cost unless a document with another role changes.
	roleImplied
	// roleExempt can affect costs without approval. The manual must list the exemption.
	roleExempt
	roleUnrelated
)

// documentRoles classifies every kind of document. A test fails if a kind has no row.
var documentRoles = map[catalog.DocumentKind]documentRole{
	catalog.DocumentTier:       roleTier,
	catalog.DocumentTerms:      roleAssignment,
	catalog.DocumentCollection: roleSet,
	catalog.DocumentSegment:    roleSet,

	catalog.DocumentMembers: roleImplied, // only written with its set
	catalog.DocumentFormer:  roleImplied, // written when its collection is renamed or deleted
	catalog.DocumentStack:   roleImplied, // abbreviates tiers that a request can also name

	catalog.DocumentProduct:     roleExempt,
	catalog.DocumentSKU:         roleExempt,
	catalog.DocumentCategory:    roleExempt,
	catalog.DocumentReward:      roleExempt,
	catalog.DocumentEarningRule: roleExempt,
	catalog.DocumentAssignment:  roleExempt,
	catalog.DocumentLoyaltyTier: roleExempt,
	catalog.DocumentAutomations: roleExempt,
	catalog.DocumentBranch:      roleExempt,

	catalog.DocumentBacktest:       roleUnrelated,
	catalog.DocumentBacktestReport: roleUnrelated,
	catalog.DocumentBackup:         roleUnrelated,
	catalog.DocumentBeyondLimit:    roleUnrelated,
	catalog.DocumentCardSales:      roleUnrelated,
	catalog.DocumentDeadLetter:     roleUnrelated,
	catalog.DocumentDueState:       roleUnrelated,
	catalog.DocumentEarnings:       roleUnrelated,
	catalog.DocumentExport:         roleUnrelated,
	catalog.DocumentFormerStaff:    roleUnrelated,
	catalog.DocumentImportAnswer:   roleUnrelated,
	catalog.DocumentKept:           roleUnrelated,
	catalog.DocumentKeyUse:         roleUnrelated,
	catalog.DocumentMail:           roleUnrelated,
	catalog.DocumentMailText:       roleUnrelated,
	catalog.DocumentNode:           roleUnrelated,
	catalog.DocumentPlan:           roleUnrelated, // reviewed when it is applied
	catalog.DocumentPlanPage:       roleUnrelated,
	catalog.DocumentPortalEnds:     roleUnrelated,
	catalog.DocumentReferee:        roleUnrelated,
	catalog.DocumentReferral:       roleUnrelated,
	catalog.DocumentRequest:        roleUnrelated,
	catalog.DocumentSavedFilter:    roleUnrelated,
	catalog.DocumentSchema:         roleUnrelated,
	catalog.DocumentSink:           roleUnrelated,
	catalog.DocumentSinkState:      roleUnrelated,
	catalog.DocumentSource:         roleUnrelated,
	catalog.DocumentSourceState:    roleUnrelated,
	catalog.DocumentStaff:          roleUnrelated,
	catalog.DocumentStaffSession:   roleUnrelated,
	catalog.DocumentTill:           roleUnrelated,
	catalog.DocumentTimer:          roleUnrelated,
	catalog.DocumentWebhook:        roleUnrelated,
	catalog.DocumentWebhookState:   roleUnrelated,
}

// setFields names each kind of set in an approval request.
var setFields = map[catalog.DocumentKind]string{catalog.DocumentCollection: "collection", catalog.DocumentSegment: "segment"}
