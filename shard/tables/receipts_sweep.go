package tables

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// sweepsPerRecord is the number of receipts swept per record written: enough to catch up, at a
// bounded cost per command.
const sweepsPerRecord = 2

// sweepCursors holds the next journal sequence to consider for client keys, and for generated keys.
type sweepCursors [2]uint64

// Sweep removes expired receipts. Its work is proportional to the records written, so commands cannot
// outpace it. It must follow Tx.Commit.
func (t *Receipts) Sweep(written int) {
	now, last := t.clock.Now(), t.journal.Last()

	for i, retention := range [...]int64{coupon.KeyMemoryMillis, coupon.MintedKeyMillis} {
		for range sweepsPerRecord * max(written, 1) {
			if t.cursors[i] > last {
				break
			}

			f := t.journal.at(t.cursors[i])
			if now < f.Stamp()+retention {
				break
			}

			isExpired := retention == coupon.KeyMemoryMillis || f.Flags()&journal.RecordMinted != 0
			if isExpired && f.Kind() != journal.KindMessage { // messages stay indexed until archived
				t.removeKey(f)
				t.locks.release()
			}

			t.cursors[i]++
		}
	}
}

// Backlog returns the number of index entries by key or order, and of the records that the sweep has
// yet to visit. It is for the writer.
func (t *Receipts) Backlog() (entries int, unswept uint64) {
	for i := range t.slots {
		entries += int(t.slots[i].keys.n)
	}

	return entries, t.journal.Last() + 1 - t.cursors[0]
}

func (c sweepCursors) write(w *snapshotWriter) {
	w.u64(c[0])
	w.u64(c[1])
}

func (c *sweepCursors) read(r *snapshotReader) { c[0], c[1] = r.u64(), r.u64() }

// verify checks the restored cursors against the journal.
func (t *Receipts) verify(r *snapshotReader) {
	for _, at := range t.cursors {
		if at <= t.journal.Archived() || at > t.journal.Last()+1 {
			r.fail("sweep")
		}
	}
}
