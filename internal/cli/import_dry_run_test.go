package cli

import (
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a printed command imports what was only to be tried, settles half of what is open, or has
// the shell run what stands in a header.
func TestCommandsThatResolveImportQuestions(t *testing.T) {
	file := write(t, "my codes.csv", "Code\nA\n")
	says := func(details string, args []string, want ...string) {
		t.Helper()
		e := wire.NewError(wire.KeyInvalidPayload, details)
		refused := reply{e.Code, string(e.AppendJSON(nil))}
		report, err := wire.Compact(&wire.ImportReport{Refused: []string{details}})
		if err != nil {
			t.Fatal(err)
		}
		server := newFake(t, map[string]reply{"POST /v1/vouchers/importCSV?dry=true": done(report), "POST /v1/vouchers/importCSV?amounts=major&drop=a%60b%60&dry=true": done(report),
			"POST /v1/vouchers/importCSV": refused, "POST /v1/vouchers/importCSV?amounts=major&drop=a%60b%60": refused})
		r := callOn(false, t.Context(), server.connected(t, append([]string{"import", file}, args...)...)...)
		var got []string
		for line := range strings.Lines(r.err) {
			if command, ok := strings.CutPrefix(line, "  scrip import '"+file+"'"); ok {
				got = append(got, strings.TrimSpace(command))
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s:\n got %q\nwant %q\n%s", details, got, want, r.err)
		}
	}
	const money = "Say it with --amounts major for 50.00 EUR, or --amounts minor for 0.50 EUR"
	says(money, nil, "--amounts major", "--amounts minor")
	says(money+". Say it with --dates dmy for 2026-02-01 or --dates mdy for 2026-01-02. To import the codes without it, say --drop 'Only Ann'\\''s'. Say --drop \"a \\\"b\\\"\"", nil,
		`--amounts major --dates dmy --drop 'Only Ann'\''s' --drop 'a "b"'`, `--amounts minor --dates dmy --drop 'Only Ann'\''s' --drop 'a "b"'`,
		`--amounts major --dates mdy --drop 'Only Ann'\''s' --drop 'a "b"'`, `--amounts minor --dates mdy --drop 'Only Ann'\''s' --drop 'a "b"'`)
	says("say --drop 'Valid over $50'", []string{"--amounts", "major", "--drop", "a`b`"}, "--amounts major --drop 'a`b`' --drop 'Valid over $50'")
	says("rename the column to gift_balance", nil)

	c := &importCmd{File: "a.csv", DryRun: true, Campaign: "Ten"}
	if values := c.flagArgs(); values != " --dry-run --campaign Ten" {
		t.Errorf("after a dry run: %s", values)
	}
}
