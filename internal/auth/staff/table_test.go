package staff

import (
	"os"
	"strings"
	"testing"
)

const page = "../../../docs/guides/console.md"

// The page shows the table as it is. SCRIP_WRITE=1 writes it.
func TestThePageShowsTheTable(t *testing.T) {
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	const begin, end = "<!-- rights: from internal/auth/staff/role.go -->\n", "<!-- /rights -->"
	before, rest, ok := strings.Cut(string(text), begin)
	_, after, closed := strings.Cut(rest, end)
	if !ok || !closed {
		t.Fatal("the page has no place for the table")
	}
	want := before + begin + table() + end + after
	if want == string(text) {
		return
	}
	if os.Getenv("SCRIP_WRITE") != "" {
		if err := os.WriteFile(page, []byte(want), 0o600); err != nil {
			t.Fatal(err)
		}
		return
	}
	t.Errorf("%s does not show the table of role.go: SCRIP_WRITE=1 go test ./internal/auth/staff writes it", page)
}

var titles = map[Area]string{
	Offers:      "Campaigns, rules, promotions, segments",
	Codes:       "List and update codes",
	HandOut:     "Assign codes",
	Code:        "Look up one code",
	Try:         "Validate",
	Redeem:      "Redeem",
	RedeemMany:  "Redeem in batches",
	RollBack:    "Rollbacks and returns",
	Redemptions: "Redemptions, orders, declines, events",
	Balances:    "Card balances, new cards",
	Goodwill:    "Store credit",
	Customers:   "Customers",
	Liability:   "Liability",
	Exports:     "Exports",
	Project:     "Project settings",
	Access:      "API keys, users, blocked attempts",
	Audit:       "Audit log",
	Nodes:       "Servers",
	Products:    "Products",
	Sold:        "Offline sales",
	Cancel:      "Cancel orders",
	TopUp:       "Sell gift card top-ups",
}

func table() string {
	var b strings.Builder
	row := func(first string, cell func(Role) string) {
		b.WriteString("| " + first + " |")
		for _, r := range append(Roles(), Checkout, Shop) {
			b.WriteString(" " + cell(r) + " |")
		}
		b.WriteByte('\n')
	}
	row("", func(r Role) string {
		if r >= Checkout {
			return "key `" + strings.ToUpper(r.String()) + "`"
		}
		return r.String()
	})
	row("---", func(Role) string { return "---" })
	for _, a := range Areas() {
		row(titles[a], func(r Role) string { return [...]string{"", "own", "r", "w"}[r.Right(a)] })
	}
	return b.String()
}
