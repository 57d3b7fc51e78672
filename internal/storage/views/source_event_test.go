package views

import (
	"encoding/binary"
	"errors"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

var errUnreadable = errors.New("damaged segment")

// damagedJournal can read only one record.
type damagedJournal struct {
	Source
	intact journal.Record
}

func (j damagedJournal) Event(id coupon.ID, rec *journal.Record) bool {
	*rec = j.intact

	return id == j.intact.ID
}

func (j damagedJournal) ReadEvent(id coupon.ID, rec *journal.Record) (bool, error) {
	if !j.Event(id, rec) {
		return false, errUnreadable
	}

	return true, nil
}

func TestUnreadableRecordIsNotAbsent(t *testing.T) {
	t.Parallel()

	child := binary.LittleEndian.AppendUint64(nil, 77)
	parent := journal.Record{Kind: journal.KindOrder, ID: coupon.ID{Seq: 1}, Details: journal.AppendDetail(nil, journal.TagChildren, child)}
	sale := &journal.Record{Kind: journal.KindSale, Ref: coupon.ID{Seq: 2}}

	journal := damagedJournal{intact: parent}
	p := newProjector(0, journal, nil, watermark{}, 1)
	p.exists.whole.Store(true) // of an empty store

	if err := p.settleOrder(sale, orderScope(1, []byte("a"))); !errors.Is(err, errUnreadable) {
		t.Errorf("settleOrder = %v, want %v", err, errUnreadable)
	}

	if _, err := p.uncount(parent.ID); err == nil {
		t.Error("uncount = nil, want an error for the first redemption")
	}

	sn := &snapshot{v: &Views{followers: []*follower{{src: journal}}}}
	if _, err := new(listPlan).isFirstOfOrder(sn, new(item), sale); !errors.Is(err, ErrNotReady) {
		t.Errorf("isFirstOfOrder = %v, want %v", err, ErrNotReady)
	}
}
