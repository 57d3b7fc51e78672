package qualification

import (
	"cmp"
	"context"
	"errors"
	"hash/crc32"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// Scenario selects the offers and conditions that a qualification considers.
type Scenario struct {
	Wallet, Campaigns, tiers, stacks bool
	IgnoresOrder, ignoresCustomer    bool // skip these conditions
	aboutLines, discountsLines       bool // product offers only
}

var scenarios = map[string]Scenario{
	"":                              {Wallet: true, Campaigns: true, tiers: true, stacks: true},
	wire.ScenarioAll:                {Wallet: true, Campaigns: true, tiers: true, stacks: true},
	wire.ScenarioWallet:             {Wallet: true},
	wire.ScenarioAudience:           {Wallet: true, Campaigns: true, tiers: true, IgnoresOrder: true},
	wire.ScenarioProducts:           {Campaigns: true, tiers: true, ignoresCustomer: true, aboutLines: true},
	wire.ScenarioProductsDiscount:   {Campaigns: true, tiers: true, ignoresCustomer: true, discountsLines: true},
	wire.ScenarioProductsCustomer:   {Wallet: true, Campaigns: true, tiers: true, aboutLines: true},
	wire.ScenarioDiscountByCustomer: {Wallet: true, Campaigns: true, tiers: true, discountsLines: true},
	wire.ScenarioCampaigns:          {Campaigns: true},
	wire.ScenarioStacks:             {stacks: true},
}

const (
	// walletMax bounds the customer's codes and the standalone codes that one qualification
	// evaluates, newest first.
	walletMax = 100
	// The customer portal adds up to olderMax usable codes from the newest portalScanMax. At about 5
	// KB each with images, they fit in a browser's 5 MB of storage.
	olderMax, portalScanMax = 200, 1000
	// nearMax bounds the near misses shown.
	nearMax = 5
)

// Qualification holds the state of a qualification request.
type Qualification struct {
	Qualifier
	Scenario
	filter *discount.Filter // set by Candidates; may be nil
	found  []qualified
	// walletAsOf is the time of the views if the customer's newest codes may be missing, or 0.
	walletAsOf wire.Time
	// Truncated is set if older codes were omitted from the candidates.
	Truncated bool
}

// Begin starts a qualification on a qualifier, which the caller still owns.
func (svc *Service) Begin(r Qualifier, scenario Scenario) *Qualification {
	return &Qualification{Qualifier: r, Scenario: scenario}
}

type qualified struct {
	*Offer
	fits          bool
	discount      int64 // discount on the order
	missingAmount int64 // additional order amount needed; 0 if that would not help
	// shown is rendered eagerly if all offers fit on one page.
	shown *wire.Qualified
}

// Qualify lists the offers a customer can use on an order, best first. Each is evaluated
// independently at sale prices, with the same checks as a redemption.
func (svc *Service) Qualify(ctx context.Context, c core.Call, req *wire.QualificationRequest) (*wire.Qualification, error) {
	scenario := scenarios[req.Scenario]
	r, err := svc.NewQualifier(ctx, &c, &req.Cart, pricing.Assumptions{AnyOrder: scenario.IgnoresOrder, AnyCustomer: scenario.ignoresCustomer})
	if err != nil {
		return nil, err
	}
	defer r.Release()
	q := svc.Begin(r, scenario)
	if q.ignoresCustomer {
		r.Customer = customers.CustomerRef{}
	}
	if err := q.ApplySales(ctx); err != nil {
		return nil, err
	}
	offers, err := q.Candidates(&req.Options)
	if err != nil {
		return nil, err
	}
	q.found = make([]qualified, 0, len(offers))
	if err := q.findUnmatchedNearMisses(ctx, offers); err != nil {
		return nil, err
	}
	for i := range offers {
		candidate := qualified{Offer: &offers[i]}
		ev, err := q.Try(ctx, candidate.Offer)
		if candidate.Stack != nil && isStackingError(err) {
			q.found = append(q.found, candidate)
			continue
		}
		if err != nil {
			return nil, err
		}
		candidate.discount, candidate.fits = ev.TotalDiscount(), ev.Applies() && q.matchesScenario()
		switch {
		case !candidate.fits:
			candidate.missingAmount = ev.MissingAmount()
		case len(offers) <= wire.QualificationsDefault:
			if candidate.shown, err = q.render(candidate.Offer); err != nil {
				return nil, core.AsWire(&c, err)
			}
		}
		q.found = append(q.found, candidate)
	}
	q.sort(req.Options.SortingRule)
	return q.respond(ctx, &req.Options)
}

// matchesScenario reports whether the last evaluated offer matches the scenario.
func (q *Qualification) matchesScenario() bool {
	if !q.aboutLines && !q.discountsLines {
		return true
	}
	if q.Last.discountsLines() {
		return true
	}
	return q.aboutLines && slices.ContainsFunc(q.Last.Verdicts[0].Rules, func(rule pricing.Rule) bool { return rule.Rules != nil && rule.Rules.AboutLines() })
}

// sort orders the offers by rule, which defaults to best deal first.
func (q *Qualification) sort(rule string) {
	slices.SortStableFunc(q.found, func(a, b qualified) int {
		newest := cmp.Or(cmp.Compare(b.Created, a.Created), strings.Compare(a.ID(), b.ID()))
		switch rule {
		case wire.SortNewest:
			return newest
		case wire.SortLeastDeal:
			return cmp.Or(cmp.Compare(a.discount, b.discount), newest)
		}
		return cmp.Or(cmp.Compare(b.discount, a.discount), newest)
	})
}

// respond renders the requested page.
func (q *Qualification) respond(ctx context.Context, o *wire.QualificationOptions) (*wire.Qualification, error) {
	out := &wire.Qualification{Redeemables: wire.QualifiedList{Object: "list", DataRef: wire.ListData, Data: []wire.Qualified{}},
		TrackingID: q.TrackingID(), StackingRules: domain.StackingRules(q.Project), Near: q.nearMisses()}
	list, limit := &out.Redeemables, int(min(max(o.Limit.Or(0), 0), wire.QualificationsMax))
	limit = cmp.Or(limit, wire.QualificationsDefault)
	from, err := q.after(o)
	if err != nil {
		return nil, err
	}
	for i := range q.found {
		candidate := &q.found[i]
		if !candidate.fits {
			continue
		}
		if list.Total++; i < from {
			continue
		}
		if len(list.Data) == limit {
			list.HasMore = true
			continue
		}
		if candidate.shown == nil {
			ev, err := q.Try(ctx, candidate.Offer)
			if err != nil && !isStackingError(err) {
				return nil, err
			}
			if err != nil || !ev.Applies() {
				list.Total--
				continue // exhausted since its evaluation
			}
			if candidate.shown, err = q.render(candidate.Offer); err != nil {
				return nil, core.AsWire(q.Call, err)
			}
		}
		list.Data = append(list.Data, *candidate.shown)
		list.MoreStartingAfter = candidate.cursor()
	}
	if !list.HasMore {
		list.MoreStartingAfter = ""
	}
	if out.AsOf = q.walletAsOf; out.AsOf == 0 {
		out.AsOf = wire.Time(max(q.Now, q.svc.core.Clock.UnixMilli()))
	}
	if out.Order, err = q.RenderOrder(); err != nil {
		return nil, core.AsWire(q.Call, err)
	}
	return out, nil
}

// cursor returns the offer's creation time, which clients expect. The sub-millisecond digits break
// ties.
func (o *qualified) cursor() string {
	at := time.UnixMilli(o.Created).UTC().Add(time.Duration(1 + crc32.ChecksumIEEE([]byte(o.ID()))%999_999))
	return at.Format("2006-01-02T15:04:05.000000000Z07:00")
}

// after returns the index after the cursor. An offer that no longer applies keeps its position only
// when sorting by date.
func (q *Qualification) after(o *wire.QualificationOptions) (int, error) {
	cursor := o.StartingAfter
	if cursor == "" {
		return 0, nil
	}
	at, err := time.Parse(time.RFC3339Nano, cursor)
	if err != nil {
		return 0, core.Field(q.Call, wire.KeyInvalidPayload, "options.starting_after", "must be the more_starting_after value of the previous page")
	}
	timeOnly := at.Nanosecond()%int(time.Millisecond) == 0
	for i := range q.found {
		if candidate := &q.found[i]; candidate.Created == at.UnixMilli() && (timeOnly || candidate.cursor() == at.UTC().Format("2006-01-02T15:04:05.000000000Z07:00")) {
			if candidate.fits || o.SortingRule == wire.SortNewest {
				return i + 1, nil
			}
			break
		}
	}
	return 0, core.Field(q.Call, wire.KeyInvalidPayload, "options.starting_after", "refers to an offer that no longer exists; start from the first page")
}

// isStackingError reports whether stacking rules or sharding reject a promotion stack. Such a stack is
// skipped.
func isStackingError(err error) bool {
	var e *wire.Error
	return errors.As(err, &e) && strings.HasPrefix(e.Field, "redeemables")
}
