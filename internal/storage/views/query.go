package views

import (
	"errors"

	"github.com/scrip-engine/scrip/internal/coupon"
)

const (
	// pageMax bounds a page; pageDefault is what a zero Limit means.
	pageMax     = 1000
	pageDefault = coupon.ListLimitDefault
	// scanMax bounds a filtered page's scan to about 10 ms.
	scanMax = 10_000
)

// ListKind selects the records in a list.
type ListKind uint8

// Kinds of lists.
const (
	Redemptions             ListKind = iota
	Rollbacks                        // including partial ones
	RedemptionsAndRollbacks          // as entries of one list
	Transactions                     // gift card ledger entries
	Timeline                         // every record of a code, or with Customer of a customer
	Customers                        // excluding erased ones, in creation order
	Publications
	Orders // the first redemption or sale record of each order
	// Referred lists the events of referred customers. Referrals adds the redemptions and rollbacks
	// of referral codes.
	Referred
	Referrals
)

// Status filters redemptions.
type Status uint8

// Redemption statuses. RolledBack means fully rolled back.
const (
	AnyStatus Status = iota
	Succeeded
	RolledBack
)

// ListQuery selects the journal records that match all non-zero filters.
type ListQuery struct {
	Kind    ListKind
	Project uint32 // required

	Campaign uint32
	Code     *Place
	Customer coupon.ID
	Order    string // source id of the order
	Name     string // source id of the publication
	// Former is the pre-restore ID of a reconciled record. It excludes other filters.
	Former coupon.ID
	Status Status // of redemptions; other kinds have none
	// OrderStatus filters orders by status, such as PAID.
	OrderStatus string

	// From and Until bound the record's instant, unix milliseconds: [From, Until).
	// A zero Until is no bound.
	From, Until int64

	Descending bool // newest first
	// The page starts Offset entries past After, or past the beginning if After is zero.
	After  Position
	Offset int64
	Limit  int // at most pageMax; 0: ListLimitDefault
	// WholeInstants extends the page to the end of its last millisecond, by at most
	// ListSameInstantMax entries, for paging by timestamp.
	WholeInstants bool
}

// Ref names a journal record.
type Ref struct {
	Shard int
	Seq   uint64
}

// PageInfo holds pagination metadata.
type PageInfo struct {
	// Total counts the matches on all pages.
	Total int64
	// TotalIsEstimate is set if an exact count would exceed the scan limit.
	TotalIsEstimate bool
	// More reports that the list continues at Next. A filtered page may be short or empty even so.
	More bool
	Next Position
	// AsOf is the replicated time up to which the result is complete, in Unix milliseconds.
	AsOf int64
}

// ListPage is a page of record references.
type ListPage struct {
	PageInfo
	Refs []Ref
	// At has the position of each of Refs.
	At []Position
}

// ErrQuery is returned for an invalid query.
var ErrQuery = errors.New("views: invalid query")

// List returns a page of records, read from the smallest applicable list.
func (v *Views) List(q ListQuery) (page ListPage, err error) {
	plan, err := planList(&q)
	if err != nil {
		return ListPage{}, err
	}
	err = v.read(func(sn *snapshot) error {
		streams, keep, err := plan.streams(sn)
		if err != nil {
			return err
		}
		w := window{after: q.After, offset: q.Offset, limit: q.Limit, from: q.From, until: q.Until,
			descending: q.Descending, wholeInstants: q.WholeInstants}
		if q.Kind == Orders {
			w.exact = orderExactMax
		}
		items, info, err := w.read(streams, keep)
		page.PageInfo = info
		page.AsOf = sn.asOf
		for i := range items {
			page.Refs = append(page.Refs, Ref{items[i].shard, items[i].seq})
			page.At = append(page.At, items[i].position())
		}
		return err
	})
	if err != nil {
		return ListPage{}, err
	}
	return page, nil
}

// window is the requested range of a result.
type window struct {
	after         Position
	offset        int64
	limit         int
	from, until   int64
	descending    bool
	wholeInstants bool
	exact         int64 // limit for exact filtered totals; 0 means scanMax
}

// read trims the streams to the window and reads a page. keep is an optional filter.
func (w *window) read(streams []*stream, keep func(*item) (bool, error)) ([]item, PageInfo, error) {
	w.limit = clampLimit(w.limit)
	if w.exact == 0 {
		w.exact = scanMax
	}
	if w.offset < 0 {
		return nil, PageInfo{}, ErrQuery
	}
	var info PageInfo
	for _, s := range streams {
		if err := w.cutTime(s); err != nil {
			return nil, info, err
		}
		info.Total += s.length()
	}
	if keep != nil && info.Total <= w.exact {
		return w.readAll(streams, keep)
	}
	if !w.after.IsZero() {
		for _, s := range streams {
			if err := s.after(w.after.item(), w.descending); err != nil {
				return nil, info, err
			}
		}
	}
	m := newMerge(streams, w.descending)
	if keep != nil {
		return w.readSome(m, keep, info.Total)
	}
	if err := m.skip(w.offset); err != nil {
		return nil, info, err
	}
	items, err := w.take(m)
	info.More = m.remaining() > 0
	info.setNext(items)
	return items, info, err
}

func clampLimit(n int) int {
	if n <= 0 {
		return pageDefault
	}
	return min(n, pageMax)
}

func (w *window) cutTime(s *stream) error {
	if w.from > 0 {
		if err := s.from(w.from); err != nil {
			return err
		}
	}
	if w.until != 0 {
		return s.until(w.until)
	}
	return nil
}

func (i *PageInfo) setNext(items []item) {
	if len(items) > 0 {
		i.Next = items[len(items)-1].position()
	}
}

// full reports whether the page ends before next.
func (w *window) full(items []item, next *item) bool {
	n := len(items)
	if n < w.limit {
		return false
	}
	return !w.wholeInstants || items[n-1].stamp != next.stamp || n >= w.limit+coupon.ListSameInstantMax
}

// take reads a page from the merge's current position.
func (w *window) take(m *merge) (items []item, err error) {
	for {
		it, ok, err := m.peek()
		if err != nil || !ok || w.full(items, it) {
			return items, err
		}
		items = append(items, *it)
		m.advance()
	}
}

// readAll filters all entries, producing an exact total.
func (w *window) readAll(streams []*stream, keep func(*item) (bool, error)) (items []item, info PageInfo, err error) {
	m := newMerge(streams, w.descending)
	after, skipped := w.after.item(), int64(0)
	for {
		it, ok, err := m.peek()
		if err != nil {
			return nil, info, err
		}
		if !ok {
			info.setNext(items)
			return items, info, nil
		}
		yes, err := keep(it)
		if err != nil {
			return nil, info, err
		}
		switch {
		case !yes:
		case !w.after.IsZero() && !w.behind(it, &after):
			info.Total++
		case skipped < w.offset:
			info.Total++
			skipped++
		default:
			info.Total++
			if info.More || w.full(items, it) {
				info.More = true
			} else {
				items = append(items, *it)
			}
		}
		m.advance()
	}
}

func (w *window) behind(it, after *item) bool {
	c := it.compare(after)
	return c > 0 && !w.descending || c < 0 && w.descending
}

// readSome filters until the page is full or scanMax is reached, and extrapolates the total.
func (w *window) readSome(m *merge, keep func(*item) (bool, error), all int64) (items []item, info PageInfo, err error) {
	var scanned, matched int64
	var last item
	for ; scanned < scanMax; scanned++ {
		it, ok, err := m.peek()
		if err != nil {
			return nil, info, err
		}
		if !ok || w.full(items, it) {
			break
		}
		yes, err := keep(it)
		if err != nil {
			return nil, info, err
		}
		if yes {
			matched++
			if matched > w.offset {
				items = append(items, *it)
			}
		}
		last = *it
		m.advance()
	}
	info.TotalIsEstimate = true
	if scanned > 0 {
		info.Total = max(matched, all*matched/scanned)
		info.Next = last.position()
	}
	info.More = m.remaining() > 0
	return items, info, nil
}
