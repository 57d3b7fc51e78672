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

// Products, segments, promotion tiers and the like are documents of the catalog. What
// creating, reading, changing and listing them have in common is written here once; the
// file of a kind says what its content is.

// DocumentKind is one kind for the functions below.
type DocumentKind struct {
	Kind catalog.DocumentKind
	Name string // in messages: "product"
	Op   Operation
	// Invalid is the error key of a bad one.
	Invalid string
	// Fence says whose redemptions must not overtake a change.
	Fence catalog.FenceScope
}

// CreateDocument stores a new document. When it returns, every redemption that the fence is
// about follows it (P7). said is the request, by which a retry is known.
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

// DocumentOf is what a change has made, once every redemption that its fence is about follows
// it.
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

// EditDocument replaces a document by what edit makes of it. edit runs again when somebody
// else changed it meanwhile.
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
		if body.Key, body.Body, err = edit(old); err != nil { // the first attempt may have done it
			body.Project, body.Kind, body.Body = old.Project, old.Kind, old.Body
			reply, refusal := e.InsteadOf(ctx, err, c, k.Op, named, body)
			return e.DocumentOf(ctx, c, k, old.Key, &reply, refusal)
		}
		if c.Key == "" && body.Key == old.Key && bytes.Equal(body.Body, old.Body) {
			return old, e.Raise(ctx, c, fenceOf(k, old)) // it is no newer than the caller's copy
		}
		d, err := e.PutDocument(ctx, c, k, named, body)
		if !IsReevaluate(err) {
			return d, err
		}
	}
	return nil, Fail(c, wire.KeyUnavailable, "The "+k.Name+" was modified concurrently; try again")
}

// fenceOf is what the last change of a document has raised, or is about to.
func fenceOf(k DocumentKind, d *catalog.Document) catalog.Fence {
	if k.Fence == catalog.CampaignFence && d.Campaign != 0 {
		return catalog.Fence{Scope: k.Fence, Ordinal: d.Campaign, Index: d.Version}
	}
	if k.Fence == catalog.NoFence {
		return catalog.Fence{}
	}
	return catalog.Fence{Scope: catalog.ProjectFence, Ordinal: d.Project, Index: d.Version}
}

// DeleteDocument deletes a document with all that belong to it.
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

// DocumentCache keeps what was decoded of documents of one kind.
type DocumentCache[T any] struct {
	Decoded[catalog.Document, T]
}

// Of decodes the content of a document. False: a later version wrote it, and it cannot be
// read here.
func (k *DocumentCache[T]) Of(d *catalog.Document) (*T, bool) {
	if d == nil {
		return nil, false
	}
	return k.Find(d, func() (content T, err error) {
		err = json.Unmarshal(d.Body, &content)
		return content, err
	})
}

// EditAttemptsMax is attemptsMax for the profile of a customer, a campaign and the metadata
// of a code, each of which one change writes at a time. Of so many at once all are done.
const EditAttemptsMax = 100

// Decoded keeps what was decoded of objects of the catalog. An object that changes is
// another one, so nothing in it goes stale; what belongs to old objects goes when there is
// too much.
type Decoded[O, T any] struct {
	Most  int // 0 is decodedMax
	mu    sync.RWMutex
	known map[*O]*T
}

// decodedMax bounds the cache: some hundred bytes each.
const decodedMax = 10_000

// Find returns what is known of an object, or decodes it. False: it cannot be decoded.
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

// PutOwn writes a document in which the server keeps something for itself. old is what it replaces, nil for none. If somebody
// else has changed or made it meanwhile, the error is one that IsOvertaken knows.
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

// IsOvertaken reports that somebody else has written a document first.
func IsOvertaken(err error) bool { return IsReevaluate(err) || IsKey(err, wire.KeyDuplicateFound) }
