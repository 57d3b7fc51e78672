package domain

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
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
		old, err := u.find(svc.core.Catalog.View(), c, k)
		if err != nil {
			return nil, err
		}
		// Another system's ID may be the product's only name.
		put, body := &catalog.PutDocument{Key: cmp.Or(u.Key, u.ID), Parent: named.Parent}, []byte(nil)
		if old != nil {
			put.Document, put.Basis, put.Key, put.Parent, body = old.Ordinal, old.Version, cmp.Or(u.Key, old.Key), 0, old.Body
		}
		if put.Body, err = u.Edit(body); err != nil {
			return nil, core.AsWire(c, err)
		}
		d, err := svc.core.PutDocument(ctx, c, k, named, put)
		if core.IsReevaluate(err) || old == nil && core.IsKey(err, wire.KeyDuplicateFound) { // created concurrently
			continue
		}
		return d, err
	}
	return nil, core.Fail(c, wire.KeyUnavailable, "The "+k.Name+" was modified concurrently; try again")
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
