package views

// selection filters list positions by mark.
type selection uint8

const (
	selectAll selection = iota
	selectUnmarked
	selectMarked
)

// stream is the selected part of a list, accessed by rank from the oldest entry.
type stream struct {
	shard  int
	list   *list // nil for a stream of the one entry in lone
	sel    selection
	codes  bool // entries are codes; their tie is the position, from 1
	lo, hi int64
	lone   item
}

func newStream(shard int, l *list, sel selection, codes bool) *stream {
	s := &stream{shard: shard, list: l, sel: sel, codes: codes, hi: l.head.n}
	switch sel {
	case selectMarked:
		s.hi = l.head.marked
	case selectUnmarked:
		s.hi = l.head.n - l.head.marked
	}
	return s
}

func loneStream(it item) *stream { return &stream{shard: it.shard, hi: 1, lone: it} }

func (s *stream) length() int64 { return s.hi - s.lo }

func (s *stream) at(k int64) (it item, err error) {
	if s.list == nil {
		return s.lone, nil
	}
	pos := s.lo + k
	if s.sel != selectAll {
		if pos, err = s.list.selectBit(pos, s.sel == selectMarked); err != nil {
			return item{}, err
		}
	}
	var r run
	if err := s.list.at(pos, &r); err != nil {
		return item{}, err
	}
	it = item{stamp: r.stamp, shard: s.shard, tie: r.seq, seq: r.seq, first: r.first + uint64(pos-r.start)}
	if s.codes {
		it.tie = uint64(pos) + 1
	}
	return it, nil
}

// from drops entries before the instant.
func (s *stream) from(stamp int64) error { return s.cut(item{stamp: stamp}, true, false) }

// until drops entries at the instant and later.
func (s *stream) until(stamp int64) error { return s.cut(item{stamp: stamp}, true, true) }

// after drops entries up to and including bound, in read order.
func (s *stream) after(bound item, descending bool) error {
	return s.cut(bound, descending, descending)
}

// cut splits the stream at the rank from rankOf and drops the front, or the rest if tail is set.
func (s *stream) cut(bound item, inclusive, tail bool) error {
	k, err := s.rankOf(&bound, inclusive)
	if err != nil {
		return err
	}
	if tail {
		s.hi = max(s.lo, min(s.hi, k))
	} else {
		s.lo = min(s.hi, max(s.lo, k))
	}
	return nil
}

// rankOf returns the list-wide rank of the first entry after bound, or at it if inclusive.
func (s *stream) rankOf(bound *item, inclusive bool) (int64, error) {
	if s.list == nil {
		c := s.lone.compare(bound)
		if c > 0 || c == 0 && inclusive {
			return 0, nil
		}
		return 1, nil
	}
	if s.list.head.n == 0 {
		return 0, nil
	}
	pos, err := s.positionOf(bound, inclusive)
	if err != nil || s.sel == selectAll {
		return pos, err
	}
	ones, err := s.list.rank(pos)
	if s.sel == selectMarked {
		return ones, err
	}
	return pos - ones, err
}

func (s *stream) positionOf(bound *item, inclusive bool) (int64, error) {
	if s.shard == bound.shard && s.codes && bound.tie > 0 {
		return s.codeAt(bound, inclusive)
	}
	return s.list.first(func(r *run) bool {
		it := item{stamp: r.stamp, shard: s.shard, tie: r.seq}
		if s.codes {
			it.tie = uint64(r.start) + 1
		}
		c := it.compare(bound)
		return c > 0 || c == 0 && inclusive
	})
}

// codeAt converts a code's tiebreaker to its position, which may be inside a run.
func (s *stream) codeAt(bound *item, inclusive bool) (int64, error) {
	pos := int64(bound.tie)
	if inclusive {
		pos--
	}
	return max(0, min(pos, s.list.head.n)), nil
}
