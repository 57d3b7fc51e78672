package domain

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

func actorOf(rec *journal.Record) uint32 {
	if by := journal.DetailOf(rec.Details, journal.TagActor); rec.Actor == 0 && len(by) == 4 {
		return binary.LittleEndian.Uint32(by)
	}
	return rec.Actor
}

// RenderActor renders the author of a change. The name is visible only to that actor and to readers of
// the audit log. Shoppers see no actor.
func (svc *Service) RenderActor(c *core.Call, v catalog.View, actor uint32) *wire.Actor {
	if core.AsShopper(c) != nil {
		return nil
	}
	out := &wire.Actor{Type: wire.AuditByServer}
	switch actor {
	case 0:
		return nil
	case core.ActorServer:
		return out
	case core.ActorCustomer:
		out.Type = wire.ActorCustomer
		return out
	case core.ActorProgram:
		out.Type = wire.ActorProgram
		return out
	}
	if actor&catalog.ActorStaff != 0 {
		out.Type = wire.AuditByStaff
		out.ID, out.Name = svc.LookupTeamMember(v, actor&^catalog.ActorStaff)
	} else if k := v.Key(actor); k != nil {
		out.Type, out.ID, out.Name = wire.AuditByKey, k.ID, k.Name
	}
	if reads := core.CallerState(&c.Caller).Actor == 0 && core.RoleRank(c.Caller.Role) >= core.RoleRank(core.RoleAdmin) && c.Caller.May(staff.Audit, staff.Read); !reads && actor != svc.core.Actor(c) {
		out.Name = ""
	}
	return out
}

// RenderRecordActor is RenderActor for a record. Team members also see the display name behind a manual
// balance adjustment.
func (svc *Service) RenderRecordActor(c *core.Call, v catalog.View, rec *journal.Record) *wire.Actor {
	out := svc.RenderActor(c, v, actorOf(rec))
	if out == nil || c.Caller.Staff == 0 || !IsManualAdjustment(rec) {
		return out
	}
	var member struct {
		Name string `json:"name"`
	}
	if d := v.Document(actorOf(rec) &^ catalog.ActorStaff); d != nil && json.Unmarshal(d.Body, &member) == nil {
		out.DisplayName = member.Name
	}
	return out
}

func IsManualAdjustment(rec *journal.Record) bool {
	return rec.Kind == journal.KindBalance && actorOf(rec)&catalog.ActorStaff != 0
}

// formerMember is retained when a team member is deleted, so that their changes stay attributed.
type formerMember struct {
	ID    string `json:"id"`
	Email string `json:"email"`
}

// LookupTeamMember looks up a current or former team member.
func (svc *Service) LookupTeamMember(v catalog.View, ordinal uint32) (id, email string) {
	if d := v.Document(ordinal); d != nil {
		return d.ID, d.Key
	}
	p, _ := v.ProjectByRef(DefaultProject) // the team spans all projects
	d, ok := v.DocumentByRef(p.Ordinal, catalog.DocumentFormerStaff, strconv.FormatUint(uint64(ordinal), 10))
	var previous formerMember
	if !ok || json.Unmarshal(d.Body, &previous) != nil {
		return "", ""
	}
	return previous.ID, previous.Email
}

// ArchiveTeamMember stores a team member's identity before deletion.
func (svc *Service) ArchiveTeamMember(ctx context.Context, c *core.Call, d *catalog.Document) error {
	text, err := json.Marshal(&formerMember{ID: d.ID, Email: d.Key})
	if err != nil {
		return core.AsWire(c, err)
	}
	own := *c
	own.Key = ""
	put := &catalog.PutDocument{Project: d.Project, Kind: catalog.DocumentFormerStaff, Key: strconv.FormatUint(uint64(d.Ordinal), 10), Body: text}
	if _, err := svc.core.ChangeCatalog(ctx, &own, core.OpStaff, put, put); err != nil && !core.IsKey(err, wire.KeyDuplicateFound) {
		return err
	}
	return nil
}

// JobCreator returns the actor that started a job, or 0 if unknown. It reads the audit log, which
// outlives any job.
func JobCreator(v catalog.View, ordinal uint32) (by uint32) {
	job := v.Job(ordinal)
	if job == nil {
		return 0
	}
	v.JournalBefore(0, func(r *catalog.Record) bool {
		if r.Object == job.ID && r.Kind == "job.created" {
			by = r.Actor
			return false
		}
		return r.Stamp >= job.EnqueuedAt
	})
	return by
}

// Balance changes and issued cards are audited right after they commit. If the node crashes in
// between, the leader backfills the entry from the journal, which records the actor.

const (
	// AuditInterval is the interval between backfill scans.
	AuditInterval = time.Second
	// AuditBackfillDelay is the age by which the originating node has written its entry or its command has
	// expired.
	AuditBackfillDelay = 2 * auditTimeout
	// auditTimeout bounds the write of an audit entry.
	auditTimeout = 10 * time.Second
)

// AppendActor adds the caller to a record's details.
func (svc *Service) AppendActor(details []byte, c *core.Call) []byte {
	return journal.AppendDetail(details, journal.TagActor, binary.LittleEndian.AppendUint32(nil, svc.core.Actor(c)))
}

func (svc *Service) LogAuditDeferred(err error) {
	svc.core.Log.Debug("audit entry for a balance change deferred", "error", err)
}
