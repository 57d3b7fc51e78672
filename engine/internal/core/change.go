package core

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/tracing"
	"github.com/scrip-engine/scrip/wire"
)

// Change replicates a catalog command. An outcome other than OK is returned both in the reply and
// as an error.
func (e *Core) Change(ctx context.Context, h catalog.Header, b catalog.Body) (catalog.Reply, error) {
	cmd, err := catalog.Encode(h, b)
	if err != nil {
		return catalog.Reply{}, err
	}
	if err := e.IsFormer(ctx); err != nil {
		return catalog.Reply{}, err
	}
	if err := e.VersionFor(ctx, catalog.Since(b)); err != nil {
		return catalog.Reply{}, err
	}
	if err := e.Gate.Enter(ctx); err != nil {
		return catalog.Reply{}, err
	}
	defer e.Gate.Leave()
	ctx, span := tracing.Start(ctx, tracing.Commit)
	r, _, err := e.CatLog.Propose(ctx, cmd)
	tracing.End(span, err)
	if err != nil {
		return r, err
	}
	if r.Outcome != coupon.OK {
		return r, &Refusal{r.Outcome}
	}
	return r, nil
}

// Refusal wraps a state machine outcome as an internal error.
type Refusal struct{ Outcome coupon.Outcome }

func (r *Refusal) Error() string { return fmt.Sprintf("refused: %s", r.Outcome) }

// IsDuplicate reports whether err is a DuplicateFound outcome.
func IsDuplicate(err error) bool {
	r := (*Refusal)(nil)
	return errors.As(err, &r) && r.Outcome == coupon.DuplicateFound
}

// NotAfter returns the deadline for a new command (P5). It uses the later of wall and replicated
// time, so that a clock jump cannot expire every command.
func (e *Core) NotAfter() int64 { return e.notAfterOn(e.CatLog.LastStamp()) }

func (e *Core) notAfterOn(last int64) int64 {
	return max(e.Clock.UnixMilli(), last) + coupon.CommandMillisMax
}

// ChangeCatalog authorizes and replicates a catalog command under the caller's idempotency key. The
// fingerprint covers req.
func (e *Core) ChangeCatalog(ctx context.Context, c *Call, op Operation, req any, body catalog.Body) (catalog.Reply, error) {
	if err := e.MayChange(c); err != nil {
		return catalog.Reply{}, err
	}
	if err := e.Allows(c, body); err != nil {
		return catalog.Reply{}, err
	}
	if err := e.Releases(c, body); err != nil { // an earlier attempt may have succeeded
		reply, err := e.InsteadOf(ctx, err, c, op, req, body)
		if err == nil {
			Proof(&c.Caller).Release = &Release{Met: true}
		}
		return reply, err
	}
	e.BeginAudit(ctx)
	h, err := e.CatalogHeader(c, op, req)
	if err != nil {
		return catalog.Reply{}, err
	}
	reply, err := e.Change(ctx, h, body)
	if err != nil {
		return reply, CatalogError(c, err)
	}
	return reply, nil
}

// CatalogHeader returns a header with the caller's key and the fingerprint of req. req must hold
// references as sent, since they may resolve differently on a retry.
func (e *Core) CatalogHeader(c *Call, op Operation, req any) (catalog.Header, error) {
	said, err := json.Marshal(req)
	if err != nil {
		return catalog.Header{}, AsWire(c, err)
	}
	id, version := e.Identify(c, op, e.FingerprintOf(op, said)), uint8(coupon.FingerprintVersion)
	if r, ok := req.(fingerprinted); ok {
		version = r.FingerprintVersion()
	}
	return catalog.Header{NotAfter: e.NotAfter(), Key: id.Key, FingerprintVersion: version,
		Fingerprint: id.Fingerprint, Actor: e.Actor(c), Flags: id.Flags & catalog.FlagMinted}, nil
}

func CatalogError(c *Call, err error) error {
	var r *Refusal
	if errors.As(err, &r) {
		if r.Outcome == coupon.Reevaluate {
			return ChangedMeanwhile(c)
		}
		return Refused(c, r.Outcome, "")
	}
	var bad *catalog.InvalidError
	if errors.As(err, &bad) {
		return Field(c, wire.KeyInvalidCampaignParams, bad.Field, bad.Reason)
	}
	return Replication(c, err)
}

// InsteadOf returns the stored outcome for the caller's key, or else the given error. A read index
// makes the lookup at least as recent as the state that caused the error.
func (e *Core) InsteadOf(ctx context.Context, refusal error, c *Call, op Operation, req any, body catalog.Body) (catalog.Reply, error) {
	if c.Key == "" {
		return catalog.Reply{}, refusal
	}
	if _, err := e.CatLog.ReadIndex(ctx); err != nil {
		return catalog.Reply{}, Replication(c, err)
	}
	h, err := e.CatalogHeader(c, op, req)
	if err != nil {
		return catalog.Reply{}, err
	}
	reply, found := e.Catalog.View().Replay(&h, body)
	switch {
	case !found:
		return catalog.Reply{}, refusal
	case reply.Outcome != coupon.OK:
		return catalog.Reply{}, Refused(c, reply.Outcome, "")
	}
	return reply, nil
}

// fingerprinted is a request with its own fingerprint version.
type fingerprinted interface{ FingerprintVersion() uint8 }
