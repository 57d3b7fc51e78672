package discount

import "slices"

// Format 2 extends format 1. ADD_MANY_ITEMS stores a count and, per product, its effect followed by
// the Unit fields.
//
//	version u8 = 2, kind u8, effect u8, as format 1
//	flags u8, then for each set flag:
//	1  aggregated_amount_limit
//	2  aggregated_quantity_limit
//	4  applicable_to: count, then type u8 (0 product, 1 SKU, 2 collection), id, source_id
//	8  buy: quantity, repeat, targets as in applicable_to
//	16 non-merchandise lines: count, then index, role u8
//	32 validation rule scopes: see codec_scope.go
//	64 bundle: count, then targets as in applicable_to, quantity, full_price u8
//	128 options u8: see options.go
const (
	flagAmountLimit = 1 << iota
	flagQuantityLimit
	flagApplicableTo
	flagBuy
	flagRoles
	flagScopes
	flagBundle
	flagOptions
)

// Format 3 extends format 2 with the currency, a count and, per additional currency, its number,
// amount_off, fixed_amount, amount_limit, aggregated_amount_limit and, if the discount has one, buy.amount.

// version returns the smallest layout that can represent d.
func (d *Discount) version() uint8 {
	switch {
	case d.Currency != 0:
		return codecVersionMoney
	case d.Effect > AddMissingItems || d.extendedFlags() != 0:
		return codecVersionExtended
	}
	return codecVersion
}

func (d *Discount) extendedFlags() (flags byte) {
	if d.AggregatedAmountLimit != 0 {
		flags |= flagAmountLimit
	}
	if d.AggregatedQuantityLimit != 0 {
		flags |= flagQuantityLimit
	}
	if len(d.ApplicableTo) != 0 {
		flags |= flagApplicableTo
	}
	if d.Buy.exists() {
		flags |= flagBuy
	}
	if len(d.Roles) != 0 {
		flags |= flagRoles
	}
	if len(d.Scopes) != 0 {
		flags |= flagScopes
	}
	if len(d.bundle) != 0 {
		flags |= flagBundle
	}
	if d.options() != 0 {
		flags |= flagOptions
	}
	return flags
}

func appendExtended(dst []byte, d *Discount) []byte {
	if d.Effect == AddManyItems {
		dst = appendNumber(dst, int64(len(d.Units)))
		for i := range d.Units {
			dst = appendUnits(append(dst, byte(d.Units[i].Effect)), &d.Units[i])
		}
	} else {
		dst = appendValue(dst, d)
	}
	flags := d.extendedFlags()
	dst = append(dst, flags)
	if flags&flagAmountLimit != 0 {
		dst = appendNumber(dst, d.AggregatedAmountLimit)
	}
	if flags&flagQuantityLimit != 0 {
		dst = appendNumber(dst, d.AggregatedQuantityLimit)
	}
	if flags&flagApplicableTo != 0 {
		dst = appendTargets(dst, d.ApplicableTo)
	}
	if flags&flagBuy != 0 {
		dst = appendTargets(appendNumber(appendNumber(dst, d.Buy.Quantity), d.Buy.Repeat), d.Buy.Of)
	}
	if flags&flagRoles != 0 {
		dst = appendNumber(dst, int64(len(d.Roles)))
		for _, l := range d.Roles {
			dst = append(appendNumber(dst, int64(l.Line)), byte(l.Role))
		}
	}
	if flags&flagScopes != 0 {
		dst = appendScopes(dst, d.Scopes)
	}
	if flags&flagBundle != 0 {
		dst = appendBundle(dst, d.bundle)
	}
	if flags&flagOptions != 0 {
		dst = appendOptions(dst, d)
	}
	return dst
}

func appendTargets(dst []byte, targets []Target) []byte {
	dst = appendNumber(dst, int64(len(targets)))
	for i := range targets {
		t := &targets[i]
		dst = appendText(appendText(append(dst, flagOf(t.SKU)|flagOf(t.Collection)<<1), t.ID), t.SourceID)
	}
	return dst
}

func flagOf(set bool) byte {
	if set {
		return 1
	}
	return 0
}

func (r *reader) extended(d *Discount) {
	flags := r.U8()
	if flags&flagAmountLimit != 0 {
		d.AggregatedAmountLimit = r.number()
	}
	if flags&flagQuantityLimit != 0 {
		d.AggregatedQuantityLimit = r.number()
	}
	if flags&flagApplicableTo != 0 {
		d.ApplicableTo = r.targets()
	}
	if flags&flagBuy != 0 {
		d.Buy.Quantity, d.Buy.Repeat = r.number(), r.number()
		d.Buy.Of = r.targets()
	}
	if flags&flagRoles != 0 {
		for n := r.count(); n > 0 && r.Ok(); n-- {
			d.Roles = append(d.Roles, LineRole{int(r.number()), Role(r.U8())})
		}
	}
	if flags&flagScopes != 0 {
		d.Scopes = r.scopes()
	}
	if flags&flagBundle != 0 {
		d.bundle = r.bundle()
	}
	if flags&flagOptions != 0 {
		r.options(d)
	}
	if d.extendedFlags() != flags {
		r.Fail("flags differ from the fields")
	}
}

func (r *reader) targets() (targets []Target) {
	for n := r.count(); n > 0 && r.Ok(); n-- {
		sort := r.U8()
		if sort > 2 {
			r.Fail("neither a product, an SKU nor a collection")
		}
		targets = append(slices.Grow(targets, n), Target{SKU: sort == 1, Collection: sort == 2, ID: r.text(), SourceID: r.text()})
	}
	return targets
}
