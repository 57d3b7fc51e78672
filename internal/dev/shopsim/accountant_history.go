package shopsim

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// campaignPattern finds a campaign's name, also in those of its code, tiers, rules and collection.
var campaignPattern = regexp.MustCompile(`(OFFER|AUTO|SALE)\d+|(CARD|OUTLET)-[A-Z]+`)

// campaign returns the name of the campaign that a staff request concerns, or "".
func (r Request) campaign() string { return campaignPattern.FindString(r.Path + r.Body) }

// history prints an order's requests among the staff requests that can have affected its prices.
type history struct {
	catalog *catalogBook
	order   *orderBook
}

func (h history) String() string {
	entries := slices.Clone(h.order.exchanges)
	campaigns := h.campaigns()

	for _, x := range h.catalog.requests {
		isShared := x.campaign() == "" && (x.Path == "/v1/project" || strings.HasPrefix(x.Path, "/v1/product"))
		if isShared || h.order.isErasedBy(x) || campaigns[x.campaign()] {
			entries = append(entries, x)
		}
	}

	slices.SortFunc(entries, func(a, b *exchange) int { return a.sequence - b.sequence })

	var lines []string
	for _, x := range entries {
		if slices.Contains(h.order.exchanges, x) {
			lines = append(lines, x.at.Format("Jan 2 15:04 ")+x.String())
		} else {
			lines = append(lines, "staff: "+x.Method+" "+x.Path+" "+x.Body)
		}
	}

	return strings.Join(lines, "\n\t")
}

// campaigns returns the campaigns that the order named, or that it could select automatically.
func (h history) campaigns() map[string]bool {
	names := map[string]bool{}

	for _, x := range h.order.exchanges {
		for _, name := range campaignPattern.FindAllString(x.String(), -1) {
			names[name] = true
		}
	}

	if !h.order.isAutomatic() {
		return names
	}

	for _, x := range h.catalog.requests {
		end := h.catalog.ended[x.sent.Name]
		endedEarlier := end != nil && end.sequence < h.order.exchanges[0].sequence

		if x.sent.Automatic && !endedEarlier {
			names[x.sent.Name] = true
		}
	}

	return names
}

func (b *orderBook) isErasedBy(staff *exchange) bool {
	return staff.Kind == kindErase && slices.ContainsFunc(b.exchanges, func(x *exchange) bool {
		return x.sequence < staff.sequence && x.sent.Customer.ID == path.Base(path.Dir(staff.Path))
	})
}

// History describes the requests that have led to an order's prices.
func (a *Accountant) History(order string) string {
	book := a.orders[order]
	if book == nil {
		return "the books have no order " + order
	}

	return history{a.catalog, book}.String()
}
