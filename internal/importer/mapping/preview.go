package mapping

import (
	"cmp"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/wire"
)

// CodeValue is Detection.Value for files of codes. It runs the reader on a sample row, so that the
// table cannot disagree with the import.
func CodeValue(field, cell string) string {
	if field == "status" {
		switch v := readSample(field, cell, "5%"); {
		case v == nil:
			return ""
		case v.Redemption.RedeemedQuantity.Or(0) > 0:
			return "used"
		case !v.Active.Or(true):
			return disabled
		}
		return active
	}
	if v := cmp.Or(readSample(field, cell, "5"), readSample(field, cell, "")); v != nil {
		return CodeType(v)
	}
	return ""
}

// readSample returns nil if the reader rejects the row.
func readSample(field, cell, value string) *wire.VoucherImport {
	how := wire.ImportReading{ImportHints: wire.ImportHints{Amounts: wire.AmountsMajor}, Currency: "USD"}
	how.Meanings = []wire.ColumnMeaning{{Column: field, Means: field}}
	codes, err := codefile.ReadVouchers([]string{"code", field, "value"}, sampleRow{"SAMPLE-1", cell, value}, how, false)
	if err != nil {
		return nil
	}
	v, err := codes.Read()
	if err != nil {
		return nil
	}
	return v
}

// sampleRow is a codefile.Rows that repeats one row.
type sampleRow []string

func (r sampleRow) Read() ([]string, error) { return r, nil }
func (sampleRow) Line() int                 { return 2 }
func (sampleRow) Key(int)                   {}

// CodeType returns the type of a code in mapping terms, or "" if mappings have no term for it.
func CodeType(v *wire.VoucherImport) string {
	switch d := v.Discount; {
	case v.Gift != nil:
		return wire.MeansCard
	case d == nil && v.Type == wire.VoucherDiscount:
		return wire.MeansDiscount
	case d == nil:
	case d.PercentOff.Set:
		return wire.MeansPercent
	case d.AmountOff.Set:
		return wire.MeansAmount
	case d.FixedAmount.Set:
		return wire.MeansFixedPrice
	case d.UnitType == discount.ShippingUnit:
		return wire.MeansShipping
	}
	return ""
}

// SampleOrder returns the total of an eligible order before and after a code, assuming that the code
// is valid. The order is 100.00, or the code's minimum. Both are "" if the result depends on the items.
func SampleOrder(v *wire.VoucherImport, balance int64, currency string) (before, after string) {
	d, c := v.Discount, cmp.Or(v.Conditions, new(wire.Conditions))
	switch {
	case v.Gift != nil:
		currency = cmp.Or(v.Gift.Currency, currency)
	case d == nil, d.ApplicableTo != nil, d.Buy != nil, c.ApplicableTo() != nil, d.Effect != "" && d.Effect != wire.EffectApplyToOrder:
		return "", ""
	default:
		currency = cmp.Or(d.Currency, currency)
	}
	total, problem := codefile.MajorAmount("100", currency)
	total = max(total, c.MinimumAmount.Or(0))
	off := balance
	switch {
	case problem != "":
		return "", ""
	case !v.Active.Or(true):
		off = 0
	case v.Gift != nil:
	case d.PercentOff.Set:
		off = min((total*int64(d.PercentOff.Value)+50_00)/100_00, d.AmountLimit.Or(total))
	case d.AmountOff.Set:
		off = d.AmountOff.Value
	case d.FixedAmount.Set:
		off = max(0, total-d.FixedAmount.Value)
	default:
		return "", ""
	}
	return wire.Money(total, currency), wire.Money(max(0, total-off), currency)
}
