package codefile

import (
	"cmp"
	"fmt"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Warnings for valid rows that need review before import.

// Freed reports whether the last row read needs review: it is used but unlimited by default, is a
// discount only because of a minus sign, or has a value or expiration parsed from a phrase.
func (v *VoucherCSV) Freed() bool { return v.needsReview }

// RestsOn returns the kind of question whose answer set the last row's type or removed its limit,
// or "".
func (v *VoucherCSV) RestsOn() string { return v.result.dependsOn }

// Unread returns a warning if an uninterpreted cell of the last row may restrict the code, or "".
func (v *VoucherCSV) Unread(code *wire.VoucherImport, cells []string) string {
	if v.outlier != "" && !v.Corrected() {
		return v.outlier
	}
	if spent := v.result.spent; spent.column != nil {
		return fmt.Sprintf("%s is %q, but the card keeps its balance", spent.column.header, spelling.Truncate(spent.cell))
	}
	if lost := v.productWarning(code, cells); lost != "" {
		return lost
	}
	if code.Discount == nil || code.HasHolder() {
		return ""
	}
	return cmp.Or(v.ownerWarning(cells), usageResetWarning(code))
}

// productWarning warns if the type suggests a product restriction that the discount lacks.
func (v *VoucherCSV) productWarning(code *wire.VoucherImport, cells []string) string {
	if code.Discount == nil || v.result.targeted {
		return ""
	}
	for i, cell := range cells[:min(len(cells), len(v.columns))] {
		if c := &v.columns[i]; c.isTypeColumn() && mentionsProducts(cell) {
			return fmt.Sprintf("%s is %q, but the code applies to the whole order: add the products as a correction", c.header, spelling.Truncate(cell))
		}
	}
	return ""
}

// isTargeted reports whether the row or a correction specifies the items that the discount covers.
func (row *csvRow) isTargeted() bool {
	c := cmp.Or(row.out.Conditions, &wire.Conditions{})
	return row.freeItem != nil || row.discountFromFix || len(row.applicableTo)+len(row.collections)+len(c.ExceptProducts)+len(c.ExceptCollections) > 0
}

// usageResetWarning warns that per-customer usage restarts at zero.
func usageResetWarning(code *wire.VoucherImport) string {
	if r := &code.Redemption; r.PerCustomer.Set && r.RedeemedQuantity.Or(0) > 0 && r.RedeemedBy != nil && len(*r.RedeemedBy) == 0 {
		return messages.CustomerUsageLost
	}
	return ""
}

// ownerWarning warns if a row names a customer but anyone can use its discount.
func (v *VoucherCSV) ownerWarning(cells []string) string {
	if named := v.result.named; named.column != nil {
		return fmt.Sprintf("%s is %q, but anyone can use the code", named.column.header, spelling.Truncate(named.cell))
	}
	for i, cell := range cells[:min(len(cells), len(v.columns))] {
		if c := &v.columns[i]; c.set == nil && c.state == nil && (containsEmail(cell) || c.mapped && c.personal && CellValue(cell) != "") {
			return fmt.Sprintf("%s names a customer, but anyone can use the code", c.header)
		}
	}
	return ""
}

func containsEmail(cell string) bool {
	_, host, found := strings.Cut(cell, "@")
	host, _, _ = strings.Cut(host, " ")
	return found && strings.Contains(strings.Trim(host, "."), ".")
}

// spentInWords returns a full card's usage cell if it is text, such as "refunded".
func (row *csvRow) spentInWords() deferredCell {
	if row.out.Gift == nil || row.gift.Balance.Or(0) < max(1, row.gift.Amount.Or(0)) || !strings.ContainsFunc(row.spent, unicode.IsLetter) {
		return deferredCell{}
	}
	if form := FormOf(row.spent); form.Number || form.Day != 0 {
		return deferredCell{}
	}
	return deferredCell{row.spentColumn, strings.Clone(row.spent)}
}
