package main

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// asksOfSold is a server that asks about a column, and takes the answer b.
func asksOfSold(t *testing.T) *fake {
	q := wire.ImportQuestion{ID: "0042", Kind: wire.QuestionState, Column: "Sold", Text: "Sold\x1b[2J: yes 1, no 1. Which of these can be redeemed?",
		Answers: []wire.ImportChoice{{ID: "a", Means: wire.MeansNote, Text: "all"}, {ID: "b", Text: "yes", Several: true}, {ID: "c", Text: "no", Several: true}}}
	answered := q
	answered.Answer = "0042b"
	as := func(status int, v any) reply {
		text, err := wire.Compact(v)
		if err != nil {
			t.Fatal(err)
		}
		return reply{status, text}
	}
	open := []wire.ImportQuestion{q}
	return newFake(t, map[string]reply{
		"POST /v1/vouchers/importCSV?dry=true":               as(200, &wire.ImportReport{Questions: open}),
		"POST /v1/vouchers/importCSV?answers=0042b&dry=true": as(200, &wire.ImportReport{Answered: []wire.ImportQuestion{answered}, Notes: []string{"codes that have already expired: 1"}}),
		"POST /v1/vouchers/importCSV?answers=0042b":          as(202, &wire.Accepted{AsyncActionID: "aa_1"}),
		"POST /v1/vouchers/importCSV":                        as(202, &wire.Accepted{AsyncActionID: "aa_1", Questions: &open}),
		"GET /v1/async-actions/aa_1":                         done(`{"id":"aa_1","status":"DONE","result":{"done_count":2}}`),
	})
}

// Without this a slip of the fingers is an answer, or a list is imported though whoever was asked has left.
func TestATerminalIsAskedBeforeAnythingIsImported(t *testing.T) {
	const content = "Code,Sold\nA,yes\nB,no\n"
	file := write(t, "cards.csv", content)
	f := func(typed string, code int, last string) {
		t.Helper()
		server := asksOfSold(t)
		var out, said bytes.Buffer
		got := run(&app{ctx: t.Context(), out: &out, err: &said, answers: strings.NewReader(typed)}, server.connected(t, "import", file))
		var sent request
		for _, q := range server.requests {
			if strings.HasPrefix(q.line, "POST") {
				sent = q
			}
		}
		if got != code || sent.line != "POST /v1/vouchers/importCSV?"+last || !strings.Contains(sent.body, content) || strings.Contains(said.String(), "\x1b") {
			t.Errorf("%q: exit %d after %s\n%s", typed, got, sent.line, &said)
		}
	}
	f("b\nyes\n", 0, "answers=0042b")
	f("b\nno\n", 1, "answers=0042b&dry=true")
	f("b\n", 1, "answers=0042b&dry=true")
	f("\nyes\nab\nbb\nz\n B\nb\nY\n", 0, "answers=0042b")
	f("", 1, "dry=true")
	f("x\n", 1, "dry=true")
}

// Without this the line that is printed goes to another server, or makes each code a second time.
func TestThePrintedCommandCarriesTheAnswers(t *testing.T) {
	server := asksOfSold(t)
	r := callOn(false, t.Context(), server.connected(t, "import", write(t, "cards.csv", "Code,Sold\nA,yes\nB,no\n"))...)
	var commands [][]string
	for line := range strings.Lines(r.err) {
		if command, ok := strings.CutPrefix(line, "  scrip "); ok {
			commands = append(commands, strings.Fields(command))
		}
	}
	if r.code != 0 || len(commands) != 2 || strings.Join(commands[0][:4], " ") != "import undo aa_1 --server="+server.url {
		t.Fatal(r)
	}
	answers := &commands[1][len(commands[1])-1]
	if *answers != "'0042?'" {
		t.Fatalf("the example has %s, want a placeholder", *answers)
	}
	*answers = "0042b"
	if pasted := call(t, commands[1]...); pasted.code != 0 || server.requests[len(server.requests)-2].line != "POST /v1/vouchers/importCSV?answers=0042b" {
		t.Error(pasted)
	}
}

// Without this what somebody types about a row does not reach the import, or reaches it in small letters.
func TestATerminalGoesThroughRows(t *testing.T) {
	report := reply{200, `{"rows_count":3,"review":[{"line":2,"code":"FIVER","remark":"min spend 20","as":{}},{"line":3,"code":"COFFEE","rejected":"no number"},{"line":4,"remark":"family","as":{}},{"line":5,"rejected":"no number"}]}`}
	const fixes = "fix=line+3%3AValue%3D3+EUR&fix=line+5%3AValue%3D3+EUR&fix=line+2%3Aminimum_order_amount%3D20&fix=line+2%3Aredemption_per_customer%3D1"
	server := newFake(t, map[string]reply{
		"POST /v1/vouchers/importCSV?dry=true":          report,
		"POST /v1/vouchers/importCSV?dry=true&" + fixes: report,
		"POST /v1/vouchers/importCSV?" + fixes:          {202, `{"async_action_id":"aa_1"}`},
		"GET /v1/async-actions/aa_1":                    done(`{"id":"aa_1","status":"DONE","result":{"done_count":3}}`),
	})
	var out, said bytes.Buffer
	typed := strings.NewReader("fix\n?\no\nValue=3 EUR\nyes\ne h\n20\nz\nyes\n")
	got := run(&app{ctx: t.Context(), out: &out, err: &said, answers: typed}, server.connected(t, "import", write(t, "codes.csv", "Code\nFIVER\n")))
	if got != 0 || server.requests[len(server.requests)-2].line != "POST /v1/vouchers/importCSV?"+fixes {
		t.Errorf("exit %d\n%s", got, &said)
	}
}

// Without this a correction that stands for several reaches the import as none of them, or all rows are listed after each.
func TestATerminalAsksWhichCorrectionIsMeant(t *testing.T) {
	const rows = `{"rows_count":2,"review":[{"line":2,"code":"TEN","remark":"no wine","as":{}%s},{"line":3,"code":"OTHER","remark":"flyer","as":{}}]}`
	const fix = "fix=ten%3Aexcept%3DWine"
	server := newFake(t, map[string]reply{
		"POST /v1/vouchers/importCSV?dry=true":        {200, fmt.Sprintf(rows, "")},
		"POST /v1/vouchers/importCSV?dry=true&" + fix: {200, fmt.Sprintf(rows, `,"except":["Wine"]`)},
	})
	var out, said bytes.Buffer
	run(&app{ctx: t.Context(), out: &out, err: &said, answers: strings.NewReader("fix TEN\nn\n!\nz\nc\nWine\nno\n")}, server.connected(t, "import", write(t, "codes.csv", "Code\nTEN\n")))
	if !strings.Contains(said.String(), "not for Wine") || strings.Count(said.String(), "OTHER") != 1 {
		t.Error(&said)
	}
}

// Without this a meaning that the rule has not guessed, or a row that it has not listed, cannot be reached; no loses all that
// was typed; or a row that somebody has left out fails the command.
func TestWhatWasTypedIsNotLost(t *testing.T) {
	const open = `{"id":"0042","kind":"number","answers":[{"id":"a","means":"note"}],"more":[{"id":"b","means":"percent_off","text":"per cent off"}]}`
	answered := reply{200, `{"rows_count":2,"notes":["read"],"answered":[{"id":"0042","answer":"0042b"}]}`}
	const sent = "POST /v1/vouchers/importCSV?answers=0042b&fix=post%3Afree_shipping"
	server := newFake(t, map[string]reply{
		"POST /v1/vouchers/importCSV?dry=true":                                        {200, `{"questions":[` + open + `]}`},
		"POST /v1/vouchers/importCSV?answers=0042b&dry=true":                          answered,
		"POST /v1/vouchers/importCSV?answers=0042b&dry=true&fix=post%3Afree_shipping": answered,
		sent:                                     {202, `{"async_action_id":"aa_1"}`},
		"GET /v1/async-actions/aa_1":             done(`{"id":"aa_1","status":"DONE","result":{"done_count":1,"failed_count":1}}`),
		"GET /v1/async-actions/aa_1/rejects.csv": {200, "row,code,reason,details\n2,OLD,left_out,line 3: is left out by your correction\n"},
	})
	var out, said bytes.Buffer
	typed := strings.NewReader("more\nb\nfix POST\np\nno\n")
	got := run(&app{ctx: t.Context(), out: &out, err: &said, answers: typed}, server.connected(t, "import", write(t, "codes.csv", "Code\nPOST\nOLD\n")))
	_, command, _ := strings.Cut(said.String(), "\n  scrip ")
	command, _, _ = strings.Cut(command, "\n")
	if got != 1 || !strings.Contains(said.String(), "b  per cent off") || command == "" {
		t.Fatalf("exit %d\n%s", got, &said)
	}
	if pasted := call(t, strings.Fields(command)...); pasted.code != 0 || !strings.Contains(pasted.err, "1 skipped") {
		t.Error(pasted)
	}
}

// Without this a pasted command imports before anybody has seen the warnings, a column that codes would lose ends the talk, or
// next month's list fails for the codes of this month.
func TestAPastedCommandShowsWhatItWouldImport(t *testing.T) {
	const path = "POST /v1/vouchers/importCSV?"
	server := newFake(t, map[string]reply{
		path + "answers=0042b&dry=true":           {200, `{"answered":[{"id":"0042","answer":"0042b"}],"refused":["To import the codes without it, say --drop 'Plan'"]}`},
		path + "answers=0042b&drop=Plan&dry=true": {200, `{"rows_count":2,"notes":["codes that have already expired: 1"],"answered":[{"id":"0042","answer":"0042b"}]}`},
		path + "answers=0042b&drop=Plan":          {202, `{"async_action_id":"aa_1"}`},
		"GET /v1/async-actions/aa_1":              done(`{"id":"aa_1","status":"DONE","result":{"done_count":1,"failed_count":1}}`),
		"GET /v1/async-actions/aa_1/rejects.csv":  {200, "row,code,reason,details\n2,OLD,duplicate_found,\n"},
	})
	f := func(typed string, code int, want string, flags ...string) {
		t.Helper()
		var out, said bytes.Buffer
		args := append([]string{"import", write(t, "codes.csv", "Code\nNEW\nOLD\n"), "--answers", "0042b"}, flags...)
		got := run(&app{ctx: t.Context(), out: &out, err: &said, answers: strings.NewReader(typed)}, server.connected(t, args...))
		if text := said.String() + out.String(); got != code || !strings.Contains(text, want) || strings.Contains(text, "duplicate_found") {
			t.Errorf("%q: exit %d\n%s", typed, got, text)
		}
	}
	f("no\n", 1, "already expired", "--drop", "Plan")
	f("b\nyes\n", 0, "already")
}
