package redemption

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// orderSize is the size of a request's order as JSON.
type orderSize struct {
	bytes   int
	isBound bool // the order is at most that large, and was not encoded
}

// encodeOrder encodes the request's order for the fingerprint.
func (ld *loader) encodeOrder() {
	if ld.req.Order != nil {
		ld.buf.order = ld.req.Order.AppendJSON(ld.buf.order[:0])
		ld.orderSize = orderSize{bytes: len(ld.buf.order)}
	}
}

// boundOrderSize replaces encodeOrder in a request without a fingerprint.
func (ld *loader) boundOrderSize() {
	if ld.req.Order != nil {
		ld.orderSize = orderSize{bytes: ld.req.Order.SizeBound(), isBound: true}
	}
}

// orderExceeds reports whether the order takes more than limit bytes. It encodes it if the bound leaves that open.
func (ld *loader) orderExceeds(limit int) bool {
	if ld.orderSize.isBound && ld.orderSize.bytes > limit {
		ld.encodeOrder()
	}

	return ld.orderSize.bytes > limit
}

func (ld *loader) bytesBesideOrder() int { return len(ld.req.TrackingID) + len(ld.req.Metadata) }

// HasRoomFor satisfies pricing.Record.
func (ld *loader) HasRoomFor(bytes int) bool {
	return !ld.orderExceeds(coupon.KeptBytesMax - ld.bytesBesideOrder() - bytes)
}

// checkStoredSize rejects a request that is too large to store. Validations run it too, so that a valid
// request can be redeemed. Records reserve extra space for per-line discounts.
func (ld *loader) checkStoredSize() error {
	if ld.HasRoomFor(0) {
		return nil
	}

	size := ld.orderSize.bytes + ld.bytesBesideOrder()

	return core.Field(ld.Call, wire.KeyInvalidPayload, "order", fmt.Sprintf("The order, its items and all metadata take %d KiB; the limit is %d",
		(size+1023)>>10, coupon.KeptBytesMax>>10))
}
