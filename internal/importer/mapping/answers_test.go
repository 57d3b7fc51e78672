package mapping

import (
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/wire"
)

// rowsOf gives rows to the reader.
type rowsOf struct {
	rows [][]string
	line int
}

func (r *rowsOf) Line() int { return r.line }
func (r *rowsOf) Key(int)   {}

func (r *rowsOf) Read() ([]string, error) {
	if r.line++; r.line > len(r.rows) {
		return nil, io.EOF
	}
	return r.rows[r.line-1], nil
}

// mixed is a list with columns of all forms of testdata.
func mixed(r *rand.Rand, all []form) [][]string {
	f := all[r.IntN(len(all))]
	f = form{labels: slices.Clone(f.labels), header: slices.Clone(f.header), cells: slices.Clone(f.cells)}
	for range r.IntN(4) {
		other := all[r.IntN(len(all))]
		at := r.IntN(len(other.header))
		if other.labels[at] != "code" && !slices.ContainsFunc(f.header, func(name string) bool { return nameOf(name) == nameOf(other.header[at]) }) {
			f.labels, f.header, f.cells = append(f.labels, "-"), append(f.header, other.header[at]), append(f.cells, other.cells[at])
		}
	}
	return f.rows([]int{1, 3, 25}[r.IntN(3)])
}

// Without this answers that were given together are refused together, a list is asked for ever or again, or it is refused for a
// column about which nobody was asked (Q1 to Q3).
func TestAnyAnswersResolveFileOnce(t *testing.T) {
	all := forms(t, "lists.txt")
	for seed := range uint64(80) {
		r := rand.New(rand.NewPCG(seed, 0))
		rows := mixed(r, all)
		var how wire.ImportReading
		var talk *Talk
		for round := 0; ; round++ {
			_, talk = asked(t, rows, how, nil)
			open, _ := talk.Questions()
			if wrong := talk.Wrong(); len(wrong) > 0 || round > 4 {
				t.Fatalf("seed %d, round %d: %q has the wrong answers %v, and open %+v", seed, round, rows[0], wrong, open)
			}
			if len(open) == 0 {
				break
			}
			for _, q := range open {
				how.Answers += "-" + q.ID + q.Answers[r.IntN(len(q.Answers))].ID
			}
		}
		read := wire.ImportReading{Currency: "EUR"}
		talk.Read(&read)
		if why := refusedColumns(rows, read); why != "" {
			t.Errorf("seed %d: %q: %s", seed, rows[0], why)
		}
		memory := maps.Clone(talk.Learned())
		for _, answers := range []string{"", how.Answers} {
			_, next := asked(t, rows, wire.ImportReading{ImportHints: wire.ImportHints{Answers: answers}}, memory)
			again := wire.ImportReading{Currency: "EUR"}
			next.Read(&again)
			if open, _ := next.Questions(); len(open)+len(next.Wrong()) > 0 || !maps.Equal(meant(again), meant(read)) {
				t.Errorf("seed %d: %q again with %q: open %+v, wrong %v, %v for %v", seed, rows[0], answers, open, next.Wrong(), meant(again), meant(read))
			}
		}
	}
}

func meant(how wire.ImportReading) map[string]string {
	all := map[string]string{}
	for _, m := range how.Meanings {
		all[m.Column] = m.Means + strings.Join(m.Works, ",")
	}
	for _, name := range how.Drop {
		all[name] = wire.MeansNothing
	}
	return all
}

// refusedColumns says why the reader refuses a list for the meaning of a column.
func refusedColumns(rows [][]string, how wire.ImportReading) string {
	codes, err := codefile.ReadVouchers(rows[0], &rowsOf{rows: rows, line: 1}, how, true)
	if err != nil {
		if strings.Contains(err.Error(), "no column named code") { // none could be offered
			return ""
		}
		return err.Error()
	}
	for err != io.EOF {
		_, err = codes.Read() // rows that are refused alone are told in a list
	}
	_, _, unclear := codes.Understood()
	return strings.Join(slices.DeleteFunc(unclear, func(why string) bool {
		return !strings.Contains(why, "--drop") && !strings.Contains(why, "unrecognized column")
	}), "\n")
}

// Without this the command of yesterday is refused for a list that was sorted, or has grown (Q2).
func TestAQuestionKeepsItsID(t *testing.T) {
	id := func(cells ...string) string {
		rows := [][]string{{"Code", "Discount", "Sold"}}
		for i, cell := range cells {
			rows = append(rows, []string{"C-" + string(rune('A'+i)), "5%", cell})
		}
		_, talk := asked(t, rows, wire.ImportReading{}, nil)
		open, _ := talk.Questions()
		return open[0].ID + open[0].Answers[1].ID + strings.ToLower(open[0].Answers[1].Value)
	}
	if a, b := id("yes", "no"), id("no", "NO", "no", "Yes"); a != b || a[4:] != "byes" {
		t.Errorf("%s and %s", a, b)
	}
	if a, b := id("yes", "no"), id("yes", "lost"); a == b {
		t.Errorf("other answers have the same id %s", a)
	}
}

// Without this people are asked about each column of an ordinary list, and stop reading.
func TestHarmlessColumnsHaveNoQuestion(t *testing.T) {
	f := form{labels: []string{"code"}, header: []string{"Card number", "Balance", "Shop", "Created at", "Invoice no", "Message", "Initial value", "Batch no", "Created by", "Season"},
		cells: []string{"code", "left", "pick Ulm,Bonn", "past", "digits 4", "some sentence", "pick 50.00,25.00", "pick 1,2", "name", "pick 2027"}}
	for _, n := range []int{2, 100} {
		_, talk := asked(t, f.rows(n), wire.ImportReading{}, nil)
		if open, _ := talk.Questions(); len(open) > 0 {
			t.Errorf("%d rows: %+v", n, open)
		}
	}
}
