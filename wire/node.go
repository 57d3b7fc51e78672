package wire

// Node is the operational status of a server. Scrip extension.
type Node struct {
	Name string `json:"name"`
	// State is member, no_vote, joining, draining, drained or leaving.
	State string `json:"state"`
	// Reached reports whether peers can reach the node. The fields below are self-reported.
	Reached bool `json:"reached"`
	// Ready reports whether the node accepts requests. Reasons explains why not.
	Ready         bool     `json:"ready"`
	Reasons       []string `json:"reasons"`
	Version       string   `json:"version,omitempty"`
	DiskFreeBytes int64    `json:"disk_free_bytes,omitempty"`
	// DiskLow reports that the disk is almost full.
	DiskLow bool `json:"disk_low,omitempty"`
	// Refuses is set to the reason while the node rejects writes, including redemptions, for lack
	// of capacity.
	Refuses string `json:"refuses,omitempty"`
	// CertificateEnds is when the node's cluster certificate expires.
	CertificateEnds Time `json:"certificate_ends,omitzero"`
	// Leads reports whether the node is a leader.
	Leads bool `json:"leads"`
	// Needed explains why the node cannot be stopped safely, if so.
	Needed string `json:"needed,omitempty"`
	Object string `json:"object"` // node
	// BackupFails reports that the node runs backups and the last attempt or check failed.
	BackupFails bool `json:"backup_fails,omitempty"`
}
