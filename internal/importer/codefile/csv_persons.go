package codefile

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/datetext"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// A person in a discount row may be the owner or a past user. Treating them as metadata would make
// a personal code public. In a card row they are the recipient, and any bearer can spend the card.

const (
	// personColumn marks a column of people. It does not restrict cards.
	personColumn = "person"
)

// NamesSomebody reports whether a metadata key suggests a personal name or contact details.
func NamesSomebody(name string) (yes bool) {
	if vocabulary.Has(vocabulary.OwnNames, spelling.Fold(name)) {
		return true
	}
	for _, word := range vocabulary.Words(name) {
		switch {
		case vocabulary.Has(vocabulary.ContactWords+vocabulary.SenderWords, word):
			yes = true
		case !strings.HasPrefix(word, "membership") && slices.ContainsFunc(strings.Fields(vocabulary.PersonBegins), func(begin string) bool { return strings.HasPrefix(word, begin) }):
			yes = true
		case !vocabulary.Has(vocabulary.BesidePersonWords, word) && len(word) > 1:
			return false
		}
	}
	return yes
}

// TellsSomebody is like NamesSomebody but also checks the value: Mobile=yes is not personal data.
func TellsSomebody(name, value string) bool { return NamesSomebody(name) && isPerson(name, value) }

// Metadata lists the columns that are kept as metadata.
func (v *VoucherCSV) Metadata() (headers []string) {
	for _, c := range v.columns {
		if c.set == nil && !c.personal {
			headers = append(headers, c.header)
		}
	}
	return headers
}

// omittedColumns lists columns omitted as personal data. As metadata they would be visible with the code,
// even after the customer is erased.
func (v *VoucherCSV) omittedColumns() (headers []string) {
	for i := range v.columns {
		if c := &v.columns[i]; c.set == nil && c.personal {
			headers = append(headers, c.header)
		}
	}
	return headers
}

// isDeferredColumn reports whether a column is metadata for only some voucher types.
func isDeferredColumn(column string) bool {
	return column == personColumn || column == tierColumn || column == targetColumn
}

// deferredCell is a cell whose meaning depends on the voucher type.
type deferredCell struct {
	column *csvColumn
	cell   string
}

// namesPerson reports whether a header names customers. Plain Email and Phone columns stay notes
// for compatibility.
func namesPerson(name string) (yes bool) {
	folded := spelling.Fold(name)
	if vocabulary.Has(vocabulary.PersonNames, folded) {
		return true
	}
	if vocabulary.Has(vocabulary.LimitingNames, folded) && !strings.HasPrefix(folded, "customer") || folded == "customerselection" {
		return false
	}
	if strings.HasSuffix(folded, "address") && !strings.Contains(folded, "mail") {
		return false
	}
	for _, word := range append(vocabulary.Words(name), folded) {
		if vocabulary.Has(vocabulary.OtherPersonWords, word) || vocabulary.Has(vocabulary.LimitingWords, word) && word != "assigned" {
			return false
		}
		yes = yes || slices.ContainsFunc(strings.Fields(vocabulary.PersonBegins), func(begin string) bool { return strings.HasPrefix(word, begin) })
	}
	return yes
}

// has reports whether the file has any of the space-separated columns.
func (v *VoucherCSV) has(names string) bool {
	return slices.ContainsFunc(v.columns, func(c csvColumn) bool { return vocabulary.Has(names, c.name) })
}

// isPerson reports whether cell may identify a person.
func isPerson(name, cell string) bool {
	if strings.Contains(cell, "@") {
		return true
	}
	if _, ok := spelling.YesNo(cell); ok && strings.TrimSpace(cell) != "1" {
		return false
	}
	if d, none, problem := datetext.Parse(cell); !none && problem == "" && (d.Separator != 0 || !d.Instant.IsZero()) && strings.Trim(cell, digits) != "" {
		return false
	}
	nameWords := vocabulary.Words(name)
	if slices.ContainsFunc(nameWords, func(word string) bool { return !vocabulary.Has(vocabulary.ContactWords, word) && len(word) > 1 }) {
		return true
	}
	return strings.ContainsFunc(cell, unicode.IsDigit) // a phone
}

// holderField returns the owner field that fits cell.
func holderField(name, cell string) string {
	switch {
	case strings.Contains(cell, "@"):
		return "holder_email"
	case slices.ContainsFunc(vocabulary.Words(name), func(word string) bool { return vocabulary.Has(vocabulary.ContactWords, word) }):
		return "holder_phone"
	}
	return "holder_source_id"
}

// checkPersons rejects a usable code whose row may name its owner.
func (row *csvRow) checkPersons() (first *wire.FieldError) {
	if len(row.deferred) == 0 {
		return nil
	}
	v := row.out
	kind := cmp.Or(v.Type, row.analyzer.Type)
	off := row.discountType != "" || row.discount != nil
	if bad := row.checkTargets(off); bad != nil {
		return bad
	}
	card := kind == wire.VoucherGift || kind == wire.VoucherLoyalty || kind == "" && !off && (row.cards || row.gift.Amount.Set || row.gift.Balance.Set || row.card.Points.Set || row.card.Balance.Set)
	if v.HasHolder() || v.Redemption.RedeemedBy != nil || v.Conditions != nil && v.Conditions.Emails != nil || !card && row.isUsedUp() {
		return nil
	}
	for _, p := range row.deferred {
		if p.column.name != personColumn || card && !p.column.limits {
			continue
		}
		yes, isFlag := spelling.YesNo(p.cell)
		if isFlag = isFlag && yes && !card && strings.Trim(p.cell, digits) != ""; !isFlag && !isPerson(p.column.plain, p.cell) {
			continue
		}
		bad := wire.PrefixField(p.column.header, notSupported("", "is %q, which may be the code's owner or a past user: rename "+
			"the column to %s for an owner, redeemed_by for a past user, or %s%s for a note", spelling.Truncate(p.cell), holderField(p.column.plain, p.cell), metadataPrefix, p.column.key))
		if isFlag { // once for each customer
			bad = wire.PrefixField(p.column.header, csvUnknown(false)(nil, p.cell))
		}
		if row.analyzer.analyzing {
			row.analyzer.recordLoss(p.column, p.cell, row.line, bad.Error())
		}
		if first == nil {
			first = bad
		}
	}
	return first
}

const (
	// targetColumn marks a product column, which is metadata for codes without their own discount.
	targetColumn = "target"
)

// checkTargets rejects a discount that would lose its product restriction.
func (row *csvRow) checkTargets(off bool) (first *wire.FieldError) {
	for _, p := range row.deferred {
		if p.column.name != targetColumn || !off {
			continue
		}
		bad := wire.PrefixField(p.column.header, notSupported("", "is %q, which may be a product restriction: put product IDs in a column applicable_to, or rename the column to %s%s for a note",
			spelling.Truncate(p.cell), metadataPrefix, p.column.key))
		if row.analyzer.analyzing {
			row.analyzer.recordLoss(p.column, p.cell, row.line, bad.Error())
		}
		if first == nil {
			first = bad
		}
	}
	return first
}

func (row *csvRow) isUsedUp() bool {
	if row.usedUp != "" || row.usesLeft.Set && row.usesLeft.Value == 0 {
		return true
	}
	limit := row.out.Redemption.Quantity
	if !limit.Set {
		limit = row.analyzer.Quantity
	}
	uses, limited := limit.Get()
	return row.out.Redemption.RedeemedQuantity.Or(0) >= max(uses, 1) && (limited || !limit.Set)
}
