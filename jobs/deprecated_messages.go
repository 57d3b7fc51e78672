package jobs

// ThereAlready is the v1.2.0 message for an imported code that already exists.
//
// Deprecated: Messages can be reworded. Compare Reject.Reason with wire.KeyDuplicateFound.
const ThereAlready = "The code is there already"

// MoreMemory is the v1.2.0 remedy for a full memory budget.
//
// Deprecated: Messages can be reworded. Compare the error key with wire.KeyCapacity.
const MoreMemory = "A larger memory budget helps: --memory-budget and a restart, or in a cluster scrip cluster memory-budget"
