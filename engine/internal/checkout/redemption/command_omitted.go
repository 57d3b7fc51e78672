package redemption

import (
	"cmp"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// Codes omitted by PARTIAL or the stacking rules are stored in the record, so that a retry returns
// the same response (P3).

// omittedCode is the stored form of a code that was not applied.
type omittedCode struct {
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

// appendOmitted appends the omitted codes to details in request order.
func (co *checkout) appendOmitted(details []byte) []byte {
	var list []omittedCode
	for i := range co.named() {
		p := &co.result.Verdicts[i]
		switch {
		case p.Skip != "":
			list = append(list, omittedCode{ID: p.Requested.ID, Object: nonVoucherObject(p), Key: p.Skip})
		case p.Check.Refuses:
			e := co.Describer().Decline(p, &p.Check)
			list = append(list, omittedCode{p.Requested.ID, nonVoucherObject(p), e.Key, e.Details, e.Field, e.LimitScope, e.LimitPeriod, e.LimitMeasure, e.ValidationRuleID, e.RuleKey})
		}
	}
	if list == nil {
		return details
	}
	text, err := json.Marshal(list)
	if err != nil {
		panic("encode string list: " + err.Error())
	}
	return journal.AppendLong(details, journal.TagLeftOut, text)
}

// decodeOmitted reads what appendOmitted wrote.
func (svc *Service) decodeOmitted(c *core.Call, rec *journal.Record) (inapplicable, untried []wire.RedeemableResult, err error) {
	text := journal.DetailOf(rec.Details, journal.TagLeftOut)
	if text == nil {
		return nil, nil, nil
	}
	var list []omittedCode
	if err := json.Unmarshal(text, &list); err != nil {
		return nil, nil, core.AsWire(c, err)
	}
	var all []wire.RedeemableResult
	for i := range list {
		l := &list[i]
		object := cmp.Or(l.Object, wire.ObjectVoucher)
		if _, refused := wire.Lookup(l.Key); !refused || l.Key == wire.SkipNoEffect {
			all = append(all, svc.Declines.Skipped(c, l.ID, l.Key, object))
			continue
		}
		decline := core.Fail(c, l.Key, l.Details)
		decline.ResourceID, decline.ResourceType, decline.Field = l.ID, object, l.Field
		decline.LimitScope, decline.LimitPeriod, decline.LimitMeasure = l.Scope, l.Period, l.Measure
		decline.ValidationRuleID, decline.RuleKey = l.Rule, l.RuleKey
		decline.ShopperMessage = svc.Declines.ShopperMessage(c, decline)
		all = append(all, wire.RefusedWith(l.ID, decline).Of(object))
	}
	inapplicable, untried = wire.LeftOut(all)
	return inapplicable, untried, nil
}
