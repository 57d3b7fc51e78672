package shard

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Replace atomically rolls back Was and redeems Order, so other requests cannot take the order's
// codes in between and its own usage does not block it.
//
// A code in both is retained. Its use remains in the original period and limit, so its part has no
// MeasureUses take. If it needs no more value than before (Part.Keeps), its amounts remain there
// too and it is not revalidated. If a budget counts its order amount, the part carries its budget
// takes, and only those are checked.
//
// A discount with Keeps and TagRestored, which needs format 6, may be larger than before or new to the
// order. The sale's terms entitle the order to it, so only its takes are checked.
//
// A code with only historical redemptions in Was can set Keeps only on a TagPast part, which
// consumes nothing. Otherwise it is treated as new.
//
// Order must be named after the shop's order and must not reserve. It may have no parts.
type Replace struct {
	Order Order
	Was   []Rollback // the order's active redemptions, each rolled back in full
	// BackUntil is the earliest end of their rollback windows.
	BackUntil int64
	// Sale is the updated order, or nil if the shop has not stored one.
	Sale     *Sale
	SaleSlot uint16
	// Empty names the order's active empty selections, which end too. It needs format 5.
	Empty []Rollback
}

// replacedMax bounds the redemptions of an order that are replaced together. More than
// ReplacedMaxOfFormat4 need format 5, and more than three times coupon.OrderRedemptionsMax format 7.
const replacedMax = 3 * ordersize.RedemptionsMax

// ReplacedMaxOfFormat4 is the largest Replace.Was that nodes before format 5 can read.
const ReplacedMaxOfFormat4 = 3 * coupon.RedeemablesMax

// keepsPerWord is the number of Part.Keeps flags in one uvarint. There is always at least one.
const keepsPerWord = 64

func appendKeeps(dst []byte, parts []Part) []byte {
	word := uint64(0)

	for i := range parts {
		if i > 0 && i%keepsPerWord == 0 {
			dst = binary.AppendUvarint(dst, word)
			word = 0
		}
		word |= uint64(codec.BoolByte(parts[i].Keeps)) << (i % keepsPerWord)
	}

	return binary.AppendUvarint(dst, word)
}

func readKeeps(c *codec.Cursor, parts []Part) {
	word := c.Uvarint()

	for i := range parts {
		if i > 0 && i%keepsPerWord == 0 {
			word = c.Uvarint()
		}
		parts[i].Keeps = word&1 != 0
		word >>= 1
	}

	if word != 0 {
		c.Fail("retained codes")
	}
}

// AppendReplace appends the body to dst.
func AppendReplace(dst []byte, r *Replace) []byte {
	dst = codec.AppendBytes(dst, AppendOrder(nil, &r.Order))
	dst = appendKeeps(dst, r.Order.Parts)
	dst = binary.LittleEndian.AppendUint64(dst, uint64(r.BackUntil))
	dst = binary.AppendUvarint(dst, uint64(len(r.Was)))
	for i := range r.Was {
		dst = AppendRollback(dst, &r.Was[i])
	}
	var sale []byte
	if r.Sale != nil {
		sale = AppendSale(nil, r.Sale)
	}
	dst = codec.AppendBytes(binary.LittleEndian.AppendUint16(dst, r.SaleSlot), sale)
	return appendEmptySelections(dst, r.Empty)
}

// decodeReplace decodes a Replace into r and the reusable order and customer.
func decodeReplace(b []byte, r *Replace, order *Order, customer *Customer) error {
	c, previous := codec.NewCursor(b), r.Was[:0]
	if err := decodeOrderOf(c.Bytes(replaceBytesMax), order, customer, 0); err != nil {
		return err
	}
	readKeeps(&c, order.Parts)
	r.BackUntil, r.Sale = c.I64(), nil // do not reset r.Order, which order may point to
	for range c.Count(replacedMax) {
		previous = append(previous, Rollback{})
		readRollback(&c, &previous[len(previous)-1], false)
	}
	r.Was, r.SaleSlot = previous, c.U16()
	sale := c.Bytes(longDetailsMax + tables.OverheadMax)
	r.Empty = readEmptySelections(&c)
	switch {
	case order.Name == 0, order.ReserveUntil != 0, r.SaleSlot >= coupon.Slots, len(previous)+len(r.Empty) == 0:
		c.Fail("replacement order")
	}
	if err := c.End(); err != nil {
		return err
	}
	for i := range order.Parts {
		p := &order.Parts[i]
		if p.isHistorical() && (!p.Keeps || len(p.Takes) > 0) {
			return fmt.Errorf("a historical redemption consumes new value: %w", codec.ErrFormat)
		}
	}
	if len(sale) > 0 {
		r.Sale = new(Sale)
		if err := r.Sale.fields(codec.NewDecoder(sale)).End(); err != nil {
			return err
		}
	}
	return r.verifyWas()
}

func (r *Replace) verifyWas() error {
	for i := range r.Was {
		rollback := &r.Was[i]
		if err := rollback.verifyArchived(); err != nil {
			return err
		}
		if rollback.Amount != RollbackAll || slices.ContainsFunc(r.Was[:i], func(other Rollback) bool { return other.Redemption == rollback.Redemption }) {
			return fmt.Errorf("a redemption is replaced in part, or twice: %w", codec.ErrFormat)
		}
	}
	return nil
}
