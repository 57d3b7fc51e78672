package cli

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
)

// unmappedSold is a server whose file has one open row, which Sold=ignore settles.
func unmappedSold(t *testing.T) *fake {
	const path = "POST /v1/vouchers/importCSV?"
	const row = `{"mapping":[{"key":"Sold","kind":"column","example":"\u001b[2J","means":"ignore","state":"%s"}]}`
	return newFake(t, map[string]reply{
		path + "dry=true":                   done(fmt.Sprintf(row, "open")),
		path + "dry=true&map=Sold%3Dx":      done(`{"mapping_errors":["invalid"],"refused":["invalid"]}`),
		path + "dry=true&map=Sold%3Dignore": done(fmt.Sprintf(row, "mapped")),
		path + "map=Sold%3Dignore":          {202, `{"async_action_id":"aa_1"}`},
		"GET /v1/async-actions/aa_1":        done(`{"id":"aa_1","status":"DONE","result":{"done_count":2}}`),
	})
}

func TestTerminalImportsOnlyAConfirmedMapping(t *testing.T) {
	file := write(t, "cards.csv", "Code,Sold\nA,yes\n")
	for typed, want := range map[string]bool{
		"Sold=ignore\nyes\n": true, "accept\ny\n": true, "Sold=x\nSold=?\nSold=ignore\nyes\n": true,
		"": false, "yes\n": false, "Sold=ignore\n": false, "Sold=ignore\nno\n": false,
	} {
		server := unmappedSold(t)
		var out bytes.Buffer
		code := run(&app{ctx: t.Context(), out: &out, err: &out, stdin: strings.NewReader(typed)}, server.connected(t, "import", file))
		imported := !strings.Contains(server.requests[len(server.requests)-1].line, "dry=true")
		if imported != want || (code == 0) != want || strings.Contains(out.String(), "\x1b") {
			t.Errorf("%q: exit %d, imported %t\n%s", typed, code, imported, &out)
		}
	}
}

func TestMappingFileRoundTrip(t *testing.T) {
	server, file, saved := unmappedSold(t), write(t, "cards.csv", "Code,Sold\nA,yes\n"), write(t, "cards.map", "")
	r := callOn(false, t.Context(), server.connected(t, "import", file, "--dry-run")...)
	if !strings.Contains(r.err, "--map='Sold=?'") || !strings.Contains(r.err, "--server="+server.url) {
		t.Errorf("want a command with the server and a placeholder: %v", r)
	}
	call(t, server.connected(t, "import", file, "--dry-run", "--map", "Sold=ignore", "--save-map", saved)...)
	for _, path := range []string{saved, write(t, "notepad.map", "\ufeff// Code=code\r\n\r\nSold=ignore\r\n")} {
		if r := call(t, server.connected(t, "import", file, "--map-file", path)...); r.code != 0 {
			t.Error(r)
		}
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
	var out, values bytes.Buffer
	typed := strings.NewReader("fix\n?\no\nValue=3 EUR\nyes\ne h\n20\nz\nyes\n")
	got := run(&app{ctx: t.Context(), out: &out, err: &values, stdin: typed}, server.connected(t, "import", write(t, "codes.csv", "Code\nFIVER\n")))
	if got != 0 || server.requests[len(server.requests)-2].line != "POST /v1/vouchers/importCSV?"+fixes {
		t.Errorf("exit %d\n%s", got, &values)
	}
}

// Without this a correction that stands for several reaches the import as none of them, or all rows are listed after each.
func TestTerminalPromptsForCorrection(t *testing.T) {
	const rows = `{"rows_count":2,"review":[{"line":2,"code":"TEN","remark":"no wine","as":{}%s},{"line":3,"code":"OTHER","remark":"flyer","as":{}}]}`
	const fix = "fix=ten%3Aexcept%3DWine"
	server := newFake(t, map[string]reply{
		"POST /v1/vouchers/importCSV?dry=true":        {200, fmt.Sprintf(rows, "")},
		"POST /v1/vouchers/importCSV?dry=true&" + fix: {200, fmt.Sprintf(rows, `,"except":["Wine"]`)},
	})
	var out, values bytes.Buffer
	run(&app{ctx: t.Context(), out: &out, err: &values, stdin: strings.NewReader("fix TEN\nn\n!\nz\nc\nWine\nno\n")}, server.connected(t, "import", write(t, "codes.csv", "Code\nTEN\n")))
	if !strings.Contains(values.String(), "not for Wine") || strings.Count(values.String(), "OTHER") != 1 {
		t.Error(&values)
	}
}

// Without this a meaning that the rule has not guessed, or a row that it has not listed, cannot be reached; no loses all that
// was typed; or a row that somebody has left out fails the command.
func TestTypedInputIsNotLost(t *testing.T) {
	mapped := reply{200, `{"rows_count":2,"mapping":[{"key":"Off","state":"mapped"}]}`}
	const sent = "POST /v1/vouchers/importCSV?fix=post%3Afree_shipping&map=Off%3Dpercent_off"
	server := newFake(t, map[string]reply{
		"POST /v1/vouchers/importCSV?dry=true":                                                {200, `{"mapping":[{"key":"Off","state":"open","options":["percent_off","ignore"]}]}`},
		"POST /v1/vouchers/importCSV?dry=true&map=Off%3Dpercent_off":                          mapped,
		"POST /v1/vouchers/importCSV?dry=true&fix=post%3Afree_shipping&map=Off%3Dpercent_off": mapped,
		sent:                                     {202, `{"async_action_id":"aa_1"}`},
		"GET /v1/async-actions/aa_1":             done(`{"id":"aa_1","status":"DONE","result":{"done_count":1,"failed_count":1}}`),
		"GET /v1/async-actions/aa_1/rejects.csv": {200, "row,code,reason,details\n2,OLD,left_out,line 3: is left out by your correction\n"},
	})
	var out, values bytes.Buffer
	typed := strings.NewReader("Off=?\nOff=percent_off\nfix POST\np\nno\n")
	got := run(&app{ctx: t.Context(), out: &out, err: &values, stdin: typed}, server.connected(t, "import", write(t, "codes.csv", "Code\nPOST\nOLD\n")))
	_, command, _ := strings.Cut(values.String(), "\n  scrip ")
	command, _, _ = strings.Cut(command, "\n")
	if got != 1 || !strings.Contains(values.String(), "percent_off, ignore") || command == "" {
		t.Fatalf("exit %d\n%s", got, &values)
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
		var out, values bytes.Buffer
		args := append([]string{"import", write(t, "codes.csv", "Code\nNEW\nOLD\n"), "--answers", "0042b"}, flags...)
		got := run(&app{ctx: t.Context(), out: &out, err: &values, stdin: strings.NewReader(typed)}, server.connected(t, args...))
		if text := values.String() + out.String(); got != code || !strings.Contains(text, want) || strings.Contains(text, "duplicate_found") {
			t.Errorf("%q: exit %d\n%s", typed, got, text)
		}
	}
	f("no\n", 1, "already expired", "--drop", "Plan")
	f("b\nyes\n", 0, "already")
}

func TestImportOffersUndoOnlyForCreatedCodes(t *testing.T) {
	t.Parallel()
	for created := range 2 {
		server := newFake(t, map[string]reply{
			"POST /v1/vouchers/importCSV": {202, `{"async_action_id":"aa_1","questions":[{"id":"1","text":"Sold?"}]}`},
			"GET /v1/async-actions/aa_1":  done(fmt.Sprintf(`{"id":"aa_1","status":"DONE","result":{"done_count":%d}}`, created)),
		})
		r := callOn(false, t.Context(), server.connected(t, "import", write(t, "cards.csv", "Code,Sold\nA,yes\n"))...)
		if !strings.Contains(r.err, "--dry-run") || strings.Contains(r.err, "import undo aa_1") != (created > 0) {
			t.Errorf("%d codes: %v", created, r)
		}
	}
}

func TestTerminalOffersToKeepFreeShipping(t *testing.T) {
	const path = "POST /v1/vouchers/importCSV?"

	server := newFake(t, map[string]reply{
		path + "dry=true":                         {200, `{"refused":["use --drop 'free_shipping'"],"losses":[{"column":"free_shipping","keepable":true}]}`},
		path + "dry=true&keep_free_shipping=true": {200, `{"rows_count":1}`},
		path + "keep_free_shipping=true":          {202, `{"async_action_id":"aa_1"}`},
		"GET /v1/async-actions/aa_1":              done(`{"id":"aa_1","status":"DONE","result":{"done_count":1}}`),
	})

	var out, prompts bytes.Buffer
	terminal := &app{ctx: t.Context(), out: &out, err: &prompts, stdin: strings.NewReader("c\nyes\n")}

	if code := run(terminal, server.connected(t, "import", write(t, "codes.csv", "Code\nTEN\n"))); code != 0 {
		t.Errorf("exit code = %d, want 0\n%s", code, &prompts)
	}
}
