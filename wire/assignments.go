package wire

// Assignments lists the RuleAssignments of a campaign, voucher or tier. Strict clients require it
// even when empty.
type Assignments struct {
	Object  string `json:"object"`   // list
	DataRef string `json:"data_ref"` // data
	Data    []Raw  `json:"data"`
	Total   int64  `json:"total"`
}

// NoAssignments returns the empty list.
func NoAssignments() *Assignments {
	return &Assignments{Object: "list", DataRef: "data", Data: []Raw{}}
}
