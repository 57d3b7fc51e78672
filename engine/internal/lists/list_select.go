package lists

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// The views index lists by creation time, campaign, customer and similar keys. Other filters and
// sort orders scan the objects here.

const (
	// SelectMax bounds the objects scanned per page, to about 50 ms. A longer list continues with
	// next_cursor and has an estimated total.
	SelectMax = 5_000
	// selectBatch is the read size of a scan.
	selectBatch = 500
)

// IsPlain reports whether the page needs no scan.
func IsPlain(p *queries.Page) bool {
	return p.Filters == "" && strings.TrimPrefix(cmp.Or(p.Order, "created_at"), "-") == "created_at"
}

// ListFilter applies a request's filters. A nil value matches everything.
type ListFilter struct {
	filters []*discount.Filter
	sources []wire.Raw // JSON of filters
	search  []search
	paths   map[string]string // by field name
	now     int64
	zone    *time.Location
	members wire.Members
	at      MemberReader

	identifiers [][]string // only a Table applies them
}

// ReadFilters parses filters, all of which must match. Unknown fields are rejected, since ignoring
// one would return excluded objects.
func (svc *Service) ReadFilters(c *core.Call, p *catalog.Project, s *Shape, requested string) (*ListFilter, error) {
	if requested == "" {
		return nil, nil
	}
	filters := []json.RawMessage{json.RawMessage(requested)}
	if requested[0] == '[' && json.Unmarshal([]byte(requested), &filters) != nil {
		return nil, core.Field(c, wire.KeyInvalidQueryParams, "filters", "must be an object of conditions")
	}
	w := &ListFilter{paths: map[string]string{}, now: svc.core.Clock.Now().UnixMilli(), zone: svc.domain.ZoneOf(p, &catalog.Campaign{}), at: svc.MemberReader(p)}
	for _, text := range filters {
		if search, ok := readSearch(text); ok {
			w.search = append(w.search, search)
			continue
		}
		if identifiers, ok := readIdentifiers(text); ok && s.hasIdentifiers {
			w.identifiers = append(w.identifiers, identifiers)
			continue
		}
		f, err := discount.ReadFilter("filters", wire.Raw(text))
		if err != nil {
			return nil, core.AsWire(c, err)
		}
		for _, name := range f.Fields() {
			path, ok := s.Path(name)
			if !ok {
				return nil, core.Field(c, wire.KeyInvalidQueryParams, "filters."+name, "is not a field of "+s.Object+s.Suggest(name))
			}
			if w.paths[name] = path; isCaseless(p, path) {
				f.Fold(name)
			}
		}
		w.filters = append(w.filters, f)
		w.sources = append(w.sources, wire.Raw(text))
	}
	return w, nil
}

// Matches tests an object's JSON.
func (w *ListFilter) Matches(object []byte) bool {
	if w == nil {
		return true
	}
	if slices.ContainsFunc(w.search, func(s search) bool { return !s.matches(object) }) {
		return false
	}
	w.members.Read(object)
	fieldValue := func(field string) []byte { return w.at(&w.members, w.paths[field]) }
	return !slices.ContainsFunc(w.filters, func(f *discount.Filter) bool { return !f.Meets(w.now, w.zone, fieldValue) })
}

// Only returns the single value that the filters allow for a field, for an index lookup.
func (w *ListFilter) Only(fields ...string) (value string) {
	if w == nil {
		return ""
	}
	for _, f := range w.filters {
		for _, field := range fields {
			if one, ok := f.Only(field); ok {
				value = one
			}
		}
	}
	return value
}

// Between narrows a range of creation times by the filters; 0 is unbounded.
func (w *ListFilter) Between(from, until int64) (int64, int64) {
	if w == nil {
		return from, until
	}
	for _, f := range w.filters {
		after, before := f.Between("created_at", w.zone)
		from = max(from, after)
		if before != 0 && (until == 0 || before < until) {
			until = before
		}
	}
	return from, until
}

// Entry is a list object with its position.
type Entry[T any] struct {
	At     views.Position
	Object T
}

// Listing is the source of SelectPage.
type Listing[T any] struct {
	Shape  *Shape
	Cursor cursorKind
	Filter *ListFilter
	// Encode appends the JSON that filters see.
	Encode func(dst []byte, object *T) ([]byte, error)
	// Read returns the entries after a position.
	Read func(after views.Position, limit int, descending bool) ([]Entry[T], views.PageInfo, error)
	// Exact may be nil.
	Exact ByText[T]
}

// SelectPage returns a page of matching objects. A list of up to SelectMax objects is read in full,
// so it supports any order and has an exact total.
func SelectPage[T any](e *Service, c *core.Call, p queries.Page, l *Listing[T]) (*wire.List[T], error) {
	order, err := readOrder(c, l.Shape, p.Order)
	if err != nil {
		return nil, err
	}

	s := &selection[T]{Listing: l, out: EmptyList[T](l.Shape.list), limit: SizeOf(p), order: order.path, descending: order.descending}
	if s.after, s.offset, err = e.startIn(c, p, l.Cursor, order); err != nil {
		return nil, err
	}

	s.at = e.MemberReader(domain.ProjectOf(c, e.core.Catalog.View()))
	s.best = ranking[T]{size: int(s.offset) + s.limit, descending: s.descending}

	batch, info, err := l.Read(views.Position{}, selectBatch, s.descending)
	if err != nil {
		return nil, err
	}
	s.all = info.Total
	s.out.AsOf = wire.Time(info.AsOf)
	complete := info.Total <= SelectMax
	switch {
	case complete:
	case s.order != "":
		return nil, core.Field(c, wire.KeyQueryTooLarge, "order", fmt.Sprintf(
			"Only lists of up to %d objects can be sorted by %s; this one has %d. Filter by campaign, customer or date", SelectMax, strings.TrimPrefix(p.Order, "-"), info.Total))
	case !s.after.IsZero():
		batch, info, err = l.Read(s.after, selectBatch, s.descending)
	case s.offset == 0:
		err = s.prependExactMatches()
	}
	for ; err == nil; batch, info, err = l.Read(info.Next, selectBatch, s.descending) {
		done, err := s.scan(batch, complete)
		if err != nil {
			return nil, core.AsWire(c, err)
		}
		if done || !info.More {
			s.finish(e, complete, done || info.More)
			return s.out, nil
		}
	}
	return nil, err
}

type selection[T any] struct {
	*Listing[T]
	out        *wire.List[T]
	after      views.Position
	offset     int64
	limit      int
	descending bool
	order      string // path of the sort field; "" for stored order
	at         MemberReader

	all     int64 // objects in the stored list
	seen    int64 // scanned
	found   int64 // matched
	next    views.Position
	more    bool       // a match follows the page
	best    ranking[T] // if order is set
	first   [][]byte   // JSON of the exact matches
	encoded []byte
}

// scan scans a batch and reports whether the page is complete.
func (s *selection[T]) scan(batch []Entry[T], complete bool) (done bool, err error) {
	for i := range batch {
		if !complete && (len(s.out.Data) == s.limit || s.seen == SelectMax) {
			return true, nil
		}
		entry := &batch[i]
		s.seen++
		if !complete {
			s.next = entry.At
		}
		if s.Filter != nil || s.order != "" {
			if s.encoded, err = s.Encode(s.encoded[:0], &entry.Object); err != nil {
				return false, err
			}
			if !s.Filter.Matches(s.encoded) || s.isExactMatch(s.encoded) {
				continue
			}
		}
		s.found++
		order := entry.At.Compare(s.after)
		follows := s.after.IsZero() || order != 0 && order > 0 != s.descending
		switch {
		case s.order != "":
			var members wire.Members
			members.Read(s.encoded)
			s.best.add(s.at(&members, s.order), entry.Object)
		case !follows:
		case s.offset > 0:
			s.offset--
		case len(s.out.Data) == s.limit:
			s.more = true
		default:
			s.out.Data = append(s.out.Data, entry.Object)
			s.next = entry.At
		}
	}
	return false, nil
}

func (s *selection[T]) finish(e *Service, complete, more bool) {
	s.out.Total, s.out.HasMore = s.found, s.more
	switch {
	case s.order != "":
		s.out.Data, s.out.HasMore = s.best.from(int(s.offset)), s.found > int64(s.best.size)
		if s.out.HasMore {
			s.out.NextCursor = e.offsetCursor(s.Cursor, int64(s.best.size))
		}
		return
	case !complete:
		s.out.HasMore, s.out.TotalIsEstimate = more, true
		s.out.Total = max(s.found, s.all*s.found/max(s.seen, 1)) + int64(len(s.first))
	}
	if s.out.HasMore {
		s.out.NextCursor = e.SignCursor(s.Cursor, s.next[:])
	}
}

// ExportPage is how many codes an export reads at a time.
const ExportPage = 1000
