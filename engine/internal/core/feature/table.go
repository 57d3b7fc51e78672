package feature

// table is ordered by format. After an edit, run go generate to update the changelog.
var table = [count]Row{
	KeptCardExpiry: {
		Format: 9,
		Title:  "Bringing forward the end of a campaign that has gift cards",
		Before: "The request returns 503 `unavailable`",
	},
	ScopedTokens: {
		Format: 9,
		Title:  "The `scope` of a bearer token",
		Before: "A token has all the permissions of its key, and reports the scope `api`",
	},
	UndoneSales: {
		Format: 9,
		Title:  "Taking back sold gift cards and earned points: in rollbacks, refunds for partly spent cards, and `keep_codes`",
		Before: "A rollback leaves earned points. The other requests return 503 `unavailable`",
	},
	ProjectMembers: {
		Format: 9,
		Title:  "Users who are limited to some projects",
		Before: "Limiting a user, or inviting one through the management API, returns 503 `unavailable`",
	},
	OneCodePerOrder: {
		Format: 9,
		Title:  "`one_code_per_order` of a campaign",
		Before: "A new campaign combines its codes, and setting the field returns 503 `unavailable`",
	},
	VoucherifyDefaults: {
		Format: 9,
		Title:  "Giving a project the defaults `voucherify`",
		Before: "The request returns 503 `unavailable`",
	},
	NewestPriceList: {
		Format: 9,
		Title:  "The first price list of a project that did not have `price_lists: newest`",
		Before: "The upload returns 503 `unavailable`",
	},
	Payouts: {
		Format: 9,
		Title:  "Refunds without a return, return fees and refunds as store credit",
		Before: "They return 503 `unavailable`",
	},
	ConfinedRows: {
		Format: 9,
		Title:  "Returns and changes that move a price list's row to the other lines on which no newer list overruled it",
		Before: "A row that was overruled on any line keeps its units, also later",
	},
	QuoteTokens: {
		Format: 9,
		Title:  "`quote_token`",
		Before: "A validation has none, so pay with `sold` and `quote`",
	},
	RetiredPublications: {
		Format: 9,
		Title:  "Freeing the memory of a retired code's publication",
		Before: "Each retired code that was assigned keeps 43 to 114 bytes of the budget",
	},
	RetiredGroupings: {
		Format: 9,
		Title:  "Finding a retired code without its dashes, after a restart",
		Before: "A code that is retired then is found that way only while another code has its dashes in the same places",
	},
	BenefitsPerSet: {
		Format: 9,
		Title:  "`buy.get`, `buy.amount`, and an amount that repeats with `buy.repeat`",
		Before: "Writing such a discount returns 503 `unavailable`",
	},
	GrocerLines: {
		Format: 9,
		Title:  "Order lines that are measured or negative",
		Before: "Validating, redeeming or writing such an order returns 503 `unavailable`",
	},
	MinPrices: {
		Format: 9,
		Title:  "`min_price` of a product or SKU",
		Before: "Setting it returns 503 `unavailable`",
	},
	BacktestCompetitors: {
		Format: 9,
		Title:  "`competitors` in the per-order results of a backtest",
		Before: "The column is empty, also later",
	},
	SpreadMultibuys: {
		Format: 9,
		Title:  "Refunds that spread a multibuy's discount over its set",
		Before: "A sale is refunded by the discounts of its lines, also later",
	},
}
