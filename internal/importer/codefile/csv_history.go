package codefile

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Columns for a code's history in the previous system. See voucher_history.go for the types.

func historySetterOf(name string) func(*csvRow, string) *wire.FieldError {
	switch name {
	case "redeemed_quantity":
		return csvUses
	case "redeemed_amount":
		return csvMoneyIn(func(r *csvRow) *wire.Opt[int64] { return &r.out.Redemption.RedeemedAmount })
	case "redeemed_points":
		return csvAmount(func(r *csvRow) *wire.Opt[int64] { return &r.out.Redemption.RedeemedPoints })
	case "redeemed_by":
		return csvUsedBy
	case "money_origin":
		return csvOrigin
	case "schedule":
		return csvSchedule
	case "campaign":
		return csvCampaign
	case "campaign_terms":
		return csvCampaignTerms
	case "holder_source_id":
		return csvPerson(wire.IDBytesMax, func(p *wire.Person) *string { return &p.SourceID })
	case "holder_email":
		return csvEmail
	case "holder_phone":
		return csvPerson(wire.TextBytesMax, func(p *wire.Person) *string { return &p.Phone })
	}
	return usesSetterOf(name)
}

func csvUsedBy(row *csvRow, cell string) *wire.FieldError {
	users, err := wire.ParseUsers(cell)
	if err != nil && row.analyzer.mayLose(UsersColumn) {
		return nil
	}
	if err == nil {
		row.out.Redemption.RedeemedBy = &users
	}
	return err
}

func csvEmail(row *csvRow, cell string) *wire.FieldError {
	if row.analyzer != nil && !spelling.IsPlaceholder(cell) && !strings.Contains(cell, "@") {
		return cellError(cell, "is not an email address: put names in holder_source_id")
	}
	return csvPerson(wire.TextBytesMax, func(p *wire.Person) *string { return &p.Email })(row, cell)
}

func csvPerson(maxBytes int, at func(*wire.Person) *string) func(*csvRow, string) *wire.FieldError {
	return func(row *csvRow, cell string) *wire.FieldError {
		if spelling.IsPlaceholder(cell) {
			return nil
		}
		if len(cell) > maxBytes {
			return fieldErr(wire.KeyInvalidPayload, "", "must have at most %d bytes", maxBytes)
		}
		if row.out.Holder == nil {
			row.out.Holder = new(wire.Person)
		}
		*at(row.out.Holder) = strings.TrimSpace(cell)
		return nil
	}
}

func csvCampaign(row *csvRow, cell string) *wire.FieldError {
	if spelling.IsPlaceholder(cell) {
		return nil
	}
	return csvText(wire.IDBytesMax, func(r *csvRow) *string { return &r.out.Campaign })(row, strings.TrimSpace(cell))
}

// csvCampaignTerms stores the campaign JSON from an export.
func csvCampaignTerms(row *csvRow, cell string) *wire.FieldError {
	if row.out.CampaignText = strings.TrimSpace(cell); !strings.HasPrefix(row.out.CampaignText, "{") {
		return csvUnknown(false)(row, cell)
	}
	return nil
}

// csvSchedule parses the schedule JSON from an export.
func csvSchedule(row *csvRow, cell string) *wire.FieldError {
	if !strings.HasPrefix(strings.TrimSpace(cell), "{") {
		return csvUnknown(false)(row, cell)
	}
	if err := wire.Decode([]byte(cell), &row.out.Schedule); err != nil {
		return fieldErr(wire.KeyInvalidPayload, "", "%v", err)
	}
	return nil
}

func csvOrigin(row *csvRow, cell string) *wire.FieldError {
	values := []string{wire.OriginSold, wire.OriginGiven, wire.OriginGoodwill, wire.OriginBrought}
	for _, v := range values {
		if spelling.Fold(cell) == spelling.Fold(v) {
			row.gift.Origin = v
			return nil
		}
	}
	return wire.CheckEnum(cell, values)
}

// csvHasPIN parses an export's has_pin column. Such codes are imported only with a PIN.
func csvHasPIN(row *csvRow, cell string) *wire.FieldError {
	var has wire.Opt[bool]
	bad := csvFlag(func(*csvRow) *wire.Opt[bool] { return &has })(row, cell)
	row.out.HasPIN = has.Or(false)
	return bad
}

// resolvePIN maps a PIN column without a question if the file also has has_pin.
func (v *VoucherCSV) resolvePIN() {
	at := slices.IndexFunc(v.columns, func(c csvColumn) bool { return spelling.Fold(c.plain) == wire.MeansPIN })
	if at >= 0 && v.has(" has_pin ") {
		v.columns[at].name, v.columns[at].set = wire.MeansPIN, setterOf(wire.MeansPIN)
	}
}
