package access

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"maps"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Used links and sign-outs are stored in the catalog as revocations, bucketed into documents by key
// prefix. Each update prunes the bucket's expired entries.

// revocationPrefixLen gives 4,096 buckets of up to revocationsPerBucketMax unexpired revocations.
const (
	revocationPrefixLen     = 3
	revocationsPerBucketMax = 400 // some 12 KiB of RawBytesMax
)

// revocationBucket is one bucket, keyed by token nonce or customer ID hash.
type revocationBucket struct {
	// Marks holds the expiry of each revoked token.
	Marks map[string]int64 `json:"marks,omitempty"`
	// Before holds the time at which all of a customer's sessions were revoked.
	Before map[string]int64 `json:"before,omitempty"`
}

func markKey(mark core.PortalTokenID) string { return hex.EncodeToString(mark[:]) }

func customerKey(id string) string {
	sum := sha256.Sum256([]byte(id))
	return hex.EncodeToString(sum[:8])
}

func (p *Service) loadRevocations(v catalog.View, project uint32, key string) (*catalog.Document, *revocationBucket) {
	d, ok := v.DocumentByRef(project, catalog.DocumentPortalEnds, key[:revocationPrefixLen])
	if !ok {
		return nil, new(revocationBucket)
	}
	body, ok := p.revocations.Of(d)
	if !ok {
		return d, new(revocationBucket)
	}
	return d, body
}

func (p *Service) isPortalTokenRevoked(v catalog.View, in *core.PortalClaims) bool {
	mark, customer := markKey(in.Mark), customerKey(in.ID)
	_, item := p.loadRevocations(v, in.Project, mark)
	_, all := p.loadRevocations(v, in.Project, customer)
	_, ended := item.Marks[mark]
	return ended || in.Began <= all.Before[customer]
}

// revokePortalToken revokes a token. It fails if the token is already revoked, so only one request succeeds.
func (p *Service) revokePortalToken(ctx context.Context, c *core.Call, in *core.PortalClaims) error {
	key := markKey(in.Mark)
	return p.updateRevocations(ctx, c, key, catalog.NoFence, func(b *revocationBucket) error {
		if _, ended := b.Marks[key]; ended {
			return core.Fail(c, wire.KeyUnauthorized, "The link was already used, or the session has ended")
		}
		b.Marks[key] = in.ExpiresAt
		return nil
	})
}

// revokeCustomerTokens revokes all tokens issued to the customer so far.
func (p *Service) revokeCustomerTokens(ctx context.Context, c *core.Call, in *core.PortalClaims) error {
	key := customerKey(in.ID)
	return p.updateRevocations(ctx, c, key, catalog.NoFence, func(b *revocationBucket) error {
		b.Before[key] = p.core.Clock.UnixMilli()
		return nil
	})
}

// updateRevocations updates the bucket for key, rerunning edit on conflict.
func (p *Service) updateRevocations(ctx context.Context, c *core.Call, key string, fence catalog.FenceScope, edit func(*revocationBucket) error) error {
	for range core.EditAttemptsMax {
		now := p.core.Clock.UnixMilli()
		d, stored := p.loadRevocations(p.core.Catalog.View(), c.Caller.Project, key)
		body := revocationBucket{Marks: map[string]int64{}, Before: map[string]int64{}}
		maps.Copy(body.Marks, stored.Marks)
		maps.Copy(body.Before, stored.Before)
		maps.DeleteFunc(body.Marks, func(_ string, ends int64) bool { return ends <= now })
		maps.DeleteFunc(body.Before, func(_ string, at int64) bool { return at+portalSessionTTL.Milliseconds() <= now })
		if err := edit(&body); err != nil {
			return err
		}
		if len(body.Marks)+len(body.Before) > revocationsPerBucketMax {
			return core.Fail(c, wire.KeyUnavailable, "Too many customers are signing in or out; try again shortly")
		}
		text, err := json.Marshal(&body)
		if err != nil {
			return core.AsWire(c, err)
		}
		put := &catalog.PutDocument{Project: c.Caller.Project, Kind: catalog.DocumentPortalEnds, Key: key[:revocationPrefixLen], Body: text, Fence: fence}
		if d != nil {
			put.Document, put.Basis = d.Ordinal, d.Version
		}
		keyless := *c
		keyless.Key = ""
		reply, err := p.core.ChangeCatalog(ctx, &keyless, core.OpPortalRevocation, put, put)
		if err == nil {
			return p.core.RaiseFence(ctx, c, reply.Fence)
		}
		if !core.IsWriteConflict(err) {
			return err
		}
	}
	return core.Fail(c, wire.KeyUnavailable, "Too many customers are signing in or out; try again shortly")
}
