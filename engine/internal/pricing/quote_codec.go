package pricing

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/klauspost/compress/s2"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// Quote encoding, which needs data format 5. Numbers are uvarints, and texts are length-prefixed:
//
//	version u8 = 1, time, binding, lines, omitted promotions
//	inputs: count, then object, key
//	codes:  count, then index, response index, tier, skip key, outcome, units, points, step, allocation
//	terms:  only if there are any or a cart follows, which needs format 6
//	cart:   see quotedCart; v1.5.0 ignores it
//
// The step and its allocation are empty for a code without a discount.
const quoteVersion = 1

// compressedQuote precedes that encoding as a Snappy block. It needs data format 7.
const compressedQuote = 2

// append compresses a quote whose number of codes needs that format anyway. Each step has an amount for
// every line, and most of a sale's are zero.
func (q *Quote) append(dst []byte) []byte {
	if len(q.codes) <= coupon.OrderRedemptionsMax {
		return q.appendFields(dst)
	}

	return append(append(dst, compressedQuote), s2.EncodeSnappy(nil, q.appendFields(nil))...)
}

func (q *Quote) appendFields(dst []byte) []byte {
	dst = appendNumbers(append(dst, quoteVersion), uint64(q.at), q.binding, uint64(q.lines), uint64(q.omittedPromotions), uint64(len(q.inputs)))

	for _, input := range q.inputs {
		dst = appendText(appendText(dst, input.object), input.key)
	}

	dst = appendNumbers(dst, uint64(len(q.codes)))

	const typicalStepBytes = 256

	step, allocation := make([]byte, 0, typicalStepBytes), make([]byte, 0, typicalStepBytes)

	for i := range q.codes {
		code := &q.codes[i]

		step, allocation = step[:0], allocation[:0]
		if code.step.Discount != nil {
			step, allocation = discount.AppendStep(step, &code.step), discount.AppendAllocation(allocation, &code.step)
		}

		dst = appendNumbers(dst, uint64(code.index), uint64(code.responseIndex))
		dst = appendText(appendText(dst, code.tier), code.skip)
		dst = appendNumbers(dst, uint64(code.decline), uint64(code.units), uint64(code.points))
		dst = appendText(appendText(dst, step), allocation)
	}

	if len(q.terms)+len(q.cart) > 0 {
		dst = appendText(dst, q.terms)
	}

	if len(q.cart) > 0 {
		dst = appendText(dst, q.cart)
	}

	return dst
}

func appendNumbers(dst []byte, numbers ...uint64) []byte {
	for _, n := range numbers {
		dst = binary.AppendUvarint(dst, n)
	}

	return dst
}

func appendText[T string | []byte](dst []byte, text T) []byte {
	return append(binary.AppendUvarint(dst, uint64(len(text))), text...)
}

// DecodeQuote decodes the quote of a reservation. The result may alias src.
func DecodeQuote(src []byte) (*Quote, error) {
	if len(src) == 0 || src[0] != compressedQuote {
		return decodeQuoteFields(src)
	}

	fields, err := s2.Decode(nil, src[1:])
	if err != nil {
		return nil, fmt.Errorf("decode quote: %w", err)
	}

	return decodeQuoteFields(fields)
}

func decodeQuoteFields(src []byte) (*Quote, error) {
	r := binread.New(src)
	text := func() []byte { return r.Bytes(len(src)) }

	if version := r.U8(); version != quoteVersion {
		return nil, fmt.Errorf("decode quote: unknown version %d", version)
	}

	q := &Quote{at: int64(r.Uvarint()), binding: r.Uvarint(), lines: int(r.Uvarint()), omittedPromotions: int(r.Uvarint())}

	for range r.Count(len(src)) {
		q.inputs = append(q.inputs, ruleInput{object: string(text()), key: string(text())})
	}

	codes := r.Count(ordersize.RedemptionsMax)
	q.codes = slices.Grow(q.codes, codes)

	for range codes {
		code := quotedCode{index: int(r.Uvarint()), responseIndex: int(r.Uvarint()), tier: string(text()), skip: string(text())}
		code.decline, code.units, code.points = coupon.Outcome(r.Uvarint()), int64(r.Uvarint()), int64(r.Uvarint())

		if err := code.decodeStep(text(), text()); err != nil {
			return nil, fmt.Errorf("decode quote: %w", err)
		}

		q.codes = append(q.codes, code)
	}

	if r.Len() > 0 {
		q.terms = text()
	}

	if r.Len() > 0 {
		q.cart = text()
	}

	if !r.Ok() {
		return nil, fmt.Errorf("decode quote: %s", r.Fault())
	}

	return q, nil
}

func (c *quotedCode) decodeStep(step, allocation []byte) (err error) {
	if len(step) == 0 {
		return nil
	}

	c.step, err = discount.DecodeAllocatedStep(step, allocation)

	return err
}
