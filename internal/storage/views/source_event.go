package views

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// fallibleSource is a Source with an archive, whose records can exist but be unreadable.
type fallibleSource interface {
	ReadEvent(id coupon.ID, rec *journal.Record) (found bool, err error)
}

// readOrigin reads the record that began a sale's order. There is none if the sale began it, or if it
// is in another journal. An unreadable record is an error, so that damage cannot change a result.
func readOrigin(src Source, sale, origin *journal.Record) (found bool, err error) {
	if sale.Ref == (coupon.ID{}) {
		return false, nil
	}

	if archive, ok := src.(fallibleSource); ok {
		return archive.ReadEvent(sale.Ref, origin)
	}

	return src.Event(sale.Ref, origin), nil
}

// remoteSource is a Source whose old records may be stored elsewhere, and be unreachable for hours.
type remoteSource interface {
	// SeqOf returns the sequence of the record with a public ID, without reading the record.
	SeqOf(id coupon.ID) (seq uint64, ok bool)
	// RemoteReads counts the reads of such records by all readers.
	RemoteReads() uint64
	// Untracked returns the newest record that a reader cannot know to wait for. It is constant.
	Untracked() uint64
}

// seqOf returns the sequence of the record with a public ID.
func seqOf(src Source, id coupon.ID) (seq uint64, ok bool) {
	if archive, ok := src.(remoteSource); ok {
		return archive.SeqOf(id)
	}

	var rec journal.Record
	ok = src.Event(id, &rec)

	return rec.Seq, ok
}
