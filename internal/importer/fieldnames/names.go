package fieldnames

import (
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// Name parts, joined if there is no full name column.
const (
	firstName = "name.first"
	lastName  = "name.last"
)

func (t *Table) allAliases() []vocabulary.Column {
	if !t.prices {
		return t.aliases
	}
	return append(slices.Clip(t.aliases), vocabulary.Column{Name: "price", Names: vocabulary.NamesOf(vocabulary.Products, "price")},
		vocabulary.Column{Name: "currency", Names: vocabulary.NamesOf(vocabulary.Codes, "currency")})
}

// orderNames returns order-specific aliases, then generic fallbacks.
func orderNames() []vocabulary.Column {
	namesOf := vocabulary.NamesOf
	return slices.Concat(vocabulary.Orders, []vocabulary.Column{
		{Name: "source_id", Names: vocabulary.ReceiptNames},
		{Name: "created_at", Names: vocabulary.DayNames},
		{Name: "total_amount", Names: vocabulary.AmountNames},
		{Name: "status", Names: namesOf(vocabulary.Codes, "status")},
		{Name: "status", Names: vocabulary.PaymentNames},
		{Name: "cancelled_at", Names: namesOf(vocabulary.Codes, "blocked")},
		{Name: "currency", Names: " currency" + namesOf(vocabulary.Codes, "currency")},
		{Name: "voucher_code", Names: " code" + namesOf(vocabulary.Codes, "code")},
		{Name: "customer.source_id", Names: namesOf(vocabulary.Customers, "source_id")},
		{Name: "customer.email", Names: " email" + namesOf(vocabulary.Customers, "email")},
		{Name: "customer.email", Names: vocabulary.BuyerNames},
		{Name: "customer.phone", Names: " phone customerphone" + namesOf(vocabulary.Customers, "phone")},
		{Name: "items.source_id", Names: namesOf(vocabulary.Products, "source_id")},
		{Name: "items.name", Names: namesOf(vocabulary.Products, "name")},
		{Name: "items.price", Names: " price" + namesOf(vocabulary.Products, "price")},
	})
}

// isSecretHeader recognizes credential columns, which would be exposed to anyone who can read
// customers.
func isSecretHeader(header string) bool {
	name := spelling.Fold(header)
	for part := range strings.FieldsSeq(vocabulary.PasswordParts) {
		if strings.Contains(name, part) {
			return true
		}
	}
	words := strings.FieldsFunc(strings.ToLower(header), func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsMark(c) })
	return vocabulary.IsName(vocabulary.LoginNames, strings.TrimPrefix(name, "metadata")) ||
		slices.ContainsFunc(words, func(word string) bool { return vocabulary.Has(vocabulary.LoginWords, word) })
}
