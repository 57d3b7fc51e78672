package declinelog

import (
	"cmp"
	"errors"
	"maps"
	"os"
	"slices"
)

// ErrTooManyRows means that a result exceeds 10,000 rows. Use a longer step or a shorter range.
var ErrTooManyRows = errors.New("refusals: too many rows")

// CountQuery selects counters. Empty fields other than Project match everything.
type CountQuery struct {
	Project    uint32
	Campaign   uint32
	ByCampaign bool // filter by Campaign, even if 0
	Key        string
	Operation  Operation // 0 is all
	// ByCause returns one row per key and cause. Nodes before v1.2.0 ignore it.
	ByCause bool `json:",omitempty"`
	// From and Until are unix ms, widened to whole minutes; 0 is no bound.
	From, Until int64
	// StepMinutes is the bucket size, aligned to the Unix epoch; 0 means the whole range.
	StepMinutes uint32
	// Days, if set, lists ascending local day boundaries in Unix ms to use as buckets. Nodes before
	// v1.2.0 ignore it and use StepMinutes.
	Days []int64 `json:",omitempty"`
}

// Count is one row.
type Count struct {
	Time      int64 // bucket start, Unix ms; 0 for the whole range
	Campaign  uint32
	Key       string
	Cause     string `json:",omitempty"`
	Operation Operation
	N         uint64
}

// Counts is a query result, ordered by time, campaign, key, operation and cause.
type Counts struct {
	Rows  []Count
	Total uint64
	// AsOf is the query time in Unix ms. All earlier declines are counted, subject to
	// MayMissSeconds.
	AsOf int64
	// Since is the earliest fully retained time.
	Since int64
	// MayMissSeconds is the time in the range possibly lost to crashes, one flush interval each. 0
	// means that the counts are exact (F2).
	MayMissSeconds int64
}

// Counts queries the counters, including unflushed ones (F1). It returns ErrTooManyRows or a read
// error.
func (r *Recorder) Counts(q *CountQuery) (*Counts, error) {
	for range readTriesMax {
		out, err := r.store.counts(q, r.clock.UnixMilli())
		if !errors.Is(err, os.ErrNotExist) {
			return out, err
		}
	}
	return nil, errors.New("refusals: files were removed while they were read")
}

func (s *store) counts(q *CountQuery, now int64) (*Counts, error) {
	out := &Counts{AsOf: now}
	sum := aggregator{q: q, store: s, rows: map[counterKey]uint64{}}
	files := s.begin(&sum, out)
	for _, number := range files {
		if err := sum.file(number); err != nil {
			return nil, err
		}
	}
	if sum.overflow {
		return nil, ErrTooManyRows
	}
	for _, name := range slices.SortedFunc(maps.Keys(sum.rows), s.order) {
		n := sum.rows[name]
		out.Total += n
		out.Rows = append(out.Rows, Count{Time: int64(name.minute()) * minuteMillis, Campaign: name.campaign(),
			Key: s.names.texts[name.key()], Cause: causes[name.cause()], Operation: name.operation(), N: n})
	}
	return out, nil
}

// order sorts by key text, unlike countMap.sorted.
func (s *store) order(a, b counterKey) int {
	return cmp.Or(cmp.Compare(a.minute(), b.minute()), cmp.Compare(a.campaign(), b.campaign()),
		cmp.Compare(s.names.texts[a.key()], s.names.texts[b.key()]), cmp.Compare(a.operation(), b.operation()),
		cmp.Compare(causes[a.cause()], causes[b.cause()]))
}

// begin aggregates the in-memory counters and returns the files to read. The lock makes the two
// consistent.
func (s *store) begin(sum *aggregator, out *Counts) (files []uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.drainLocked()
	since := max(int64(s.completeSince), int64(minuteOf(out.AsOf))-retentionMinutes)
	out.Since = since * minuteMillis
	sum.bound(since)
	for _, g := range s.gaps {
		if g.Until >= sum.from*minuteMillis && g.From < sum.until*minuteMillis {
			out.MayMissSeconds += g.Seconds
		}
	}
	for name, n := range s.current {
		sum.add(name, n)
	}
	for _, g := range s.finished {
		if int64(g.max) >= sum.from && int64(g.min) < sum.until {
			files = append(files, g.number)
		}
	}
	return files
}

// aggregator accumulates a query's rows.
type aggregator struct {
	q           *CountQuery
	store       *store
	from, until int64 // minutes; until is exclusive
	rows        map[counterKey]uint64
	overflow    bool
}

func (a *aggregator) bound(since int64) {
	a.from = max(int64(minuteOf(a.q.From)), since)
	a.until = 1 << 32
	if a.q.Until > 0 {
		a.until = int64(minuteOf(min(a.q.Until, 1<<60) + minuteMillis - 1))
	}
}

func (a *aggregator) add(c counterKey, n uint64) {
	q := a.q
	minute := int64(c.minute())
	if minute < a.from || minute >= a.until || c.project() != q.Project ||
		q.ByCampaign && c.campaign() != q.Campaign ||
		q.Key != "" && a.store.names.texts[c.key()] != q.Key ||
		q.Operation != 0 && c.operation() != q.Operation {
		return
	}
	step := uint32(0)
	if q.StepMinutes > 0 {
		step = c.minute() - c.minute()%q.StepMinutes
	}
	if len(q.Days) > 0 {
		day, begins := slices.BinarySearch(q.Days, minute*minuteMillis)
		if !begins {
			day = max(day, 1) - 1
		}
		step = minuteOf(q.Days[day])
	}
	name := newCounterKey(step, c.project(), c.campaign(), c.key(), c.operation())
	if q.ByCause {
		name = name.withCause(c.cause())
	}
	if _, ok := a.rows[name]; !ok && len(a.rows) == rowsMax {
		a.overflow = true
		return
	}
	a.rows[name] += n
}

func (a *aggregator) file(number uint64) error {
	b, err := a.store.read(number)
	if err != nil {
		return err
	}
	names := a.store.names
	c := decodeSegment(b, func(minute, project, campaign uint32, key []byte, op Operation, n uint64) {
		key, cause := splitKey(key)
		a.add(newCounterKey(minute, project, campaign, names.numbers[string(key)], op).withCause(cause), n)
	})
	if !c.intact {
		return errDamaged
	}
	return nil
}
