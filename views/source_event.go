package views

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// fallibleSource is a Source with an archive, whose records can exist but be unreadable.
type fallibleSource interface {
	ReadEvent(id coupon.ID, rec *shard.Record) (found bool, err error)
}

// readOrigin reads the record that began a sale's order. There is none if the sale began it, or if it
// is in another journal. An unreadable record is an error, so that damage cannot change a result.
func readOrigin(src Source, sale, origin *shard.Record) (found bool, err error) {
	if sale.Ref == (coupon.ID{}) {
		return false, nil
	}

	if archive, ok := src.(fallibleSource); ok {
		return archive.ReadEvent(sale.Ref, origin)
	}

	return src.Event(sale.Ref, origin), nil
}
