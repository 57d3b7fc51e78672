package wire

import (
	"cmp"
	"fmt"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/messages"
)

// Rows that become a code, and that somebody should look at before.

// Freed reports that the row which was read last is worth a look: it was used before and has no limit since its cells tell none,
// it is money off for its minus alone, or its value or its end is read from a phrase.
func (v *VoucherCSV) Freed() bool { return v.freed }

// RestsOn is the kind of the question whose answer has said what the row that was read last gives, or that it has no limit; "" for none.
func (v *VoucherCSV) RestsOn() string { return v.says.rests }

// Unread names a cell of the row that was read last which is a note, and may say that the code is worth less; "" for none.
func (v *VoucherCSV) Unread(code *VoucherImport, cells []string) string {
	if v.odd != "" && !v.Corrected() {
		return v.odd
	}
	if spent := v.says.spent; spent.column != nil {
		return fmt.Sprintf("%s is %q, but the card keeps its balance", spent.column.header, shown(spent.cell))
	}
	if lost := v.namesProducts(code, cells); lost != "" {
		return lost
	}
	if code.Discount == nil || code.HasHolder() {
		return ""
	}
	return cmp.Or(v.namesSomebody(cells), forgetsUsers(code))
}

// namesProducts finds a kind that is for some products beside a discount that is for all.
func (v *VoucherCSV) namesProducts(code *VoucherImport, cells []string) string {
	if code.Discount == nil || v.says.targeted {
		return ""
	}
	for i, cell := range cells[:min(len(cells), len(v.columns))] {
		if c := &v.columns[i]; c.saysKind() && saysProducts(cell) {
			return fmt.Sprintf("%s is %q, but the code applies to the whole order: add the products as a correction", c.header, shown(cell))
		}
	}
	return ""
}

// isTargeted reports whether the row or a correction specifies the items that the discount covers.
func (row *csvRow) isTargeted() bool {
	c := cmp.Or(row.out.Conditions, &Conditions{})
	return row.given != nil || row.discountSaid || len(row.applicableTo)+len(row.collections)+len(c.ExceptProducts)+len(c.ExceptCollections) > 0
}

// forgetsUsers says of a limit for each customer that it begins anew.
func forgetsUsers(code *VoucherImport) string {
	if r := &code.Redemption; r.PerCustomer.Set && r.RedeemedQuantity.Or(0) > 0 && r.RedeemedBy != nil && len(*r.RedeemedBy) == 0 {
		return messages.CustomerUsageLost
	}
	return ""
}

// namesSomebody finds a person beside a discount that is for anybody.
func (v *VoucherCSV) namesSomebody(cells []string) string {
	if named := v.says.named; named.column != nil {
		return fmt.Sprintf("%s is %q, but anyone can use the code", named.column.header, shown(named.cell))
	}
	for i, cell := range cells[:min(len(cells), len(v.columns))] {
		if c := &v.columns[i]; c.set == nil && c.state == nil && (isAddress(cell) || c.meant && c.somebody && CellValue(cell) != "") {
			return fmt.Sprintf("%s names a customer, but anyone can use the code", c.header)
		}
	}
	return ""
}

// isAddress reports a cell with an e-mail address, whatever its column is called.
func isAddress(cell string) bool {
	_, host, found := strings.Cut(cell, "@")
	host, _, _ = strings.Cut(host, " ")
	return found && strings.Contains(strings.Trim(host, "."), ".")
}

// spentInWords finds what a full card says of its use, where that is no amount and no day: refunded.
func (row *csvRow) spentInWords() csvAside {
	if row.out.Gift == nil || row.gift.Balance.Or(0) < max(1, row.gift.Amount.Or(0)) || !strings.ContainsFunc(row.spent, unicode.IsLetter) {
		return csvAside{}
	}
	if form := FormOf(row.spent); form.Number || form.Day != 0 {
		return csvAside{}
	}
	return csvAside{row.spentIn, strings.Clone(row.spent)}
}
