package offers

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"strconv"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

func actorOf(rec *shard.Record) uint32 {
	if by := shard.DetailOf(rec.Details, shard.TagActor); rec.Actor == 0 && len(by) == 4 {
		return binary.LittleEndian.Uint32(by)
	}
	return rec.Actor
}

// renderActor renders the author of a change. The name is visible only to that actor and to readers of
// the audit log. Shoppers see no actor.
func (svc *Offers) renderActor(c *core.Call, v catalog.View, actor uint32) *wire.Actor {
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
		out.ID, out.Name = svc.lookupTeamMember(v, actor&^catalog.ActorStaff)
	} else if k := v.Key(actor); k != nil {
		out.Type, out.ID, out.Name = wire.AuditByKey, k.ID, k.Name
	}
	if reads := core.CallerState(&c.Caller).Actor == 0 && core.RoleRank(c.Caller.Role) >= core.RoleRank(core.RoleAdmin) && c.Caller.May(staff.Audit, staff.Read); !reads && actor != svc.core.Actor(c) {
		out.Name = ""
	}
	return out
}

// renderRecordActor is renderActor for a record. Team members also see the display name behind a manual
// balance adjustment.
func (svc *Offers) renderRecordActor(c *core.Call, v catalog.View, rec *shard.Record) *wire.Actor {
	out := svc.renderActor(c, v, actorOf(rec))
	if out == nil || c.Caller.Staff == 0 || !isManualAdjustment(rec) {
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

func isManualAdjustment(rec *shard.Record) bool {
	return rec.Kind == shard.KindBalance && actorOf(rec)&catalog.ActorStaff != 0
}

// RenderActor exports renderActor.
func (svc *Offers) RenderActor(c *core.Call, v catalog.View, actor uint32) *wire.Actor {
	return svc.renderActor(c, v, actor)
}

// formerMember is retained when a team member is deleted, so that their changes stay attributed.
type formerMember struct {
	ID    string `json:"id"`
	Email string `json:"email"`
}

// lookupTeamMember looks up a current or former team member.
func (svc *Offers) lookupTeamMember(v catalog.View, ordinal uint32) (id, email string) {
	if d := v.Document(ordinal); d != nil {
		return d.ID, d.Key
	}
	p, _ := v.ProjectByRef(DefaultProject) // the team spans all projects
	d, ok := v.DocumentByRef(p.Ordinal, catalog.DocumentFormerStaff, strconv.FormatUint(uint64(ordinal), 10))
	var was formerMember
	if !ok || json.Unmarshal(d.Body, &was) != nil {
		return "", ""
	}
	return was.ID, was.Email
}

// ArchiveTeamMember stores a team member's identity before deletion. It does nothing while the cluster
// has older nodes.
func (svc *Offers) ArchiveTeamMember(ctx context.Context, c *core.Call, d *catalog.Document) error {
	text, err := json.Marshal(&formerMember{ID: d.ID, Email: d.Key})
	if err != nil {
		return core.AsWire(c, err)
	}
	own := *c
	own.Key = ""
	put := &catalog.PutDocument{Project: d.Project, Kind: catalog.DocumentFormerStaff, Key: strconv.FormatUint(uint64(d.Ordinal), 10), Body: text}
	if _, err := svc.core.ChangeCatalog(ctx, &own, core.OpStaff, put, put); err != nil && !core.IsKey(err, wire.KeyDuplicateFound) && !errors.Is(err, core.ErrOlderNodes) {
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
