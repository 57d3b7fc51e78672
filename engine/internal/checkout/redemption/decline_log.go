package redemption

import (
	"cmp"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/declines"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

func (svc *Service) OpenDeclineLog() error {
	r, err := declinelog.Open(declinelog.Config{FS: svc.core.FS, Dir: svc.core.FS.PathJoin(svc.node.Settings.Dir, "refusals"),
		Clock: svc.core.Clock, Logger: svc.core.Log, Registerer: svc.core.Registerer})
	if err != nil {
		return err
	}
	svc.RefusalLog, svc.node.Declines = r, r
	if svc.node.Settings.AcceptDataLoss { // lost IDs will be assigned to other customers
		return r.Erase(func(coupon.ID) bool { return true })
	}
	return nil
}

// failed records a failed redemption and returns the error that the caller may see.
func (co *checkout) failed(err error) error {
	co.logDecline(declinelog.Redemption, err)
	return co.redactError(co.Service.Metrics.countError(err))
}

// logDecline adds a decline to the log. Other errors appear only in metrics.
func (co *checkout) logDecline(op declinelog.Operation, err error) {
	e, ok := errors.AsType[*wire.Error](err)
	if !ok {
		return
	}
	if info, ok := wire.Lookup(e.Key); !ok || info.Family != wire.FamilyRefusal {
		return
	}
	if e.Key == wire.KeyNotFound && e.ResourceType == "voucher" {
		co.Service.domain.Hooks.Guesses.UnknownCode(co.Call)
	}
	n := declinelog.Refusal{Operation: op, Key: e.Key, Project: co.Call.Caller.Project, Customer: co.Customer.ID,
		RequestID: co.Call.RequestID, Scope: e.LimitScope, Cause: declines.CauseOf(e), Branch: co.location.Branch}
	if co.Customer.Create != nil { // a decline does not create the customer
		n.Customer = coupon.ID{}
	}
	p := co.blamedOffer()
	if p == nil && len(co.req.Redeemables) > 0 { // declined before the code was resolved
		n.Code = co.req.Redeemables[0].ID
	}
	if p != nil {
		co.describeDeclinedCode(&n, p, e)
	}
	if co.req.Order != nil {
		n.Order = co.req.Order.SourceID
	}
	co.Service.RefusalLog.Note(n)
}

func (co *checkout) describeDeclinedCode(n *declinelog.Refusal, p *pricing.Verdict, e *wire.Error) {
	if e.ValidationRuleID != "" {
		n.Rule = p.Violation.Rule.Ordinal
		if e.Key == wire.KeyCustomerRulesViolated && co.Describer().LacksFirstOrder(p) {
			n.Cause = wire.CauseFirstOrder
		}
	}

	n.Code, n.CodeHash = p.Requested.ID, co.Codes[p.Index].Ref.Query.Hash.Lo
	if v := &p.Look.View; v.Found {
		n.Campaign, n.Voucher, n.Cause = v.Campaign, DeclinedVoucher(v), cmp.Or(n.Cause, declines.CauseInCode(p, e.Key))
	}
}

// isCashierPrompt reports whether a decline only prompts a cashier for the amount, more items or the
// customer.
func (in *requestState) isCashierPrompt(reason *wire.Error) bool {
	prompts := []string{wire.KeyMissingCustomer, wire.KeyMissingOrder, wire.KeyMissingAmount}
	return in.Call.Caller.Staff != 0 && (slices.Contains(prompts, reason.Key) || reason.Lacks != nil && reason.Lacks.NotYet)
}

// DeclinedVoucher returns the ID under which the decline log stores a code.
func DeclinedVoucher(v *tables.CodeView) coupon.ID {
	return coupon.ID{Slot: v.Slot, Seq: uint64(v.Ordinal) + 1}
}
