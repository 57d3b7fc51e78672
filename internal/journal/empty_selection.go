package journal

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// An empty selection is the parent record of a cart for which Scrip selected no promotion, or of a report
// that redeemed nothing. Other parents end with their last child. This one has none, so it ends with a
// KindOrderRollback of its own, which carries TagAutomatic and is indexed like the final rollback of a code
// (docs/adr/0056).

// IsEmptySelection reports whether r is a parent record with TagAutomatic and no children.
func (r *Record) IsEmptySelection() bool {
	return r.Kind == KindOrder && HasField(r.Details, TagAutomatic) && len(DetailOf(r.Details, TagChildren)) == 0
}

// EndsEmptySelection reports whether r rolls back or replaces an empty selection.
func (r *Record) EndsEmptySelection() bool {
	return r.Kind == KindOrderRollback && HasField(r.Details, TagAutomatic)
}

// SaleOrigin is the origin of an empty selection that Scrip adds to a paid order without an active request,
// before the order's first return, change or rollback.
type SaleOrigin struct {
	SoldAt    int64     // Unix milliseconds; starts the rollback window
	Continues coupon.ID // the request whose codes were all rolled back, or zero
}

const saleOriginBytes = 16

// AppendOpened makes details those of an opened sale. It needs format 8.
func AppendOpened(details []byte, o SaleOrigin) []byte {
	field := binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(nil, uint64(o.SoldAt)), codec.PackID(o.Continues))

	return AppendDetail(AppendSaleWithoutCodes(details), TagOpened, field)
}

// AppendSaleWithoutCodes makes a parent without children an empty selection, although no promotions were
// selected for it. It needs format 8.
func AppendSaleWithoutCodes(details []byte) []byte {
	return AppendDetail(AppendDetail(details, TagAutomatic, []byte{0}), TagKeepsSale, []byte{1})
}

// Opened returns the origin of a sale that Scrip has opened.
func (r *Record) Opened() (o SaleOrigin, isOpened bool) {
	if r.Kind != KindOrder {
		return o, false
	}

	field := DetailOf(r.Details, TagOpened)
	if len(field) != saleOriginBytes {
		return o, false
	}

	return SaleOrigin{SoldAt: int64(binary.LittleEndian.Uint64(field)), Continues: codec.UnpackID(binary.LittleEndian.Uint64(field[8:]))}, true
}

// Members returns the records whose rollbacks determine the status of a request: the children of a
// parent, or else the redemption or empty selection itself.
func (r *Record) Members() []coupon.ID {
	if r.Kind == KindOrder && !r.IsEmptySelection() {
		return Children(nil, r)
	}

	return []coupon.ID{r.ID}
}

// ReversalKind returns the kind under which Shard.NewestReversal and ReversalTrace find r.
func (r *Record) ReversalKind() Kind {
	if r.EndsEmptySelection() {
		return KindRollback
	}

	return r.Kind
}
