package domain

import (
	"context"
	"encoding/json"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Audit events of orders.
const (
	AuditOrderReturned   = "order.returned"
	AuditOrderRefunded   = "order.refunded" // without a return
	AuditOrderChanged    = "order.changed"
	AuditOrderCanceled   = "order.canceled"
	AuditOrderRolledBack = "order.rolled_back"
)

// Fields of an order's audit entry. The first two describe the order, and are not changes.
const (
	auditOrderNumber   = "name"
	AuditOrderCurrency = "currency"
	AuditOrderRefund   = "refund_amount"
	AuditOrderDue      = "due_amount"
	AuditOrderReason   = "reason"
)

// OrderAction is what a request did to the money of an order.
type OrderAction struct {
	Event  string
	Order  *wire.OrderCalculated
	Of     string // distinguishes several actions of one request
	Due    int64  // the cash to collect, or to refund if negative
	Reason string
}

// AuditsOrders reports whether a call's order actions are audited. Those of API keys and cashiers appear only as
// events: a chain's daily returns would displace the rest of the audit log.
func AuditsOrders(c *core.Call) bool {
	isBackOffice := c.Caller.Staff != 0 && c.Caller.Staff != staff.Till

	return isBackOffice && !core.CallerState(&c.Caller).DryRun
}

// AuditOrder audits a team member's action, once for all requests with the call's idempotency key.
func (svc *Service) AuditOrder(ctx context.Context, c *core.Call, action OrderAction) {
	if !AuditsOrders(c) || action.Order == nil || action.Order.ID == "" {
		return
	}

	note := &catalog.Note{Project: c.Caller.Project, Event: action.Event, Object: action.Order.ID, Changes: action.changes()}
	if c.Key != "" {
		note.Of = strings.Join([]string{action.Event, action.Order.ID, action.Of, c.Key}, " ")
	}

	if err := svc.AuditOnce(ctx, c, svc.core.Actor(c), note); err != nil {
		svc.core.Log.Error("failed to record a change in the audit log", "event", note.Event, "object", note.Object, "error", err)
	}
}

func (action OrderAction) changes() (changes []catalog.Change) {
	addText := func(field, text string) {
		if value, err := json.Marshal(text); err == nil && text != "" {
			changes = append(changes, catalog.NewChange(field, nil, value))
		}
	}

	addAmount := func(field string, amount int64) {
		if amount > 0 {
			changes = append(changes, catalog.NewChange(field, nil, strconv.AppendInt(nil, amount, 10)))
		}
	}

	addText(auditOrderNumber, action.Order.SourceID)
	addText(AuditOrderCurrency, action.Order.Currency)
	addAmount(AuditOrderRefund, -action.Due)
	addAmount(AuditOrderDue, action.Due)
	addText(AuditOrderReason, action.Reason)

	return changes
}
