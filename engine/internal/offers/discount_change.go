package offers

import (
	"cmp"
	"encoding/json"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// patchDiscount applies a partial update and returns the encoded discount, or nil if unchanged.
// Omitted fields, such as caps, are preserved; null clears them. A new type replaces the whole
// discount.
func (e *Offers) patchDiscount(c *core.Call, now, said *wire.Discount, field, key string) ([]byte, error) {
	if said == nil {
		return nil, nil
	}
	if now == nil {
		return e.compileDiscount(c, said, field, key)
	}
	one, other := *now, *said
	one.Effect = cmp.Or(now.Effect, wire.EffectApplyToOrder)            // see withoutUnsaid
	one.Evaluation = wire.Some(now.Evaluation.Or(wire.EvaluationOfAll)) // not the project's, which may be newer
	if now = &one; said.Type != "" && said.Type != now.Type {
		if !said.Evaluation.Set {
			other.Evaluation = one.Evaluation
		}
		return e.compileDiscount(c, &other, field, key)
	}
	free := said.Buy != nil && said.Buy.Nothing()
	if has(now, said) && !(free && now.Buy != nil) {
		return nil, nil
	}
	if said.Currency != "" && said.Currency != now.Currency {
		if name := unsaidMoney(now, said); name != "" {
			return nil, core.Field(c, key, field+"discount."+name, "is required when the currency changes; null clears it")
		}
	}
	kept, change := *now, *said
	change.Type = now.Type
	keepGoods(&kept, said)
	switch {
	case free:
		kept.Buy, change.Buy = nil, nil
	case said.Buy != nil && kept.Buy != nil:
		buy := *kept.Buy
		if err := overlay(&buy, said.Buy); err != nil {
			return nil, core.AsWire(c, err)
		}
		kept.Buy, change.Buy = nil, &buy
	}
	if err := overlay(&kept, &change); err != nil {
		return nil, core.AsWire(c, err)
	}
	if kept.Type == wire.DiscountPercent && !kept.AmountLimit.Set && !kept.AggregatedAmountLimit.Set && said.Currency == "" {
		kept.Currency, kept.Amounts = "", change.Amounts // they applied only to the caps
	}
	return e.compileDiscount(c, &kept, field, key)
}

// keepGoods clears the fields that conflict with an update's products.
func keepGoods(kept, said *wire.Discount) {
	if len(said.ApplicableTo) > 0 && kept.Effect == wire.EffectApplyToOrder {
		kept.Effect = "" // derived from the products, as for a new discount
	}
	goods := wire.Discount{UnitType: said.UnitType, Product: said.Product, SKU: said.SKU, Units: said.Units}
	if has(kept, &goods) {
		return
	}
	if (len(said.Units) > 0) != (len(kept.Units) > 0) {
		kept.Effect, kept.UnitOff = "", wire.Opt[int64]{}
	}
	kept.UnitType, kept.Product, kept.SKU, kept.Units = "", wire.ItemProduct{}, wire.ItemProduct{}, nil
}

// unsaidMoney returns an amount field that the discount has and the update omits.
func unsaidMoney(now, said *wire.Discount) string {
	for _, m := range [...]struct {
		name      string
		now, said wire.Opt[int64]
	}{
		{"amount_off", now.AmountOff, said.AmountOff}, {"fixed_amount", now.FixedAmount, said.FixedAmount},
		{"amount_limit", now.AmountLimit, said.AmountLimit}, {"aggregated_amount_limit", now.AggregatedAmountLimit, said.AggregatedAmountLimit},
	} {
		if m.now.Set && !m.said.Set {
			return m.name
		}
	}
	return ""
}

// overlay applies change to object as a JSON patch; null clears a field.
func overlay[T any](object, change *T) error {
	var now, said wire.Raw
	a, err := json.Marshal(object)
	b, err2 := json.Marshal(change)
	if err = errors.Join(err, err2); err == nil {
		err = errors.Join(json.Unmarshal(a, &now), json.Unmarshal(b, &said))
	}
	if err != nil {
		return err
	}
	var out T
	if patched := now.Patch(said); len(patched) > 0 {
		err = json.Unmarshal(patched, &out)
	}
	*object = out
	return err
}
