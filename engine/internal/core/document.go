package core

import (
	"bytes"
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Generic CRUD for catalog documents such as products, segments and promotion tiers.

// DocumentKind configures the generic operations for one kind of document.
type DocumentKind struct {
	Kind catalog.DocumentKind
	Name string // in messages: "product"
	Op   Operation
	// Invalid is the error key for an invalid document.
	Invalid string
	// Fence selects the redemptions that must observe a change.
	Fence catalog.FenceScope
}

// CreateDocument stores a new document and raises its fence (P7). The request is fingerprinted to
// recognize retries.
func (co *Core) CreateDocument(ctx context.Context, c *Call, k DocumentKind, input any, body *catalog.PutDocument) (*catalog.Document, error) {
	if err := co.Admit(ctx, c, RoleUser); err != nil {
		return nil, err
	}
	if err := StillAllowed(c, co.Catalog.View()); err != nil {
		return nil, err
	}
	return co.PutDocument(ctx, c, k, input, body)
}

func (co *Core) PutDocument(ctx context.Context, c *Call, k DocumentKind, input any, body *catalog.PutDocument) (*catalog.Document, error) {
	body.Project, body.Kind, body.Fence = c.Caller.Project, k.Kind, k.Fence
	if err := CheckBytes(c, k.Invalid, "", len(body.Body), catalog.RawBytesMax); err != nil {
		return nil, err
	}
	if CallerState(&c.Caller).DryRun {
		return nil, co.EndDryRun(c, catalog.Since(body))
	}
	reply, err := co.ChangeCatalog(ctx, c, k.Op, input, body)
	return co.DocumentOf(ctx, c, k, body.Key, &reply, err)
}

// DocumentOf raises the reply's fence and returns the resulting document.
func (co *Core) DocumentOf(ctx context.Context, c *Call, k DocumentKind, key string, reply *catalog.Reply, err error) (*catalog.Document, error) {
	if IsKey(err, wire.KeyDuplicateFound) {
		return nil, Declined(c, coupon.DuplicateFound, "The "+k.Name+" "+key+" already exists")
	}
	if err == nil {
		err = co.RaiseFence(ctx, c, reply.Fence)
	}
	if err != nil {
		return nil, err
	}
	d := co.Catalog.View().Document(reply.Ordinal)
	if d == nil { // a retry, and deleted since
		return nil, Missing(c, k.Name, reply.ID)
	}
	return d, nil
}

// FindDocument reads a document by its id or key, linearizably.
func (co *Core) FindDocument(ctx context.Context, c *Call, k DocumentKind, ref, role string) (*catalog.Document, error) {
	if err := co.Admit(ctx, c, role); err != nil {
		return nil, err
	}
	v := co.Catalog.View()
	if err := StillAllowed(c, v); err != nil {
		return nil, err
	}
	d, ok := v.DocumentByRef(c.Caller.Project, k.Kind, ref)
	if !ok {
		return nil, Missing(c, k.Name, ref)
	}
	return d, nil
}

// EditDocument replaces a document with the result of edit, which runs again on conflict.
func (co *Core) EditDocument(ctx context.Context, c *Call, k DocumentKind, ref string, input any, edit func(*catalog.Document) (key string, body json.RawMessage, err error)) (*catalog.Document, error) {
	named := struct {
		Document string
		Request  any
	}{ref, input}
	for range EditAttemptsMax {
		old, err := co.FindDocument(ctx, c, k, ref, RoleUser)
		if err != nil {
			return nil, err
		}
		body := &catalog.PutDocument{Document: old.Ordinal, Basis: old.Version}
		// an earlier attempt may have succeeded
		if body.Key, body.Body, err = edit(old); err != nil {
			body.Project, body.Kind, body.Body = old.Project, old.Kind, old.Body
			reply, rejection := co.ReplayOrReject(ctx, err, c, k.Op, named, body)
			return co.DocumentOf(ctx, c, k, old.Key, &reply, rejection)
		}
		if c.Key == "" && body.Key == old.Key && bytes.Equal(body.Body, old.Body) {
			return old, co.RaiseFence(ctx, c, fenceOf(k, old)) // unchanged, so keep the version
		}
		d, err := co.PutDocument(ctx, c, k, named, body)
		if !IsReevaluate(err) {
			return d, err
		}
	}
	return nil, Fail(c, wire.KeyUnavailable, "The "+k.Name+" was modified concurrently; try again")
}

// fenceOf returns the fence of a document's last change, which may still be pending.
func fenceOf(k DocumentKind, d *catalog.Document) catalog.Fence {
	if k.Fence == catalog.CampaignFence && d.Campaign != 0 {
		return catalog.Fence{Scope: k.Fence, Ordinal: d.Campaign, Index: d.Version}
	}
	if k.Fence == catalog.NoFence {
		return catalog.Fence{}
	}
	return catalog.Fence{Scope: catalog.ProjectFence, Ordinal: d.Project, Index: d.Version}
}

// DeleteDocument deletes a document and its descendants.
func (co *Core) DeleteDocument(ctx context.Context, c *Call, k DocumentKind, ref string) error {
	d, err := co.FindDocument(ctx, c, k, ref, RoleUser)
	if err != nil {
		return err
	}
	reply, err := co.ChangeCatalog(ctx, c, k.Op, struct{ Delete string }{d.ID},
		&catalog.DeleteDocument{Project: d.Project, Kind: d.Kind, Document: d.Ordinal, Fence: k.Fence})
	if IsKey(err, wire.KeyResourceNotFound) {
		return Missing(c, k.Name, ref)
	}
	if err != nil {
		return err
	}
	return co.RaiseFence(ctx, c, reply.Fence)
}

// DocumentCache caches decoded documents of one kind.
type DocumentCache[T any] struct {
	Decoded[catalog.Document, T]
}

// Of returns the decoded body. It returns false if d is nil or was written by an incompatible later
// version.
func (k *DocumentCache[T]) Of(d *catalog.Document) (*T, bool) {
	if d == nil {
		return nil, false
	}
	return k.Find(d, func() (content T, err error) {
		err = json.Unmarshal(d.Body, &content)
		return content, err
	})
}

// EditAttemptsMax bounds optimistic retries on a customer profile, campaign or code metadata. That
// many concurrent edits all succeed.
const EditAttemptsMax = 100

// PutSystemDocument writes an internal document, replacing old if non-nil. IsWriteConflict identifies a
// conflicting write.
func (co *Core) PutSystemDocument(ctx context.Context, project uint32, kind catalog.DocumentKind, key string, old *catalog.Document, content any) error {
	text, err := json.Marshal(content)
	if err != nil {
		return err
	}
	c, put := SystemCall(project), &catalog.PutDocument{Project: project, Kind: kind, Key: key, Body: text}
	if old != nil {
		put.Document, put.Basis = old.Ordinal, old.Version
	}
	_, err = co.ChangeCatalog(ctx, &c, opSystemDocument, key, put)
	return err
}

// IsWriteConflict reports whether err was caused by a concurrent write to the document.
func IsWriteConflict(err error) bool { return IsReevaluate(err) || IsKey(err, wire.KeyDuplicateFound) }
