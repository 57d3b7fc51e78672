package offers

import (
	"bytes"
	"hash/crc32"
	"sync/atomic"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// discountCache holds decoded discounts, which are shared and must not be modified.
type discountCache struct {
	campaigns core.Decoded[catalog.Campaign, promo.Discount]
	// codes caches the discounts of individual codes by checksum. A collision evicts the older entry.
	codes [256]atomic.Pointer[codeDiscount]
}

type codeDiscount struct {
	encoded  string
	discount promo.Discount
}

// of returns a code's own discount, or else its campaign's.
func (d *discountCache) of(c *catalog.Campaign, v *shard.CodeView) (*promo.Discount, bool) {
	if len(v.Discount) > 0 {
		return d.decode(v.Discount)
	}
	if c == nil || len(c.Voucher.Discount) == 0 {
		return nil, false
	}
	return d.campaigns.Find(c, func() (promo.Discount, error) {
		discount, _, err := promo.DecodeDiscount(c.Voucher.Discount)
		return discount, err
	})
}

func (d *discountCache) decode(encoded []byte) (*promo.Discount, bool) {
	slot := &d.codes[uint8(crc32.ChecksumIEEE(encoded))]
	if cached := slot.Load(); cached != nil && cached.encoded == string(encoded) {
		return &cached.discount, true
	}
	discount, _, err := promo.DecodeDiscount(bytes.Clone(encoded))
	if err != nil {
		return nil, false
	}
	cached := &codeDiscount{string(encoded), discount}
	slot.Store(cached)
	return &cached.discount, true
}

// loadDiscount loads the discount of a code or promotion tier. It follows loadRules.
func (ld *loader) loadDiscount(p *redeemable) {
	p.declared, p.discount = nil, nil
	if p.promotion != nil {
		p.declared = &p.promotion.discount
	} else if d, ok := ld.E.discounts.of(p.campaign, &p.Look.View); ok {
		p.declared = d
	}
	switch {
	case p.declared == nil:
	case p.declared.Kind == promo.Unit:
		p.discount = ld.E.resolveUnits(ld.View, ld.project.Ordinal, p.declared)
	default:
		p.discount = p.scoped(p.declared)
	}
}

// discountOf returns the code's discount for this order. Cards and unreadable discounts have none.
func (ev *Evaluation) discountOf(p *part) (*promo.Discount, bool) {
	if p.discount == nil {
		return nil, false
	}
	return ev.excludingGiftCards(p.discount), true
}
