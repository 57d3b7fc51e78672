package codefile

import (
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// A placeholder such as n/a or ? may hide a value, unlike null or a dash. Reading it as "no
// restriction" can make a code worth more than it was.
//
// Nothing here rejects a single row or changes its size. A resumed job must reproduce the chunks of
// the release that started it.

// isNotAvailable matches n/a and its translations, which mean "unknown" or "not applicable".
func isNotAvailable(cell string) bool {
	return cell != "" && spelling.IsPlaceholder(cell) && vocabulary.Has(" na nvt ka so nat undefined ", spelling.Fold(cell))
}

// endsInNotAvailable matches "3/n/a" and "3 of n/a".
func endsInNotAvailable(ratio string) bool {
	limit := strings.Trim(ratio, digits+"/ ")

	return isNotAvailable(limit[strings.LastIndexByte(limit, ' ')+1:])
}

// resolveUnknownLimit applies the answer about missing limits to a finished discount whose limit is
// n/a, and reports whether the row is one. Only an answer makes it unlimited.
func (row *csvRow) resolveUnknownLimit() bool {
	r := &row.out.Redemption
	if row.unknownLimit == "" || !r.Quantity.Null || row.analyzer.isCard(row.out) {
		return false
	}

	mayBeCard := row.out.Campaign != "" && row.kindSoFar() == "" && row.out.Discount == nil

	switch answer := row.analyzer.NoLimit; {
	case answer == wire.MeansUnlimited:
		row.dependsOn = wire.QuestionLimit
	case answer == wire.MeansOnceEach:
		r.PerCustomer = wire.Some(r.PerCustomer.Or(1))
		row.anonymousUses = true
	case answer == "" && mayBeCard:
		r.Quantity = wire.Opt[int64]{} // the campaign's
	default:
		uses := r.RedeemedQuantity.Or(0)
		r.Quantity = wire.Some(max(1, uses))
		if row.usedAt != "" && uses == 0 {
			row.out.Active = wire.Some(false)
		}
	}

	return true
}

func (a *analyzer) isCard(code *wire.VoucherImport) bool {
	kind := code.Type
	if kind == "" {
		kind = a.Type
	}

	return kind == wire.VoucherGift || kind == wire.VoucherLoyalty || code.Gift != nil || code.LoyaltyCard != nil
}

// isReusableDiscount reports whether a per-customer limit can affect the code.
func (a *analyzer) isReusableDiscount(code *wire.VoucherImport) bool {
	limit := code.Redemption.Quantity
	if !limit.Set {
		limit = a.Quantity
	}

	return !a.isCard(code) && (limit.Null || limit.Value > 1)
}

// observePlaceholders records, per column, the first placeholder that is read as an empty cell
// although the column restricts the code.
func (v *VoucherCSV) observePlaceholders(cells []string, code *wire.VoucherImport) {
	if v.analyzer == nil || !v.analyzer.analyzing {
		return
	}

	for i, cell := range cells {
		c := &v.columns[i]
		var unknown bool

		switch c.name {
		case "redemption_per_customer", "once_per_customer":
			unknown = (isNotAvailable(cell) || isMinusOne(cell) || strings.TrimSpace(cell) == "?") && v.analyzer.isReusableDiscount(code)
		case "start_date", "expiration_date", "valid", "validity_day_of_week", "validity_hours",
			"discount_amount_limit", "minimum_order_amount", "maximum_order_amount", "gift_amount", "redeemed_amount",
			"active", "blocked", "status", "single_use", "first_order", "holder_only", "applicable_to":
			unknown = strings.TrimSpace(cell) == "?"
		case "redeemed_quantity": // a question mark rejects the row
		default:
			continue
		}

		if unknown {
			c.unknown.note(c.header, cell, v.rows.Line())
		} else if isNotAvailable(cell) {
			c.notApplicable.note(c.header, cell, v.rows.Line())
		}
	}
}

// placeholderProblems describes the placeholders that reject the file.
func (v *VoucherCSV) placeholderProblems() (problems []string) {
	for i := range v.columns {
		if cell := v.columns[i].unknown; cell.line > 0 {
			problems = append(problems, fmt.Sprintf("%s, which may hide a restriction: enter the value, or leave such cells empty", cell))
		}
	}

	return problems
}

// placeholderNotes describes the placeholders that are accepted.
func (v *VoucherCSV) placeholderNotes() (notes []string) {
	for i := range v.columns {
		if cell := v.columns[i].notApplicable; cell.line > 0 {
			notes = append(notes, fmt.Sprintf("%s: such cells are read as empty", cell))
		}
	}

	return notes
}
