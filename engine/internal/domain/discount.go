package domain

import (
	"bytes"
	"context"
	"errors"
	"sync/atomic"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// CompileDiscount validates and encodes a discount. Errors use key, and field prefixes their path.
func (svc *Service) CompileDiscount(c *core.Call, w *wire.Discount, field, key string) ([]byte, error) {
	d, err := discount.FromRequest(w)
	var invalid *wire.FieldError
	if errors.As(err, &invalid) {
		return nil, core.Field(c, key, field+invalid.Field, invalid.Message)
	}
	if err != nil {
		return nil, core.AsWire(c, err)
	}

	// The commands that store a discount cannot read it. Activation concerns the whole log, so no request cancels it.
	if d.HasBenefitPerSet() {
		if err := svc.core.Require(context.Background(), feature.BenefitsPerSet); err != nil {
			return nil, core.Replication(c, err)
		}
	}

	return discount.AppendDiscount(nil, &d), nil
}

// capsOnlyProducts reports whether a discount, which may be nil, has a cap on each product but is silent on
// the total. A cap of 10.00 then gives 30.00 on three products.
func capsOnlyProducts(d *wire.Discount) bool {
	if d == nil || d.AmountLimit.Value == 0 || d.AggregatedAmountLimit.Set {
		return false
	}

	hasFurtherUnits := d.Buy != nil && d.Buy.Get.Value > 0
	isOnItems := hasFurtherUnits || len(d.ApplicableTo)+len(d.Bundle) > 0 || d.Effect != "" && d.Effect != wire.EffectApplyToOrder
	choosesByPrice := d.Effect == wire.EffectApplyToCheapest || d.Effect == wire.EffectApplyToMostExpensive
	isOneUnit := d.AggregatedQuantityLimit.Value == 1 || choosesByPrice && !d.AggregatedQuantityLimit.Set

	return isOnItems && !isOneUnit
}

// CheckTotalCap rejects a cap on each product that is easily mistaken for a cap on the order. Clients of
// Voucherify mean the former.
func (svc *Service) CheckTotalCap(c *core.Call, d *wire.Discount, path string) error {
	if !capsOnlyProducts(d) || ProjectOf(c, svc.core.Catalog.View()).Defaults == wire.DefaultsVoucherify {
		return nil
	}

	return core.Field(c, wire.KeyInvalidPayload, path+"discount.aggregated_amount_limit",
		"is required, because amount_limit caps each product separately. Send null for no cap on the total")
}

// discountCache holds decoded discounts, which are shared and must not be modified.
type discountCache struct {
	campaigns core.Decoded[catalog.Campaign, discount.Discount]
	// codes caches the discounts of individual codes by checksum. A collision evicts the older entry.
	codes [256]atomic.Pointer[codeDiscount]
}

type codeDiscount struct {
	encoded  string
	discount discount.Discount
}

// Of returns a code's own discount, or else its campaign's.
func (d *discountCache) Of(c *catalog.Campaign, v *tables.CodeView) (*discount.Discount, bool) {
	if len(v.Discount) > 0 {
		return d.decode(v.Discount)
	}
	if c == nil || len(c.Voucher.Discount) == 0 {
		return nil, false
	}
	return d.campaigns.Find(c, func() (discount.Discount, error) {
		discount, _, err := discount.DecodeDiscount(c.Voucher.Discount)
		return discount, err
	})
}

func (d *discountCache) decode(encoded []byte) (*discount.Discount, bool) {
	slot := &d.codes[uint8(xxhash.Sum64(encoded))]
	if cached := slot.Load(); cached != nil && cached.encoded == string(encoded) {
		return &cached.discount, true
	}
	discount, _, err := discount.DecodeDiscount(bytes.Clone(encoded))
	if err != nil {
		return nil, false
	}
	cached := &codeDiscount{string(encoded), discount}
	slot.Store(cached)
	return &cached.discount, true
}
