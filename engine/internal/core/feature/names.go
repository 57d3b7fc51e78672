package feature

// The features, in the order of the table, which describes them. Their values are never stored.
const (
	KeptCardExpiry Feature = iota
	ScopedTokens
	ProjectMembers
	UndoneSales
	OneCodePerOrder
	VoucherifyDefaults
	NewestPriceList
	Payouts
	SpreadMultibuys
	ConfinedRows
	QuoteTokens
	RetiredPublications
	RetiredGroupings
	BenefitsPerSet
	GrocerLines
	MinPrices
	BacktestCompetitors

	count
)
