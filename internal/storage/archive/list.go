package archive

import "slices"

// Info describes a segment. Equal names and digests imply equal records, but not equal files (H3).
type Info struct {
	Name       string // of its file
	LastStamp  int64  // of its newest record
	Digest     uint64 // of the journal up to its end
	Bytes      int64  // of its file
	Compressed bool   // see Config.Compress

	First, Last  uint64 // its records
	DigestBefore uint64 // of the journal before them
	IndexAt      int64  // the offset in its file at which the records end

	// Remote means that only its index is in the directory. Object then names a copy of its file, if one
	// is known.
	Remote bool
	Object string
}

// RecordBytes returns the part of the segment's file that a remote segment does not keep.
func (i *Info) RecordBytes() int64 { return i.IndexAt - headerBytes }

// Segments lists the segments that are durable, in order.
func (s *Store) Segments() []Info {
	all := *s.segments.Load()
	out := make([]Info, len(all))
	for i, g := range all {
		out[i] = g.info()
	}
	return out
}

// SegmentWith describes the segment that has a record, or returns false if there is none.
func (s *Store) SegmentWith(seq uint64) (Info, bool) {
	g := segmentWith(*s.segments.Load(), seq)
	if g == nil {
		return Info{}, false
	}

	return g.info(), true
}

// LastRemote returns the last record of the newest remote segment, or 0.
func (s *Store) LastRemote() uint64 {
	for _, g := range slices.Backward(*s.segments.Load()) {
		if !g.isLocal() {
			return g.last
		}
	}

	return 0
}

// RemoteReads counts the reads of records in remote segments, including those that a cache has served.
func (s *Store) RemoteReads() uint64 { return s.remoteReads.Load() }

func (s *Store) countRead(g *segment) {
	if !g.isLocal() {
		s.remoteReads.Add(1)
	}
}

func (g *segment) info() Info {
	return Info{
		Name: g.name, LastStamp: g.lastStamp, Digest: g.chain, Bytes: g.size, Compressed: g.format == compressed,
		First: g.first, Last: g.last, DigestBefore: g.chainBefore, IndexAt: int64(g.dataEnd),
		Remote: !g.isLocal(), Object: g.object,
	}
}

func (g *segment) remoteBytes() int64 {
	if g.isLocal() {
		return 0
	}

	return int64(g.dataEnd) - headerBytes
}
