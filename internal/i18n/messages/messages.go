package messages

const (
	// CodeExists is the reason for rejecting an imported code that the project already has.
	CodeExists = "The code already exists"
	// IncreaseMemory is the remedy for a full memory budget.
	IncreaseMemory = "Increase --memory-budget and restart, or in a cluster run scrip cluster memory-budget"
	// CustomerUsageLost warns that an import resets a per-customer limit.
	CustomerUsageLost = "the file has no per-customer usage, so customers who redeemed the code can use it again"
)
