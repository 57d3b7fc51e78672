package core

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/wire"
)

// The leader archives while a majority has disk space. A node without space then cannot write the
// segment, so it can neither check idempotency keys nor read earlier orders.

const archiveBlockedDetails = "This node has no disk space for its archive: use another node"

// IsArchiveBlocked reports whether this node lacks archived records because its disk is full.
func (co *Core) IsArchiveBlocked() bool {
	for _, g := range co.Shards {
		if g.HistoryFull.Load() && g.History.Durable() < g.Evicted() {
			return true
		}
	}

	return false
}

// CheckArchive rejects a request that may need archived records, before it has any effect.
func (co *Core) CheckArchive(c *Call) error {
	if co.IsArchiveBlocked() {
		return Fail(c, wire.KeyUnavailable, archiveBlockedDetails)
	}

	return nil
}

// AdmitOrderWrite is Admit for a request that changes or reverses an earlier order.
func (co *Core) AdmitOrderWrite(ctx context.Context, c *Call) error {
	if err := co.Admit(ctx, c, RoleUser); err != nil {
		return err
	}

	return co.CheckArchive(c)
}

const archiveDamagedDetails = "A part of this node's archive awaits repair. Retry with the same idempotency key, on another node if possible"

const archiveRemoteDetails = "The request needs old records that are not on this node, and their storage is unreachable. " +
	"Retry with the same idempotency key"

// archiveBlockedError returns the API error for a read that found the archive blocked, damaged or
// unreachable, or nil for any other error. The outcome can be unknown, because responses are rendered
// from the archive too.
func archiveBlockedError(c *Call, err error) *wire.Error {
	if errors.Is(err, archive.ErrUnavailable) {
		return temporaryFailure(c, archiveRemoteDetails)
	}

	if errors.Is(err, ErrHistory) && diskspace.IsFull(err) {
		return Fail(c, wire.KeyOutcomeUnknown, archiveBlockedDetails)
	}

	if errors.Is(err, archive.ErrDamaged) {
		return Fail(c, wire.KeyOutcomeUnknown, archiveDamagedDetails)
	}

	return nil
}
