package staff

import (
	"os"
	"strings"
	"testing"
)

const page = "../docs/people.md"

// The page shows the table as it is. SCRIP_WRITE=1 writes it.
func TestThePageShowsTheTable(t *testing.T) {
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	const begin, end = "<!-- rights: from staff/role.go -->\n", "<!-- /rights -->"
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
	t.Errorf("%s does not show the table of role.go: SCRIP_WRITE=1 go test ./staff writes it", page)
}

var titles = map[Area]string{
	Offers: "campaigns and their codes, rules, promotions, segments", Codes: "codes: lists, changes", HandOut: "hand out a code of a campaign", Code: "a code that somebody names",
	Try: "try a code", Redeem: "redeem", RedeemMany: "redeem many with one request", RollBack: "roll back, take goods back", Redemptions: "redemptions, orders, refusals, events", Balances: "balances of cards, and new cards", Goodwill: "goodwill on a gift card, support within a daily limit",
	Customers: "customers", Liability: "liability", Exports: "exports", Project: "settings of the project", Access: "keys, team, who guesses codes",
	Audit: "who has changed what", Nodes: "the servers", Products: "products", Sold: "say that a sale is made already",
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
