package httpapi

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// modelRow is a row of a price list. Its dates are weeks of January 2090, where 0 is unbounded.
type modelRow struct {
	product, store string
	first, last    int

	price, percent int // both are 0 for the regular price
	budget         string
}

// spentBudget covers no sale.
const spentBudget = "0.01"

type modelList struct {
	rows    []modelRow
	inStore bool

	request, job string // while it waits, and while it is in effect
}

func dayOfWeek(week, day int) string {
	if week == 0 {
		return ""
	}

	return fmt.Sprintf("2090-01-%02d", 7*(week-1)+day)
}

func oneOf[T any](r *rand.Rand, values ...T) T { return values[r.IntN(len(values))] }

func drawRow(r *rand.Rand, product string, inStore bool) modelRow {
	row := modelRow{product: product, first: oneOf(r, 0, 0, 1, 2, 3), budget: oneOf(r, "", "", "", "", "1000.00", spentBudget)}
	row.last = oneOf(r, 0, 0, max(row.first, 1), 3)

	if inStore {
		row.store = oneOf(r, "", "", "north")
	}

	if r.IntN(3) == 0 {
		row.percent = oneOf(r, 10, 30)
	} else {
		row.price = oneOf(r, 600, 800)
	}

	return row
}

// drawList often repeats rows of an earlier list.
func drawList(r *rand.Rand, earlier []*modelList) *modelList {
	list := &modelList{inStore: r.IntN(3) > 0}

	if len(earlier) > 0 && r.IntN(2) == 0 {
		other := oneOf(r, earlier...)
		list.inStore, list.rows = other.inStore, slices.Clone(other.rows)
		list.rows[0] = drawRow(r, list.rows[0].product, list.inStore)

		return list
	}

	if r.IntN(6) == 0 {
		list.rows = []modelRow{drawRow(r, "*", list.inStore)}
		return list
	}

	for i, at := range r.Perm(len(listedProducts()))[:1+r.IntN(3)] {
		row := drawRow(r, listedProducts()[at], list.inStore)

		// Without dates, a blank row would take those of the others.
		if i > 0 && r.IntN(4) == 0 {
			row = modelRow{product: row.product, store: row.store, first: oneOf(r, 1, 2), last: oneOf(r, 2, 4)}
		}

		list.rows = append(list.rows, row)
	}

	return list
}

func (l *modelList) file() string {
	file := "Products,Sale price,Discount %,Start date,End date,Stores,In store,Budget\n"

	for _, row := range l.rows {
		price, percent := "", ""

		if row.price != 0 {
			price = fmt.Sprintf("%d.00", row.price/100)
		}

		if row.percent != 0 {
			percent = strconv.Itoa(row.percent)
		}

		inStore := map[bool]string{true: "yes", false: "no"}[l.inStore]
		file += strings.Join([]string{row.product, price, percent, dayOfWeek(row.first, 1), dayOfWeek(row.last, 7), row.store, inStore, row.budget}, ",") + "\n"
	}

	return file
}

func (l *modelList) covers(row modelRow, product string, week int, store string) bool {
	hasProduct := row.product == product || row.product == "*"
	hasTime := row.first <= week && (row.last == 0 || week <= row.last)
	hasPlace := row.store == store || row.store == "" && l.inStore

	return hasProduct && hasTime && hasPlace && row.budget != spentBudget
}

// modelPrice is the rule in full: the newest list in effect that covers the sale sets the price.
func modelPrice(lists []*modelList, product string, week int, store string) int {
	for _, list := range slices.Backward(lists) {
		for _, row := range list.rows {
			switch {
			case list.job == "" || !list.covers(row, product, week, store):
			case row.price != 0:
				return row.price
			default:
				return 1000 - 10*row.percent
			}
		}
	}

	return 1000
}

// modelPrices returns the prices of all products for each week and store.
func modelPrices(lists []*modelList, visit func(week int, store string, prices []int)) {
	for week := range 5 {
		for _, store := range []string{"", "north", "south"} {
			var prices []int
			for _, product := range listedProducts() {
				prices = append(prices, modelPrice(lists, product, week, store))
			}

			visit(week, store, prices)
		}
	}
}

type listModel struct {
	listShop
	lists []*modelList // in order of upload
	log   []string
}

func (m *listModel) upload(list *modelList) {
	m.log = append(m.log, fmt.Sprintf("upload %d:\n%s", len(m.lists), list.file()))

	switch answer := m.call("ivo", post, importPlanPath, list.file(), wire.HeaderAsk, "prices"); {
	case answer["async_action_id"] != "": // it has changed nothing
	case answer["key"] != wire.KeyReleaseRequested:
		m.t.Fatalf("upload = %v, want a request\n%s", answer, list.file())
	default:
		list.request = "/v1/requests/" + answer["resource_id"]

		isRetry := slices.ContainsFunc(m.lists, func(other *modelList) bool { return other.request == list.request })
		if !isRetry {
			m.lists = append(m.lists, list)
		}
	}
}

func (m *listModel) release(list *modelList) {
	m.log = append(m.log, fmt.Sprint("approve ", slices.Index(m.lists, list)))

	list.job, list.request = m.approve(list.request), ""
}

func (m *listModel) undo(list *modelList) {
	m.log = append(m.log, fmt.Sprint("undo ", slices.Index(m.lists, list)))

	var before, after []int

	job := list.job

	modelPrices(m.lists, func(_ int, _ string, prices []int) { before = append(before, prices...) })
	list.job = ""
	modelPrices(m.lists, func(_ int, _ string, prices []int) { after = append(after, prices...) })

	answer := m.call("ivo", post, undoPath(job), "", wire.HeaderAsk, "undo")
	if answer["key"] == wire.KeyReleaseRequested {
		m.approve("/v1/requests/" + answer["resource_id"])
		return
	}

	// The comparison does not know that a budget is too small for one sale.
	hasSpentBudget := strings.Contains(strings.Join(m.log, ""), spentBudget)

	for i := range before {
		if after[i] < before[i] && !hasSpentBudget || answer["async_action_id"] == "" {
			m.t.Fatalf("undo = %v, and a price goes from %d to %d; want a request\n%s", answer, before[i], after[i], strings.Join(m.log, "\n"))
		}
	}
}

func (m *listModel) step(r *rand.Rand) {
	waiting := slices.DeleteFunc(slices.Clone(m.lists), func(l *modelList) bool { return l.request == "" })
	applied := slices.DeleteFunc(slices.Clone(m.lists), func(l *modelList) bool { return l.job == "" })

	switch draw := r.IntN(10); {
	case draw < 6 && len(waiting) > 0:
		m.release(oneOf(r, waiting...))
	case draw >= 8 && len(applied) > 0:
		m.undo(oneOf(r, applied...))
	default:
		m.upload(drawList(r, m.lists))
	}
}

func TestNewestListMatchesAModel(t *testing.T) {
	r := suite.Rand(t)

	for range suite.Size(6, 60) {
		m := &listModel{listShop: startListShop(t)}

		for range 25 {
			m.step(r)

			modelPrices(m.lists, func(week int, store string, want []int) {
				if got := m.prices(dayOfWeek(week, 3), store); fmt.Sprint(got) != fmt.Sprint(want) {
					t.Fatalf("prices in week %d at %q = %v, want %v\n%s", week, store, got, want, strings.Join(m.log, "\n"))
				}
			})
		}
	}
}
