package catalog

// Frozen is the former name of Snapshot.
//
// Deprecated: Use Snapshot.
type Frozen = Snapshot

// Freeze is the former name of Snapshot.
//
// Deprecated: Use Snapshot.
func (c *Catalog) Freeze() (*Frozen, error) { return c.Snapshot() }
