package redemption

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// shortfall returns the additional order amount that a declined code needs, or 0 if anything else
// prevents it.
func (ev *Evaluation) shortfall(p *Part) (more int64) {
	failedOrderRule := p.check.Outcome == coupon.OrderRules && p.violation.outcome == coupon.OrderRules
	unavailable := p.closed || p.missingIdentifier != "" || p.wrongStore

	if !failedOrderRule || unavailable {
		return 0
	}

	facts := p.facts
	facts.Evaluated = coupon.OK

	if check, _ := shard.ExaminePart(&p.Look.View, &facts, &p.use, p.adjustedCounters, nil); check.Refuses {
		return 0
	}

	for i := range p.Rules {
		if p.Rules[i].Rules == nil {
			return 0
		}

		q := ev.RuleRequest(p, &p.Rules[i])

		unmet, ok := p.Rules[i].Rules.Lacking(&q)
		if !ok {
			return 0
		}
		more = max(more, unmet)
	}

	return more
}
