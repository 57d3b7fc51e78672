package catalog

import "encoding/json"

// OneLogVersion is the active version of a directory whose logs were joined: older programs would not look where the
// former logs have put keys and names.
const OneLogVersion = 3

// WithOneLog returns the state for a directory whose logs become one. revise is asked for every document, and returns
// another body for one that names records of those logs, else nil. The catalog stays as it is.
func (v View) WithOneLog(revise func(*Document) (json.RawMessage, error)) (_ *Snapshot, err error) {
	next, cluster := *v.r, *v.r.cluster
	cluster.Shards, cluster.FormerShards = 1, cluster.Shards
	next.cluster = &cluster
	v.r.documents.up(nil, func(_ []byte, d *Document) bool {
		revised := *d
		if revised.Body, err = revise(d); revised.Body != nil {
			next.putDocument(d, &revised)
		}
		return err == nil
	})
	return &Snapshot{&next}, err
}
