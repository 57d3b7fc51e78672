package catalog

import (
	"fmt"
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Catalog is the replicated state machine. Apply, Snapshot and Restore must run on one goroutine.
// Readers use a View and never block or are blocked.
type Catalog struct {
	state atomic.Pointer[root]
}

// New returns an empty catalog, at index 0.
func New() *Catalog {
	c := &Catalog{}
	c.state.Store(newRoot())
	return c
}

// Reply is the result of a command.
type Reply struct {
	Outcome  coupon.Outcome `json:"outcome"`
	Replayed bool           `json:"-"` // an earlier success of the same key
	// Index and Stamp identify the change; for a replay, the original one.
	Index uint64 `json:"index"`
	Stamp int64  `json:"stamp"`
	// ID and Ordinal identify the affected object.
	ID      string `json:"id,omitempty"`
	Ordinal uint32 `json:"ordinal,omitempty"`
	// JobID and Job identify the job that the command created, if any.
	JobID string `json:"job_id,omitempty"`
	Job   uint32 `json:"job,omitempty"`
	// Fence, if nonzero, must be raised on all shards before acknowledging, even for a replay.
	Fence Fence `json:"fence,omitzero"`
	// Exceeded is the quota that caused CapacityExceeded, if any. Its usage includes the command.
	Exceeded QuotaUsage `json:"-"`
}

func reject(outcome coupon.Outcome) Reply { return Reply{Outcome: outcome} }

// Apply executes a committed entry without retaining commands. An entry has at most one command,
// because new IDs derive from its index. replies must be nil or as long as commands. An error wraps
// ErrUnreadable, leaves the state unchanged and must stop the group.
func (c *Catalog) Apply(index uint64, stamp int64, version uint32, commands [][]byte, replies []Reply) error {
	before := c.state.Load()
	switch {
	case version > NewestVersion:
		return fmt.Errorf("%w: group version %d, known up to %d", ErrUnreadable, version, NewestVersion)
	case index > indexMax:
		return fmt.Errorf("%w: entry %d, up to %d", ErrUnreadable, index, uint64(indexMax))
	case index <= before.index:
		return fmt.Errorf("%w: entry %d after %d", ErrUnreadable, index, before.index)
	case len(commands) > 1:
		return fmt.Errorf("%w: %d commands in entry %d, at most one", ErrUnreadable, len(commands), index)
	}
	next := *before
	next.index = index
	next.advanceTo(stamp)
	if len(commands) == 1 {
		h, body, err := Decode(commands[0])
		if err != nil {
			return fmt.Errorf("entry %d: %w", index, err)
		}
		reply := execute(&next, h, body, version)
		if replies != nil {
			replies[0] = reply
		}
	}
	c.state.Store(&next)
	return nil
}

// TurnBack sets replicated time back, as a separate entry requested by an operator.
func (c *Catalog) TurnBack(index uint64, stamp int64) error {
	before := c.state.Load()
	if index <= before.index || index > indexMax {
		return fmt.Errorf("%w: entry %d after %d", ErrUnreadable, index, before.index)
	}
	next := *before
	next.index, next.now = index, min(before.now, stamp)
	next.classifyAll()
	c.state.Store(&next)
	return nil
}

// txn applies one command to a private copy of the state.
type txn struct {
	next    root
	header  Header
	version uint32 // active log version
	reply   Reply  // filled incrementally
	adds    bool   // the command is subject to the quotas on objects and bytes

	lastRecord uint64 // if nonzero, the sequence after which no journal record is written
}

// execute checks the receipt, deadline and actor, then applies the command. A rejection changes
// nothing except for sweeping expired receipts.
func execute(r *root, h Header, body Body, version uint32) Reply {
	r.sweepReceipts()
	x := &txn{next: *r, header: h, version: version}
	if reply, found := x.next.replay(&x.header, body); found {
		return reply
	}
	if r.now > h.NotAfter {
		return reject(coupon.TooLate)
	}
	if h.Actor != 0 && !r.hasActor(h.Actor) {
		return reject(coupon.Stale)
	}
	reply := body.apply(x)
	if reply.Outcome != coupon.OK {
		return reply
	}
	x.storeReceipt(body)
	if rejection, exceeded := x.checkQuotas(r, body); exceeded {
		return rejection
	}
	if version >= auditVersion {
		x.seal(r)
	}
	*r = x.next
	return reply
}

// hasActor reports whether the actor is an unrevoked key or an existing team member.
func (r *root) hasActor(actor uint32) bool {
	if actor&ActorStaff != 0 {
		d, ok := r.documents.Get(key32(actor &^ ActorStaff))
		return ok && d.Kind == DocumentStaff
	}
	k, ok := r.keys.Get(key32(actor))
	return ok && k.Revoked == 0
}

func (x *txn) done(id string, ordinal uint32) Reply {
	x.reply.Outcome = coupon.OK
	x.reply.Index, x.reply.Stamp = x.next.index, x.next.now
	x.reply.ID, x.reply.Ordinal = id, ordinal
	return x.reply
}

// doneIfFits is txn.done for commands that grow the state. Disabling, revoking, deleting and
// finishing must work even when it is full.
func (x *txn) doneIfFits(id string, ordinal uint32) Reply {
	x.adds = true

	return x.done(id, ordinal)
}

func (x *txn) full() bool { return x.next.limitedBytes(x.version) > StateBytesMax }

// mint returns the public ID of the object that this command creates.
func (x *txn) mint(prefix string) string {
	return x.next.cluster.derived.FormatCatalogID(prefix, idNumber(x.next.cluster.Generation, x.next.index))
}

// Command lookups are restricted to one project (C6).

func (x *txn) project(ordinal uint32) *Project {
	p, _ := x.next.projects.Get(key32(ordinal))
	return p
}

func (x *txn) key(project, ordinal uint32) *Key {
	k, _ := x.next.projectKeys.Get(keyPair(project, ordinal))
	return k
}

func (x *txn) campaign(project, ordinal uint32) *Campaign {
	m, _ := x.next.projectCampaigns.Get(keyPair(project, ordinal))
	return m
}

func (x *txn) job(project, ordinal uint32) *Job {
	j, _ := x.next.projectJobs.Get(keyPair(project, ordinal))
	return j
}
