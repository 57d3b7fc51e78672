package bulk

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// lossy is a condition that cannot move in: the cells of a row without it and with it, and the correction that says it.
type lossy struct{ column, header, without, with, fix string }

var lossyOfShopify = []lossy{
	{"Discount Class", "Discount Class", "order", "product", "applicable_to=boot-1"},
	{"Customer Selection", "Customer Selection", "all", "prerequisite", "segments=Members"},
	{"Minimum Purchase Requirements", "Minimum Purchase Requirements", "", "2", "minimum_items=2"},
	{codefile.UsersColumn, "Times Used In Total,Applies Once Per Customer", "0,false", "4,true", ""},
	{"Maximum weight", "Maximum weight", "", "12", ""},
}

// lossyList is a file whose rows have any set of these conditions, and what was said of it.
type lossyList struct {
	file  string
	codes []string
	loses map[string][]string // the columns of each code
	hints wire.ImportHints
	named map[string][]string // the codes that the question about each column had listed when it was accepted
}

func newLossyList(rng *rand.Rand, run int) *lossyList {
	l := &lossyList{file: "Name,Value,Value Type,Type,Usage Limit Per Code", loses: map[string][]string{}, named: map[string][]string{}}
	for _, c := range lossyOfShopify {
		l.file += "," + c.header
	}
	for row := range 1 + rng.IntN(6) {
		code := fmt.Sprintf("L%d-%d", run, row)
		l.codes, l.file = append(l.codes, code), l.file+"\n"+code+",-15.0,percentage,Amount Off,100"
		for _, c := range lossyOfShopify {
			cells := c.without
			if rng.IntN(5) < 2 {
				cells, l.loses[code] = c.with, append(l.loses[code], c.column)
			}
			l.file += "," + cells
		}
	}
	return l
}

// answer accepts a loss, leaves its codes out, or corrects one of them.
func (l *lossyList) answer(rng *rand.Rand, loss wire.ImportLoss) {
	codes := codesOfLoss(loss)
	fix := lossyOfShopify[slices.IndexFunc(lossyOfShopify, func(c lossy) bool { return c.column == loss.Column })].fix
	switch does := rng.IntN(6); {
	case does == 0:
		l.hints.Skip = append(l.hints.Skip, loss.Column)
	case does == 1 && fix != "" && codes != nil:
		l.hints.Fix = append(l.hints.Fix, codes[0]+":"+fix)
		l.loses[codes[0]] = slices.DeleteFunc(l.loses[codes[0]], func(column string) bool { return column == loss.Column })
	default:
		l.hints.Drop, l.named[loss.Column] = append(l.hints.Drop, loss.Column), codes
	}
}

func codesOfLoss(loss wire.ImportLoss) (codes []string) {
	for _, row := range loss.Rows {
		if row.Rejected == "" {
			codes = append(codes, row.Code)
		}
	}
	return codes
}

// Without this the answer about one code holds for another that its question did not name: 30 % off some products become 30 % off all.
func TestConditionsAreNeverDroppedSilently(t *testing.T) {
	w := newWorld(t, 1)
	for run := range 40 {
		rng := rand.New(rand.NewPCG(uint64(run), 1))
		l := newLossyList(rng, run)
		for {
			r := w.drySaying(l.file, l.hints)
			open := slices.DeleteFunc(slices.Clone(r.Losses), func(loss wire.ImportLoss) bool { return loss.Accepted })
			if len(open) == 0 {
				break
			}
			loss := open[rng.IntN(len(open))]
			if int(loss.Codes) != len(codesOfLoss(loss)) || slices.ContainsFunc(loss.Rows, func(row wire.ImportRow) bool { return row.Rejected == "" && row.As.Discount == nil }) {
				t.Fatalf("%s\nthe count or what they give is missing: %s", l.file, jsonOf(w, loss))
			}
			l.answer(rng, loss)
		}
		w.comesAsNamed(l)
	}
}

// comesAsNamed imports the list. Each code that comes was named for all that it loses, and its row and its job say the same.
func (w *world) comesAsNamed(l *lossyList) {
	w.Helper()
	review := w.drySaying(l.file, l.hints).Review
	accepted := w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: l.hints}, l.file)
	w.awaitJobs()
	job, err := w.AsyncAction(w.Context(), w.Call, accepted.AsyncActionID)
	w.OK(err)
	came := int64(0)
	for _, code := range l.codes {
		comes := !slices.ContainsFunc(l.loses[code], l.hints.Skips)
		var inRow, inJob, inQuestions, want []string
		if comes {
			came, want = came+1, slices.Sorted(slices.Values(l.loses[code]))
			w.Voucher(code)
		}
		for _, loss := range job.File.Losses {
			if slices.Contains(codesOfLoss(loss), code) {
				inJob = append(inJob, loss.Column)
			}
		}
		if at := slices.IndexFunc(review, func(row wire.ImportRow) bool { return row.Code == code }); at >= 0 && comes {
			for _, lost := range review[at].Loses {
				inRow = append(inRow, lost.Column)
			}
		}
		for column, codes := range l.named {
			if comes && slices.Contains(codes, code) {
				inQuestions = append(inQuestions, column)
			}
		}
		for _, got := range [][]string{inQuestions, inRow, inJob} {
			if slices.Sort(got); !slices.Equal(got, want) {
				w.Fatalf("%s\n%+v\n%s loses %q: questions %q, row %q, job %q", l.file, l.hints, code, want, inQuestions, inRow, inJob)
			}
		}
	}
	if job.Result.DoneCount != came {
		w.Fatalf("%s\n%+v\n%d codes came, want %d", l.file, l.hints, job.Result.DoneCount, came)
	}
}

// Without this a long list of losses makes its job forget the file, or count only those that it names.
func TestALongLossIsCountedInFull(t *testing.T) {
	w := newWorld(t, 1)
	var file strings.Builder
	file.WriteString("Name,Value,Value Type,Type,Times Used In Total,Discount Class\n")
	for i := range 1001 {
		fmt.Fprintf(&file, "LONG-%d,-15.0,percentage,Amount Off,0,product\n", i)
	}
	if loss := w.dry("", file.String(), "").Losses[0]; loss.Codes != 1001 || len(loss.Rows) != 1000 {
		t.Errorf("%d codes, %d listed", loss.Codes, len(loss.Rows))
	}
	accepted := w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Drop: []string{"discount class"}}}, file.String())
	w.hasAll(accepted.Notes, "codes imported without Discount Class: 1001 (LONG-0, ")
	w.awaitJobs()
	job, err := w.AsyncAction(w.Context(), w.Call, accepted.AsyncActionID)
	w.OK(err)
	w.hasAll(job.File, `"codes_count":1001`, `"code":"LONG-99"`)
}

// Without this a card comes in that is used up by its first purchase, with money on it, and nobody was told.
func TestCardWithUsageLimitIsReported(t *testing.T) {
	w := newWorld(t, 1)
	f := func(limit, fix string, want ...string) {
		t.Helper()
		w.hasAll(w.dryWith("Code;Gutscheinart;Betrag;Nutzungslimit\nWERT50;Wertgutschein;50,00;"+limit+"\n", strings.Fields(fix)...), want...)
	}
	f("1", "", "any balance left after one purchase cannot be spent", "cards with a usage limit: 1")
	f("3", "", "after 3 purchases")
	f("", "", "!a usage limit")
	f("1", "WERT50:redemption_quantity=unlimited", "!a usage limit", `"codes_count":1`)
}

// Without this 3/100 is asked about as a state or a product, and as a note it makes a used code new again.
func TestUsesOfALimitAreOfferedAsSuch(t *testing.T) {
	w := newWorld(t, 1)
	f := func(cells string, want ...string) {
		t.Helper()
		item, other, _ := strings.Cut(cells, ",")
		w.hasAll(w.dry("", "Code;Rabatt;Einlösungen\nA-1;10%;"+item+"\nA-2;20%;"+other+"\n", "").Questions, want...)
	}
	const offered = "the usage count and the usage limit"
	f("3/100,0/1", offered)
	f("3 von 100,2 / ∞", offered)
	f("03/28,04/29", "!"+offered)
	file := "Code;Rabatt;Einlösungen\nA-1;10%;3/100\nA-2;20%;0/1\n"
	w.hasAll(w.dry("", file, w.answersTo("", file, offered)).First, `"quantity":100`, `"redeemed_quantity":3`)
}

// Without this somebody is asked what free shipping is, or an amount beside it is lost unasked.
func TestFreeShippingTypeRaisesNoQuestion(t *testing.T) {
	w := newWorld(t, 1)
	f := func(row string, want ...string) {
		t.Helper()
		w.hasAll(w.dry("", "Code;Gutscheinart;Betrag;Nutzungslimit\nTEN;Prozentualer Rabatt;10;5\nA-1;"+row+";5\n", ""), want...)
	}
	f("Kostenloser Versand;0", "prod_5h1pp1ng", `!"questions"`)
	f("Free shipping;", "prod_5h1pp1ng", `!"questions"`)
	f("Kostenloser Versand;5", `"kind":"kind"`)
	f("Halber Versand;0", `"kind":"kind"`)
	f("Prozentualer Rabatt;", "Betrag is empty")
	w.hasAll(w.dry("", "line,code,reason,details\n5,A-1,left_out,is skipped\n", "").Refused, "report of rejected rows")
}
