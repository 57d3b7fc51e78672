package archive

import (
	"math/bits"
	"slices"
	"sync/atomic"
)

// A summary is one Bloom filter over the traces of consecutive segments, so that a lookup of a new
// trace skips them all with one cache miss. Summaries exist only in memory, and only for the
// segments of the last Config.SummaryMillis. Each is four times the size of its predecessor.
type summary struct {
	from, to int // segment indexes, to exclusive
	traces   uint64
	words    []atomic.Uint64 // the writer adds to the newest summary while readers test it
}

const (
	// With four bits set in one word per trace, a full summary has about 2% false positives.
	tracesPerWord   = 6
	summaryWordsMin = 1 << 16
	summaryWordsMax = 1 << 22
	summaryGrowth   = 4
)

func (m *summary) probe(trace uint64) (word *atomic.Uint64, mask uint64) {
	h := trace * 0x9e3779b97f4a7c15
	i, _ := bits.Mul64(h, uint64(len(m.words)))
	return &m.words[i], 1<<(h>>8&63) | 1<<(h>>14&63) | 1<<(h>>20&63) | 1<<(h>>26&63)
}

func (m *summary) mayContain(trace uint64) bool {
	word, mask := m.probe(trace)
	return word.Load()&mask == mask
}

// extend adds the segment with index m.to. After an error the summary does not cover it.
func (m *summary) extend(traces *table) error {
	err := traces.visitAll(func(e entry) {
		word, mask := m.probe(e.key)
		word.Or(mask)
	})
	if err != nil {
		return err
	}

	m.to++
	m.traces += traces.entries
	return nil
}

// summarize drops expired summaries and covers the segments that are new.
func (s *Store) summarize(all []*segment) {
	if s.cfg.SummaryMillis == 0 || len(all) == 0 {
		return
	}
	next := firstAfter(all, all[len(all)-1].lastStamp-s.cfg.SummaryMillis)
	list := slices.DeleteFunc(slices.Clone(*s.summaries.Load()), func(m summary) bool { return m.to <= next })
	if len(list) > 0 {
		next = list[len(list)-1].to
	}
	for ; next < len(all); next++ {
		traces := &all[next].index[byTrace]
		list = withCapacity(list, next, traces.entries)
		if list[len(list)-1].extend(traces) != nil {
			break // lookups read uncovered segments directly, and report the error (H4, H5)
		}
	}
	s.summaries.Store(&list)
}

// withCapacity appends an empty summary unless the last one has room for the traces of segment next.
func withCapacity(list []summary, next int, traces uint64) []summary {
	words := summaryWordsMin
	if n := len(list); n > 0 {
		last := &list[n-1]
		if last.traces+traces <= uint64(len(last.words))*tracesPerWord {
			return list
		}
		words = min(len(last.words)*summaryGrowth, summaryWordsMax)
	}
	words = max(words, int(traces/tracesPerWord)+1)
	return append(list, summary{from: next, to: next, words: make([]atomic.Uint64, words)})
}

// candidate returns the highest segment index up to i that no summary rules out, or -1.
func candidate(list []summary, i int, trace uint64) int {
	for k := len(list) - 1; k >= 0; k-- {
		if m := &list[k]; m.from <= i && i < m.to && !m.mayContain(trace) {
			i = m.from - 1
		}
	}
	return i
}
