package redemption

import "github.com/scrip-engine/scrip/coupon"

// meetsOriginalRules checks the order against the rules in effect at the original redemption.
func (ev *Evaluation) meetsOriginalRules(p *Part) bool {
	for i := range p.Rules {
		rules := p.ruleAsOf(ev.Service, &p.Rules[i], p.previous.since)
		if rules == nil {
			continue
		}
		q := ev.RuleRequest(p, &p.Rules[i])
		q.Now, q.OrderAlone, q.Room = p.previous.since, true, nil
		if decline, _ := rules.Check(&q); decline != coupon.OK {
			return false
		}
	}
	return true
}
