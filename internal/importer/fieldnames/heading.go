package fieldnames

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// Column gives the request field and type of a CSV column.
type Column struct {
	Member string
	As     Kind
}

// Kind selects how a cell is parsed.
type Kind uint8

const (
	Text            Kind = iota
	Money                // in major units: 12.50
	Date                 // a date without a time
	List                 // comma-separated strings, or JSON
	Object               // JSON; single quotes are accepted
	Metadata             // JSON, merged with metadata columns
	Ignored              // discarded
	ProjectCurrency      // a currency that must be the project's
	CustomerID           // source ID or Scrip ID; see MemberOf
)

// Table defines the columns of one file type.
type Table struct {
	// Own holds Scrip's columns, keyed by codefile.ColumnName.
	Own map[string]Column
	// Asked lists the fields that raise a question if undetected.
	Asked   []string
	aliases []vocabulary.Column
	prices  bool
	persons bool // may contain passwords, and the shop's IDs under "ID"
}

// Tables by file type.
var (
	Customers = Table{Own: customerColumns, Asked: []string{"source_id", "email", "phone", "name"}, aliases: vocabulary.Customers, persons: true}
	Products  = Table{Own: productColumns, Asked: []string{"source_id", "price", "name"}, aliases: vocabulary.Products, prices: true}
	SKUs      = Table{Own: skuColumns, Asked: []string{"product_id", "source_id", "price"}, prices: true}
	Orders    = Table{aliases: orderNames()}
)

// MemberOf returns the request field for cell.
func (c *Column) MemberOf(cell string) string {
	if c.As == CustomerID && strings.HasPrefix(cell, coupon.PrefixCustomer) {
		return "id"
	}
	return c.Member
}

// Of resolves each column of header.
func (t *Table) Of(header []string) []Column {
	all, names := make([]Column, len(header)), make([]string, len(header))
	for i, cell := range header {
		names[i] = codefile.ColumnName(cell)
		if all[i] = t.Own[names[i]]; t.persons && all[i].Member == "" && isSecretHeader(cell) {
			all[i].As = Ignored
		}
	}
	has := func(member string) bool {
		return slices.ContainsFunc(all, func(c Column) bool { return c.Member == member })
	}
	// exported verbatim, so possibly not a date
	if born := slices.Index(names, "birthday"); t.persons && born >= 0 && has("birthdate") {
		all[born].As = Text
	}
	if id := slices.Index(names, "id"); id >= 0 && t.prices && t.aliases != nil && !has("source_id") && isWooCommerce(names) {
		all[id] = t.columnFor("source_id")
	}
	whole, others := has("name"), t.allAliases()
	for _, other := range others {
		taken := has(other.Name) || whole && strings.HasPrefix(other.Name, "name.")
		for i := 0; i < len(names) && !taken; i++ {
			if taken = all[i].Member == "" && names[i] != "" && vocabulary.IsName(other.Names, names[i]); taken {
				all[i] = t.columnFor(other.Name)
			}
		}
	}
	if t.persons && !has("source_id") { // treat "ID" as the shop's ID
		for i := range all {
			if all[i].Member == "id" {
				all[i] = Column{Member: "source_id", As: CustomerID}
			}
		}
	}
	return all
}

// isWooCommerce recognizes a WooCommerce product export, whose coupons reference IDs rather than
// SKUs.
func isWooCommerce(names []string) bool {
	return slices.Contains(names, "regularprice") && slices.Contains(names, "published") && slices.Contains(names, "type")
}

func (t *Table) columnFor(member string) Column {
	for _, own := range t.Own { // order: a member has one column
		if own.Member == member {
			return own
		}
	}
	return Column{Member: member}
}

// Cell strips the apostrophe that protects values such as +49 151 from spreadsheets.
func Cell(cell string) string {
	if cell = codefile.FromSheet(cell); len(cell) > 1 && cell[0] == '\'' && strings.Trim(cell[1:], "0123456789") == "" {
		return cell[1:]
	}
	return cell
}

// Plain strips a postal code's apostrophe or an email's "mailto:" prefix.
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

// JoinName merges first and last name into "name".
func JoinName(object map[string]any) {
	first, _ := object[firstName].(string)
	last, _ := object[lastName].(string)
	if name := strings.TrimSpace(first + " " + last); name != "" {
		object["name"] = name
	}
	delete(object, firstName)
	delete(object, lastName)
}

// CheckIdentifier returns why an identifier cell is unusable, or "". Values truncated by a spreadsheet would
// collide.
func CheckIdentifier(member, cell string) string {
	if member != "source_id" && member != "product_id" && member != "phone" {
		return ""
	}
	switch cell = strings.TrimSpace(cell); {
	case spelling.IsTruncated(cell):
		return "was truncated by a spreadsheet: format the column as text before entering the numbers"
	case spelling.IsSheetError(cell):
		return "is a spreadsheet error: enter the correct value"
	}
	return ""
}

// Keyed by codefile.ColumnName.
var (
	customerColumns = map[string]Column{
		"id": {Member: "id"}, "sourceid": {Member: "source_id"}, "name": {Member: "name"}, "description": {Member: "description"},
		"metadata": {Member: "metadata", As: Metadata}, "email": {Member: "email"}, "phone": {Member: "phone"}, "birthdate": {Member: "birthdate", As: Date}, "birthday": {Member: "birthday", As: Date},
		"addressline1": {Member: "address.line_1"}, "addressline2": {Member: "address.line_2"}, "addresscity": {Member: "address.city"},
		"addresspostalcode": {Member: "address.postal_code"}, "addressstate": {Member: "address.state"}, "addresscountry": {Member: "address.country"},
	}
	productColumns = map[string]Column{
		"sourceid": {Member: "source_id"}, "name": {Member: "name"}, "price": {Member: "price", As: Money}, "attributes": {Member: "attributes", As: List},
		"imageurl": {Member: "image_url"}, "metadata": {Member: "metadata", As: Metadata}, "currency": {Member: "currency", As: ProjectCurrency},
	}
	skuColumns = map[string]Column{
		"productid": {Member: "product_id"}, "productsourceid": {Member: "product_source_id"}, "sourceid": {Member: "source_id"}, "sku": {Member: "sku"}, "price": {Member: "price", As: Money},
		"currency": {Member: "currency"}, "attributes": {Member: "attributes", As: Object}, "imageurl": {Member: "image_url"}, "metadata": {Member: "metadata", As: Metadata},
	}
)
