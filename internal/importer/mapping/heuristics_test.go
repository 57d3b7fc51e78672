package mapping

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

var today = time.Date(2027, 1, 15, 0, 0, 0, 0, time.UTC)

// asked is the talk about rows below a header.
func asked(t testing.TB, rows [][]string, how wire.ImportReading, memory map[string]wire.ImportAnswer) (*Codes, *Talk) {
	t.Helper()
	how.Currency = "EUR"
	list, err := OfCodes(rows[0], how, wire.Time(today.UnixMilli()))
	if err != nil {
		t.Fatal(err)
	}
	for i, cells := range rows[1:] {
		list.Add(cells, i+2)
	}
	talk := NewTalk("codes", rows[0], how.Answers, memory)
	list.Ask(talk)
	return list, talk
}

// form is a list of testdata.
type form struct {
	name                  string
	labels, header, cells []string
}

func forms(t *testing.T, file string) (all []form) {
	t.Helper()
	text, err := os.ReadFile("testdata/" + file)
	if err != nil {
		t.Fatal(err)
	}
	for _, block := range strings.Split(strings.TrimSpace(string(text)), "\n\n")[1:] {
		lines := strings.Split(block, "\n")
		f := form{name: lines[0]}
		for _, line := range lines[1:] {
			label, rest, _ := strings.Cut(line, " ")
			name, cells, _ := strings.Cut(rest, " | ")
			f.labels, f.header, f.cells = append(f.labels, label), append(f.header, name), append(f.cells, cells)
		}
		all = append(all, f)
	}
	return all
}

func (f *form) rows(n int) [][]string {
	r := rand.New(rand.NewPCG(1, 2))
	all := [][]string{f.header}
	for i := range n {
		row := make([]string, len(f.header))
		for at, how := range f.cells {
			row[at] = cell(r, how, i)
		}
		all = append(all, row)
	}
	for at, how := range f.cells {
		for i := 1; how == "some other" && i <= n; i++ {
			if all[i][at] != "" {
				all[i][at] = all[i%n+1][slices.Index(f.labels, "code")]
			}
		}
	}
	return all
}

func cell(r *rand.Rand, how string, row int) string {
	of := func(signs string, n int) (text string) {
		for range n {
			text += string(signs[r.IntN(len(signs))])
		}
		return text
	}
	word := func() string { return of("bdfklmnrst", 1) + of("aeiou", 1) + of("lmnrst", 1) + of("aeiou", 1) }
	switch kind, rest, _ := strings.Cut(how, " "); kind {
	case "some":
		if row%3 != 1 {
			return ""
		}
		return cell(r, rest, row)
	case "pick":
		all := strings.Split(rest, ",")
		return all[r.IntN(len(all))]
	case "row":
		return strconv.Itoa(row + 1)
	case "digits":
		n, _ := strconv.Atoi(rest) // none are no digits, which the figures show
		return of("123456789", 1) + of("0123456789", n-1)
	case "code", "other":
		return of("ABCDEFGHKMNP", 4) + of("23456789", 2) + of("ABCDEFGHKMNP23456789", 4)
	case "uuid":
		return of("abcdef", 2) + of("0123456789abcdef", 6) + "-" + of("0123456789abcdef", 4) + "-" + of("0123456789abcdef", 12)
	case "left":
		return fmt.Sprintf("%d.%02d", r.IntN(50), r.IntN(20)*5)
	case "past":
		return today.AddDate(0, 0, -1-r.IntN(700)).Format(time.DateOnly)
	case "future":
		return today.AddDate(0, 0, 1+r.IntN(700)).Format(time.DateOnly)
	case "name":
		return word() + " " + word() + word()
	case "email":
		return word() + word() + "@shop.example"
	case "phone":
		return "+4930" + of("0123456789", 7)
	case "sentence":
		return strings.Join([]string{word(), word(), word(), word(), word(), word(), word()}, " ")
	}
	panic("no form of cells: " + how)
}

// figures count what becomes of columns: known, own, common or note.
type figures struct {
	matter, harmless map[string]int
	lost             []string
	lists, questions int
	most             int
}

// measure answers for the code and its worth as the labels say, and counts what is asked.
func measure(t *testing.T, file string, rows int) (g figures) {
	g.matter, g.harmless = map[string]int{}, map[string]int{}
	for _, f := range forms(t, file) {
		var how wire.ImportReading
		if strings.HasSuffix(f.name, ", campaign") {
			how.Type, how.Discount = wire.VoucherDiscount, wire.DiscountPercent
		}
		var list *Codes
		var talk *Talk
		var open, answered []wire.ImportQuestion
		for before := "-"; before != how.Answers; {
			before = how.Answers
			list, talk = asked(t, f.rows(rows), how, nil)
			open, answered = talk.Questions()
			for _, q := range open {
				if q.Kind == wire.QuestionColumn || q.Kind == wire.QuestionWorth {
					at := slices.IndexFunc(q.Answers, func(opt wire.ImportChoice) bool {
						return opt.Means == wire.MeansNothing || f.labels[slices.Index(f.header, opt.Column)] == opt.Means
					})
					how.Answers += "-" + q.ID + q.Answers[max(at, 0)].ID
				}
			}
		}
		g.lists, g.questions, g.most = g.lists+1, g.questions+len(open)+len(answered), max(g.most, len(open)+len(answered))
		for at, name := range f.header {
			found := slices.ContainsFunc(talk.meanings, func(m wire.ColumnMeaning) bool { return m.Column == name && m.Means == "code" })
			if found && f.labels[at] != "code" {
				t.Errorf("%s: %s is taken for the code", f.name, name)
			}
			became := becameOf(name, found || list.detected.Fields[at] != "reported" && (list.detected.Fields[at] != "" || list.detected.Reads(at)), open, answered)
			switch {
			case f.labels[at] == "-":
				if g.harmless[became]++; became == "own" {
					t.Logf("%s: %s is harmless, and asked on its own", f.name, name)
				}
			case became == "note":
				g.lost = append(g.lost, f.name+": "+name)
				fallthrough
			default:
				g.matter[became]++
			}
		}
	}
	t.Logf("%s, %d rows: %d lists, %.1f questions a list, %d at most\nmatter %v\nharmless %v\nlost %q", file, rows, g.lists, float64(g.questions)/float64(g.lists), g.most, g.matter, g.harmless, g.lost)
	return g
}

func becameOf(name string, known bool, open, answered []wire.ImportQuestion) string {
	for _, q := range answered {
		if Chosen(&q).Column == name {
			return "own"
		}
	}
	for _, q := range open {
		if q.Column == name && q.Kind == wire.QuestionRemarks { // whatever they say, since nobody here reads them
			return "remarks"
		}
		if q.Column == name {
			return "own"
		}
		if slices.ContainsFunc(q.Answers, func(opt wire.ImportChoice) bool { return opt.Column == name }) {
			return "common"
		}
	}
	if !known {
		return "note"
	}
	return "known"
}

// Without this a change of the rule or of its words makes notes of columns that matter, or asks people about everything.
func TestColumnClassificationOnSampleFiles(t *testing.T) {
	f := func(file string, rows, lostMax, harmlessAskedMax, questionsMax int) {
		t.Helper()
		if g := measure(t, file, rows); len(g.lost) > lostMax || g.harmless["own"] > harmlessAskedMax || g.most > questionsMax {
			t.Errorf("%s, %d rows: more is lost or asked than before", file, rows)
		}
	}
	f("lists.txt", 200, 1, 4, ownQuestionsMax+2)
	f("lists.txt", 2, 3, 4, ownQuestionsMax+2)
	f("later.txt", 200, 2, 4, ownQuestionsMax+3) // an airline has three columns with days of the future, and each is asked about
	f("later.txt", 2, 1, 4, ownQuestionsMax+3)
}

// Without this people are asked a question with one answer, or the numbers of customers become cards.
func TestTheOnlyColumnThatCanHaveTheCodes(t *testing.T) {
	f := func(name, cells, worth string, rows int, asks bool) {
		t.Helper()
		list := form{header: []string{name, worth}, cells: []string{cells, "left"}}
		_, talk := asked(t, list.rows(rows), wire.ImportReading{}, nil)
		var how wire.ImportReading
		talk.Read(&how)
		open, _ := talk.Questions()
		found := slices.ContainsFunc(how.Meanings, func(m wire.ColumnMeaning) bool { return m.Column == name && m.Means == "code" })
		if found == asks || asks != (len(open) > 0 && open[0].Kind == wire.QuestionColumn) {
			t.Errorf("%s, %s, %d rows: %+v, %+v", name, worth, rows, how.Meanings, open)
		}
	}
	f("Korttinumero", "digits 13", "Saldo", 200, false)
	f("Korttinumero", "digits 13", "Saldo", 5, true)
	f("Korttinumero", "digits 13", "Hinta", 200, true)
	f("Korttinumero", "row", "Saldo", 200, true)
	f("Customer number", "digits 13", "Balance", 200, true)
	f("Invoice no", "digits 13", "Balance", 200, true)
	f("SKU", "code", "Value", 200, true)
}
