package loyalty

import (
	"context"
	"encoding/json"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Earning rules are documents of a program's campaign.

var earningRuleKind = core.DocumentKind{Kind: catalog.DocumentEarningRule, Name: "earning rule", Op: core.OpEarningRule, Invalid: wire.KeyInvalidPayload}

// earningRulesMax is per program. Every rule is evaluated for every member order.
const earningRulesMax = 50

// CreateEarningRules adds rules to a program. They apply to orders paid afterward.
func (ly *Loyalty) CreateEarningRules(ctx context.Context, c core.Call, program string, req []wire.EarningRuleCreate) ([]wire.EarningRule, error) {
	found, err := ly.vouchers.FindProgram(ctx, &c, program, core.RoleUser)
	if err != nil {
		return nil, err
	}
	if len(req) == 0 {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "", "The body must list at least one earning rule")
	}
	bodies := make([]json.RawMessage, len(req))
	for i := range req {
		q := &req[i]
		start, end := q.StartDate, q.ExpirationDate
		ly.domain.ResolveDates(domain.ProjectOf(&c, ly.core.Catalog.View()), found, &start, &end)
		content := &domain.EarningContent{Rule: q.ValidationRuleID, Off: !q.Active.Or(true), Start: int64(start), End: int64(end), Metadata: q.Metadata}
		if q.ExpirationRules.IsSet() {
			content.Ends = q.ExpirationRules
		}
		if content.Event, err = eventOfRule(&c, "["+strconv.Itoa(i)+"].event", q.Event); err != nil {
			return nil, err
		}
		if field, reason := checkPending(q.PendingPoints); reason != "" {
			return nil, core.Field(&c, wire.KeyInvalidPayload, "["+strconv.Itoa(i)+"].pending_points"+field, reason)
		}
		content.Wait = q.PendingPoints.Days()
		if content.Schedule, err = domain.CompileSchedule(&c, &q.Schedule); err != nil {
			return nil, err
		}
		if q.Source != nil {
			content.Banner = q.Source.Banner
		}
		if q.Loyalty != nil {
			content.Loyalty = *q.Loyalty
		}
		if bodies[i], err = ly.earningBody(&c, "["+strconv.Itoa(i)+"].", content); err != nil {
			return nil, err
		}
		if err := ly.vouchers.ReviewEarningRule(&c, "["+strconv.Itoa(i)+"].", found, q); err != nil {
			return nil, err
		}
	}
	tooMany := ly.countEarningRules(found.Ordinal)+len(req) > earningRulesMax
	if err := ly.followOrders(ctx, &c); err != nil {
		return nil, err
	}
	out := make([]wire.EarningRule, 0, len(req))
	for i, body := range bodies {
		item := callOfItem(c, i)
		input := struct {
			Program string
			wire.EarningRuleCreate
		}{found.ID, req[i]}
		put := &catalog.PutDocument{Project: found.Project, Kind: earningRuleKind.Kind, Campaign: found.Ordinal, Body: body}
		if tooMany { // unless this is a retry
			rejection := core.Fail(&c, wire.KeyInvalidPayload, "A program can have at most "+strconv.Itoa(earningRulesMax)+" earning rules")
			if _, err := ly.core.ReplayOrReject(ctx, rejection, &item, core.OpEarningRule, input, put); err != nil {
				return nil, err
			}
		}
		d, err := ly.core.CreateDocument(ctx, &item, earningRuleKind, input, put)
		if err != nil {
			return nil, err
		}
		out = append(out, *ly.domain.RenderEarningRule(ly.core.Catalog.View(), d))
	}
	return out, nil
}

// callOfItem derives a separate idempotency key for item i of a list request.
func callOfItem(c core.Call, i int) core.Call {
	if c.Key != "" {
		c.Key += "\x00" + strconv.Itoa(i)
	}
	return c
}

func (ly *Loyalty) countEarningRules(program uint32) (n int) {
	for _, d := range ly.core.Catalog.View().DocumentsOfCampaign(program) {
		if d.Kind == catalog.DocumentEarningRule {
			n++
		}
	}
	return n
}

// earningBody validates and encodes a rule. at is its field path.
func (ly *Loyalty) earningBody(c *core.Call, at string, r *domain.EarningContent) (json.RawMessage, error) {
	if field, reason := checkEarned(&r.Loyalty); reason != "" {
		return nil, core.Field(c, wire.KeyInvalidPayload, at+"loyalty"+field, reason)
	}
	if r.Event != "" && r.Wait > 0 {
		return nil, core.Field(c, wire.KeyNotSupported, at+"pending_points", "is only for orders: points for events are credited immediately")
	}
	if field, reason := checkEarnedFor(r.Event, &r.Loyalty); reason != "" {
		return nil, core.Field(c, wire.KeyInvalidPayload, at+"loyalty"+field, reason)
	}
	if r.Start != 0 && r.End != 0 && r.End <= r.Start {
		return nil, core.Field(c, wire.KeyInvalidPayload, at+"expiration_date", "must be after start_date")
	}
	if r.Rule != "" {
		rule, ok := ly.core.Catalog.View().ValidationRuleByID(c.Caller.Project, r.Rule)
		if !ok {
			return nil, core.MissingRef(c, "validation rule", r.Rule, at+"validation_rule_id")
		}
		if rules, ok := ly.redemption.Rules.Of(rule); !ok || len(rules.Limits()) > 0 {
			return nil, core.Field(c, wire.KeyNotSupported, at+"validation_rule_id", "refers to a rule that counts redemptions, which cannot be used to earn points")
		}
		if ly.redemption.FollowsCodes(rule) {
			return nil, domain.ErrCannotFollowCodes(c, at+"validation_rule_id")
		}
	}
	if field, reason := domain.CheckPointsExpiry(r.Ends); reason != "" {
		return nil, core.Field(c, wire.KeyInvalidPayload, at+"expiration_rules"+field, reason)
	}
	if err := core.CheckBytes(c, wire.KeyInvalidPayload, at+"metadata", len(r.Metadata), coupon.MetadataBytesMax); err != nil {
		return nil, err
	}
	text, err := json.Marshal(r)
	return text, domain.WireError(c, err)
}

// checkEarned returns the invalid field and the reason, if any.
func checkEarned(w *wire.EarnedPoints) (field, reason string) {
	const points = "must be from 1 to 1,000,000,000"
	valid := func(n wire.Opt[int64]) bool { return n.Set && !n.Null && n.Value >= 1 && n.Value <= 1_000_000_000 }
	switch {
	case w.Type == "":
		return ".type", "is required"
	case w.Type == wire.EarnFixed && !valid(w.Points):
		return ".points", points
	case w.Type == wire.EarnFixed:
		return "", ""
	case w.CalculationType == "":
		return ".calculation_type", "is required when points are " + wire.EarnProportional
	}
	rate, place := rateOf(w)
	switch {
	case rate == nil:
		return place, "is required with " + w.CalculationType
	case !valid(rate.Every):
		return place + ".every", points
	case !valid(rate.Points):
		return place + ".points", points
	case (w.CalculationType == wire.EarnByOrderMetadata || w.CalculationType == wire.EarnByEventMetadata) && rate.Property == "":
		return place + ".property", "is required: the metadata key to count"
	}
	for i, t := range targetsOf(rate) {
		if t.ID == "" || t.Object == "" {
			return place + ".applicable_to[" + strconv.Itoa(i) + "]", "must have an object and an id"
		}
	}
	return "", ""
}

// rateOf returns the rate for a rule's calculation type, and its field path.
func rateOf(w *wire.EarnedPoints) (*wire.EarningRate, string) {
	order, items := w.Order, w.OrderItems
	if order == nil {
		order = new(wire.EarnedByOrder)
	}
	if items == nil {
		items = new(wire.EarnedByItems)
	}
	switch w.CalculationType {
	case wire.EarnByEventMetadata:
		if w.CustomEvent == nil {
			return nil, ".custom_event.metadata"
		}
		return w.CustomEvent.Metadata, ".custom_event.metadata"
	case wire.EarnByOrderAmount:
		return order.Amount, ".order.amount"
	case wire.EarnByOrderTotal:
		return order.TotalAmount, ".order.total_amount"
	case wire.EarnByOrderMetadata:
		return order.Metadata, ".order.metadata"
	case wire.EarnByItemsQuantity:
		return items.Quantity, ".order_items.quantity"
	case wire.EarnByItemsAmount:
		return items.Amount, ".order_items.amount"
	}
	return items.SubtotalAmount, ".order_items.subtotal_amount"
}

// targetsOf returns the products that a rate applies to; empty means all.
func targetsOf(r *wire.EarningRate) []wire.EarningTarget {
	if r.Object == "" && r.ID == "" {
		return r.ApplicableTo
	}
	return append([]wire.EarningTarget{{Object: r.Object, ID: r.ID}}, r.ApplicableTo...)
}

// EarningRule reads a rule of a program.
func (ly *Loyalty) EarningRule(ctx context.Context, c core.Call, program, id string) (*wire.EarningRule, error) {
	d, err := ly.findEarningRule(ctx, &c, program, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return ly.domain.RenderEarningRule(ly.core.Catalog.View(), d), nil
}

func (ly *Loyalty) findEarningRule(ctx context.Context, c *core.Call, program, id, role string) (*catalog.Document, error) {
	found, err := ly.vouchers.FindProgram(ctx, c, program, role)
	if err != nil {
		return nil, err
	}
	d, err := ly.core.FindDocument(ctx, c, earningRuleKind, id, role)
	if err == nil && d.Campaign != found.Ordinal {
		return nil, core.Missing(c, earningRuleKind.Name, id)
	}
	return d, err
}

// EarningRules lists the rules of a program.
func (ly *Loyalty) EarningRules(ctx context.Context, c core.Call, program string, p queries.Page) (*wire.List[wire.EarningRule], error) {
	found, err := ly.vouchers.FindProgram(ctx, &c, program, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return lists.ListDocuments(ctx, ly.lists, &c, earningRuleKind, p, wire.ListData, func(d *catalog.Document) bool { return d.Campaign == found.Ordinal },
		func(v catalog.View, d *catalog.Document) wire.EarningRule { return *ly.domain.RenderEarningRule(v, d) })
}

// UpdateEarningRule updates the fields set in req. It applies to orders paid afterward.
func (ly *Loyalty) UpdateEarningRule(ctx context.Context, c core.Call, program, id string, req *wire.EarningRuleUpdate) (*wire.EarningRule, error) {
	if field, reason := checkPending(&req.PendingPoints.Value); reason != "" {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "pending_points"+field, reason)
	}
	found, err := ly.vouchers.FindProgram(ctx, &c, program, core.RoleUser)
	if err != nil {
		return nil, err
	}
	old, err := ly.EarningRule(ctx, c, program, id)
	if err != nil {
		return nil, err
	}
	if _, err := domain.CompileSchedule(&c, domain.PatchedSchedule(old.Schedule, &req.ScheduleUpdate)); err != nil {
		return nil, err
	}
	if err := ly.vouchers.ReviewEarningRuleUpdate(&c, found, old, req); err != nil {
		return nil, err
	}
	start, end := req.StartDate.Value, req.ExpirationDate.Value
	ly.domain.ResolveDates(domain.ProjectOf(&c, ly.core.Catalog.View()), found, &start, &end)
	out, err := ly.editEarningRule(ctx, &c, program, id, req, func(r *domain.EarningContent) {
		if domain.UpdatesSchedule(&req.ScheduleUpdate) {
			r.Schedule, _ = domain.CompileSchedule(&c, domain.PatchedSchedule(domain.RenderSchedule(r.Schedule), &req.ScheduleUpdate)) // checked above
		}
		if req.PendingPoints.Set {
			r.Wait = req.PendingPoints.Value.Days()
		}
		if req.Loyalty != nil {
			r.Loyalty = *req.Loyalty
		}
		if req.Source != nil {
			r.Banner = req.Source.Banner
		}
		r.Rule, r.Off = campaigns.EditedText(r.Rule, &req.ValidationRuleID), !req.Active.Or(!r.Off)
		if req.StartDate.Set {
			r.Start = int64(start)
		}
		if req.ExpirationDate.Set {
			r.End = int64(end)
		}
		if ends := req.ExpirationRules; ends.Set {
			if r.Ends = nil; ends.Value.IsSet() {
				r.Ends = &ends.Value
			}
		}
		r.Metadata = campaigns.EditedMetadata(r.Metadata, &req.Metadata)
	})
	return out, err
}

// SetEarningRuleEnabled enables or disables an earning rule.
func (ly *Loyalty) SetEarningRuleEnabled(ctx context.Context, c core.Call, program, id string, on bool) (*wire.EarningRule, error) {
	return ly.editEarningRule(ctx, &c, program, id, struct{ Enabled bool }{on}, func(r *domain.EarningContent) { r.Off = !on })
}

func (ly *Loyalty) editEarningRule(ctx context.Context, c *core.Call, program, id string, input any, edit func(*domain.EarningContent)) (*wire.EarningRule, error) {
	if _, err := ly.findEarningRule(ctx, c, program, id, core.RoleUser); err != nil {
		return nil, err
	}
	d, err := ly.core.EditDocument(ctx, c, earningRuleKind, id, input, func(old *catalog.Document) (string, json.RawMessage, error) {
		now, ok := ly.domain.Earnings.Of(old)
		if !ok {
			return "", nil, core.Fail(c, wire.KeyNotSupported, "The earning rule was written by a newer version and cannot be read")
		}
		changed := *now
		edit(&changed)
		text, err := ly.earningBody(c, "", &changed)
		return "", text, err
	})
	if err != nil {
		return nil, err
	}
	return ly.domain.RenderEarningRule(ly.core.Catalog.View(), d), nil
}

// DeleteEarningRule deletes a rule. Points already earned remain, and are still reversed with their
// orders.
func (ly *Loyalty) DeleteEarningRule(ctx context.Context, c core.Call, program, id string) error {
	if _, err := ly.findEarningRule(ctx, &c, program, id, core.RoleUser); err != nil {
		return err
	}
	return ly.core.DeleteDocument(ctx, &c, earningRuleKind, id)
}
