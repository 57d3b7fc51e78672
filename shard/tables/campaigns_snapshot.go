package tables

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// capturedCampaigns is Campaigns at the time of a snapshot.
type capturedCampaigns struct {
	rows               []*campaignRow // live pointers; old values are in undo
	undo               map[uint32]campaignRow
	fences, softFences fenceList
}

func (t *Campaigns) capture() capturedCampaigns {
	t.undo = map[uint32]campaignRow{}

	return capturedCampaigns{
		rows:       slices.Clone(t.rows),
		undo:       t.undo,
		fences:     slices.Clone(t.fences),
		softFences: slices.Clone(t.softFences),
	}
}

func (t *Campaigns) release() { t.undo = nil }

func (c *capturedCampaigns) write(w *snapshotWriter) {
	w.u32(uint32(len(c.rows)))

	for batch := range slices.Chunk(c.rows, int(w.batchRows)) {
		view := w.locks.viewShared()
		for _, row := range batch {
			c.writeRow(w, row)
		}
		view.Close()

		w.flush(false)
	}
}

func (c *capturedCampaigns) writeRow(w *snapshotWriter, live *campaignRow) {
	w.bool(live != nil)
	if live == nil {
		return
	}

	row, isSaved := c.undo[live.Ordinal]
	if !isSaved {
		row = *live
	}

	w.u32(row.Ordinal)
	w.u32(row.Project)
	w.u64(row.CreatedIndex)
	w.varint(row.Limit)
	w.varint(row.PerCustomer)
	w.varint(row.Gift)
	w.bool(row.IsGift)
	w.u16(row.Currency)
	w.bool(row.Ended)
	w.u64(row.fence)
	w.i64(row.endedAt)

	for _, counter := range row.list() {
		w.i64(*counter)
	}

	w.i64(int64(codec.BoolByte(row.Referral)) | int64(row.countedFrom)<<1)
}

func (t *Campaigns) read(r *snapshotReader) {
	n := r.u32()
	if n == 0 || n > CampaignsMax {
		r.fail("campaigns")
		return
	}

	t.rows = make([]*campaignRow, n)

	for ordinal := uint32(0); ordinal < n && r.err == nil; ordinal++ {
		switch r.u8() {
		case 0:
		case 1:
			t.rows[ordinal] = readCampaign(r, ordinal)
		default:
			r.fail("campaign")
		}
	}
}

func readCampaign(r *snapshotReader, ordinal uint32) *campaignRow {
	c := &campaignRow{}
	c.Ordinal, c.Project, c.CreatedIndex = r.u32(), r.u32(), r.u64()
	c.Limit, c.PerCustomer, c.Gift = r.varint(), r.varint(), r.varint()
	c.IsGift, c.Currency, c.Ended = r.u8() != 0, r.u16(), r.u8() != 0
	c.fence, c.endedAt = r.u64(), r.i64()

	for _, counter := range c.list() {
		*counter = r.i64()
	}

	flags := r.i64()
	c.Referral, c.countedFrom = flags&1 != 0, uint64(flags)>>1

	if flags < 0 {
		r.fail("kind of a campaign")
	}

	if c.Ordinal != ordinal || ordinal == 0 || !BoundedLimits(c.Limit, c.PerCustomer, c.Gift) {
		r.fail("campaign")
	}

	return c
}

func (f fenceList) write(w *snapshotWriter) {
	w.u32(uint32(len(f)))

	for _, index := range f {
		w.u64(index)
	}
}

func (f *fenceList) read(r *snapshotReader, name string) {
	projects := r.u32()
	if projects == 0 || projects > ProjectsMax {
		r.fail(name)
		return
	}

	*f = make(fenceList, projects)
	for i := range *f {
		(*f)[i] = r.u64()
	}
}
