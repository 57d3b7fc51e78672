package bench

// Default codes per run, enough for ten seconds on a small machine.
const (
	uniqueCodes = 1_000_000
	batchCodes  = 8_000_000
)

var scenarioTable = []scenarioEntry{
	{Rehearse, "send a crowd to your own campaign or plan, on a temporary copy of your data, and audit its limits", newRehearsal},
	{scenarioOrders, "redeem one code with a customer, line items and the full response; --orders replays a file", func(*Config) scenario { return new(orders) }},
	{scenarioShop, "whole visits: price a cart three times with automatic promotions, and check out", func(*Config) scenario {
		return new(shopScenario)
	}},
	{"redeem", "redeem unique codes, one per request", func(*Config) scenario {
		return &redeemScenario{label: "redeem", unique: true, codes: uniqueCodes}
	}},
	{"hot", "repeatedly redeem one unlimited code, or several with --codes", func(*Config) scenario {
		return &redeemScenario{label: "hot", codes: 1}
	}},
	{"batch", "redeem unique codes in batches", func(c *Config) scenario {
		return &redeemScenario{label: "batch", unique: true, codes: batchCodes, batch: c.BatchSize}
	}},
	{"checkout", "validate and redeem unique codes, and roll back one in fifty", func(*Config) scenario { return new(checkout) }},
	{"flash-sale", "customers compete for one limited code, or for --codes single-use codes; the number of winners must be exact", func(c *Config) scenario {
		return newFlashSale(c)
	}},
	{"guessing", "valid redemptions alone, then with ten times as many guesses, at 70% of peak load", func(*Config) scenario { return new(guessing) }},
	{"overload", "find the peak load, then send three times as much, with half load before and after", newOverload},
	{"gift-cards", "spend from a few heavily contended gift cards", func(c *Config) scenario { return &giftCards{balance: c.Balance} }},
	{"mixed", "a weighted mix of redeem, validate, rollback and list", newMixed},
	{"lists", "the first page and page 10,000 of a list of codes, on one connection", func(*Config) scenario { return new(lists) }},
	{"qualify", "query a customer's eligible offers with 200 active campaigns", func(*Config) scenario { return new(qualify) }},
	{"import", "import a CSV of codes until the last can be redeemed", newImport},
	{"generate", "generate codes until they can be redeemed", newGenerate},
}
