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
	case "voucher":
		if tail := refusals.TailOf(string(e.codeOfRecord(v, r).Code)); tail != "" {
			return "…" + tail, true
		}
	}
	return "", false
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

// namedFields have ids of branches, members of the team or keys.
var namedFields = [...]string{"branch_id", "branch_ids", "member_ids", "key_ids"}

// nameOfID is the id itself for what is gone.
func (e *People) nameOfID(v catalog.View, project uint32, id string) string {
	for _, kind := range [...]catalog.DocumentKind{catalog.DocumentBranch, catalog.DocumentTill} {
		if d, ok := v.DocumentByRef(project, kind, id); ok {
			return e.core.SpotContent(d).Name
		}
	}
	if d, ok := v.DocumentByRef(e.offers.Default().Caller.Project, catalog.DocumentStaff, id); ok {
		return cmp.Or(e.renderMember(d).Name, d.Key)
	}
	if k, ok := v.KeyByID(id); ok {
		return cmp.Or(k.Name, id)
	}
	return id
}

// isShown leaves out what a request notes for itself. What was released has entries of its own.
func isShown(r *catalog.Record, field string) bool {
	return !strings.HasPrefix(r.Kind, requestKind.Name+".") || slices.Contains([]string{"status", "reason", "answer"}, field)
}

// countsGoodwill reports a record that only keeps count of what a member has given today: the card's record says it.
func countsGoodwill(r *catalog.Record) bool {
	return r.Kind == "staff_member.updated" && len(r.Changes) > 0 &&
		!slices.ContainsFunc(r.Changes, func(c catalog.Change) bool { return !strings.HasPrefix(c.Field, "goodwill") })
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
