package offers

import (
	"cmp"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Codes omitted by PARTIAL or the stacking rules are stored in the record, so that a retry returns
// the same response (P3).

// leftOut is the stored form of a code that was not applied.
type leftOut struct {
	ID string `json:"id"`
	// Object is empty for a voucher.
	Object string `json:"object,omitempty"`
	// Key is the decline key or a wire.Skip key.
	Key     string `json:"key"`
	Details string `json:"details,omitempty"`
	Field   string `json:"field,omitempty"`
	Scope   string `json:"scope,omitempty"`
	Period  string `json:"period,omitempty"`
	Measure string `json:"measure,omitempty"`
	Rule    string `json:"rule,omitempty"` // the validation rule that failed
	RuleKey string `json:"rule_key,omitempty"`
}

// appendLeftOut appends the omitted codes to details in request order.
func (ev *Evaluation) appendLeftOut(details []byte) []byte {
	var list []leftOut
	for i := range ev.Parts {
		p := &ev.Parts[i]
		switch {
		case p.skip != "":
			list = append(list, leftOut{ID: p.asked.ID, Object: p.foreign(), Key: p.skip})
		case p.check.Refuses:
			e := ev.refusalOf(p, &p.check)
			list = append(list, leftOut{p.asked.ID, p.foreign(), e.Key, e.Details, e.Field, e.LimitScope, e.LimitPeriod, e.LimitMeasure, e.ValidationRuleID, e.RuleKey})
		}
	}
	if list == nil {
		return details
	}
	text, err := json.Marshal(list)
	if err != nil {
		panic("encode string list: " + err.Error())
	}
	return shard.AppendLong(details, shard.TagLeftOut, text)
}

// leftOutOf reads what appendLeftOut wrote.
func (e *Offers) leftOutOf(c *core.Call, rec *shard.Record) (inapplicable, untried []wire.RedeemableResult, err error) {
	text := shard.DetailOf(rec.Details, shard.TagLeftOut)
	if text == nil {
		return nil, nil, nil
	}
	var list []leftOut
	if err := json.Unmarshal(text, &list); err != nil {
		return nil, nil, core.AsWire(c, err)
	}
	var all []wire.RedeemableResult
	for i := range list {
		l := &list[i]
		object := cmp.Or(l.Object, wire.ObjectVoucher)
		if _, refused := wire.Lookup(l.Key); !refused || l.Key == wire.SkipNoEffect {
			all = append(all, e.Skipped(c, l.ID, l.Key, object))
			continue
		}
		refusal := core.Fail(c, l.Key, l.Details)
		refusal.ResourceID, refusal.ResourceType, refusal.Field = l.ID, object, l.Field
		refusal.LimitScope, refusal.LimitPeriod, refusal.LimitMeasure = l.Scope, l.Period, l.Measure
		refusal.ValidationRuleID, refusal.RuleKey = l.Rule, l.RuleKey
		refusal.ShopperMessage = e.shopperSentence(c, refusal)
		all = append(all, wire.RefusedWith(l.ID, refusal).Of(object))
	}
	inapplicable, untried = wire.LeftOut(all)
	return inapplicable, untried, nil
}
