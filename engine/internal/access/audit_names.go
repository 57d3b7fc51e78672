package access

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// The audit log stores IDs, which are resolved to current names on read.

// nameOfObject returns false if the name in the record should be used.
func (p *Service) nameOfObject(v catalog.View, r *catalog.Record) (string, bool) {
	switch area, _, _ := strings.Cut(r.Kind, "."); area {
	case requestKind.Name: // its key is a hash
		if d, ok := v.DocumentByRef(r.Project, requestKind.Kind, r.Object); ok {
			if body, ok := p.requests.Of(d); ok {
				return body.Need.About.Name, true
			}
		}
		return "", true
	case "branch", "till":
		name := p.nameOfID(v, r.Project, r.Object)
		return name, name != r.Object
	case "staff_session":
		return sessionOwner(v, r), true
	case "kept_codes": // its key is its campaign
		var input struct{ Name string }
		if json.Unmarshal(r.Summary, &input) == nil {
			return p.nameOfID(v, r.Project, input.Name), true
		}
	case "export":
		var of struct {
			FreeOf uint32 `json:"free_of"`
		}
		if d, ok := v.DocumentByRef(r.Project, catalog.DocumentExport, r.Object); ok && json.Unmarshal(d.Body, &of) == nil && v.Campaign(of.FreeOf) != nil {
			return v.Campaign(of.FreeOf).Name, true
		}
	case "code_list":
		if m, ok := v.CampaignByRef(r.Project, r.Object); ok {
			return m.Name, true
		}
	case "voucher":
		if tail := declinelog.TailOf(string(p.codeOfRecord(v, r).Code)); tail != "" {
			return "…" + tail, true
		}
	}
	return "", false
}

// sessionOwner returns the email of a session's owner, who may not be the actor that ended it.
func sessionOwner(v catalog.View, r *catalog.Record) (address string) {
	v.AuditBefore(r.Seq+1, func(earlier *catalog.Record) bool {
		if earlier.Object == r.Object && earlier.Kind == "staff_session.created" {
			address = earlier.By
		}
		return address == ""
	})
	return address
}

// balanceChangeReason returns the cause and reason of a balance change.
func (p *Service) balanceChangeReason(r *catalog.Record) (reasons []wire.AuditChange) {
	var input struct{ Of string }
	if r.Kind != "voucher.balance_changed" || json.Unmarshal(r.Summary, &input) != nil {
		return nil
	}
	cause, reason, err := p.vouchers.BalanceChangeReason(input.Of)
	if err != nil { // the reason is optional
		p.core.Log.Warn("failed to read the reason for a balance change in the audit log", "error", err)
	}
	for _, item := range [...][2]string{{"cause", cause}, {"reason", reason}} {
		if text, err := json.Marshal(item[1]); err == nil && item[1] != "" {
			reasons = append(reasons, wire.AuditChange{Field: item[0], After: text})
		}
	}
	return reasons
}

// codeOfRecord returns an empty view if the record is not about a code.
func (p *Service) codeOfRecord(v catalog.View, r *catalog.Record) *tables.CodeView {
	var l shard.Look
	if id, ok := p.core.Secret.ParseID(coupon.PrefixVoucher, r.Object); ok && v.Project(r.Project) != nil {
		if ref := p.domain.RefByID(v.Project(r.Project), id); ref.Known {
			p.domain.LookupForDisplay(&ref, &l)
		}
	}
	return &l.View
}

// namedFields contain IDs of other objects.
var namedFields = [...]string{"branch_id", "branch_ids", "member_ids", "key_ids", "key_id", "campaigns", "rule", "tiers", "product", "sku", "category", "id",
	"exclusive_categories", "joint_categories"}

// namedKinds are the document kinds that other objects reference.
var namedKinds = [...]catalog.DocumentKind{catalog.DocumentBranch, catalog.DocumentTill, catalog.DocumentProduct, catalog.DocumentSKU,
	catalog.DocumentCollection, catalog.DocumentSegment, catalog.DocumentCategory, catalog.DocumentTier}

// nameOfID falls back to the ID for deleted objects.
func (p *Service) nameOfID(v catalog.View, project uint32, id string) string {
	for _, kind := range namedKinds {
		var body struct{ Name string }
		if d, ok := v.DocumentByRef(project, kind, id); ok && d.ID == id && json.Unmarshal(d.Body, &body) == nil {
			return cmp.Or(body.Name, d.Key, id)
		}
	}
	if m, ok := v.CampaignByRef(project, id); ok {
		return m.Name
	}
	if rule, ok := v.ValidationRuleByID(project, id); ok {
		return cmp.Or(rule.Name, id)
	}
	if d, ok := v.DocumentByRef(p.campaigns.Default().Caller.Project, catalog.DocumentStaff, id); ok {
		return cmp.Or(p.renderMember(d).Name, d.Key)
	}
	if k, ok := v.KeyByID(id); ok {
		return cmp.Or(k.Name, id)
	}
	return id
}

// shownOnly lists the visible fields of objects that are mostly bookkeeping. Approved changes have
// their own entries.
var shownOnly = map[string][]string{"request": {"status", "reason", "answer"}, "export": nil, "kept_codes": nil, "members": nil, "referee": nil,
	"import_answer": nil, "former_collection": nil, "node": nil, "order": {domain.AuditOrderRefund, domain.AuditOrderDue, domain.AuditOrderReason}}

func isShown(r *catalog.Record, field string) bool {
	area, _, _ := strings.Cut(r.Kind, ".")
	only, ok := shownOnly[area]
	return !ok || slices.Contains(only, field)
}

// isBookkeeping reports whether a record only tracks export progress, a console language or a daily
// goodwill total.
func isBookkeeping(r *catalog.Record) bool {
	return r.Kind == "export.updated" || r.Kind == "staff_member.updated" && len(r.Changes) > 0 &&
		!slices.ContainsFunc(r.Changes, func(c catalog.Change) bool { return c.Field != "language" && !strings.HasPrefix(c.Field, "goodwill") })
}

// appliedApproval is an approved request, applied between its decision and until.
type appliedApproval struct {
	body  *approvalRequest
	until int64
	by    json.RawMessage
}

type appliedApprovals []appliedApproval

// listAppliedApprovals returns the completed approval requests that are still retained.
func (p *Service) listAppliedApprovals(c *core.Call) (all appliedApprovals) {
	p.eachRequest(c.Caller.Project, func(d *catalog.Document, body *approvalRequest) {
		if by, err := json.Marshal(p.renderActor(c, body.Decider).Name); err == nil && body.Status == wire.RequestDone {
			all = append(all, appliedApproval{body, d.Updated, by})
		}
	})
	return all
}

// of returns the approver of a record's change, if any.
func (all appliedApprovals) of(r *catalog.Record) []wire.AuditChange {
	for _, item := range all {
		if b := item.body; b.Requester == r.Actor && b.DecidedAt <= r.Stamp && r.Stamp <= item.until && (r.Object == b.Need.About.ID || r.Object == b.Result) {
			return []wire.AuditChange{{Field: "released_by", After: item.by}}
		}
	}
	return nil
}
