package catalog

// summary is the optional detail of a journal record. It must never hold a secret or its hash.
type summary struct {
	Name    string   `json:"name,omitempty"`
	Role    string   `json:"role,omitempty"`
	Changed []string `json:"changed,omitempty"`
	Status  string   `json:"status,omitempty"`
	Created int64    `json:"created,omitempty"`
	Failed  int64    `json:"failed,omitempty"`
	Of      string   `json:"of,omitempty"` // see Note.Of
}

// record appends to the journal, evicting the oldest record above JournalMax.
func (x *txn) record(kind string, project uint32, object string, s summary) {
	if x.lastRecord != 0 && x.next.lastSeq >= x.lastRecord {
		return
	}

	x.next.lastSeq++
	r := &Record{
		Seq: x.next.lastSeq, Index: x.next.index, Generation: x.next.cluster.Generation, Stamp: x.next.now, Kind: kind,
		Actor: x.header.Actor, Project: project, Object: object, Summary: mustMarshal(s),
	}
	x.next.journal = x.next.journal.Put(r.Seq, r)
	if x.next.journal.Len() > JournalMax {
		oldest, _ := x.next.journal.First()
		x.next.journal = x.next.journal.Delete(oldest.Seq)
		x.protect(oldest)
	}
}

// mustMarshal is for values made of strings and integers that were checked.
func mustMarshal(v any) []byte {
	out, err := marshal(v)
	if err != nil {
		panic("C4: a checked value cannot be written: " + err.Error())
	}
	return out
}
