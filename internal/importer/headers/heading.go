package headers

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/importer/spelling"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/wire"
)

// Column is a column of a CSV file: the member of the request that it fills, and how.
type Column struct {
	Member string
	As     Kind
}

// Kind is how a cell is read.
type Kind uint8

const (
	Text     Kind = iota
	Money         // in major units: 12.50
	Day           // a date without a time
	List          // texts with commas between them, or JSON
	Object        // JSON, also with ' in place of "
	Metadata      // JSON, beside the columns that are metadata
	Nothing       // nothing of it is kept
	Home          // the currency of prices that have none of their own: it has to be the project's
	Known         // what the shop knows a customer by, or her id here: MemberOf tells
)

// Table is what a kind of list has for columns.
type Table struct {
	// Own are those of Scrip, by their wire.ColumnName.
	Own map[string]Column
	// Asked are the members for which a column is asked, where none has their name.
	Asked   []string
	others  []vocabulary.Column
	prices  bool
	persons bool // a list of them often has their passwords, and their numbers as ID
}

// What is read from lists of rows.
var (
	Customers = Table{Own: customerColumns, Asked: []string{"source_id", "email", "phone", "name"}, others: vocabulary.Customers, persons: true}
	Products  = Table{Own: productColumns, Asked: []string{"source_id", "price", "name"}, others: vocabulary.Products, prices: true}
	SKUs      = Table{Own: skuColumns, Asked: []string{"product_id", "source_id", "price"}, prices: true}
	Orders    = Table{others: orderNames()}
)

// MemberOf is what a cell fills.
func (c *Column) MemberOf(cell string) string {
	if c.As == Known && strings.HasPrefix(cell, coupon.PrefixCustomer) {
		return "id"
	}
	return c.Member
}

// Of says what each column of a header means.
func (t *Table) Of(header []string) []Column {
	all, names := make([]Column, len(header)), make([]string, len(header))
	for i, cell := range header {
		names[i] = wire.ColumnName(cell)
		if all[i] = t.Own[names[i]]; t.persons && all[i].Member == "" && namesSecret(cell) {
			all[i].As = Nothing
		}
	}
	has := func(member string) bool {
		return slices.ContainsFunc(all, func(c Column) bool { return c.Member == member })
	}
	if born := slices.Index(names, "birthday"); t.persons && born >= 0 && has("birthdate") { // an export has it as a program had sent it
		all[born].As = Text
	}
	if id := slices.Index(names, "id"); id >= 0 && t.prices && t.others != nil && !has("source_id") && isWooCommerce(names) {
		all[id] = t.called("source_id")
	}
	whole, others := has("name"), t.otherNames()
	for _, other := range others {
		taken := has(other.Name) || whole && strings.HasPrefix(other.Name, "name.")
		for i := 0; i < len(names) && !taken; i++ {
			if taken = all[i].Member == "" && names[i] != "" && vocabulary.IsName(other.Names, names[i]); taken {
				all[i] = t.called(other.Name)
			}
		}
	}
	if t.persons && !has("source_id") { // then a column ID is the shop's
		for i := range all {
			if all[i].Member == "id" {
				all[i] = Column{Member: "source_id", As: Known}
			}
		}
	}
	return all
}

// isWooCommerce reports its list of products. Its coupons name them by their numbers, and not by their SKUs.
func isWooCommerce(names []string) bool {
	return slices.Contains(names, "regularprice") && slices.Contains(names, "published") && slices.Contains(names, "type")
}

// called is the column of a member.
func (t *Table) called(member string) Column {
	for _, own := range t.Own { // order: a member has one column
		if own.Member == member {
			return own
		}
	}
	return Column{Member: member}
}

// Cell is what stands in a cell, without the apostrophe that exports write before what a spreadsheet would change, such as
// +49 151.
func Cell(cell string) string {
	if cell = wire.FromSheet(cell); len(cell) > 1 && cell[0] == '\'' && strings.Trim(cell[1:], "0123456789") == "" {
		return cell[1:]
	}
	return cell
}

// Plain is a cell of a member without what programs put before it: the apostrophe before a postal code, mailto: before an address.
func Plain(member, cell string) string {
	const link = "mailto:"
	switch {
	case member == "address.postal_code":
		return strings.TrimPrefix(cell, "'")
	case member == "email" && len(cell) > len(link) && strings.EqualFold(cell[:len(link)], link):
		return cell[len(link):]
	}
	return cell
}

// WholeName puts a name together of its parts, which lists may have in columns of their own.
func WholeName(object map[string]any) {
	first, _ := object[firstName].(string)
	last, _ := object[lastName].(string)
	if name := strings.TrimSpace(first + " " + last); name != "" {
		object["name"] = name
	}
	delete(object, firstName)
	delete(object, lastName)
}

// NoName says why a cell cannot be what a customer or a product is known by; "" where it can, and for other members. Many
// would share what a spreadsheet has shortened.
func NoName(member, cell string) string {
	if member != "source_id" && member != "product_id" && member != "phone" {
		return ""
	}
	switch cell = strings.TrimSpace(cell); {
	case spelling.IsShortened(cell):
		return "was truncated by a spreadsheet: format the column as text before entering the numbers"
	case spelling.IsSheetError(cell):
		return "is a spreadsheet error: enter the correct value"
	}
	return ""
}

// The columns by their wire.ColumnName.
var (
	customerColumns = map[string]Column{
		"id": {Member: "id"}, "sourceid": {Member: "source_id"}, "name": {Member: "name"}, "description": {Member: "description"},
		"metadata": {Member: "metadata", As: Metadata}, "email": {Member: "email"}, "phone": {Member: "phone"}, "birthdate": {Member: "birthdate", As: Day}, "birthday": {Member: "birthday", As: Day},
		"addressline1": {Member: "address.line_1"}, "addressline2": {Member: "address.line_2"}, "addresscity": {Member: "address.city"},
		"addresspostalcode": {Member: "address.postal_code"}, "addressstate": {Member: "address.state"}, "addresscountry": {Member: "address.country"},
	}
	productColumns = map[string]Column{
		"sourceid": {Member: "source_id"}, "name": {Member: "name"}, "price": {Member: "price", As: Money}, "attributes": {Member: "attributes", As: List},
		"imageurl": {Member: "image_url"}, "metadata": {Member: "metadata", As: Metadata}, "currency": {Member: "currency", As: Home},
	}
	skuColumns = map[string]Column{
		"productid": {Member: "product_id"}, "productsourceid": {Member: "product_source_id"}, "sourceid": {Member: "source_id"}, "sku": {Member: "sku"}, "price": {Member: "price", As: Money},
		"currency": {Member: "currency"}, "attributes": {Member: "attributes", As: Object}, "imageurl": {Member: "image_url"}, "metadata": {Member: "metadata", As: Metadata},
	}
)
