package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Archive removes old records and their index entries from the state. They remain in the history, a
// node-local store that Apply never reads. Their idempotency keys have expired or are found by a
// key check (P3, key_check.go). A node whose history lags delays freeing their memory (S11),
// without affecting its state.
//
// A proposer attaches the archived records that a command needs (Rollback.Archived) and the journal
// position at the start of its lookup (Header.Seen). Only records archived past that position can
// be missed, in which case Apply returns LookAgain.

// Archive removes a bounded number of old records from memory.
type Archive struct {
	Seq uint64 // last record to archive
	// Witness is a later record that is old enough, or 0. It proves the age of Seq when that was
	// stamped before time was turned back.
	Witness uint64
	// Early archives records of any age. It needs format 4.
	Early bool
}

func (r *Archive) fields(c *codec.Coder) *codec.Coder {
	c.U64(&r.Seq)
	if c.More(r.Witness != 0 || r.Early) {
		c.U64(&r.Witness)
		if c.More(r.Early) {
			c.Bool(&r.Early)
			c.Check(r.Early && r.Witness == 0, "early archive")
		}
		c.Check(r.Early || r.Witness > r.Seq, "witness")
	}
	return c
}

// AppendArchive appends the body to dst.
func AppendArchive(dst []byte, r *Archive) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// applyArchive is idempotent and writes no record. Reply.Seq is the last archived record.
func (a *adminRules) applyArchive(h *Header, body []byte, r *Reply) error {
	var q Archive
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	archived := a.journal.Archived()
	r.Seq = archived

	switch {
	case a.gate.isLate(h):
		r.Outcome = coupon.TooLate
		return nil
	case q.Seq <= archived:
		return nil
	case q.Seq > min(archived+tables.ArchiveRecordsMax, a.journal.Last()),
		!q.Early && !a.journal.IsOld(max(q.Seq, q.Witness), a.clock.Now()):
		r.Outcome = coupon.Reevaluate
		return nil
	}

	// ---- no declines below this line ----
	if q.Early {
		a.journal.MarkEarly(q.Seq)
	}

	a.journal.Archive(q.Seq, a.receipts.Remove)
	r.Seq = q.Seq

	return nil
}
