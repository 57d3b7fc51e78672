package campaigns

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// WaitingRequest is a stored approval request that has not been decided.
type WaitingRequest struct {
	Document *catalog.Document
	Change   *core.PendingChange
	Call     *core.Repeat // nil if it is not stored
}

func (r WaitingRequest) createsCampaign() bool {
	return r.Call != nil && r.Call.Route == "POST /v1/campaigns"
}

// IsStale reports whether the request's offer has changed since approval was requested.
func (svc *Service) IsStale(v catalog.View, r WaitingRequest) bool {
	if r.Change.About.Type == wire.ObjectPromotionPlan {
		return svc.domain.Hooks.Plans.IsStale(v, r.Document.Project, r.Change.About.ID)
	}

	if r.Change.Campaign == 0 && !r.createsCampaign() {
		return false
	}

	o, exists := svc.requestedOffer(v, r)

	switch {
	case !exists:
		return true
	case r.Change.Kind == wire.RequestFile:
		return false
	case r.Change.Offer != nil:
		return o.digest() != r.Change.Offer.Digest
	}

	// Up to v1.4.0, requests have no digest.
	asked := r.Document.Version
	changed := slices.ContainsFunc(o.parts(), func(part offerPart) bool { return part.version > asked })

	return changed || o.version() != r.Change.Version || svc.mayHaveLostPart(o, asked)
}

// CurrentTerms returns the terms of the offer that the request creates or starts, if any. Unless the
// request is stale, they are the terms that were requested.
func (svc *Service) CurrentTerms(v catalog.View, r WaitingRequest) []wire.RequestChange {
	o, exists := svc.requestedOffer(v, r)

	switch {
	case !exists:
		return nil
	case r.createsCampaign() || r.Change.EnablesCampaign():
		return svc.offerTerms(o)
	case r.Call == nil || o.isRunningOrScheduled(svc.timeOf(v)):
		return nil
	}

	edited, err := svc.editedOffer(o, r.Call)
	if err != nil {
		// The call may be valid again once it is approved, so show the offer that it edits.
		return svc.describeOffer(o)
	}

	return svc.describeStart(o, edited)
}

// requestedOffer returns false if the campaign was deleted, or can no longer be created.
func (svc *Service) requestedOffer(v catalog.View, r WaitingRequest) (*offer, bool) {
	if r.createsCampaign() {
		o, err := svc.offerOfCall(v, r.Document.Project, r.Call)
		return o, err == nil
	}

	m := v.Campaign(r.Change.Campaign)
	if m == nil || m.Deleted != 0 {
		return nil, false
	}

	return svc.offerOf(v, m), true
}

// offerOfCall returns the offer that a stored call would create. Of the campaign itself, it compiles
// only the fields that refer to other parts.
func (svc *Service) offerOfCall(v catalog.View, project uint32, call *core.Repeat) (*offer, error) {
	var req wire.CampaignCreate
	if err := wire.Decode([]byte(call.Body), &req); err != nil {
		return nil, err
	}

	c := core.SystemCall(project)
	command := &catalog.CreateCampaign{Project: project}

	for _, id := range req.ValidationRules {
		rule := ruleByID(v, project, id)
		if rule == nil {
			return nil, core.Missing(&c, "validation rule", id)
		}

		command.MoreRules = append(command.MoreRules, rule.Ordinal)
	}

	if w := req.Voucher; w != nil && w.Type == wire.VoucherDiscount && w.Discount != nil {
		discount, err := svc.domain.CompileDiscount(&c, w.Discount, "voucher.", wire.KeyInvalidCampaignParams)
		if err != nil {
			return nil, err
		}

		command.Voucher.Discount = discount
	}

	svc.resolveTierDates(v.Project(project), &req)

	return svc.plannedOffer(&c, v, command, &req)
}

// mayHaveLostPart reports whether a set or a tier's rule was removed from the offer after a catalog
// index. Only the journal shows that, so it also reports true if the journal is too short to tell.
func (svc *Service) mayHaveLostPart(o *offer, index uint64) bool {
	project := o.view.Project(o.campaign.Project)

	names := o.references()
	for _, tier := range o.tiers {
		if tier.document != nil {
			names[svc.domain.TermsKey(project, []byte(tier.document.ID))] = true
		}
	}

	intact := false

	o.view.JournalBefore(0, func(record *catalog.Record) bool {
		if record.Index <= index {
			intact = true
			return false
		}

		return record.Project != project.Ordinal || !removesName(record, names)
	})

	return !intact
}

// removesName reports whether the record deletes an object with one of the IDs or keys. A renamed
// collection counts, since its former name is recorded.
func removesName(record *catalog.Record, names setReferences) bool {
	retiresName := record.Kind == catalog.DocumentFormer.String()+".created"
	if !retiresName && !strings.HasSuffix(record.Kind, ".deleted") {
		return false
	}

	var summary struct{ Name string }
	if json.Unmarshal(record.Summary, &summary) != nil {
		return true
	}

	return names[record.Object] || summary.Name != "" && names[summary.Name]
}
