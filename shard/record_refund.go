package shard

import (
	"encoding/binary"

	"github.com/cespare/xxhash/v2"
)

// TagRefund holds a hash of the order's name, followed by the cash to refund as a uvarint. The engine
// derives that amount from the order's records, so such a record counts as an update of the order. Of two
// concurrent requests that would refund the same cash, the second is evaluated again.

const (
	orderHashBytes = 8

	// refundFieldsBytesMax bounds TagRefund and TagKeepsSale, which a rollback has besides its request's fields.
	refundFieldsBytesMax = 2 + orderHashBytes + binary.MaxVarintLen64 + 3
)

// AppendRefund states the cash that the shop refunds for a record of the named order. It needs format 8.
func AppendRefund(details, order []byte, amount int64) []byte {
	field := binary.LittleEndian.AppendUint64(nil, xxhash.Sum64(order))

	return AppendDetail(details, TagRefund, binary.AppendUvarint(field, uint64(amount)))
}

// Refund returns the cash that the shop refunds for r, and whether r states it.
func (r *Record) Refund() (amount int64, isStated bool) {
	field := DetailOf(r.Details, TagRefund)
	if len(field) <= orderHashBytes {
		return 0, false
	}

	value, n := binary.Uvarint(field[orderHashBytes:])

	return int64(value), n > 0
}

// refundBucket returns the conflict bucket of the order for which details state a refund.
func refundBucket(project uint32, details []byte) (bucket uint64, isStated bool) {
	field := DetailOf(details, TagRefund)
	if len(field) <= orderHashBytes {
		return 0, false
	}

	return orderBucketOfHash(project, binary.LittleEndian.Uint64(field)), true
}

// noteRefund records a stated refund as an update of its order.
func (s *Shard) noteRefund(rec *Record) {
	if bucket, isStated := refundBucket(rec.Project, rec.Details); isStated {
		s.raiseNewest(bucket, rec.Seq)
	}
}

// isRefundOutdated reports whether a command's refund may miss a record that followed seen. The rollback of a
// code refunds no cash, whatever has happened to the order.
func (s *Shard) isRefundOutdated(seen uint64, redemption *Record, details []byte) bool {
	bucket, isStated := refundBucket(redemption.Project, details)
	if !isStated || HasField(details, TagKeepsSale) {
		return false
	}

	isUpdated := seen < s.journal.archived || s.newest[bucket].Load() > seen

	return isUpdated || !s.paymentsUnchanged(seen, redemption.Project, redemption.Details)
}
