package offers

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
	ref     string // must exist if set
	id, Key string // used to find or create it without ref
	parent  *catalog.Document
	Request any
	// Edit returns the new content. body is empty for a new document. It runs again on conflict.
	Edit func(body []byte) ([]byte, error)
}

func (svc *Offers) UpsertDocument(ctx context.Context, c *core.Call, k core.DocumentKind, u Upsert) (*catalog.Document, error) {
	if err := svc.MayEdit(ctx, c); err != nil {
		return nil, err
	}
	named := struct {
		Document string
		Parent   uint32
		Request  any
	}{u.ref, 0, u.Request}
	if u.parent != nil {
		named.Parent = u.parent.Ordinal
	}
	for range core.EditAttemptsMax {
		if _, err := svc.core.CatLog.ReadIndex(ctx); err != nil {
			return nil, core.Replication(c, err)
		}
		old, err := u.find(svc.core.Catalog.View(), c, k)
		if err != nil {
			return nil, err
		}
		// Another system's ID may be the product's only name.
		put, body := &catalog.PutDocument{Key: cmp.Or(u.Key, u.id), Parent: named.Parent}, []byte(nil)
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
	for _, ref := range [...]string{u.ref, u.id, u.Key} {
		if ref == "" || found != nil {
			continue
		}
		found, _ = v.DocumentByRef(c.Caller.Project, k.Kind, ref)
		if found == nil && ref == u.ref {
			return nil, core.Missing(c, k.Name, ref)
		}
	}
	if found != nil && u.parent != nil && found.Parent != u.parent.Ordinal {
		if u.ref != "" {
			return nil, core.Missing(c, k.Name, u.ref)
		}
		return nil, core.Declined(c, coupon.DuplicateFound, "Another product has the "+k.Name+" "+cmp.Or(found.Key, found.ID))
	}
	return found, nil
}
