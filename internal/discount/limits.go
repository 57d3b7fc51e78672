package discount

import "github.com/scrip-engine/scrip/internal/coupon"

const (
	// refBytesMax limits each ID and name in a discount, which is stored per campaign and possibly
	// per code.
	refBytesMax = coupon.SourceIDBytesMax

	// DiscountBytesMax limits the encoding that the shard stores with a code. The largest discount
	// without lists takes 1,850 bytes; a list fits about fifty Scrip IDs.
	DiscountBytesMax = 2 << 10

	// unitsMax limits the free products per discount. Each may add a line, so coupon.RedeemablesMax
	// codes add at most 300, and a record allows 500 extra.
	unitsMax = 10

	// targetsShown limits the products listed in a decline message.
	targetsShown = 5
)

const (
	// RuleConditionsMax and RuleValuesMax limit a validation rule's conditions, including nested
	// ones, and their values. Each may scan every line: 20 metadata conditions on 500 lines take
	// about 10 ms (BenchmarkRules).
	RuleConditionsMax = 20
	RuleValuesMax     = 200

	// RuleLimitsMax limits a validation rule's usage and budget conditions. Each needs one of a
	// redemption's 16 counters per code.
	RuleLimitsMax = 4

	// logicBytesMax fits each key several times. logicDepthMax exceeds any readable nesting.
	logicBytesMax = 1 << 10
	logicDepthMax = 16

	// ruleMessageBytesMax is a few sentences for a customer.
	ruleMessageBytesMax = 1 << 10
	ruleLanguagesMax    = 32
	languageTagBytesMax = 35
)
