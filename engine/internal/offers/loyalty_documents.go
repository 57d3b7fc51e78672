package offers

import (
	"cmp"
	"encoding/json"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// nameEarned says in an entry of a ledger which order and which rule it comes from.
func (e *Offers) nameEarned(rec *shard.Record, entry *shard.Earned, out *wire.Transaction) {
	out.Details.Balance.OperationType = "AUTOMATIC"
	switch points := rec.Currency == coupon.Points.Numeric(); {
	case points && rec.Gift > 0:
		out.Type = wire.PointsAccrual
	case points:
		out.Type = wire.PointsRemoval
	}
	if order := shard.DetailOf(rec.Details, shard.TagOrderID); order != nil { // else it was an event
		out.Details.Order = &wire.OrderRef{ID: string(order), SourceID: wire.Nullable(shard.DetailOf(rec.Details, shard.TagOrderSource))}
	}
	if rule := e.core.Catalog.View().Document(entry.Rule); rule != nil {
		out.Details.EarningRule = &wire.IDRef{ID: rule.ID}
	}
}

// EarningContent is what the catalog keeps of an earning rule.
type EarningContent struct {
	Event    string            `json:"event,omitempty"` // the custom event that it is about; empty: orders
	Loyalty  wire.EarnedPoints `json:"loyalty"`
	Rule     string            `json:"rule,omitempty"` // id of a validation rule
	Banner   string            `json:"banner,omitempty"`
	Off      bool              `json:"off,omitempty"`
	Start    int64             `json:"start,omitempty"`
	End      int64             `json:"end,omitempty"`
	Metadata wire.Raw          `json:"metadata,omitempty"`
	// Ends says when the points end; nil: as the program says.
	Ends *wire.PointsExpiration `json:"ends,omitempty"`
	// Schedule says at which times orders earn.
	Schedule json.RawMessage `json:"schedule,omitempty"`
	// Wait is for how many days the points are pending.
	Wait int64 `json:"wait,omitempty"`
}

// LedgerLookMax bounds the entries of a card that are looked at for points taken off by hand.
const LedgerLookMax = 1000

// EarningCopy is an earning rule as an export of its program has it.
type EarningCopy struct {
	Earns wire.EarningRuleCreate `json:"earns"`
	// Rule is the validation rule that it follows, whole, since its id leads nowhere on other servers.
	Rule *wire.ValidationRuleCreate `json:"rule,omitempty"`
}

func CopyRule(r *catalog.ValidationRule) *wire.ValidationRuleCreate {
	d := ReadDefinition(r)
	return &wire.ValidationRuleCreate{Name: r.Name, Rules: d.Rules, Error: d.Error, ContextType: d.ContextType}
}

// RewardContent is what the catalog keeps of a reward, and of an assignment the points alone.
type RewardContent struct {
	Name       string                `json:"name,omitempty"`
	Campaign   string                `json:"campaign,omitempty"` // id
	Product    string                `json:"product,omitempty"`  // id
	SKU        string                `json:"sku,omitempty"`      // id
	Coin       *wire.RewardCoin      `json:"coin,omitempty"`     // what points are worth that pay
	Attributes wire.RewardAttributes `json:"attributes,omitzero"`
	Metadata   wire.Raw              `json:"metadata,omitempty"`
	Points     int64                 `json:"points,omitempty"`
}

func (e *Offers) RenderReward(v catalog.View, d *catalog.Document) *wire.Reward {
	r, ok := e.Rewards.Of(d)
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

// AssignmentKey is the name of an assignment: a reward has one price in a program.
func AssignmentKey(reward, program string) string { return reward + "/" + program }

// IsForGood reports a refusal that stays one.
func IsForGood(err error) bool {
	var e *wire.Error
	return errors.As(err, &e) && e.Outcome == wire.NotDone && e.Code < 500 && e.Code != 429 && e.Key != wire.KeyVoucherDisabled
}

func (e *Offers) RenderEarningRule(v catalog.View, d *catalog.Document) *wire.EarningRule {
	r, ok := e.Earnings.Of(d)
	if !ok {
		r = &EarningContent{Off: true}
	}
	out := &wire.EarningRule{ID: d.ID, AutomationID: d.ID, ValidationRuleID: wire.Nullable(r.Rule), Loyalty: r.Loyalty, Event: cmp.Or(r.Event, wire.EventOrderPaid),
		Source: wire.EarningSource{Banner: r.Banner, ObjectType: wire.ObjectCampaign}, Active: !r.Off, StartDate: wire.Time(r.Start), ExpirationDate: wire.Time(r.End),
		ExpirationRules: r.Ends, Schedule: ScheduleShown(r.Schedule), Metadata: MetadataOr(r.Metadata), CreatedAt: wire.Time(d.Created), UpdatedAt: ChangedAt(d), Object: "earning_rule"}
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
