package journal

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Marked is an imported code that was issued disabled or with a holder.
type Marked struct {
	Offset uint32 // from the chunk's first shard-wide ordinal
	Off    bool
	Holder coupon.ID // zero for none
}

// AppendMarked appends an entry of TagMarked.
func AppendMarked(dst []byte, m Marked) []byte {
	dst = binary.AppendUvarint(dst, uint64(m.Offset))
	dst = append(dst, codec.BoolByte(m.Off))

	return binary.AppendUvarint(dst, codec.PackID(m.Holder))
}

// EachMarked calls yield for every marked code of an import record, in order of
// creation, until it returns an error.
func EachMarked(rec *Record, yield func(Marked) error) error {
	c := codec.NewCursor(DetailOf(rec.Details, TagMarked))
	for c.Len() > 0 {
		m := Marked{Offset: c.Uvarint32(), Off: c.U8() != 0, Holder: codec.UnpackID(c.Uvarint())}
		if c.Err() != nil {
			return fmt.Errorf("marked codes of record %d: %w", rec.Seq, c.Err())
		}
		if err := yield(m); err != nil {
			return err
		}
	}
	return nil
}

// Issued is the total balance that an import chunk issued for one currency and origin, in minor
// units. A full chunk cannot overflow it.
type Issued struct {
	Currency uint16
	Origin   Origin
	Amount   int64
}

// account packs currency and origin as stored in the record.
func (i *Issued) account() int { return int(i.Currency) | int(i.Origin)<<originShift }

// originShift is above every currency.
const originShift = 12

// AddIssued adds a card to the sorted totals of a chunk.
func AddIssued(totals []Issued, card Issued) []Issued {
	i, found := slices.BinarySearchFunc(totals, card.account(), func(s Issued, account int) int { return s.account() - account })
	if !found {
		return slices.Insert(totals, i, card)
	}

	totals[i].Amount += card.Amount

	return totals
}

// AppendIssued appends the value of TagIssued.
func AppendIssued(dst []byte, sums []Issued) []byte {
	for _, s := range sums {
		dst = binary.AppendUvarint(dst, uint64(s.account()))
		dst = binary.AppendUvarint(dst, uint64(s.Amount))
	}
	return dst
}

// EachIssued yields an import record's totals by ascending origin and currency, stopping at the
// first error. Records written without FlagIssued have none.
func EachIssued(rec *Record, yield func(Issued) error) error {
	c := codec.NewCursor(DetailOf(rec.Details, TagIssued))
	for c.Len() > 0 {
		account := c.Uvarint()
		s := Issued{Currency: uint16(account & (1<<originShift - 1)), Origin: Origin(account >> originShift), Amount: int64(c.Uvarint())}
		if c.Err() != nil {
			return fmt.Errorf("issued balances of record %d: %w", rec.Seq, c.Err())
		}
		if err := yield(s); err != nil {
			return err
		}
	}
	return nil
}

// AppendFailed appends the value of TagFailedRows.
func AppendFailed(dst []byte, failed []FailedRow) []byte {
	for _, f := range failed {
		dst = binary.AppendUvarint(dst, uint64(f.Row))
		dst = binary.AppendUvarint(dst, uint64(f.Outcome))
	}
	return dst
}

// DecodeFailed reads the value of TagFailedRows.
func DecodeFailed(b []byte) ([]FailedRow, error) {
	var failed []FailedRow
	c := codec.NewCursor(b)
	for c.Len() > 0 {
		failed = append(failed, FailedRow{c.Uvarint32(), coupon.Outcome(c.Uvarint())})
	}
	return failed, c.Err()
}

// FailedRow is one code of a chunk that could not be issued.
type FailedRow struct {
	Row     uint32 // index in the chunk
	Outcome coupon.Outcome
}

// Origin is the source of a card's funds. The values are persisted in view keys.
type Origin uint8

const (
	OriginSold     Origin = 0 // also the default
	OriginGiven    Origin = 1
	OriginGoodwill Origin = 2
	OriginBrought  Origin = 3 // imported balance
)
