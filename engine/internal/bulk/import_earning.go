package bulk

import (
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func (b *Bulk) copyEarningRules(v catalog.View, program uint32) (all []domain.EarningCopy, err error) {
	for _, d := range v.DocumentsOfCampaign(program) {
		if d.Kind != catalog.DocumentEarningRule {
			continue
		}
		rendered := b.domain.RenderEarningRule(v, d)
		rule := string(rendered.ValidationRuleID)
		rendered.ValidationRuleID = ""
		text, err := json.Marshal(rendered)
		if err != nil {
			return nil, err
		}
		item := domain.EarningCopy{}
		if err := wire.Decode(text, &item.Earns); err != nil {
			return nil, err
		}
		if r, ok := v.ValidationRuleByID(d.Project, rule); ok {
			item.Rule = domain.CopyRule(r)
		}
		all = append(all, item)
	}
	return all, nil
}

// makeEarningRules adds the file's earning rules to newly created programs. It is idempotent, even
// across crashes.
func (b *Bulk) makeEarningRules(ctx context.Context, c *core.Call, i *fileImport, job uint32) error {
	for _, created := range b.createdCampaigns(job) {
		for _, f := range i.Campaigns {
			if f.Name != created.Name || f.Text == "" {
				continue
			}
			input := new(campaignCopy)
			if err := wire.Decode([]byte(f.Text), input); err != nil {
				return core.AsWire(c, err)
			}
			if err := b.makeEarningRulesOf(ctx, c, created.ID, input.Earning); err != nil {
				return err
			}
		}
	}
	return nil
}

func (b *Bulk) makeEarningRulesOf(ctx context.Context, c *core.Call, program string, rules []domain.EarningCopy) error {
	if len(rules) == 0 {
		return nil
	}
	request := make([]wire.EarningRuleCreate, len(rules))
	for i := range rules {
		request[i] = rules[i].Earns
		if rules[i].Rule == nil {
			continue
		}
		id, err := b.ensureRule(ctx, c, rules[i].Rule)
		if err != nil {
			return err
		}
		request[i].ValidationRuleID = id
	}
	own := *c
	own.Key = "earning rules of " + program
	_, err := b.loyalty.CreateEarningRules(ctx, own, program, request)
	return err
}
