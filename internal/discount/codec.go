package discount

import (
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/wire"
)

// Discount encoding. Numbers are minimal unsigned LEB128, and strings are length-prefixed. Format
// 1:
//
//	version u8 = 1, kind u8, effect u8
//	Amount:  amount_off
//	Percent: percent_off, amount_limit (0 = none)
//	Fixed:   fixed_amount
//	Unit:    unit_off, unit_type, flags u8, [product], [sku]
//	         a reference is id, source_id, name, [price]
//
// Format 2 (codec_2.go) adds optional fields, and format 3 currencies. The smallest sufficient
// format is mandatory, so each discount has one encoding and replica digests agree (M6). Formats 4
// to 6 repeat these layouts for evaluation 2, and 7 to 9 for evaluation 3. All remain readable.
const (
	codecVersion         = 1
	codecVersionExtended = 2
	codecVersionMoney    = 3
	codecLayouts         = 3 // formats per evaluation
)

// AppendDiscount appends the encoding of d, at most DiscountBytesMax bytes, to dst. d must have
// passed Validate.
func AppendDiscount(dst []byte, d *Discount) []byte {
	dst = append(dst, d.format(), byte(d.Kind), byte(d.Effect))
	switch d.version() {
	case codecVersionMoney:
		return appendMoney(appendExtended(dst, d), d)
	case codecVersionExtended:
		return appendExtended(dst, d)
	}
	return appendValue(dst, d)
}

// format is the first byte of the stored form.
func (d *Discount) format() uint8 {
	return d.version() + (d.evaluation()-1)*codecLayouts
}

func appendNumber(dst []byte, n int64) []byte { return binary.AppendUvarint(dst, uint64(n)) }

func appendText(dst []byte, text string) []byte {
	return append(binary.AppendUvarint(dst, uint64(len(text))), text...)
}

// DecodeDiscount decodes the discount at the start of src and returns the remaining bytes. It
// accepts only the output of AppendDiscount; errors wrap ErrCorrupt or ErrVersion. The discount
// does not alias src, and has the current evaluation.
func DecodeDiscount(src []byte) (d Discount, rest []byte, err error) {
	d, rest, err = DecodeRecordedDiscount(src)
	d.olderEvaluation = 0

	return d, rest, err
}

// DecodeRecordedDiscount is DecodeDiscount for that of a sale, which keeps its evaluation.
func DecodeRecordedDiscount(src []byte) (d Discount, rest []byte, err error) {
	r := newReader(src)
	version := r.U8()
	if r.Ok() && (version < codecVersion || version > wire.Evaluation3*codecLayouts) {
		return Discount{}, nil, fmt.Errorf("%w: %d", ErrVersion, version)
	}
	evaluation := evaluationOfFormat(version)
	d.olderEvaluation = evaluation % wire.Evaluation3
	version -= (evaluation - 1) * codecLayouts
	d.Kind, d.Effect = Kind(r.U8()), Effect(r.U8())
	if d.Effect == AddManyItems {
		r.manyUnits(&d)
	} else {
		r.value(&d)
	}
	if version != codecVersion {
		r.extended(&d)
	}
	if version == codecVersionMoney {
		r.money(&d)
	}
	if r.Ok() && d.version() != version {
		r.Fail("non-canonical format")
	}
	if err := r.err(); err != nil {
		return Discount{}, nil, err
	}
	if err := d.validate(); err != nil { // no size limit: see forOrder
		return Discount{}, nil, fmt.Errorf("%w: %w", ErrCorrupt, err)
	}
	return d, r.Rest(), nil
}
