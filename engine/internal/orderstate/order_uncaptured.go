package orderstate

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/shard"
)

// Reserved returns the amount that an order's open multi-capture reservations hold.
func (svc *Service) Reserved(project uint32, order []byte) (sum int64) {
	for _, g := range svc.core.Shards {
		_, credits := g.State.MultiCapturesOf(project, order, svc.core.Clock.UnixMilli())
		sum += credits
	}
	return sum
}

// leftToCapture returns what a capture or order change left reserved, and whether s recorded that.
func (s *OrderRequest) leftToCapture() (amount int64, recorded bool) {
	left, n := binary.Uvarint(shard.DetailOf(s.Parent.Details, shard.TagUncaptured))

	return int64(left), n > 0
}

func (s *OrderRequest) isCapture() bool {
	_, recorded := s.leftToCapture()

	return recorded && !IsChange(s.Parent)
}
