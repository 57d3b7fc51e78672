package core

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"sync"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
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
func (e *Core) CreateDocument(ctx context.Context, c *Call, k DocumentKind, said any, body *catalog.PutDocument) (*catalog.Document, error) {
	if err := e.Admit(ctx, c, RoleUser); err != nil {
		return nil, err
	}
	if err := StillAllowed(c, e.Catalog.View()); err != nil {
		return nil, err
	}
	return e.PutDocument(ctx, c, k, said, body)
}

func (e *Core) PutDocument(ctx context.Context, c *Call, k DocumentKind, said any, body *catalog.PutDocument) (*catalog.Document, error) {
	body.Project, body.Kind, body.Fence = c.Caller.Project, k.Kind, k.Fence
	if err := CheckBytes(c, k.Invalid, "", len(body.Body), catalog.RawBytesMax); err != nil {
		return nil, err
	}
	if Proof(&c.Caller).Tries {
		return nil, e.EndDryRun(c, catalog.Since(body))
	}
	reply, err := e.ChangeCatalog(ctx, c, k.Op, said, body)
	return e.DocumentOf(ctx, c, k, body.Key, &reply, err)
}

// DocumentOf raises the reply's fence and returns the resulting document.
func (e *Core) DocumentOf(ctx context.Context, c *Call, k DocumentKind, key string, reply *catalog.Reply, err error) (*catalog.Document, error) {
	if IsKey(err, wire.KeyDuplicateFound) {
		return nil, Refused(c, coupon.DuplicateFound, "The "+k.Name+" "+key+" already exists")
	}
	if err == nil {
		err = e.Raise(ctx, c, reply.Fence)
	}
	if err != nil {
		return nil, err
	}
	d := e.Catalog.View().Document(reply.Ordinal)
	if d == nil { // a retry, and deleted since
		return nil, Missing(c, k.Name, reply.ID)
	}
	return d, nil
}

// FindDocument reads a document by its id or key, linearizably.
func (e *Core) FindDocument(ctx context.Context, c *Call, k DocumentKind, ref, role string) (*catalog.Document, error) {
	if err := e.Admit(ctx, c, role); err != nil {
		return nil, err
	}
	v := e.Catalog.View()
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
func (e *Core) EditDocument(ctx context.Context, c *Call, k DocumentKind, ref string, said any, edit func(*catalog.Document) (key string, body json.RawMessage, err error)) (*catalog.Document, error) {
	named := struct {
		Document string
		Request  any
	}{ref, said}
	for range EditAttemptsMax {
		old, err := e.FindDocument(ctx, c, k, ref, RoleUser)
		if err != nil {
			return nil, err
		}
		body := &catalog.PutDocument{Document: old.Ordinal, Basis: old.Version}
		// an earlier attempt may have succeeded
		if body.Key, body.Body, err = edit(old); err != nil {
			body.Project, body.Kind, body.Body = old.Project, old.Kind, old.Body
			reply, refusal := e.InsteadOf(ctx, err, c, k.Op, named, body)
			return e.DocumentOf(ctx, c, k, old.Key, &reply, refusal)
		}
		if c.Key == "" && body.Key == old.Key && bytes.Equal(body.Body, old.Body) {
			return old, e.Raise(ctx, c, fenceOf(k, old)) // unchanged, so keep the version
		}
		d, err := e.PutDocument(ctx, c, k, named, body)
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
func (e *Core) DeleteDocument(ctx context.Context, c *Call, k DocumentKind, ref string) error {
	d, err := e.FindDocument(ctx, c, k, ref, RoleUser)
	if err != nil {
		return err
	}
	reply, err := e.ChangeCatalog(ctx, c, k.Op, struct{ Delete string }{d.ID},
		&catalog.DeleteDocument{Project: d.Project, Kind: d.Kind, Document: d.Ordinal, Fence: k.Fence})
	if IsKey(err, wire.KeyResourceNotFound) {
		return Missing(c, k.Name, ref)
	}
	if err != nil {
		return err
	}
	return e.Raise(ctx, c, reply.Fence)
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

// Decoded caches values decoded from catalog objects. Objects are immutable, so entries never go
// stale. The cache is cleared when full.
type Decoded[O, T any] struct {
	Most  int // 0 is decodedMax
	mu    sync.RWMutex
	known map[*O]*T
}

// decodedMax bounds the cache: some hundred bytes each.
const decodedMax = 10_000

// Find returns the cached value or decodes it. It returns false if decoding fails.
func (k *Decoded[O, T]) Find(o *O, decode func() (T, error)) (*T, bool) {
	k.mu.RLock()
	known := k.known[o]
	k.mu.RUnlock()
	if known != nil {
		return known, true
	}
	fresh, err := decode()
	if err != nil {
		return nil, false
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.known == nil || len(k.known) >= cmp.Or(k.Most, decodedMax) {
		k.known = map[*O]*T{}
	}
	k.known[o] = &fresh
	return &fresh, true
}

// PutOwn writes an internal document, replacing old if non-nil. IsOvertaken identifies a
// conflicting write.
func (e *Core) PutOwn(ctx context.Context, project uint32, kind catalog.DocumentKind, key string, old *catalog.Document, content any) error {
	text, err := json.Marshal(content)
	if err != nil {
		return err
	}
	c, put := OwnCall(project), &catalog.PutDocument{Project: project, Kind: kind, Key: key, Body: text}
	if old != nil {
		put.Document, put.Basis = old.Ordinal, old.Version
	}
	_, err = e.ChangeCatalog(ctx, &c, opOwnDocument, key, put)
	return err
}

// IsOvertaken reports whether err was caused by a concurrent write to the document.
func IsOvertaken(err error) bool { return IsReevaluate(err) || IsKey(err, wire.KeyDuplicateFound) }
