package discount

import "github.com/scrip-engine/scrip/wire"

// A discount's options share one byte of its encoding, which needs data format 6.
const (
	optionSame             = 0b011 // mask of the value
	optionExcludeSaleItems = 0b100
	optionFamilies         = 0b1000  // they follow the byte, and need data format 7
	optionSets             = 0b10000 // buy.amount and buy.get follow those, and need data format 9
)

func (d *Discount) options() byte {
	return byte(d.Same) | flagOf(d.ExcludeSaleItems)*optionExcludeSaleItems | flagOf(len(d.families) > 0)*optionFamilies |
		flagOf(d.Buy.hasAmountOrGet())*optionSets
}

func appendOptions(dst []byte, d *Discount) []byte {
	dst = append(dst, d.options())
	if len(d.families) > 0 {
		dst = appendFamilies(dst, d.families)
	}

	if d.Buy.hasAmountOrGet() {
		dst = appendNumber(appendNumber(dst, d.Buy.Amount), d.Buy.Get)
	}

	return dst
}

func (r *reader) options(d *Discount) {
	options := r.U8()
	d.Same, d.ExcludeSaleItems = Same(options&optionSame), options&optionExcludeSaleItems != 0

	if options&optionFamilies != 0 {
		d.families = r.families()
	}

	if options&optionSets != 0 {
		d.Buy.Amount, d.Buy.Get = r.number(), r.number()
	}

	if d.options() != options {
		r.Fail("unknown options")
	}
}

func (d *Discount) readOptions(w *wire.Discount) (err error) {
	d.ExcludeSaleItems = w.ExcludeSaleItems.Or(false)
	d.Same, err = parseSame(w.Same)

	return err
}

func (d *Discount) renderOptions(out *wire.Discount) {
	out.Same = d.Same.render()
	if d.ExcludeSaleItems {
		out.ExcludeSaleItems = wire.Some(true)
	}
}
