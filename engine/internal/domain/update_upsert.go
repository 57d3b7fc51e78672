package domain

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Upsert describes updating or creating a document.
type Upsert struct {
	Ref     string // must exist if set
	ID, Key string // used to find or create it without ref
	Parent  *catalog.Document
	Request any
	// Edit returns the new content. body is empty for a new document. It runs again on conflict.
	Edit func(body []byte) ([]byte, error)
}

func (svc *Service) UpsertDocument(ctx context.Context, c *core.Call, k core.DocumentKind, u Upsert) (*catalog.Document, error) {
	if err := svc.MayEdit(ctx, c); err != nil {
		return nil, err
	}
	named := struct {
		Document string
		Parent   uint32
		Request  any
	}{u.Ref, 0, u.Request}
	if u.Parent != nil {
		named.Parent = u.Parent.Ordinal
	}
	for range core.EditAttemptsMax {
		put, old, err := u.Plan(svc.core.Catalog.View(), c, k)
		if err != nil {
			return nil, err
		}
		d, err := svc.core.PutDocument(ctx, c, k, named, put)
		if core.IsReevaluate(err) || old == nil && core.IsKey(err, wire.KeyDuplicateFound) { // created concurrently
			continue
		}
		return d, err
	}
	return nil, core.Fail(c, wire.KeyUnavailable, "The "+k.Name+" was modified concurrently; try again")
}

// Plan returns the write that u needs in v, and the document that it replaces, if any.
func (u *Upsert) Plan(v catalog.View, c *core.Call, k core.DocumentKind) (put *catalog.PutDocument, old *catalog.Document, err error) {
	if old, err = u.find(v, c, k); err != nil {
		return nil, nil, err
	}

	// Another system's ID may be the product's only name.
	put = &catalog.PutDocument{Kind: k.Kind, Key: cmp.Or(u.Key, u.ID)}

	var body []byte
	switch {
	case old != nil:
		put.Document, put.Basis, put.Key = old.Ordinal, old.Version, cmp.Or(u.Key, old.Key)
		body = old.Body
	case u.Parent != nil:
		put.Parent = u.Parent.Ordinal
	}

	if put.Body, err = u.Edit(body); err != nil {
		return nil, nil, core.AsWire(c, err)
	}

	return put, old, nil
}

// find returns the document to update, or nil to create one.
func (u *Upsert) find(v catalog.View, c *core.Call, k core.DocumentKind) (*catalog.Document, error) {
	var found *catalog.Document
	for _, ref := range [...]string{u.Ref, u.ID, u.Key} {
		if ref == "" || found != nil {
			continue
		}
		found, _ = v.DocumentByRef(c.Caller.Project, k.Kind, ref)
		if found == nil && ref == u.Ref {
			return nil, core.Missing(c, k.Name, ref)
		}
	}
	if found != nil && u.Parent != nil && found.Parent != u.Parent.Ordinal {
		if u.Ref != "" {
			return nil, core.Missing(c, k.Name, u.Ref)
		}
		return nil, core.Declined(c, coupon.DuplicateFound, "Another product has the "+k.Name+" "+cmp.Or(found.Key, found.ID))
	}
	return found, nil
}
