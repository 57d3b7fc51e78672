package history

// Info describes a segment. Equal names and digests imply equal records, but not equal files (H3).
type Info struct {
	Name       string // of its file
	LastStamp  int64  // of its newest record
	Digest     uint64 // of the journal up to its end
	Bytes      int64  // of its file
	Compressed bool   // see Config.Compress
}

// Segments lists the segments that are durable, in order.
func (s *Store) Segments() []Info {
	all := *s.segments.Load()
	out := make([]Info, len(all))
	for i, g := range all {
		out[i] = Info{Name: g.name, LastStamp: g.lastStamp, Digest: g.chain, Bytes: g.size, Compressed: g.format == compressed}
	}
	return out
}
