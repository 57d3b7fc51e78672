package redemption

import (
	"cmp"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/refusals"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

func (svc *Service) OpenDeclineLog() error {
	r, err := refusals.Open(refusals.Config{FS: svc.core.FS, Dir: svc.core.FS.PathJoin(svc.node.Settings.Dir, "refusals"),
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
	co.logDecline(refusals.Redemption, err)
	return co.redactError(co.Service.Metrics.countError(err))
}

// logDecline adds a decline to the log. Other errors appear only in metrics.
func (co *checkout) logDecline(op refusals.Operation, err error) {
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
	n := refusals.Refusal{Operation: op, Key: e.Key, Project: co.Call.Caller.Project, Customer: co.Customer.ID,
		RequestID: co.Call.RequestID, Scope: e.LimitScope, Cause: causeOf(e), Branch: co.location.Branch}
	if co.Customer.Create != nil { // a decline does not create the customer
		n.Customer = coupon.ID{}
	}
	p := co.blamedPart()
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

func (co *checkout) describeDeclinedCode(n *refusals.Refusal, p *Part, e *wire.Error) {
	if e.ValidationRuleID != "" {
		n.Rule = p.violation.rule.Ordinal
		if e.Key == wire.KeyCustomerRulesViolated && co.Evaluation.lacksFirstOrder(p) {
			n.Cause = wire.CauseFirstOrder
		}
	}

	n.Code, n.CodeHash = p.requested.ID, p.Ref.Query.Hash.Lo
	if v := &p.Look.View; v.Found {
		n.Campaign, n.Voucher, n.Cause = v.Campaign, DeclinedVoucher(v), cmp.Or(n.Cause, causeInCode(p, e.Key))
	}
}

// isCashierPrompt reports whether a decline only prompts a cashier for the amount, more items or the
// customer.
func (in *Input) isCashierPrompt(reason *wire.Error) bool {
	prompts := []string{wire.KeyMissingCustomer, wire.KeyMissingOrder, wire.KeyMissingAmount}
	return in.Call.Caller.Staff != 0 && (slices.Contains(prompts, reason.Key) || reason.Lacks != nil && reason.Lacks.NotYet)
}

// causeOf refines a decline's key with the limit scope or first unmet requirement.
func causeOf(e *wire.Error) string {
	switch {
	case e.Key == wire.KeyQuantityExceeded || e.Key == wire.KeyBudgetExceeded || e.Key == wire.KeyLockedBySession:
		return e.LimitScope
	case e.Lacks != nil && (e.Key == wire.KeyOrderRulesViolated || e.Key == wire.KeyNoEffect):
		if cause := causeOfNeed(&e.Lacks.Needs[0]); cause != "" {
			return cause
		}
	}
	if e.ValidationRuleID != "" {
		return wire.CauseRule
	}
	return ""
}

// causeInCode distinguishes causes in the code from those in its campaign or rules.
func causeInCode(p *Part, key string) string {
	switch o := p.check.Outcome; {
	case o.Key() != key:
	case o == coupon.VoucherDisabled && p.Campaign != nil && !p.Campaign.Active && !p.Campaign.Draft:
		return wire.CausePaused
	case p.check.Scope != shard.ScopeCode:
	case o == coupon.VoucherDisabled:
		return wire.CauseCodeOff
	case o == coupon.VoucherNotActive:
		return wire.CauseCodeNotBegun
	case o == coupon.VoucherExpired:
		return wire.CauseCodeEnded
	case o == coupon.NotTheHolder && p.Look.View.Holder != (coupon.ID{}):
		return wire.CauseOtherHolder
	}
	return ""
}

// lacksFirstOrder reports whether the failed rule requires a first order. This is recorded, since
// the rule may change later.
func (ev *Evaluation) lacksFirstOrder(p *Part) bool {
	i := slices.IndexFunc(p.Rules, func(one PartRule) bool { return one.ValidationRule == p.violation.rule && one.Rules != nil })
	if i < 0 {
		return false
	}
	q := ev.RuleRequest(p, &p.Rules[i])
	q.HideCustomer = false // the caller does not see the cause
	needs, _ := p.Rules[i].Rules.Lacks(&q)
	return slices.ContainsFunc(needs, func(n wire.Need) bool { return n.Kind == wire.NeedFirstOrder })
}

func causeOfNeed(n *wire.Need) string {
	switch {
	case n.Kind == wire.NeedItem, n.Missing.Value > 0 && n.Actual.Value == 0 && len(n.Of) > 0:
		return wire.CauseGoodsMissing
	case n.Kind == wire.NeedNoItem, n.Kind == wire.NeedOnlyItems:
		return wire.CauseGoodsExcluded
	case n.Kind == wire.NeedAmount && n.Missing.Value > 0:
		return wire.CauseLeastAmount
	case n.Kind == wire.NeedQuantity && n.Missing.Value > 0:
		return wire.CauseLeastQuantity
	case n.Most.Set && n.Actual.Value > n.Most.Value:
		return wire.CauseTooMuch
	}
	return ""
}

// DeclinedVoucher returns the ID under which the decline log stores a code.
func DeclinedVoucher(v *shard.CodeView) coupon.ID {
	return coupon.ID{Slot: v.Slot, Seq: uint64(v.Ordinal) + 1}
}
