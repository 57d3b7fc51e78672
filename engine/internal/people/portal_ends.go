package people

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"maps"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Used links and sign-outs are stored in the catalog as revocations, bucketed into documents by key
// prefix. Each update prunes the bucket's expired entries.

// endsDigits gives 4,096 buckets of up to endsMax unexpired revocations.
const (
	endsDigits = 3
	endsMax    = 400 // some 12 KiB of RawBytesMax
)

// portalEndsBody is one bucket, keyed by token nonce or customer ID hash.
type portalEndsBody struct {
	// Marks holds the expiry of each revoked token.
	Marks map[string]int64 `json:"marks,omitempty"`
	// Before holds the time at which all of a customer's sessions were revoked.
	Before map[string]int64 `json:"before,omitempty"`
}

func markKey(mark core.PortalMark) string { return hex.EncodeToString(mark[:]) }

func customerKey(id string) string {
	sum := sha256.Sum256([]byte(id))
	return hex.EncodeToString(sum[:8])
}

func (e *People) endsAt(v catalog.View, project uint32, key string) (*catalog.Document, *portalEndsBody) {
	d, ok := v.DocumentByRef(project, catalog.DocumentPortalEnds, key[:endsDigits])
	if !ok {
		return nil, new(portalEndsBody)
	}
	body, ok := e.portalEnds.Of(d)
	if !ok {
		return d, new(portalEndsBody)
	}
	return d, body
}

func (e *People) hasEnded(v catalog.View, in *core.PortalEntry) bool {
	mark, customer := markKey(in.Mark), customerKey(in.ID)
	_, one := e.endsAt(v, in.Project, mark)
	_, all := e.endsAt(v, in.Project, customer)
	_, ended := one.Marks[mark]
	return ended || in.Began <= all.Before[customer]
}

// endMark revokes a token. It fails if the token is already revoked, so only one request succeeds.
func (e *People) endMark(ctx context.Context, c *core.Call, in *core.PortalEntry) error {
	key := markKey(in.Mark)
	return e.changeEnds(ctx, c, key, func(b *portalEndsBody) error {
		if _, ended := b.Marks[key]; ended {
			return core.Fail(c, wire.KeyUnauthorized, "The link was already used, or the session has ended")
		}
		b.Marks[key] = in.Ends
		return nil
	})
}

// endAll revokes all tokens issued to the customer so far.
func (e *People) endAll(ctx context.Context, c *core.Call, in *core.PortalEntry) error {
	key := customerKey(in.ID)
	return e.changeEnds(ctx, c, key, func(b *portalEndsBody) error {
		b.Before[key] = e.core.Clock.UnixMilli()
		return nil
	})
}

// changeEnds updates the bucket for key, rerunning edit on conflict.
func (e *People) changeEnds(ctx context.Context, c *core.Call, key string, edit func(*portalEndsBody) error) error {
	for range core.EditAttemptsMax {
		now := e.core.Clock.UnixMilli()
		d, known := e.endsAt(e.core.Catalog.View(), c.Caller.Project, key)
		body := portalEndsBody{Marks: map[string]int64{}, Before: map[string]int64{}}
		maps.Copy(body.Marks, known.Marks)
		maps.Copy(body.Before, known.Before)
		maps.DeleteFunc(body.Marks, func(_ string, ends int64) bool { return ends <= now })
		maps.DeleteFunc(body.Before, func(_ string, at int64) bool { return at+portalSessionLasts.Milliseconds() <= now })
		if err := edit(&body); err != nil {
			return err
		}
		if len(body.Marks)+len(body.Before) > endsMax {
			return core.Fail(c, wire.KeyUnavailable, "Too many customers are signing in or out; try again shortly")
		}
		text, err := json.Marshal(&body)
		if err != nil {
			return core.AsWire(c, err)
		}
		put := &catalog.PutDocument{Project: c.Caller.Project, Kind: catalog.DocumentPortalEnds, Key: key[:endsDigits], Body: text}
		if d != nil {
			put.Document, put.Basis = d.Ordinal, d.Version
		}
		keyless := *c
		keyless.Key = ""
		if _, err = e.core.ChangeCatalog(ctx, &keyless, core.OpPortalEnds, put, put); !core.IsReevaluate(err) && !core.IsKey(err, wire.KeyDuplicateFound) {
			return err
		}
	}
	return core.Fail(c, wire.KeyUnavailable, "Too many customers are signing in or out; try again shortly")
}
