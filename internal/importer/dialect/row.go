package dialect

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// target is an output column.
type target uint8

const (
	noTarget target = iota
	code
	kind
	active
	status // interpreted by the generic reader
	uses
	used
	usedBy
	perCustomer
	giftAmount
	giftBalance
	loyaltyBalance
	currency
	discountType
	value
	effect
	unitType
	start
	end
	holder
	holderEmail
	info
	minimumAmount
	maximumAmount
	withProducts
	withoutProducts
	applicableTo
	onlyEmails
	firstOrder
	campaign
	excludeSaleItems
	targetsEnd
)

// targetNames are the names in docs/reference/import-formats.md.
var targetNames = [targetsEnd]string{
	code: "Code", kind: "Voucher Type", active: "Active", status: "Status", uses: "Redemption Quantity", used: "Redeemed Quantity", usedBy: "Redeemed By",
	perCustomer: "Redemption Per Customer", giftAmount: "Gift Amount", giftBalance: "Gift Balance", loyaltyBalance: "Loyalty Balance",
	currency: "Currency", discountType: "Discount Type", value: "Value", effect: "Discount Unit Effect", start: "Start Date",
	end: "Expiration Date", holder: "Holder Source Id", holderEmail: "Holder Email", info: "Additional Info",
	minimumAmount: "Minimum Order Amount", maximumAmount: "Maximum Order Amount", withProducts: "With Products",
	withoutProducts: "Without Products", applicableTo: "Applicable To", onlyEmails: "Only Emails", firstOrder: "First Order",
	unitType: "Discount Unit Type", campaign: "Campaign", excludeSaleItems: "Discount Exclude Sale Items",
}

// Output values.
const (
	discount    = "DISCOUNT_VOUCHER"
	giftCard    = "GIFT_VOUCHER"
	loyaltyCard = "LOYALTY_CARD"
	amountOff   = "AMOUNT"
	percentOff  = "PERCENT"
	ofEveryUnit = "APPLY_TO_ITEMS_BY_QUANTITY"
	ofItems     = "APPLY_TO_ITEMS"
	unlimited   = "unlimited"
	disabled    = "false"
	enabled     = "true"
)

// row is the row being translated.
type row struct {
	o      *Origin
	cells  []string
	out    [targetsEnd]string
	losses []loss
}

type loss struct {
	column int
	reason string
}

// cell returns a normalized source cell by its primary name, or "" if absent.
func (r *row) cell(name string) string {
	i, ok := r.o.at[fold(name)]
	if !ok || i >= len(r.cells) {
		return ""
	}
	return strings.TrimSpace(spelling.ASCII(r.cells[i]))
}

func (r *row) has(name string) bool { _, ok := r.o.at[fold(name)]; return ok }

// differs reports whether a column differs from its first non-empty value.
func (r *row) differs(name string) bool {
	cell := r.cell(name)
	if r.o.seen == "" {
		r.o.seen = cell
	}
	return cell != r.o.seen
}

// loseIfMixed records the loss of a column that ties codes to a store or an offer, if the file has several.
func (r *row) loseIfMixed(name string) {
	if !isNeutral(r.cell(name)) && r.differs(name) {
		r.addLoss(name, r.o.sys.describe(name))
	}
}

func (r *row) addLoss(name, reason string) {
	if i, ok := r.o.at[fold(name)]; ok {
		r.addLossAt(i, reason)
	}
}

func (r *row) addLossAt(i int, reason string) {
	if !slices.ContainsFunc(r.losses, func(entry loss) bool { return entry.column == i }) {
		r.losses = append(r.losses, loss{i, reason})
	}
}

// correctedBy maps source columns to the corrections that replace them.
var correctedBy = map[string]string{
	"discountclass": ofProducts + " free_item", "productskus": ofProducts, "appliesto": ofProducts, "actionsserialized": ofProducts,
	"targetrules": ofProducts, "reductionproduct": ofProducts, "productrestriction": ofProducts, "productids": ofProducts, "productcategories": ofProducts,
	"excludeproductids": butProducts, "excludedproductids": butProducts, "excludeproductskus": butProducts, "excludeproductcategories": butProducts,
	"excludedproductcategories": butProducts, "excludesaleitems": butProducts, "reductionexcludespecial": butProducts,
	"customerselection": ofCustomers, "grouprestriction": ofCustomers, "context": ofCustomers, "groupname": ofCustomers,
	"individualuse": "exclusive", "stoprulesprocessing": "exclusive",
	"combineswithorderdiscounts": "exclusive", "combineswithproductdiscounts": "exclusive", "combineswithshippingdiscounts": "exclusive",
	"minimumpurchaserequirements": "minimum_order_amount minimum_items one_free_of one_free_in_every",
}

// notCombinable is the loss of a code that must not be used with other discounts.
const notCombinable = "that it does not combine with other discounts, which Scrip controls with stacking rules"

const (
	ofProducts  = "applicable_to collections"
	butProducts = "except except_collections without_products"
	ofCustomers = "holder holder_email holder_phone holder_source_id only_emails segments"
)

// Corrected sets the callback that reports whether a code has a correction in any of columns, which
// cancels the matching loss.
func (o *Origin) Corrected(has func(code, columns string) bool) { o.corrected = has }

func (r *row) applyCorrections() {
	r.losses = slices.DeleteFunc(r.losses, func(entry loss) bool {
		return r.o.corrected != nil && r.o.corrected(r.code(), correctedBy[fold(r.o.header[entry.column])])
	})
}

// RowLosses returns the last row's losses, including accepted ones. It may be incomplete for a
// rejected row.
func (o *Origin) RowLosses() (all []Loss) {
	for _, entry := range o.row.losses {
		all = append(all, o.row.named(entry))
	}
	return all
}

func (r *row) named(entry loss) Loss {
	return Loss{Column: strings.TrimSpace(r.o.header[entry.column]), Reason: stripMarkdown(entry.reason), Code: r.code()}
}

func (r *row) lossMessage(entry loss) string {
	return fmt.Sprintf("%s cannot be carried over (%s): %s", strings.TrimSpace(r.o.header[entry.column]), r.code(), stripMarkdown(entry.reason))
}

// skipped returns why Skip excludes the row, or "".
func (r *row) skipped() string {
	for _, entry := range r.losses {
		if r.o.skipped[entry.column] {
			return r.lossMessage(entry)
		}
	}
	return ""
}

// countLosses tallies the row's unaccepted losses.
func (r *row) countLosses() {
	for _, entry := range r.losses {
		if r.o.dropped[entry.column] {
			continue
		}
		l := &r.o.lost[entry.column]
		if l.Rows == 0 {
			*l = r.named(entry)
		}
		l.Rows++
	}
}

func (r *row) code() string {
	if i := r.o.Key(); i >= 0 && i < len(r.cells) {
		return strings.TrimSpace(r.o.sys.unescape(r.cells[i]))
	}
	return ""
}

// readAll translates the row and returns any rejection reason.
func (r *row) readAll() (rejection string) {
	for i, c := range r.o.columns {
		if c == nil || i >= len(r.cells) {
			continue
		}
		if rejection = r.read(c, i, strings.TrimSpace(r.cells[i])); rejection != "" && !r.o.dropped[i] {
			return rejection
		}
	}
	if r.o.sys.finish != nil {
		if rejection = r.o.sys.finish(r); rejection != "" {
			return rejection
		}
	}
	r.keepPlaceholders()
	return ""
}

// keepPlaceholders passes n/a in a restricting column on to the generic reader, which reports it.
// Unlike a null, it is not how these systems write "no restriction".
func (r *row) keepPlaceholders() {
	const placeholder = "n/a"

	for i, c := range r.o.columns[:min(len(r.o.columns), len(r.cells))] {
		if c == nil || r.o.dropped[i] || !strings.EqualFold(strings.TrimSpace(r.cells[i]), placeholder) {
			continue
		}

		restricts := slices.Contains([]target{uses, used, perCustomer, start, end, minimumAmount, maximumAmount}, c.to)
		if restricts && (r.out[c.to] == "" || r.out[c.to] == unlimited) {
			r.out[c.to] = placeholder
		}
	}
}

func (r *row) read(c *column, i int, cell string) (rejection string) {
	if c.parse == limit && c.to == uses && r.out[c.to] == "" {
		r.out[c.to] = unlimited // default
	}
	if isNull(cell) {
		return ""
	}
	out, bad, written := "", "", cell
	cell = spelling.ASCII(cell)
	switch c.parse {
	case ignored, maybeUnsupported, passThrough, asMetadata, personalData, fallbackAmount:
		return ""
	case unsupported:
		if !isNeutral(cell) {
			r.addLossAt(i, c.doc)
		}
		return ""
	case text:
		out = r.o.sys.unescape(written)
	case id:
		out = spelling.Whole(r.o.sys.unescape(written))
	case word:
		out = cell
	case money:
		if out, bad = r.amount(cell); bad == "" && isNegative(cell) {
			bad = "a card balance cannot be negative"
		}
	case count:
		out, bad = parseCount(cell)
	case limit:
		if cell == "-1" || strings.EqualFold(cell, unlimited) { // the generic reader asks what -1 means
			out = strings.ToLower(cell)
			break
		}
		if before, after, both := strings.Cut(cell, "/"); both && c.to == uses { // "17 / 100", copied from a UI
			if r.out[used], bad = parseCount(strings.TrimSpace(before)); bad == "" && strings.TrimSpace(after) == "∞" {
				return ""
			}
			cell = strings.TrimSpace(after)
		}
		if out, bad = parseCount(cell); out == "0" {
			return ""
		}
	case orderAmount:
		if out, bad = parseDecimal(cell); out == "0" {
			return ""
		} else if bad == "" {
			out, bad = r.amount(cell)
		}
	case timestamp, startOfDay:
		if out = normalizeTime(cell, c.parse == startOfDay); strings.HasSuffix(fold(r.o.header[i]), "utc") {
			out = inUTC(out)
		}
	case state:
		out, bad = yesNo(cell)
	case onlyYes:
		if out, bad = yesNo(cell); out == disabled {
			return ""
		}
	}
	if bad != "" {
		return fmt.Sprintf("%s is %q: %s", strings.TrimSpace(r.o.header[i]), truncate(written), bad)
	}
	if before := r.out[c.to]; before != "" && before != unlimited && out != "" && before != out {
		return fmt.Sprintf("%s is %q, but another column has %q", strings.TrimSpace(r.o.header[i]), truncate(cell), before)
	}
	if out != "" {
		r.out[c.to] = out
	}
	return ""
}

// amount normalizes an amount, keeping its currency for validation. Amounts of unknown unit keep
// their formatting.
func (r *row) amount(cell string) (amount, bad string) {
	amount, bad = parseDecimal(cell)
	switch {
	case bad != "":
		return "", bad
	case r.o.sys.unit == UnknownUnit:
		return strings.TrimPrefix(cell, "-"), ""
	case r.o.sys.unit == Minor && strings.ContainsAny(cell, ".,"):
		return "", "this format uses minor units: write 1250 for 12.50"
	}
	unit := strings.Map(func(c rune) rune {
		if unicode.Is(unicode.Sc, c) || unicode.IsUpper(c) {
			return c
		}
		return -1
	}, cell)
	return strings.TrimPrefix(amount, "-") + unit, ""
}

func (r *row) setDiscount(kindOfDiscount, off string) (rejection string) {
	number, bad := parseDecimal(off)
	if kindOfDiscount == amountOff && bad == "" && number != "0" {
		number, bad = r.amount(off)
	}
	off = strings.TrimPrefix(number, "-")
	switch {
	case bad != "":
		return bad
	case off == "" || off == "0":
		return "gives no discount"
	}
	r.out[kind], r.out[discountType], r.out[value] = discount, kindOfDiscount, off
	return ""
}

// setFreeShipping grants one unit of the built-in shipping product.
func (r *row) setFreeShipping() (rejection string) {
	r.out[kind], r.out[discountType], r.out[value], r.out[unitType], r.out[effect] = discount, "UNIT", "1", "prod_5h1pp1ng", "ADD_MISSING_ITEMS"
	return ""
}

// setBuyXGetY requires a correction, because no export lists the products.
func (r *row) setBuyXGetY() (rejection string) {
	if r.o.corrected == nil || !r.o.corrected(r.code(), "free_item one_free_of one_free_in_every discount") {
		return "is a buy X get Y discount, but the file does not list its items: correct the row to a free item, or to one free of several"
	}
	r.out[kind] = discount
	return ""
}

func truncate(cell string) string {
	const most = 40
	if len(cell) > most {
		return strings.ToValidUTF8(cell[:most], "") + "…"
	}
	return cell
}
