package wire

// Node is a server that answers the API, as those see it who run it. Ours.
type Node struct {
	Name string `json:"name"`
	// State is where it stands in its cluster: member, no_vote, joining, draining, drained or leaving.
	State string `json:"state"`
	// Reached says whether it answers the others. What it says of itself stands below.
	Reached bool `json:"reached"`
	// Ready says whether it takes requests, and Reasons why not.
	Ready         bool     `json:"ready"`
	Reasons       []string `json:"reasons"`
	Version       string   `json:"version,omitempty"`
	DiskFreeBytes int64    `json:"disk_free_bytes,omitempty"`
	// DiskLow: its disk is almost full.
	DiskLow bool `json:"disk_low,omitempty"`
	// Refuses is why it refuses changes for want of room, redemptions among them; absent while it does not.
	Refuses string `json:"refuses,omitempty"`
	// CertificateEnds is when other nodes no longer let it in.
	CertificateEnds Time `json:"certificate_ends,omitzero"`
	// Leads reports a node that decides for others.
	Leads bool `json:"leads"`
	// Needed is why it must not be stopped now; absent when it may.
	Needed string `json:"needed,omitempty"`
	Object string `json:"object"` // node
	// BackupFails: it keeps the backup, and its last attempt or the last check has failed.
	BackupFails bool `json:"backup_fails,omitempty"`
}
