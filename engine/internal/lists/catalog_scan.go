package lists

import (
	"context"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// renderedMax is the number of candidates up to which a scan renders them instead of using columns.
	renderedMax = 200

	// cancelCheckInterval is the number of objects between checks for cancellation.
	cancelCheckInterval = 256
)

// catalogScan finds all objects of a list that pass a request's filters. Indexes narrow the
// candidates, and each remaining one is tested on the cheapest source of the filtered fields.
type catalogScan[O, T any] struct {
	list   CatalogList[O, T] // a copy, which restrict narrows
	filter *ListFilter
	tests  []func(*O) bool

	// The object that was rendered last.
	current *O
	encoded []byte
	members wire.Members

	err error // ends the scan
}

func newCatalogScan[O, T any](ctx context.Context, l *CatalogList[O, T], w *ListFilter) (*catalogScan[O, T], error) {
	s := &catalogScan[O, T]{list: *l, filter: w}

	if l.Query.Match != nil {
		s.tests = append(s.tests, l.Query.Match)
	}

	if l.Table == nil {
		for _, wanted := range w.search {
			s.tests = append(s.tests, func(object *O) bool { return wanted.matches(s.render(object)) })
		}
	} else {
		s.restrictByKeys()

		if err := s.restrictByTerms(ctx); err != nil {
			return nil, err
		}
	}

	for _, filter := range w.filters {
		test := newFilterTest[*O](filter, w.now, w.zone)

		for _, field := range test.fields {
			read, err := s.reader(ctx, w.paths[field])
			if err != nil {
				return nil, err
			}

			test.readers = append(test.readers, read)
		}

		s.tests = append(s.tests, test.passes)
	}

	return s, nil
}

// restrict drops the candidates that are not in a set.
func (s *catalogScan[O, T]) restrict(set listindex.Set) {
	l := &s.list

	if l.List != nil {
		l.Only(objectsOf(set, l.Table.get))
		return
	}

	l.Only(slices.DeleteFunc(slices.Clone(l.Objects), func(object *O) bool { return !set.Has(l.Ordinal(object)) }))
}

func (s *catalogScan[O, T]) restrictByKeys() {
	for field, path := range s.filter.paths {
		lookup := s.list.Table.keys[path]
		if lookup == nil {
			continue
		}

		for _, filter := range s.filter.sources {
			values := requiredValues(filter, field)
			if len(values) == 0 {
				continue
			}

			var found listindex.Set
			for _, value := range values {
				for _, ordinal := range lookup(value) {
					found.Add(ordinal)
				}
			}

			s.restrict(found)
		}
	}
}

func (s *catalogScan[O, T]) restrictByTerms(ctx context.Context) error {
	table := s.list.Table

	for _, identifiers := range s.filter.identifiers {
		found, err := table.identifyProducts(ctx, identifiers...)
		if err != nil {
			return err
		}

		s.restrict(found)
	}

	for _, wanted := range s.filter.search {
		found, err := table.match(ctx, wanted.containing)
		if err != nil {
			return err
		}

		if table.searchVolatile != nil {
			table.searchVolatile(&found, wanted)
		}

		s.restrict(found)
	}

	return nil
}

// reader returns a function that reads the JSON at a path. A value is valid until the next object is read.
func (s *catalogScan[O, T]) reader(ctx context.Context, path string) (func(*O) []byte, error) {
	table := s.list.Table

	if table != nil && table.direct[path] != nil {
		var value []byte
		appendValue := table.direct[path]

		return func(object *O) []byte {
			value = appendValue(value[:0], object)
			return value
		}, nil
	}

	hasColumn := table != nil && !slices.Contains(table.volatile, topLevel(path))
	if !hasColumn || s.candidates() <= renderedMax {
		return func(object *O) []byte {
			s.render(object)
			return s.members.At(path)
		}, nil
	}

	column, err := table.load(ctx, table.column(path))
	if err != nil {
		return nil, err
	}

	read := column.Reader()

	return func(object *O) []byte { return read(s.list.Ordinal(object)) }, nil
}

func topLevel(path string) string {
	name, _, _ := strings.Cut(path, ".")

	return name
}

func (s *catalogScan[O, T]) candidates() int {
	return s.list.page(catalog.Query[O]{Project: s.list.Query.Project}).Total
}

func (s *catalogScan[O, T]) render(object *O) []byte {
	if object != s.current {
		rendered := s.list.Render(object)

		s.current = object
		s.encoded, s.err = wire.AppendObject(s.encoded[:0], &rendered)
		s.members.Read(s.encoded)
	}

	return s.encoded
}

// each visits the matches in order of creation.
func (s *catalogScan[O, T]) each(ctx context.Context, descending bool, visit func(*O)) (total int, err error) {
	seen := 0

	match := func(object *O) bool {
		if seen++; s.err == nil && seen%cancelCheckInterval == 0 {
			s.err = ctx.Err()
		}

		if s.err != nil {
			return false
		}

		for _, passes := range s.tests {
			if !passes(object) {
				return false
			}
		}

		visit(object)

		return true
	}

	total = s.list.page(catalog.Query[O]{Project: s.list.Query.Project, Descending: descending, Match: match}).Total

	return total, s.err
}
