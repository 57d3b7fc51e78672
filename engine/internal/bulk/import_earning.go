package bulk

import (
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

func (e *Bulk) copyEarningRules(v catalog.View, program uint32) (all []offers.EarningCopy, err error) {
	for _, d := range v.DocumentsOfCampaign(program) {
		if d.Kind != catalog.DocumentEarningRule {
			continue
		}
		shown := e.offers.RenderEarningRule(v, d)
		rule := string(shown.ValidationRuleID)
		shown.ValidationRuleID = ""
		text, err := json.Marshal(shown)
		if err != nil {
			return nil, err
		}
		one := offers.EarningCopy{}
		if err := wire.Decode(text, &one.Earns); err != nil {
			return nil, err
		}
		if r, ok := v.ValidationRuleByID(d.Project, rule); ok {
			one.Rule = offers.CopyRule(r)
		}
		all = append(all, one)
	}
	return all, nil
}

// makeEarningRules adds the file's earning rules to newly created programs. It is idempotent, even
// across crashes.
func (e *Bulk) makeEarningRules(ctx context.Context, c *core.Call, i *fileImport, job uint32) error {
	for _, made := range e.madeBy(job) {
		for _, f := range i.Campaigns {
			if f.Name != made.Name || f.Text == "" {
				continue
			}
			said := new(campaignCopy)
			if err := wire.Decode([]byte(f.Text), said); err != nil {
				return core.AsWire(c, err)
			}
			if err := e.makeEarningRulesOf(ctx, c, made.ID, said.Earning); err != nil {
				return err
			}
		}
	}
	return nil
}

func (e *Bulk) makeEarningRulesOf(ctx context.Context, c *core.Call, program string, rules []offers.EarningCopy) error {
	if len(rules) == 0 {
		return nil
	}
	asked := make([]wire.EarningRuleCreate, len(rules))
	for i := range rules {
		asked[i] = rules[i].Earns
		if rules[i].Rule == nil {
			continue
		}
		id, err := e.sameRule(ctx, c, rules[i].Rule)
		if err != nil {
			return err
		}
		asked[i].ValidationRuleID = id
	}
	own := *c
	own.Key = "earning rules of " + program
	_, err := e.Earns(ctx, own, program, asked)
	return err
}
