package lists

import (
	"bytes"
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Table answers queries on a numerous kind of catalog object from indexes. It describes one project in
// one view.
type Table[O any] struct {
	scope

	get func(ordinal uint32) *O
	// keys holds, by field, the lookups that the catalog itself provides. They return only listed
	// objects, and the filter is still applied to them.
	keys map[string]func(value string) []uint32
	// match runs a query on the terms of the objects, and of the objects that they embed.
	match func(context.Context, termQuery) (listindex.Set, error)
	// searchVolatile adds the matches in text that can change without a catalog write. It may be nil.
	searchVolatile func(*listindex.Set, search)

	// A field is read from the stored object if it is in direct, and otherwise from its column. The
	// top-level fields in volatile can change while the object does not, so they have no column.
	direct   map[string]appendField[O]
	column   func(path string) listindex.Definition
	volatile []string
}

// appendField appends the JSON of a field, or nothing if the field is absent.
type appendField[O any] func(dst []byte, object *O) []byte

// scope reads the indexes of one project in one view.
type scope struct {
	svc     *Service
	view    catalog.View
	project uint32
}

func (s scope) load(ctx context.Context, d listindex.Definition) (listindex.Column, error) {
	return s.svc.indexes.At(ctx, s.view, s.project, d)
}

// matcher returns a Table.match for objects with their own terms, and those of their children.
func (s scope) matcher(own listindex.Definition, children ...listindex.Definition) func(context.Context, termQuery) (listindex.Set, error) {
	return func(ctx context.Context, query termQuery) (found listindex.Set, _ error) {
		terms, err := s.load(ctx, own)
		if err != nil {
			return nil, err
		}

		query(&found, terms, allTerms)

		for _, d := range children {
			if terms, err = s.load(ctx, d); err != nil {
				return nil, err
			}

			terms = terms.SkipOwnedBy(found)

			var foundChildren listindex.Set
			query(&foundChildren, terms, embeddedTerms)

			for child, owner := range terms.Rows() {
				if foundChildren.Has(child) {
					found.Add(owner)
				}
			}
		}

		return found, nil
	}
}

// byRef returns a lookup of documents by ID or key.
func (s scope) byRef(kind catalog.DocumentKind) func(string) []uint32 {
	return func(ref string) []uint32 {
		if d, ok := s.view.DocumentByRef(s.project, kind, ref); ok {
			return []uint32{d.Ordinal}
		}

		return nil
	}
}

// objectsOf returns the existing objects of a set in ascending order.
func objectsOf[O any](set listindex.Set, get func(uint32) *O) []*O {
	objects := make([]*O, 0, set.Len())

	for ordinal := range set.All() {
		if object := get(ordinal); object != nil {
			objects = append(objects, object)
		}
	}

	return objects
}

// source reads the objects of a kind for their columns.
type source[O any] struct {
	name    string
	get     func(catalog.View, uint32) *O
	changed func(from, to catalog.View, project uint32) []uint32
}

func (s source[O]) define(name string, read func(catalog.View, *O, listindex.Row) error) listindex.Definition {
	return listindex.Definition{
		Name:    s.name + " " + name,
		Changed: s.changed,
		Read: func(v catalog.View, ordinal uint32, row listindex.Row) error {
			object := s.get(v, ordinal)
			if object == nil {
				return nil
			}

			return read(v, object, row)
		},
	}
}

func (s source[O]) terms(read func(catalog.View, *O, listindex.Row) error) listindex.Definition {
	d := s.define("terms", read)
	d.Essential = true

	return d
}

// fieldColumns returns a Table.column for the fields of rendered objects.
func fieldColumns[O, T any](s source[O], show func(catalog.View, *O) *T) func(string) listindex.Definition {
	return func(path string) listindex.Definition {
		return s.define("field "+path, func(v catalog.View, object *O, row listindex.Row) error {
			encoded, err := wire.AppendObject(nil, show(v, object))
			if err != nil {
				return err
			}

			var members wire.Members
			members.Read(encoded)
			row.Add(0, withoutObjects(members.At(path)))

			return nil
		})
	}
}

// withoutObjects empties the objects in a value. No operator looks into them, and they can be large.
func withoutObjects(value []byte) []byte {
	if bytes.HasPrefix(value, []byte("{")) {
		return []byte("{}")
	}

	var objects []struct{}
	if bytes.HasPrefix(value, []byte("[{")) && json.Unmarshal(value, &objects) == nil {
		return []byte("[{}]")
	}

	return value
}

// eachChanged visits both versions of the documents of a kind that differ between two views. It visits
// none if from is the zero View, since a new column reads every object anyway.
func eachChanged(from, to catalog.View, project uint32, kind catalog.DocumentKind, visit func(*catalog.Document)) {
	if from == (catalog.View{}) {
		return
	}

	for _, ordinal := range to.ChangedDocuments(from, project, kind) {
		for _, v := range [...]catalog.View{from, to} {
			if d := v.Document(ordinal); d != nil {
				visit(d)
			}
		}
	}
}
