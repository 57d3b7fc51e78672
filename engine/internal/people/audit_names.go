package people

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/refusals"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The audit log names things by their ids. Who reads it gets the names that they have today.

// nameOfObject is false where the name in the record is as good as any.
func (e *People) nameOfObject(v catalog.View, r *catalog.Record) (string, bool) {
	switch area, _, _ := strings.Cut(r.Kind, "."); area {
	case requestKind.Name: // its key is a hash
		if d, ok := v.DocumentByRef(r.Project, requestKind.Kind, r.Object); ok {
			if body, ok := e.requests.Of(d); ok {
				return body.Need.About.Name, true
			}
		}
		return "", true
	case "branch", "till":
		name := e.nameOfID(v, r.Project, r.Object)
		return name, name != r.Object
	case "staff_session":
		return whoseSession(v, r), true
	case "kept_codes": // its key is its campaign
		var said struct{ Name string }
		if json.Unmarshal(r.Summary, &said) == nil {
			return e.nameOfID(v, r.Project, said.Name), true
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
		if tail := refusals.TailOf(string(e.codeOfRecord(v, r).Code)); tail != "" {
			return "…" + tail, true
		}
	}
	return "", false
}

// whoseSession is the address of who has signed in. The record of its end has who ended it, which may be somebody else.
func whoseSession(v catalog.View, r *catalog.Record) (address string) {
	v.JournalBefore(r.Seq+1, func(earlier *catalog.Record) bool {
		if earlier.Object == r.Object && earlier.Kind == "staff_session.created" {
			address = earlier.By
		}
		return address == ""
	})
	return address
}

// whyChanged has the cause and the reason of a change of a balance.
func (e *People) whyChanged(r *catalog.Record) (why []wire.AuditChange) {
	var said struct{ Of string }
	if r.Kind != "voucher.balance_changed" || json.Unmarshal(r.Summary, &said) != nil {
		return nil
	}
	cause, reason, err := e.offers.WhyChanged(said.Of)
	if err != nil { // the entry is right without it
		e.core.Log.Warn("failed to read the reason for a balance change in the audit log", "error", err)
	}
	for _, one := range [...][2]string{{"cause", cause}, {"reason", reason}} {
		if text, err := json.Marshal(one[1]); err == nil && one[1] != "" {
			why = append(why, wire.AuditChange{Field: one[0], After: text})
		}
	}
	return why
}

// codeOfRecord finds none for a record that is about something else.
func (e *People) codeOfRecord(v catalog.View, r *catalog.Record) *shard.CodeView {
	var l shard.Look
	if id, ok := e.core.Secret.ParseID(coupon.PrefixVoucher, r.Object); ok && v.Project(r.Project) != nil {
		if ref := e.offers.Place(v.Project(r.Project), id); ref.Known {
			ref.Look(&l)
		}
	}
	return &l.View
}

// namedFields have ids of other objects.
var namedFields = [...]string{"branch_id", "branch_ids", "member_ids", "key_ids", "key_id", "campaigns", "rule", "tiers", "product", "sku", "category", "id",
	"exclusive_categories", "joint_categories"}

// namedKinds are the documents that other objects name.
var namedKinds = [...]catalog.DocumentKind{catalog.DocumentBranch, catalog.DocumentTill, catalog.DocumentProduct, catalog.DocumentSKU,
	catalog.DocumentCollection, catalog.DocumentSegment, catalog.DocumentCategory, catalog.DocumentTier}

// nameOfID is the id itself for what is gone.
func (e *People) nameOfID(v catalog.View, project uint32, id string) string {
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
	if d, ok := v.DocumentByRef(e.offers.Default().Caller.Project, catalog.DocumentStaff, id); ok {
		return cmp.Or(e.renderMember(d).Name, d.Key)
	}
	if k, ok := v.KeyByID(id); ok {
		return cmp.Or(k.Name, id)
	}
	return id
}

// shownOnly are the fields that tell people something, of objects that note much for themselves. What a request has released has
// entries of its own.
var shownOnly = map[string][]string{"request": {"status", "reason", "answer"}, "export": nil, "kept_codes": nil, "members": nil, "referee": nil,
	"import_answer": nil, "former_collection": nil, "node": nil}

func isShown(r *catalog.Record, field string) bool {
	area, _, _ := strings.Cut(r.Kind, ".")
	only, ok := shownOnly[area]
	return !ok || slices.Contains(only, field)
}

// onlyCounts reports a record that only keeps count: of how far an export is, of the language of a member's console, or of what
// she has given today, which the card's record says.
func onlyCounts(r *catalog.Record) bool {
	return r.Kind == "export.updated" || r.Kind == "staff_member.updated" && len(r.Changes) > 0 &&
		!slices.ContainsFunc(r.Changes, func(c catalog.Change) bool { return c.Field != "language" && !strings.HasPrefix(c.Field, "goodwill") })
}

// release is a request that was carried out between two instants.
type release struct {
	body  *requestBody
	until int64
	by    json.RawMessage
}

type releasers []release

// releasers are those of the requests that are still listed.
func (e *People) releasers(c *core.Call) (all releasers) {
	e.eachRequest(c.Caller.Project, func(d *catalog.Document, body *requestBody) {
		if by, err := json.Marshal(e.named(c, body.Decider).Name); err == nil && body.Status == wire.RequestDone {
			all = append(all, release{body, d.Updated, by})
		}
	})
	return all
}

// of says who has released the change of a record, if anybody has.
func (all releasers) of(r *catalog.Record) []wire.AuditChange {
	for _, one := range all {
		if b := one.body; b.Asker == r.Actor && b.DecidedAt <= r.Stamp && r.Stamp <= one.until && (r.Object == b.Need.About.ID || r.Object == b.Result) {
			return []wire.AuditChange{{Field: "released_by", After: one.by}}
		}
	}
	return nil
}
