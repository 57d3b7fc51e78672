package domain

import (
	"cmp"
	"encoding/json"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// RenderEarningSource adds the originating order and earning rule to a ledger entry.
func (svc *Service) RenderEarningSource(rec *journal.Record, entry *journal.Earned, out *wire.Transaction) {
	out.Details.Balance.OperationType = "AUTOMATIC"
	switch points := rec.Currency == money.Points.Numeric(); {
	case points && rec.Gift > 0:
		out.Type = wire.PointsAccrual
	case points:
		out.Type = wire.PointsRemoval
	}
	// absent for a custom event
	if order := journal.DetailOf(rec.Details, journal.TagOrderID); order != nil {
		out.Details.Order = &wire.OrderRef{ID: string(order), SourceID: wire.Nullable(journal.DetailOf(rec.Details, journal.TagOrderSource))}
	}
	if rule := svc.core.Catalog.View().Document(entry.Rule); rule != nil {
		out.Details.EarningRule = &wire.IDRef{ID: rule.ID}
	}
}

// EarningContent is a stored earning rule.
type EarningContent struct {
	Event    string            `json:"event,omitempty"` // custom event name; empty for orders
	Loyalty  wire.EarnedPoints `json:"loyalty"`
	Rule     string            `json:"rule,omitempty"` // validation rule ID
	Banner   string            `json:"banner,omitempty"`
	Off      bool              `json:"off,omitempty"`
	Start    int64             `json:"start,omitempty"`
	End      int64             `json:"end,omitempty"`
	Metadata wire.Raw          `json:"metadata,omitempty"`
	// Ends overrides the program's point expiration unless nil.
	Ends *wire.PointsExpiration `json:"ends,omitempty"`
	// Schedule restricts when orders earn points.
	Schedule json.RawMessage `json:"schedule,omitempty"`
	// Wait is the number of days that points stay pending.
	Wait int64 `json:"wait,omitempty"`
}

// LedgerScanMax bounds a scan of a card's ledger.
const LedgerScanMax = 1000

// EarningCopy is an earning rule in a program export.
type EarningCopy struct {
	Earns wire.EarningRuleCreate `json:"earns"`
	// Rule embeds the validation rule, whose ID is meaningless on other servers.
	Rule *wire.ValidationRuleCreate `json:"rule,omitempty"`
}

func CopyRule(r *catalog.ValidationRule) *wire.ValidationRuleCreate {
	d := ReadDefinition(r)
	return &wire.ValidationRuleCreate{Name: r.Name, Rules: d.Rules, Error: d.Error, ContextType: d.ContextType}
}

// RewardContent is a stored reward. An assignment stores only Points.
type RewardContent struct {
	Name     string `json:"name,omitempty"`
	Campaign string `json:"campaign,omitempty"` // id
	Product  string `json:"product,omitempty"`  // id
	SKU      string `json:"sku,omitempty"`      // id
	// exchange rate for paying with points
	Coin       *wire.RewardCoin      `json:"coin,omitempty"`
	Attributes wire.RewardAttributes `json:"attributes,omitzero"`
	Metadata   wire.Raw              `json:"metadata,omitempty"`
	Points     int64                 `json:"points,omitempty"`
}

func (svc *Service) RenderReward(v catalog.View, d *catalog.Document) *wire.Reward {
	r, ok := svc.Rewards.Of(d)
	if !ok {
		r = new(RewardContent)
	}
	out := &wire.Reward{ID: d.ID, Name: r.Name, Attributes: r.Attributes, Metadata: MetadataOr(r.Metadata), Type: wire.RewardMaterialType,
		CreatedAt: wire.Time(d.Created), UpdatedAt: ChangedAt(d), Object: "reward"}
	if r.Coin != nil {
		out.Type, out.Parameters.Coin = wire.RewardCoinType, r.Coin
		return out
	}
	if r.Campaign == "" {
		out.Parameters.Product = &wire.RewardProduct{ID: r.Product, SKUID: r.SKU}
		return out
	}
	out.Type, out.Parameters.Campaign = wire.RewardCampaignType, &wire.RewardCampaign{ID: r.Campaign}
	if given, ok := v.CampaignByRef(d.Project, r.Campaign); ok {
		out.Parameters.Campaign.Type = given.CampaignType
	}
	return out
}

// AssignmentKey returns an assignment's document key. A reward has one price per program.
func AssignmentKey(reward, program string) string { return reward + "/" + program }

// IsPermanentError reports whether a retry would fail in the same way.
func IsPermanentError(err error) bool {
	var e *wire.Error
	return errors.As(err, &e) && e.Outcome == wire.NotDone && e.Code < 500 && e.Code != 429 && e.Key != wire.KeyVoucherDisabled
}

func (svc *Service) RenderEarningRule(v catalog.View, d *catalog.Document) *wire.EarningRule {
	r, ok := svc.Earnings.Of(d)
	if !ok {
		r = &EarningContent{Off: true}
	}
	out := &wire.EarningRule{ID: d.ID, AutomationID: d.ID, ValidationRuleID: wire.Nullable(r.Rule), Loyalty: r.Loyalty, Event: cmp.Or(r.Event, wire.EventOrderPaid),
		Source: wire.EarningSource{Banner: r.Banner, ObjectType: wire.ObjectCampaign}, Active: !r.Off, StartDate: wire.Time(r.Start), ExpirationDate: wire.Time(r.End),
		ExpirationRules: r.Ends, Schedule: RenderSchedule(r.Schedule), Metadata: MetadataOr(r.Metadata), CreatedAt: wire.Time(d.Created), UpdatedAt: ChangedAt(d), Object: "earning_rule"}
	if r.Wait > 0 {
		out.PendingPoints = &wire.PendingPeriod{PeriodType: DayPeriod, PeriodValue: wire.Some(r.Wait)}
	}
	out.Loyalty.Type = cmp.Or(r.Loyalty.Type, wire.EarnFixed)
	if program := v.Campaign(d.Campaign); program != nil {
		out.Source.ObjectID = program.ID
	}
	return out
}

const DayPeriod = "DAY"

var EarningsKind = core.DocumentKind{Kind: catalog.DocumentEarnings, Name: "earnings", Op: core.OpEarnings, Invalid: wire.KeyInvalidPayload}
