package offers

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/refusals"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

func (svc *Offers) OpenDeclineLog() error {
	r, err := refusals.Open(refusals.Config{FS: svc.core.FS, Dir: svc.core.FS.PathJoin(svc.node.Settings.Dir, "refusals"),
		Clock: svc.core.Clock, Logger: svc.core.Log, Registerer: svc.core.Registerer})
	svc.RefusalLog = r
	return err
}

// failed records a failed redemption and returns the error that the caller may see.
func (co *checkout) failed(err error) error {
	co.logDecline(refusals.Redemption, err)
	return co.redactError(co.E.Metrics.countError(err))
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
	co.E.Above.reportUnknownCode(co.C, e)
	n := refusals.Refusal{Operation: op, Key: e.Key, Project: co.C.Caller.Project, Customer: co.customer.ID,
		RequestID: co.C.RequestID, Scope: e.LimitScope, Cause: causeOf(e), Branch: co.location.Branch}
	p := co.blamedPart()
	if p == nil && len(co.req.Redeemables) > 0 { // declined before the code was resolved
		n.Code = co.req.Redeemables[0].ID
	}
	if p != nil && e.ValidationRuleID != "" {
		n.Rule = p.violation.rule.Ordinal
		if e.Key == wire.KeyCustomerRulesViolated && co.ev.lacksFirstOrder(p) {
			n.Cause = wire.CauseFirstOrder
		}
	}
	if p != nil {
		n.Code, n.CodeHash = p.requested.ID, p.Ref.Query.Hash.Lo
		if v := &p.Look.View; v.Found {
			n.Campaign, n.Voucher, n.Cause = v.Campaign, declinedVoucher(v), cmp.Or(n.Cause, causeInCode(p, e.Key))
		}
	}
	if co.req.Order != nil {
		n.Order = co.req.Order.SourceID
	}
	co.E.RefusalLog.Note(n)
}

// isCashierPrompt reports whether a decline only prompts a cashier for the amount, more items or the
// customer.
func (in *input) isCashierPrompt(reason *wire.Error) bool {
	prompts := []string{wire.KeyMissingCustomer, wire.KeyMissingOrder, wire.KeyMissingAmount}
	return in.C.Caller.Staff != 0 && (slices.Contains(prompts, reason.Key) || reason.Lacks != nil && reason.Lacks.NotYet)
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
func causeInCode(p *part, key string) string {
	switch o := p.check.Outcome; {
	case o.Key() != key:
	case o == coupon.VoucherDisabled && p.campaign != nil && !p.campaign.Active && !p.campaign.Draft:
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
func (ev *Evaluation) lacksFirstOrder(p *part) bool {
	i := slices.IndexFunc(p.rules, func(one partRule) bool { return one.ValidationRule == p.violation.rule && one.rules != nil })
	if i < 0 {
		return false
	}
	q := ev.ruleRequest(p, &p.rules[i])
	q.HideCustomer = false // the caller does not see the cause
	needs, _ := p.rules[i].rules.Lacks(&q)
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

// RefusalQuery filters recent declines. Empty fields match everything.
type RefusalQuery struct {
	Limit     int    // 1–100; 0 is coupon.ListLimitDefault
	Cursor    string // NextCursor of the previous page
	Campaign  string // name or ID
	Key       string // error key
	Code      string // a full code or its last four characters
	Customer  string // ID or source ID
	Order     string // source ID
	RequestID string
	// After and Before bound the time: [After, Before).
	After, Before wire.Time
}

// Refusals lists recent declines of all nodes, newest first. They are held only in memory; Kept
// reports since when, how many were dropped and which nodes did not respond.
func (svc *Offers) Refusals(ctx context.Context, c core.Call, q RefusalQuery) (*wire.List[wire.Refusal], error) {
	c.Stale = true // available without a leader
	v, p, err := svc.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	rq := refusals.RecentQuery{Project: p.Ordinal, Key: q.Key, Order: q.Order, RequestID: q.RequestID,
		From: int64(q.After), Until: int64(q.Before), Limit: SizeOf(Page{Limit: q.Limit})}
	places, err := svc.declineCursor(&c, q.Cursor)
	if err != nil {
		return nil, err
	}
	out := EmptyList[wire.Refusal](wire.ListData)
	known := svc.filterDeclines(v, p, &q, &rq)
	found, next, missing, err := svc.clusterDeclines(ctx, &c, &rq, places)
	if err != nil {
		return nil, err
	}
	out.AsOf = wire.Time(svc.core.Clock.UnixMilli())
	out.Kept = &wire.RefusalsKept{Since: wire.Time(found.Opened), Dropped: int64(found.Dropped)}
	if len(missing) > 0 {
		out.Kept.MissingNodes = &missing
	}
	if !known {
		return out, nil
	}
	for i := range found.Records {
		one := svc.renderLoggedDecline(v, &found.Records[i])
		one.HasOrder = svc.hasOrder(&c, one.OrderSourceID)
		out.Data = append(out.Data, one)
	}
	out.Total, out.HasMore = int64(found.Total), found.More
	if found.More {
		out.NextCursor = svc.SignCursor(cursorRefusals, appendPositions(next))
	}
	return out, nil
}

// filterDeclines resolves the references in q. It returns false if nothing can match.
func (svc *Offers) filterDeclines(v catalog.View, p *catalog.Project, q *RefusalQuery, rq *refusals.RecentQuery) bool {
	if q.Code != "" && !svc.filterByCode(p, q.Code, rq) {
		return false
	}
	if q.Campaign != "" {
		campaign, ok := v.CampaignByRef(p.Ordinal, q.Campaign)
		if !ok {
			return false
		}
		rq.Campaign, rq.ByCampaign = campaign.Ordinal, true
	}
	if q.Customer != "" {
		var cv shard.CustomerView
		if !svc.FindCustomer(p, q.Customer, &cv) {
			return false
		}
		rq.Customer = cv.ID
	}
	return true
}

// codeTailChars is the length of the code suffix that declines show and can be searched by.
const codeTailChars = 4

// filterByCode filters by a code's text in any accepted spelling, its ID or its suffix.
func (svc *Offers) filterByCode(p *catalog.Project, code string, rq *refusals.RecentQuery) bool {
	if utf8.RuneCountInString(code) == codeTailChars {
		rq.Code = code
	}
	r := svc.Resolve(p, code, nil)
	var l shard.Look
	r.Lookup(&l)
	rq.CodeHash = r.Query.Hash.Lo
	if l.View.Found {
		rq.Voucher = declinedVoucher(&l.View)
	}
	return rq.Code != "" || r.Known
}

// declinedVoucher returns the ID under which the decline log stores a code.
func declinedVoucher(v *shard.CodeView) coupon.ID {
	return coupon.ID{Slot: v.Slot, Seq: uint64(v.Ordinal) + 1}
}

// declineCursor decodes a cursor into a position per node.
func (svc *Offers) declineCursor(c *core.Call, cursor string) ([]declinePosition, error) {
	if cursor == "" {
		return nil, nil
	}
	b, err := svc.OpenCursor(c, cursorRefusals, cursor)
	if err != nil {
		return nil, err
	}
	places, ok := readPositions(b)
	if !ok || len(places) == 0 {
		return nil, core.Field(c, wire.KeyInvalidQueryParams, "cursor", "is no longer valid because a node restarted; start from the first page")
	}
	return places, nil
}

func (svc *Offers) renderLoggedDecline(v catalog.View, r *refusals.Record) wire.Refusal {
	rule := ""
	if named := v.ValidationRule(r.Rule); named != nil {
		rule = named.ID
	}
	out := wire.Refusal{ValidationRuleID: rule, Object: "refusal", Key: r.Key, LimitScope: r.Scope, Cause: r.Cause, CodeLastFour: r.CodeTail,
		CampaignID: campaignID(v, r.Campaign), OrderSourceID: r.Order, RequestID: r.RequestID, CreatedAt: wire.Time(r.Time)}
	out.BranchID, _ = locationIDs(v, shard.Spot{Branch: r.Branch})
	if r.Voucher.Seq != 0 {
		out.VoucherID = svc.core.Secret.FormatID(coupon.PrefixVoucher, r.Voucher)
	}
	if r.Customer != (coupon.ID{}) {
		out.CustomerID = svc.CustomerID(r.Customer)
	}
	return out
}

func campaignID(v catalog.View, ordinal uint32) string {
	if c := v.Campaign(ordinal); c != nil {
		return c.ID
	}
	return ""
}

// RefusalCountQuery filters decline counts. Empty fields match everything.
type RefusalCountQuery struct {
	Campaign  string // name or ID
	Key       string // error key
	Operation string // wire.OperationRedemption or wire.OperationValidation
	// ByCause groups each key by cause.
	ByCause bool
	// Step is minute, hour or day. Empty totals the whole range.
	Step string
	// After and Before bound the time, widened to whole minutes: [After, Before).
	After, Before wire.Time
}

// steps are the values of RefusalCountQuery.Step, in minutes.
var steps = map[string]uint32{"": 0, "minute": 1, "hour": 60, "day": 24 * 60}

// operations are the values of RefusalCountQuery.Operation.
var operations = map[string]refusals.Operation{"": 0,
	wire.OperationRedemption: refusals.Redemption, wire.OperationValidation: refusals.Validation}

// declineDays returns the start of each day for which counters may be kept.
func (svc *Offers) declineDays(zone *time.Location) (begins []int64) {
	now := svc.core.Clock.Now()
	day, _ := promo.Day.At(now.AddDate(0, 0, -refusals.RetentionDays-1).UnixMilli(), zone)
	for ; day.From <= now.UnixMilli(); day, _ = promo.Day.At(day.Until, zone) {
		begins = append(begins, day.From)
	}
	return begins
}

// RefusalCounts counts declines across nodes. The result includes the retained time range, the
// seconds possibly lost to crashes, and any missing nodes.
func (svc *Offers) RefusalCounts(ctx context.Context, c core.Call, q RefusalCountQuery) (*wire.RefusalCounts, error) {
	c.Stale = true // available without a leader
	v, p, err := svc.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	step, ok := steps[q.Step]
	if !ok {
		return nil, core.Field(&c, wire.KeyInvalidQueryParams, "step", "must be minute, hour or day")
	}
	op, ok := operations[q.Operation]
	if !ok {
		return nil, core.Field(&c, wire.KeyInvalidQueryParams, "operation", "must be redemption or validation")
	}
	cq := refusals.CountQuery{Project: p.Ordinal, Key: q.Key, Operation: op, StepMinutes: step, ByCause: q.ByCause,
		From: int64(q.After), Until: int64(q.Before)}
	if q.Step == "day" {
		cq.Days = svc.declineDays(svc.QueryZone(&c))
	}
	known := true
	if q.Campaign != "" {
		var campaign *catalog.Campaign
		if campaign, known = v.CampaignByRef(p.Ordinal, q.Campaign); known {
			cq.Campaign, cq.ByCampaign = campaign.Ordinal, true
		}
	}
	found, missing, err := svc.clusterDeclineCounts(ctx, &cq)
	switch {
	case errors.Is(err, refusals.ErrTooManyRows):
		return nil, core.Field(&c, wire.KeyQueryTooLarge, "step", "The response would have too many rows: use a longer step or a shorter range")
	case err != nil:
		return nil, core.Fail(&c, wire.KeyUnavailable, err.Error())
	}
	out := &wire.RefusalCounts{Object: "list", DataRef: wire.ListData, Data: []wire.RefusalCount{},
		AsOf: wire.Time(found.AsOf), Since: wire.Time(found.Since), MayMissSeconds: found.MayMissSeconds, MissingNodes: missing}
	if !known {
		return out, nil
	}
	out.Total = int64(found.Total)
	for _, row := range found.Rows {
		out.Data = append(out.Data, wire.RefusalCount{Time: wire.Time(row.Time), CampaignID: campaignID(v, row.Campaign),
			Key: row.Key, Cause: row.Cause, Operation: row.Operation.String(), Count: int64(row.N)})
	}
	return out, nil
}
