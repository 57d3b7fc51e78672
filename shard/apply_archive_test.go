package shard

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// written is a history as far as it was written.
type written struct{ seq uint64 }

func (w *written) Durable() uint64 { return w.seq }

// Without it a node that was away while the others wrote their histories would lose the records
// that they archived: it has them nowhere but in memory.
func TestArchivedRecordsStayUntilTheHistoryHasThem(t *testing.T) {
	on := &written{}
	w := newWorldWith(t, Config{History: on})
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, CreatedIndex: 5, Limit: 1})
	const codes = 100
	for i := range codes {
		w.create(fmt.Sprint("CODE-", i), 1, tables.Spec{})
	}
	last := w.s.LastSeq()
	var before [][]byte
	for seq := uint64(1); seq <= last; seq++ {
		before = append(before, w.s.AppendEncoded(nil, seq))
	}
	w.now += coupon.KeyMemoryMillis + 1
	if r := w.apply(AppendArchive(w.header(journal.KindArchive, 0, ""), &Archive{Seq: last})); r.Outcome != coupon.OK || r.Seq != last {
		t.Fatalf("archive: %+v", r)
	}
	var rec journal.Record
	for _, has := range []uint64{0, 1, last / 2, last} {
		on.seq = has
		w.apply(AppendArchive(w.header(journal.KindArchive, 0, ""), &Archive{Seq: last})) // memory is given back by the way
		for seq := uint64(1); seq <= last; seq++ {
			if w.s.Record(seq, &rec) {
				t.Fatalf("S11: record %d is archived, and the state has it", seq)
			}
			got := w.s.AppendEncoded(nil, seq)
			if here := len(got) > 0; here != (seq > has) || here && !bytes.Equal(got, before[seq-1]) {
				t.Fatalf("the history has %d records: record %d has %d bytes in memory, it had %d", has, seq, len(got), len(before[seq-1]))
			}
		}
	}
}
