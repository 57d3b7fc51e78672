package redemption

import (
	"encoding/binary"
	"fmt"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/engine/internal/saleterms"
	"github.com/scrip-engine/scrip/internal/binread"
)

// quotedCart outlines the request of a quote. A reported sale never has the quote's binding, because
// shops reorder its lines and add tax and gifts, so it is compared with this outline.
//
// Its encoding needs data format 7. Numbers are uvarints:
//
//	customer, currency
//	for each line: goods u16, metadata u8, quantity, amount
//	for each code: slot, ordinal
type quotedCart struct {
	customer uint64 // see Evaluation.customerDigest
	currency coupon.Currency
	lines    []lineOutline
	codes    []saleterms.Code // parallel to priceQuote.codes
}

// lineOutline identifies a line without any of its text. Short digests suffice, because a matching line
// must also have the quoted quantity and discounts.
type lineOutline struct {
	goods            uint16
	metadata         uint8
	quantity, amount int64
}

func (ev *Evaluation) outlineOf(line int) lineOutline {
	const multiplier = 31

	item := &ev.Cart.Order.Items[line]

	var goods uint64
	for _, id := range [...]string{item.ProductID, item.SKUID, item.SourceID} {
		goods = goods*multiplier + xxhash.Sum64String(id)
	}

	metadata := xxhash.Sum64(ev.Order.Items[line].Metadata)

	return lineOutline{goods: uint16(goods), metadata: uint8(metadata), quantity: item.Quantity, amount: ledger.CostOf(item)}
}

// customerDigest is part of a keyed hash of the request's customer.
func (ev *Evaluation) customerDigest() uint64 { return uint64(uint32(ev.Customer.Source.Lo)) }

// encodeQuotedCart returns the outline of the request, in the evaluation's memory.
func (ev *Evaluation) encodeQuotedCart() []byte {
	dst := appendNumbers(ev.buf.outline[:0], ev.customerDigest(), uint64(ev.Cart.Currency))

	for i := range ev.Cart.Order.Items {
		line := ev.outlineOf(i)

		dst = append(binary.LittleEndian.AppendUint16(dst, line.goods), line.metadata)
		dst = appendNumbers(dst, uint64(line.quantity), uint64(line.amount))
	}

	for _, p := range ev.sorted {
		dst = appendNumbers(dst, uint64(p.Look.View.Slot), uint64(p.Look.View.Ordinal))
	}

	ev.buf.outline = dst

	return dst
}

func (q *priceQuote) decodeCart() (*quotedCart, error) {
	r := binread.New(q.cart)
	cart := &quotedCart{customer: r.Uvarint(), currency: coupon.Currency(r.Uvarint())}

	for i := 0; i < q.lines && r.Ok(); i++ {
		line := lineOutline{goods: r.U16(), metadata: r.U8(), quantity: int64(r.Uvarint()), amount: int64(r.Uvarint())}
		cart.lines = append(cart.lines, line)
	}

	for range q.codes {
		cart.codes = append(cart.codes, saleterms.Code{Slot: uint16(r.Uvarint()), Ordinal: uint32(r.Uvarint())})
	}

	if fault := r.End(); fault != "" {
		return nil, fmt.Errorf("decode the cart of a quote: %s", fault)
	}

	return cart, nil
}
