package saleterms

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/wire"
)

// Record encoding, which needs data format 6. Numbers are uvarints, and texts are length-prefixed.
// Parts in brackets depend on a flag.
//
//	version u8 = 1, flags u8, time, settings
//	offers:      count, then flags u8, slot, ordinal, campaign, tier, index,
//	             [time], [category, zone], [budget, units, gifts], [rules: count, then ordinal, answers]
//	lines:       count, then flags u8, [role u8, product and SKU as ID and source ID, metadata], [price],
//	             [family], [minimum price]
//	collections: count, then flags u8, name, answers
//	fields:      count, then key
//	[confined rows: count, then tier, answers]
//
// Answers are a count, and then two bits each.
const recordVersion = 1

const (
	recordAsSold = 1 << iota // always set, and read only by v1.7.0
	recordReported
	recordFamilies
	recordConfinedRows // needs format 9
)

const (
	offerAlternative = 1 << iota
	offerAutomatic
	offerExclusive
	offerHasTime
	offerHasNames
	offerHasCaps
	offerHasRules
	offerSale
)

const (
	lineShowsProduct = 1 << iota // the stored line has the identity of its product
	lineShowsSKU
	lineOwnsProductMetadata
	lineOwnsSKUMetadata
	lineHasDetails
	lineHasPrice
	lineHasFamily   // needs format 7
	lineHasMinPrice // needs format 9
)

const (
	collectionAsPurchased = 1 << iota // always set, and read only by v1.7.0
	collectionIsText
)

const answersPerByte = 4

// recordBytesMax leaves room for the largest order in the same record of the shard.
const recordBytesMax = 96 << 10

// Append encodes r. items are the lines that the redemption stores, whose data is not repeated.
//
// Terms never make a sale fail: if they are too large, they lose first their alternatives, and then
// the facts of their lines.
func (r *Record) Append(dst []byte, items []wire.OrderItem) []byte {
	if out := r.appendAll(dst, items); len(out)-len(dst) <= recordBytesMax {
		return out
	}

	short := *r
	short.Offers = slices.DeleteFunc(slices.Clone(r.Offers), func(o OfferRef) bool { return o.IsAlternative })

	if out := short.appendAll(dst, items); len(out)-len(dst) <= recordBytesMax {
		return out
	}

	short.Lines, short.Collections, short.Fields, short.ConfinedRows = nil, nil, nil, nil

	return short.appendAll(dst, items)
}

func (r *Record) appendAll(dst []byte, items []wire.OrderItem) []byte {
	flags := recordAsSold |
		flag(r.IsReported, recordReported) |
		flag(r.HasFamilies, recordFamilies) |
		flag(len(r.ConfinedRows) > 0, recordConfinedRows)

	dst = append(dst, recordVersion, flags)
	dst = appendNumbers(dst, uint64(r.At), r.Settings, uint64(len(r.Offers)))

	for i := range r.Offers {
		dst = r.Offers[i].append(dst, r.At)
	}

	dst = appendNumbers(dst, uint64(len(r.Lines)))
	for i := range r.Lines {
		if line := &r.Lines[i]; line.isEmpty() {
			dst = append(dst, 0) // no flags
		} else {
			dst = line.append(dst, &items[i])
		}
	}

	dst = appendNumbers(dst, uint64(len(r.Collections)))
	for _, m := range r.Collections {
		dst = append(dst, collectionAsPurchased|flag(m.IsText, collectionIsText))
		dst = appendAnswers(appendText(dst, m.Name), m.Lines)
	}

	dst = appendNumbers(dst, uint64(len(r.Fields)))
	for _, key := range r.Fields {
		dst = appendText(dst, key)
	}

	if flags&recordConfinedRows != 0 {
		dst = appendNumbers(dst, uint64(len(r.ConfinedRows)))
	}

	for _, row := range r.ConfinedRows {
		dst = appendAnswers(appendNumbers(dst, uint64(row.Tier)), row.Open)
	}

	return dst
}

// decodeRecord reads the result of Append. It aliases src.
func decodeRecord(src []byte, items []wire.OrderItem) (*Record, error) {
	in := &decoder{binread.New(src)}
	if version := in.U8(); version != recordVersion {
		return nil, fmt.Errorf("unknown version %d", version)
	}

	flags := in.U8()
	r := &Record{IsReported: flags&recordReported != 0, At: int64(in.Uvarint()), Settings: in.Uvarint()}
	r.HasFamilies = flags&recordFamilies != 0

	for range in.Count(in.Len()) {
		r.Offers = append(r.Offers, in.offer(r.At))
	}

	for i := range in.Count(len(items)) {
		r.Lines = append(r.Lines, in.line(&items[i]))
	}

	for range in.Count(in.Len()) {
		r.Collections = append(r.Collections, in.membership(len(r.Lines)))
	}

	for range in.Count(in.Len()) {
		r.Fields = append(r.Fields, in.text())
	}

	if flags&recordConfinedRows != 0 {
		for range in.Count(in.Len()) {
			r.ConfinedRows = append(r.ConfinedRows, in.confinedRow(len(r.Lines)))
		}
	}

	if fault := in.End(); fault != "" {
		return nil, errors.New(fault)
	}

	return r, nil
}

type decoder struct{ binread.Reader }

func (o *OfferRef) append(dst []byte, soldAt int64) []byte {
	flags := flag(o.IsAlternative, offerAlternative) |
		flag(o.Automatic, offerAutomatic) |
		flag(o.Class.Exclusive, offerExclusive) |
		flag(o.Class.Sale, offerSale) |
		flag(o.At != soldAt, offerHasTime) |
		flag(o.Class.Category != "" || o.ZoneName != "", offerHasNames) |
		flag(o.Budget != 0 || o.Units != 0 || len(o.Gifts) > 0, offerHasCaps) |
		flag(len(o.RuleRefs) > 0, offerHasRules)

	dst = appendNumbers(append(dst, flags), uint64(o.Code.Slot), uint64(o.Code.Ordinal), uint64(o.Campaign), uint64(o.Tier), o.Index)

	if flags&offerHasTime != 0 {
		dst = appendNumbers(dst, uint64(o.At))
	}

	if flags&offerHasNames != 0 {
		dst = appendText(appendText(dst, o.Class.Category), o.ZoneName)
	}

	if flags&offerHasCaps != 0 {
		dst = appendText(appendNumbers(dst, uint64(o.Budget), uint64(o.Units)), o.Gifts)
	}

	if flags&offerHasRules != 0 {
		dst = appendNumbers(dst, uint64(len(o.RuleRefs)))
	}

	for _, rule := range o.RuleRefs {
		dst = appendAnswers(appendNumbers(dst, uint64(rule.Ordinal)), rule.Circumstances)
	}

	return dst
}

func (in *decoder) offer(soldAt int64) OfferRef {
	flags := in.U8()

	o := OfferRef{
		Code:          Code{uint16(in.Uvarint()), uint32(in.Uvarint())},
		Campaign:      uint32(in.Uvarint()),
		Tier:          uint32(in.Uvarint()),
		Index:         in.Uvarint(),
		At:            soldAt,
		Class:         selection.Class{Exclusive: flags&offerExclusive != 0, Sale: flags&offerSale != 0},
		Automatic:     flags&offerAutomatic != 0,
		IsAlternative: flags&offerAlternative != 0,
	}

	if flags&offerHasTime != 0 {
		o.At = int64(in.Uvarint())
	}

	if flags&offerHasNames != 0 {
		o.Class.Category, o.ZoneName = in.text(), in.text()
	}

	if flags&offerHasCaps != 0 {
		o.Budget, o.Units, o.Gifts = int64(in.Uvarint()), int64(in.Uvarint()), in.bytes()
	}

	if flags&offerHasRules != 0 {
		for range in.Count(in.Len()) {
			o.RuleRefs = append(o.RuleRefs, RuleRef{uint32(in.Uvarint()), in.answers()})
		}
	}

	return o
}

func shownIdentity(p *wire.ItemProduct) Identity { return Identity{p.ID, p.SourceID} }

// isEmpty reports whether the catalog contributed nothing, as in a project without products.
func (l *LineFacts) isEmpty() bool {
	idBytes := len(l.Product.ID) + len(l.Product.SourceID) + len(l.SKU.ID) + len(l.SKU.SourceID) + len(l.Family)
	hasMetadata := len(l.Metadata) > 0 || l.OwnsProductMetadata || l.OwnsSKUMetadata
	hasPrices := l.Price.Set || l.MinPrice != 0

	return idBytes == 0 && !hasMetadata && !hasPrices && l.Role == discount.RoleGoods
}

func (l *LineFacts) append(dst []byte, item *wire.OrderItem) []byte {
	showsProduct := l.Product.ID != "" && l.Product == shownIdentity(&item.Product)
	showsSKU := l.SKU.ID != "" && l.SKU == shownIdentity(&item.SKU)

	hidesProduct := !showsProduct && l.Product != Identity{}
	hidesSKU := !showsSKU && l.SKU != Identity{}
	isPlain := l.Role == discount.RoleGoods && len(l.Metadata) == 0

	flags := flag(showsProduct, lineShowsProduct) |
		flag(showsSKU, lineShowsSKU) |
		flag(l.OwnsProductMetadata, lineOwnsProductMetadata) |
		flag(l.OwnsSKUMetadata, lineOwnsSKUMetadata) |
		flag(hidesProduct || hidesSKU || !isPlain, lineHasDetails) |
		flag(l.Price.Set, lineHasPrice) |
		flag(l.Family != "", lineHasFamily) |
		flag(l.MinPrice != 0, lineHasMinPrice)

	dst = append(dst, flags)

	if flags&lineHasDetails != 0 {
		dst = append(dst, byte(l.Role))
		dst = l.Product.appendUnless(dst, showsProduct)
		dst = l.SKU.appendUnless(dst, showsSKU)
		dst = appendText(dst, l.Metadata)
	}

	if flags&lineHasPrice != 0 {
		dst = appendNumbers(dst, uint64(l.Price.Value))
	}

	if flags&lineHasFamily != 0 {
		dst = appendText(dst, l.Family)
	}

	if flags&lineHasMinPrice != 0 {
		dst = appendNumbers(dst, uint64(l.MinPrice))
	}

	return dst
}

func (id Identity) appendUnless(dst []byte, isShown bool) []byte {
	if isShown {
		id = Identity{}
	}

	return appendText(appendText(dst, id.ID), id.SourceID)
}

func (in *decoder) line(item *wire.OrderItem) LineFacts {
	flags := in.U8()
	l := LineFacts{OwnsProductMetadata: flags&lineOwnsProductMetadata != 0, OwnsSKUMetadata: flags&lineOwnsSKUMetadata != 0}

	if flags&lineHasDetails != 0 {
		l.Role = discount.Role(in.U8())
		l.Product = Identity{in.text(), in.text()}
		l.SKU = Identity{in.text(), in.text()}
		l.Metadata = in.bytes()
	}

	if flags&lineHasPrice != 0 {
		l.Price = wire.Some(int64(in.Uvarint()))
	}

	if flags&lineHasFamily != 0 {
		l.Family = in.text()
	}

	if flags&lineHasMinPrice != 0 {
		l.MinPrice = int64(in.Uvarint())
	}

	if flags&lineShowsProduct != 0 {
		l.Product = shownIdentity(&item.Product)
	}

	if flags&lineShowsSKU != 0 {
		l.SKU = shownIdentity(&item.SKU)
	}

	return l
}

func (in *decoder) membership(lines int) Membership {
	flags := in.U8()

	m := Membership{Name: in.text(), Lines: in.answers()}
	m.IsText = flags&collectionIsText != 0

	if len(m.Lines) != lines {
		in.Fail("a collection does not fit the lines")
	}

	return m
}

func (in *decoder) confinedRow(lines int) ConfinedRow {
	row := ConfinedRow{Tier: uint32(in.Uvarint()), Open: in.answers()}
	if len(row.Open) != lines {
		in.Fail("a confined row does not fit the lines")
	}

	return row
}

func appendAnswers(dst []byte, answers []discount.Answer) []byte {
	dst = appendNumbers(dst, uint64(len(answers)))

	for i, answer := range answers {
		if i%answersPerByte == 0 {
			dst = append(dst, 0)
		}

		dst[len(dst)-1] |= byte(answer-discount.No) << (2 * (i % answersPerByte))
	}

	return dst
}

func (in *decoder) answers() (answers []discount.Answer) {
	var packed byte

	for i, count := uint64(0), in.Uvarint(); i < count && in.Ok(); i++ {
		if i%answersPerByte == 0 {
			packed = in.U8()
		}

		answer := discount.No + discount.Answer(packed&0b11)
		if answer > discount.Yes {
			in.Fail("invalid answer")
		}

		answers = append(answers, answer)
		packed >>= 2
	}

	return answers
}

func flag(isSet bool, bit byte) byte {
	if isSet {
		return bit
	}

	return 0
}

func appendNumbers(dst []byte, numbers ...uint64) []byte {
	for _, n := range numbers {
		dst = binary.AppendUvarint(dst, n)
	}

	return dst
}

func appendText[T ~string | ~[]byte](dst []byte, text T) []byte {
	return append(binary.AppendUvarint(dst, uint64(len(text))), text...)
}

func (in *decoder) text() string { return string(in.bytes()) }

// bytes returns nil for an empty text.
func (in *decoder) bytes() []byte {
	if b := in.Bytes(in.Len()); len(b) > 0 {
		return b
	}

	return nil
}
