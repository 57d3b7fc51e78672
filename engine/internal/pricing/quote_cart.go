package pricing

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/money"
)

// quotedCart outlines the request of a quote. A reported sale never has the quote's binding, because
// shops reorder its lines and add tax and gifts, so it is compared with this outline.
//
// Its encoding needs data format 7. Numbers are uvarints:
//
//	customer, currency
//	for each line: goods u16, quantity
//	for each code: slot, ordinal
//	if two lines have the same goods, for each line: metadata u8, amount
type quotedCart struct {
	customer uint64 // see customerDigest
	currency money.Currency
	lines    []lineOutline
	codes    []saleterms.Code // parallel to Quote.codes
}

// lineOutline identifies a line without any of its text. Short digests suffice, because a matching line
// must also have the quoted quantity and discounts.
type lineOutline struct {
	goods    uint16
	quantity int64

	// These tell lines of the same goods apart, and are zero in a quote without such lines.
	metadata uint8 // odd
	amount   int64
}

func goodsDigest(item *discount.Item) uint16 {
	const multiplier = 31

	return uint16((hashOfID(item.ProductID)*multiplier+hashOfID(item.SKUID))*multiplier + hashOfID(item.SourceID))
}

func hashOfID(id string) uint64 {
	if id == "" { // most lines have only one of the IDs
		return 0xef46db3751d8e999
	}

	return xxhash.Sum64String(id)
}

func outlineOf(cart *Cart, line int) lineOutline {
	item := &cart.Order.Items[line]
	metadata := uint8(xxhash.Sum64(cart.Completed.Items[line].Metadata)) | 1

	return lineOutline{goods: goodsDigest(item), quantity: item.Portions(), metadata: metadata, amount: ledger.CostOf(item)}
}

// customerDigest is part of a keyed hash of the request's customer.
func customerDigest(in *Input) uint64 { return uint64(uint32(in.CustomerSource.Lo)) }

// encodeQuotedCart returns the outline of the request, in the evaluation's memory.
func encodeQuotedCart(r *Result) []byte {
	dst := appendNumbers(r.buf.outline[:0], customerDigest(&r.Input), uint64(r.Cart.Currency))

	const typicalLinesMax = 64

	var mayBeSeen [64]uint64 // a bit for the last 12 of each digest

	seen := make([]uint16, 0, typicalLinesMax)
	items, repeatsGoods := r.Cart.Order.Items, false

	for i := range items {
		goods := goodsDigest(&items[i])
		dst = appendNumbers(binary.LittleEndian.AppendUint16(dst, goods), uint64(items[i].Portions()))

		word, bit := &mayBeSeen[goods/64%64], uint64(1)<<(goods%64)
		repeatsGoods = repeatsGoods || *word&bit != 0 && slices.Contains(seen, goods)
		seen, *word = append(seen, goods), *word|bit
	}

	for _, p := range r.Sequence {
		dst = appendNumbers(dst, uint64(p.Look.View.Slot), uint64(p.Look.View.Ordinal))
	}

	for i := 0; repeatsGoods && i < len(items); i++ {
		line := outlineOf(&r.Cart, i)
		dst = appendNumbers(append(dst, line.metadata), uint64(line.amount))
	}

	r.buf.outline = dst

	return dst
}

func (q *Quote) decodeCart() (*quotedCart, error) {
	r := binread.New(q.cart)
	cart := &quotedCart{customer: r.Uvarint(), currency: money.Currency(r.Uvarint())}

	for i := 0; i < q.lines && r.Ok(); i++ {
		cart.lines = append(cart.lines, lineOutline{goods: r.U16(), quantity: int64(r.Uvarint())})
	}

	for range q.codes {
		cart.codes = append(cart.codes, saleterms.Code{Slot: uint16(r.Uvarint()), Ordinal: uint32(r.Uvarint())})
	}

	if repeatsGoods := r.Len() > 0; repeatsGoods {
		for i := range cart.lines {
			cart.lines[i].metadata, cart.lines[i].amount = r.U8(), int64(r.Uvarint())
		}
	}

	if fault := r.End(); fault != "" {
		return nil, fmt.Errorf("decode the cart of a quote: %s", fault)
	}

	return cart, nil
}

// DecodeForReport is DecodeQuote for a quote that a report is compared with.
func DecodeForReport(src []byte) (*Quote, error) {
	q, err := DecodeQuote(src)
	if err != nil || len(q.cart) == 0 {
		return q, err
	}

	if q.outline, err = q.decodeCart(); err != nil {
		return nil, err
	}

	q.soldTerms, err = saleterms.ReadQuoted(q.terms, q.lines)

	return q, err
}
