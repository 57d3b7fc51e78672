package catalog

import "encoding/json"

// OneLogVersion is the lowest active version after joining logs. Older binaries would miss keys and names
// in the former logs' slots.
const OneLogVersion = 3

// WithOneLog returns a snapshot for a directory whose logs are being joined, without changing the
// catalog. revise returns a new body for each document that references log records, and nil for
// others.
func (v View) WithOneLog(revise func(*Document) (json.RawMessage, error)) (_ *Snapshot, err error) {
	next, cluster := *v.r, *v.r.cluster
	cluster.Shards, cluster.FormerShards = 1, cluster.Shards
	next.cluster = &cluster
	v.r.documents.Ascend(0, func(_ uint64, d *Document) bool {
		revised := *d
		if revised.Body, err = revise(d); revised.Body != nil {
			next.putDocument(d, &revised)
		}
		return err == nil
	})
	return &Snapshot{&next}, err
}
