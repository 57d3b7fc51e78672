package access

import (
	"context"
	"encoding/json"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// The audit log is the catalog's journal, written atomically with each catalog change. Notable
// shard changes are appended just after they commit.

// Audit lists audit entries, newest first, without bookkeeping. Some roles see only their own actions.
func (p *Service) Audit(ctx context.Context, c core.Call, q queries.AuditQuery) (*wire.List[wire.AuditEntry], error) {
	if err := p.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	before, err := strconv.ParseUint("0"+q.Cursor, 10, 64)
	if err != nil {
		return nil, core.Field(&c, wire.KeyInvalidQueryParams, "cursor", "is not a cursor from a previous response")
	}
	own := c.Caller.Staff != 0 && !c.Caller.Staff.May(staff.Audit, staff.Read)
	me, limit := p.core.Actor(&c), lists.SizeOf(queries.Page{Limit: q.Limit})
	out := lists.EmptyList[wire.AuditEntry](wire.ListData)
	v, releasers := p.core.Catalog.View(), p.listAppliedApprovals(&c)
	isBy := p.actorFilter(v, q.By)
	hidesTeam := p.isLimitedMember(v, &c.Caller) // the first project's log has the team of all projects
	v.AuditBefore(before, func(r *catalog.Record) bool {
		isOfProject := r.Project == c.Caller.Project || r.Project == 0
		isHidden := own && r.Actor != me || hidesTeam && strings.HasPrefix(r.Kind, "staff_member.")
		if !isOfProject || isHidden || isBookkeeping(r) {
			return true
		}

		if !auditMatches(&q, r) || !isBy(r) {
			return true
		}

		out.Total++
		if len(out.Data) < limit {
			entry := p.renderAudit(v, r)
			entry.Changes = append(append(p.formatChanges(v, r), p.balanceChangeReason(r)...), releasers.of(r)...)
			out.Data = append(out.Data, entry)
			out.NextCursor = strconv.FormatUint(r.Seq, 10)
		}
		return true
	})
	if out.HasMore = out.Total > int64(len(out.Data)); !out.HasMore {
		out.NextCursor = ""
	}
	return out, nil
}

func auditMatches(q *queries.AuditQuery, r *catalog.Record) bool {
	at := wire.Time(r.Stamp)
	return (q.Event == "" || r.Kind == q.Event || strings.HasPrefix(r.Kind, q.Event+".")) &&
		(q.Resource == "" || r.Object == q.Resource) &&
		(q.After == 0 || at >= q.After) && (q.Before == 0 || at < q.Before)
}

// actorFilter matches records whose actor's email or current name contains text.
func (p *Service) actorFilter(v catalog.View, text string) func(*catalog.Record) bool {
	text = strings.ToLower(strings.TrimSpace(text))
	return func(r *catalog.Record) bool {
		if text == "" || strings.Contains(strings.ToLower(r.By), text) {
			return true
		}
		if r.Actor&catalog.ActorStaff == 0 {
			return false
		}
		member, ok := p.staffMembers.Of(v.Document(r.Actor &^ catalog.ActorStaff))
		return ok && strings.Contains(strings.ToLower(member.Name), text)
	}
}

func (p *Service) renderAudit(v catalog.View, r *catalog.Record) wire.AuditEntry {
	out := wire.AuditEntry{ID: strconv.FormatUint(r.Seq, 10), CreatedAt: wire.Time(r.Stamp), By: r.By, ByType: wire.AuditByServer,
		Event: r.Kind, ResourceID: r.Object, Object: "audit_entry"}
	switch {
	case r.Actor&catalog.ActorStaff != 0:
		out.ByType = wire.AuditByStaff
	case r.Actor != 0:
		out.ByType = wire.AuditByKey
	}
	var input struct{ Name string }
	if json.Unmarshal(r.Summary, &input) == nil {
		out.ResourceName = input.Name
	}
	if out.ResourceName == "" { // notes store the name among their changes
		out.ResourceName = textIn(r.Changes, vouchers.NameField)
	}
	if name, ok := p.nameOfObject(v, r); ok && (out.ResourceName == "" || !strings.HasPrefix(r.Kind, "voucher.")) {
		out.ResourceName = name
	}
	return out
}

// textIn returns the string that a note stores in a field, or "".
func textIn(changes []catalog.Change, field string) (text string) {
	for i := range changes {
		input := changes[i].Before
		if len(input) == 0 {
			input = changes[i].After
		}
		if changes[i].Field == field && json.Unmarshal(input, &text) == nil {
			return text
		}
	}
	return ""
}

// auditLinesMax keeps a response well below the ops client's size limit.
const auditLinesMax = 200

// AuditRecords returns the chained audit records after a sequence number, for external archiving.
func (p *Service) AuditRecords(ctx context.Context, after uint64) (lines [][]byte, err error) {
	c := p.campaigns.Default()
	if err := p.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	records, _ := p.core.Catalog.View().JournalAfter(after, auditLinesMax)
	for _, r := range records {
		lines = append(lines, r.Text())
	}
	return lines, nil
}
