package views

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/journal"
)

const (
	minuteMillis = 60_000
	// rollupBucketsMax fits a week of minutes or a year of hours.
	rollupBucketsMax = 10_080
)

// ErrTooManyBuckets means that a query exceeds rollupBucketsMax. Use a shorter range or longer
// steps.
var ErrTooManyBuckets = errors.New("views: too many steps in one query")

// RollupQuery selects sums over equal time steps.
type RollupQuery struct {
	Project  uint32
	Campaign uint32 // 0: the whole project
	// From and Until are unix milliseconds, [From, Until), widened to minutes.
	From, Until int64
	Minutes     int // step length; at least 1
}

// Bucket holds the sums for one time step.
type Bucket struct {
	Start       int64 // unix milliseconds
	Redemptions int64
	RolledBack  int64 // redemptions of any age fully rolled back in this step
	Order       int64 // minor units, of the redemptions
	Discount    int64
	Gift        int64
	// Amounts rolled back in this step, for redemptions of any age; see Counts.
	OrderBack    int64
	DiscountBack int64
	GiftBack     int64
	Issued       int64 // codes
	HandedOut    int64 // codes that were published
}

func (m *Bucket) list() [10]*int64 {
	return [...]*int64{&m.Redemptions, &m.RolledBack, &m.Order, &m.Discount, &m.Gift,
		&m.OrderBack, &m.DiscountBack, &m.GiftBack, &m.Issued, &m.HandedOut}
}

func (m *Bucket) appendTo(dst []byte) []byte {
	if *m == (Bucket{}) {
		return dst
	}
	for _, v := range m.list() {
		dst = binary.AppendVarint(dst, *v)
	}
	return dst
}

func (m *Bucket) decode(b []byte) error {
	in := binread.New(b)
	for _, v := range m.list() {
		*v = in.Varint()
	}
	return finishDecode(&in)
}

func (m *Bucket) add(o *Bucket) {
	from := o.list()
	for k, p := range m.list() {
		*p += *from[k]
	}
}

func (m *Bucket) addRedemption(rec *journal.Record) {
	m.Redemptions++
	m.Order += rec.SummedOrder()
	m.Discount += rec.Summed(rec.Applied)
	m.Gift += rec.Money()
}

// addRollback counts a rollback as Counts does. An order update's difference is booked at the time
// of the update.
func (m *Bucket) addRollback(back, redemption *journal.Record, rolledBack bool) {
	var c Counts
	c.addRollback(back, redemption, rolledBack)
	c.excludeReplaced(back, redemption, rolledBack)
	m.Order += c.Order
	m.Discount += c.Discount
	m.Gift += c.Gift
	m.RolledBack += c.RolledBack
	m.OrderBack += c.OrderBack
	m.DiscountBack += c.DiscountBack
	m.GiftBack += c.GiftBack
}

func minuteOf(stamp int64) uint32 { return uint32(stamp / minuteMillis) }

// Rollup returns the non-empty buckets in time order. asOf is as in ListPage.
func (v *Views) Rollup(q RollupQuery) (buckets []Bucket, asOf int64, err error) {
	if q.Minutes < 1 || q.From < 0 || q.Until <= q.From {
		return nil, 0, fmt.Errorf("%w: rollup from %d until %d by %d minutes", ErrQuery, q.From, q.Until, q.Minutes)
	}
	step := int64(q.Minutes) * minuteMillis
	first := q.From - q.From%minuteMillis
	steps := (q.Until - first + step - 1) / step
	if steps > rollupBucketsMax {
		return nil, 0, ErrTooManyBuckets
	}
	sums := make([]Bucket, steps)
	s := projectScope(q.Project)
	if q.Campaign != 0 {
		s = campaignScope(q.Project, q.Campaign)
	}
	err = v.readReports(func(sn *snapshot) error {
		for i := range v.followers {
			if err := sn.minutes(i, s, first, q.Until, func(stamp int64, m *Bucket) {
				sums[(stamp-first)/step].add(m)
			}); err != nil {
				return err
			}
		}
		asOf = sn.asOf
		return nil
	})
	for i := range sums {
		if sums[i] != (Bucket{}) {
			sums[i].Start = first + int64(i)*step
			buckets = append(buckets, sums[i])
		}
	}
	return buckets, asOf, err
}

// minutes visits the minutes that begin in [first, until).
func (sn *snapshot) minutes(shard int, s scope, first, until int64, visit func(stamp int64, m *Bucket)) error {
	last := minuteOf(until-1) + 1
	it, err := sn.iter(appendMinute(nil, shard, s, minuteOf(first)), appendMinute(nil, shard, s, last))
	if err != nil {
		return err
	}
	for ok := it.First(); ok; ok = it.Next() {
		var m Bucket
		if err := m.decode(it.Value()); err != nil {
			return err
		}
		key := it.Key()
		visit(int64(binary.BigEndian.Uint32(key[len(key)-4:]))*minuteMillis, &m)
	}
	return it.Error()
}

// Spans sums over the intervals between consecutive edges, which are minute-aligned Unix
// milliseconds. Campaign 0 is the whole project.
func (v *Views) Spans(project, campaign uint32, edges []int64) (spans []Bucket, asOf int64, err error) {
	if len(edges) < 2 || !slices.IsSorted(edges) || edges[0] < 0 {
		return nil, 0, fmt.Errorf("%w: spans between %d edges", ErrQuery, len(edges))
	}
	spans = make([]Bucket, len(edges)-1)
	for i := range spans {
		spans[i].Start = edges[i]
	}
	s := projectScope(project)
	if campaign != 0 {
		s = campaignScope(project, campaign)
	}
	err = v.readReports(func(sn *snapshot) error {
		for i := range v.followers {
			at := 0
			if err := sn.minutes(i, s, edges[0], edges[len(edges)-1], func(stamp int64, m *Bucket) {
				for stamp >= edges[at+1] {
					at++
				}
				spans[at].add(m)
			}); err != nil {
				return err
			}
		}
		asOf = sn.asOf
		return nil
	})
	return spans, asOf, err
}
