package httpapi

import (
	"time"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/wire"
)

// right returns the permission that r requires in its area.
func (r *route) right() staff.Right {
	if r.area == staff.Audit {
		return staff.Own // the engine filters out other users' entries
	}
	if r.access == accessRead || r.access == accessAdmin && r.method == fasthttp.MethodGet {
		return staff.Read
	}
	return staff.Change
}

// authorizeScopedKey enforces a key's network and scope restrictions and selects redaction. A checkout
// key sees its own order and submitted customer data (see exchange.repeat), but only the IDs of
// other customers.
func (x *exchange) authorizeScopedKey() error {
	c := &x.call.Caller
	if c.Bound {
		if addr := x.client(); !x.server.engine.Access.OpensFrom(*c, addr) {
			x.server.calls.denied(nil, *c)
			from := "an address that the proxy did not forward"
			if addr.IsValid() {
				from = addr.String()
			}
			return reject(wire.KeyForbidden, "The key is not allowed from "+from)
		}
	}
	if !c.Limits.May(x.route.area, x.route.right()) {
		x.server.calls.denied(nil, *c)
		return reject(wire.KeyForbidden, "The API key requires the scope "+x.route.area.String())
	}
	redeems := c.May(staff.Redeem, staff.Change)
	if c.Limits == 0 || redeems && (x.route.right() != staff.Read || x.route.area == staff.Try) {
		return nil
	}
	x.redaction = redaction{codes: !redeems && !c.May(staff.Codes, staff.Read) && x.route.data != dataAssigned, customers: !c.May(staff.Customers, staff.Read)}
	return x.checkRedactedQuery()
}

// callerLabel describes the caller in permission errors.
func (x *exchange) callerLabel() string { return x.call.Caller.Staff.Named() }

// posRollbackWindow is the rollback window for store staff: the minute the POS offers, plus one for
// network failures.
const posRollbackWindow = 2 * time.Minute

// authorizeRollback restricts store staff to their own recent redemptions. Those already rolled back pass, so
// that retries work.
func (x *exchange) authorizeRollback(redemption string) error {
	if x.call.Caller.Staff != staff.Till {
		return nil
	}
	r, err := x.server.engine.Orders.Redemption(x.ctx, x.call, redemption)
	switch {
	case err != nil:
		return err
	case r.Redemption == nil || r.Redemption.Status != wire.StatusSucceeded:
		return nil
	case clock.Since(time.UnixMilli(int64(r.Redemption.Date))) >= posRollbackWindow:
		return reject(wire.KeyForbidden, "It was redeemed more than two minutes ago: ask support to roll it back")
	}
	own, err := x.server.engine.Access.StaffSession(x.ctx, x.call)
	if err == nil && r.Redemption.Channel.ID != own.Member.ID {
		err = reject(wire.KeyForbidden, "Another user redeemed it: ask support to roll it back")
	}
	return err
}

// authorizeReserve rejects reservations from callers that can only validate.
func (x *exchange) authorizeReserve(req *wire.RedeemRequest) error {
	if req.Session == nil || x.call.Caller.May(staff.Redeem, staff.Change) {
		return nil
	}
	return rejectField(wire.KeyForbidden, "session", x.callerLabel()+" can validate codes but not reserve them")
}

// authorizePublish restricts assigning a specific code, which could be another customer's. The engine
// rejects cards.
func (x *exchange) authorizePublish(req *wire.PublicationCreate) error {
	if req.Voucher == nil || x.call.Caller.May(staff.Codes, staff.Change) {
		return nil
	}
	return rejectField(wire.KeyForbidden, "voucher", x.callerLabel()+" can assign codes from a campaign but not choose a specific code")
}
