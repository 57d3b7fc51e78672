package domain

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// Audit audits a change that has no catalog command of its own. The change is already committed, so
// failures are only logged.
func (svc *Service) Audit(ctx context.Context, c *core.Call, event, object string, changes ...catalog.Change) {
	own := *c
	own.Key = ""
	body := &catalog.Note{Project: c.Caller.Project, Event: event, Object: object, Changes: changes}
	if _, err := svc.core.ChangeCatalog(context.WithoutCancel(ctx), &own, core.OpNote, body, body); err != nil {
		svc.core.Log.Error("failed to record a change in the audit log", "event", event, "object", object, "error", err)
	}
}

// AuditOnce writes an audit entry, using body.Of as the idempotency key.
func (svc *Service) AuditOnce(ctx context.Context, c *core.Call, actor uint32, body *catalog.Note) error {
	own := *c
	own.Key = body.Of
	h, err := svc.core.CatalogHeader(&own, core.OpNote, body)
	if err != nil {
		return err
	}
	h.Actor = actor
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), auditTimeout)
	defer cancel()
	_, err = svc.core.Change(ctx, h, body)
	return err
}

// AuditImpersonation audits a team member obtaining access as a customer. API keys do so on every portal
// visit and would flood the log.
func (svc *Service) AuditImpersonation(ctx context.Context, c *core.Call, event, customer string) {
	if core.CallerState(&c.Caller).Session != 0 {
		svc.Audit(ctx, c, event, customer)
	}
}

// AuditCustomer audits the names, but not the values, of the customer fields that a team member
// changed.
func (svc *Service) AuditCustomer(ctx context.Context, c *core.Call, event, id string, request any) {
	if c.Caller.Staff == 0 {
		return // changes by API keys appear only as events
	}
	fields := map[string]json.RawMessage{}
	if text, err := json.Marshal(request); err != nil || json.Unmarshal(text, &fields) != nil {
		fields = nil
	}
	changes := []catalog.Change{}
	for name := range fields {
		changes = append(changes, catalog.Change{Field: name})
	}
	slices.SortFunc(changes, func(a, b catalog.Change) int { return strings.Compare(a.Field, b.Field) })
	svc.Audit(ctx, c, event, id, changes...)
}
