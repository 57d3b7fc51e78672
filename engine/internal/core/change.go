package core

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/sys/tracing"
	"github.com/scrip-engine/scrip/wire"
)

// Change replicates a catalog command. An outcome other than OK is returned both in the reply and
// as an error.
func (co *Core) Change(ctx context.Context, h catalog.Header, b catalog.Body) (catalog.Reply, error) {
	cmd, err := catalog.Encode(h, b)
	if err != nil {
		return catalog.Reply{}, err
	}
	if err := co.CheckLeaderTerm(ctx); err != nil {
		return catalog.Reply{}, err
	}
	if err := co.RequireFormat(ctx, catalog.Since(b)); err != nil {
		return catalog.Reply{}, err
	}
	if err := co.Gate.Enter(ctx); err != nil {
		return catalog.Reply{}, err
	}
	defer co.Gate.Leave()
	ctx, span := tracing.Start(ctx, tracing.Commit)
	r, _, err := co.CatLog.Propose(ctx, cmd)
	tracing.End(span, err)
	if err != nil {
		return r, err
	}
	if r.Exceeded.Quota != "" {
		return r, &OutcomeError{Outcome: r.Outcome, quota: &r.Exceeded}
	}
	if r.Outcome != coupon.OK {
		return r, &OutcomeError{Outcome: r.Outcome}
	}
	return r, nil
}

// OutcomeError wraps a state machine outcome as an internal error.
type OutcomeError struct {
	Outcome coupon.Outcome
	quota   *catalog.QuotaUsage // nil unless a catalog quota caused it
}

func (r *OutcomeError) Error() string {
	if r.quota != nil {
		return QuotaError(new(Call), *r.quota).Details
	}

	return fmt.Sprintf("refused: %s", r.Outcome)
}

// IsDuplicate reports whether err is a DuplicateFound outcome.
func IsDuplicate(err error) bool {
	r := (*OutcomeError)(nil)
	return errors.As(err, &r) && r.Outcome == coupon.DuplicateFound
}

// NotAfter returns the deadline for a new command (P5). It uses the later of wall and replicated
// time, so that a clock jump cannot expire every command.
func (co *Core) NotAfter() int64 { return co.notAfterOn(co.CatLog.LastStamp()) }

func (co *Core) notAfterOn(last int64) int64 {
	return max(co.Clock.UnixMilli(), last) + coupon.CommandMillisMax
}

// ChangeCatalog authorizes and replicates a catalog command under the caller's idempotency key. The
// fingerprint covers req.
func (co *Core) ChangeCatalog(ctx context.Context, c *Call, op Operation, req any, body catalog.Body) (catalog.Reply, error) {
	if err := co.CheckWritable(c); err != nil {
		return catalog.Reply{}, err
	}
	if err := co.Policy.AuthorizeCatalogGrant(c, body); err != nil {
		return catalog.Reply{}, err
	}
	if err := co.Policy.CheckCatalogApproval(c, req, body); err != nil { // an earlier attempt may have succeeded
		reply, err := co.ReplayOrReject(ctx, err, c, op, req, body)
		if err == nil {
			CallerState(&c.Caller).Approval = &Approval{Matched: true}
		}
		return reply, err
	}
	h, err := co.CatalogHeader(c, op, req)
	if err != nil {
		return catalog.Reply{}, err
	}
	reply, err := co.Change(ctx, h, body)
	if err != nil {
		return reply, CatalogError(c, err)
	}
	return reply, co.fenceOwnChange(ctx, c)
}

// CatalogHeader returns a header with the caller's key and the fingerprint of req. req must hold
// references as sent, since they may resolve differently on a retry.
func (co *Core) CatalogHeader(c *Call, op Operation, req any) (catalog.Header, error) {
	input, err := json.Marshal(req)
	if err != nil {
		return catalog.Header{}, AsWire(c, err)
	}
	id, version := co.Identify(c, op, co.FingerprintOf(op, input)), uint8(coupon.FingerprintVersion)
	if r, ok := req.(fingerprinted); ok {
		version = r.FingerprintVersion()
	}
	return catalog.Header{NotAfter: co.NotAfter(), Key: id.Key, FingerprintVersion: version,
		Fingerprint: id.Fingerprint, Actor: co.Actor(c), Flags: id.Flags & catalog.FlagMinted}, nil
}

func CatalogError(c *Call, err error) error {
	var r *OutcomeError
	if errors.As(err, &r) {
		if r.Outcome == coupon.Reevaluate {
			return ConcurrentModification(c)
		}
		if r.quota != nil {
			return QuotaError(c, *r.quota)
		}
		return Declined(c, r.Outcome, "")
	}
	var bad *catalog.InvalidError
	if errors.As(err, &bad) {
		return Field(c, wire.KeyInvalidCampaignParams, bad.Field, bad.Reason)
	}
	return Replication(c, err)
}

// ReplayOrReject returns the stored outcome for the caller's key, or else the given error. A read index
// makes the lookup at least as recent as the state that caused the error.
func (co *Core) ReplayOrReject(ctx context.Context, rejection error, c *Call, op Operation, req any, body catalog.Body) (catalog.Reply, error) {
	if c.Key == "" {
		return catalog.Reply{}, rejection
	}
	if _, err := co.CatLog.ReadIndex(ctx); err != nil {
		return catalog.Reply{}, Replication(c, err)
	}
	h, err := co.CatalogHeader(c, op, req)
	if err != nil {
		return catalog.Reply{}, err
	}
	reply, found := co.Catalog.View().Replay(&h, body)
	switch {
	case !found:
		return catalog.Reply{}, rejection
	case reply.Outcome != coupon.OK:
		return catalog.Reply{}, Declined(c, reply.Outcome, "")
	}
	return reply, nil
}

// fingerprinted is a request with its own fingerprint version.
type fingerprinted interface{ FingerprintVersion() uint8 }
