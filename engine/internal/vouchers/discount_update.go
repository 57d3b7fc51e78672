package vouchers

import (
	"cmp"
	"encoding/json"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// PatchDiscount applies a partial update and returns the encoded discount, or nil if unchanged.
// Omitted fields, such as caps, are preserved; null clears them. A new type replaces the whole
// discount.
func (svc *Service) PatchDiscount(c *core.Call, now, requested *wire.Discount, field, key string) ([]byte, error) {
	if requested == nil {
		return nil, nil
	}
	if now == nil {
		return svc.compileUpdated(c, requested, field, key)
	}
	current, updated := *now, *requested
	current.Effect = cmp.Or(now.Effect, wire.EffectApplyToOrder) // see OmitImplicitEffect
	if now = &current; requested.Type != "" && requested.Type != now.Type {
		if len(updated.Bundle) == 0 {
			updated.Bundle = nil
		}
		return svc.compileUpdated(c, &updated, field, key)
	}
	free := requested.Buy != nil && requested.Buy.Nothing()
	sameBundle := requested.Bundle == nil || JSONContains(requested.Bundle, now.Bundle) // it is replaced whole
	if JSONContains(now, requested) && sameBundle && !(free && now.Buy != nil) {
		return nil, nil
	}
	if requested.Currency != "" && requested.Currency != now.Currency {
		if name := omittedAmountField(now, requested); name != "" {
			return nil, core.Field(c, key, field+"discount."+name, "is required when the currency changes; null clears it")
		}
	}
	stored, change := *now, *requested
	change.Type = now.Type
	dropConflictingFields(&stored, requested)
	switch {
	case free:
		stored.Buy, change.Buy = nil, nil
	case requested.Buy != nil && stored.Buy != nil:
		buy := withoutOtherMeasure(*stored.Buy, requested.Buy)
		if err := overlay(&buy, requested.Buy); err != nil {
			return nil, core.AsWire(c, err)
		}
		stored.Buy, change.Buy = nil, &buy
	}
	if err := overlay(&stored, &change); err != nil {
		return nil, core.AsWire(c, err)
	}
	if stored.Type == wire.DiscountPercent && !stored.AmountLimit.Set && stored.AggregatedAmountLimit.Value == 0 && requested.Currency == "" {
		stored.Currency, stored.Amounts = "", change.Amounts // they applied only to the caps
	}
	keepLiftedLimits(&stored, now, requested)

	return svc.compileUpdated(c, &stored, field, key)
}

// withoutOtherMeasure clears the stored quantity if an update sets an amount, and the reverse.
func withoutOtherMeasure(stored wire.DiscountBuy, requested *wire.DiscountBuy) wire.DiscountBuy {
	if requested.Amount.Value > 0 {
		stored.Quantity, stored.Get = wire.Opt[int64]{}, wire.Opt[int64]{}
	}

	if requested.Quantity.Value > 0 {
		stored.Amount = wire.Opt[int64]{}
	}

	return stored
}

// keepLiftedLimits restores the nulls that overlay drops, where they differ from an absent field.
func keepLiftedLimits(updated, now, requested *wire.Discount) {
	if cmp.Or(requested.AggregatedQuantityLimit, now.AggregatedQuantityLimit).Null {
		updated.AggregatedQuantityLimit = wire.Cleared[int64]()
	}

	if cmp.Or(requested.AggregatedAmountLimit, now.AggregatedAmountLimit).Null {
		updated.AggregatedAmountLimit = wire.Cleared[int64]()
	}
}

func (svc *Service) compileUpdated(c *core.Call, updated *wire.Discount, field, key string) ([]byte, error) {
	if err := svc.domain.CheckTotalCap(c, updated, field); err != nil {
		return nil, err
	}

	return svc.domain.CompileDiscount(c, updated, field, key)
}

// dropConflictingFields clears the fields that conflict with an update's products.
func dropConflictingFields(stored, requested *wire.Discount) {
	if len(requested.ApplicableTo)+len(requested.Bundle) > 0 && stored.Effect == wire.EffectApplyToOrder {
		stored.Effect = "" // derived from the products, as for a new discount
	}
	goods := wire.Discount{UnitType: requested.UnitType, Product: requested.Product, SKU: requested.SKU, Units: requested.Units}
	if JSONContains(stored, &goods) {
		return
	}
	if (len(requested.Units) > 0) != (len(stored.Units) > 0) {
		stored.Effect, stored.UnitOff = "", wire.Opt[int64]{}
	}
	stored.UnitType, stored.Product, stored.SKU, stored.Units = "", wire.ItemProduct{}, wire.ItemProduct{}, nil
}

// omittedAmountField returns an amount field that the discount has and the update omits.
func omittedAmountField(now, requested *wire.Discount) string {
	for _, m := range [...]struct {
		name      string
		now, said wire.Opt[int64]
	}{
		{"amount_off", now.AmountOff, requested.AmountOff}, {"fixed_amount", now.FixedAmount, requested.FixedAmount},
		{"amount_limit", now.AmountLimit, requested.AmountLimit}, {"aggregated_amount_limit", now.AggregatedAmountLimit, requested.AggregatedAmountLimit},
	} {
		if m.now.Set && !m.now.Null && !m.said.Set {
			return m.name
		}
	}
	if now.Buy != nil && now.Buy.Amount.Set && (requested.Buy == nil || !requested.Buy.Amount.Set && !requested.Buy.Quantity.Set) {
		return "buy.amount"
	}
	return ""
}

// overlay applies change to object as a JSON patch; null clears a field.
func overlay[T any](object, change *T) error {
	var now, requested wire.Raw
	a, err := json.Marshal(object)
	b, err2 := json.Marshal(change)
	if err = errors.Join(err, err2); err == nil {
		err = errors.Join(json.Unmarshal(a, &now), json.Unmarshal(b, &requested))
	}
	if err != nil {
		return err
	}
	var out T
	if patched := now.Patch(requested); len(patched) > 0 {
		err = json.Unmarshal(patched, &out)
	}
	*object = out
	return err
}
