package web

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// place has sentences that people read in the console: all of a file, or what is given to the functions that make
// an error.
type place struct {
	files string
	by    []string
}

// dryRun is what a dry run says of a file. No sentence may be added there that the German console does not know.
var dryRun = []place{
	{"../internal/importer/codefile/csv_*.go", nil}, {"../internal/importer/codefile/voucher_*.go", nil}, {"../wire/voucher_*.go", nil},
	{"../internal/importer/dialect/*.go", nil}, {"../internal/importer/spreadsheet/*.go", nil},
	{"../internal/text/datetext/date.go", nil}, {"../internal/text/datetext/birthdate.go", nil},
	{"../internal/jobs/analyze*.go", nil}, {"../internal/jobs/origin_rows.go", nil}, {"../engine/internal/bulk/import_products.go", nil}, {"../internal/text/spelling/persons.go", nil},
}

// engineErrors are the functions with which the engine creates an error.
var engineErrors = []string{"Field", "Fail", "Declined", "OperatorRequired", "NewError", "rateLimitError", "errKeyConflict", "abandonMail", "notReady"}

// elsewhere the server refuses people and programs alike.
var elsewhere = []place{
	{"../internal/jobs/generate.go", nil}, {"../internal/jobs/campaigns.go", nil}, {"../internal/jobs/work.go", nil}, {"../internal/jobs/import.go", nil},
	{"../internal/i18n/messages/messages.go", nil}, {"../internal/auth/staff/password.go", nil}, {"../engine/internal/checkout/declines/details.go", nil},
	{"../internal/importer/planfile/*.go", []string{"Invalid", "check"}}, {"../engine/internal/campaigns/plans/*.go", []string{"Invalid", "add", "append"}},
	{"../internal/importer/mapping/plan.go", nil}, {"../internal/importer/mapping/plan_unused.go", nil}, {"../internal/importer/codefile/cell.go", nil},
	{"../engine/internal/campaigns/campaign_limits.go", []string{"bad"}},
	{"../internal/importer/codefile/*.go", []string{"fieldErr"}},
	{"../wire/*.go", []string{"fieldErr"}},
	{"../engine/internal/*/*.go", engineErrors}, {"../engine/internal/*/*/*.go", engineErrors},
	{"../httpapi/*.go", []string{"reject", "rejectField", "NewError"}}, {"../internal/jobs/*.go", []string{"NewError"}}, {"../internal/server/demo/*.go", []string{"NewError"}}, {"../internal/delivery/mails/text.go", []string{"Errorf"}},
}

const (
	germanFiles = "src/text/server-messages/*.ts"
	// unsaidFile lists what only looks like a sentence: names of columns, formats, lists of words.
	unsaidFile = "testdata/unsaid.txt"
	// programsFile lists what no page can cause, a sentence a line. It is kept by hand: each line is a decision.
	programsFile = "testdata/for_programs.txt"
)

// Without it a new sentence of the server stands in English in the German console, and nobody knows. Write it
// into src/text/server-messages. What only looks like a sentence SCRIP_WRITE=1 writes down.
func TestServerMessagesHaveGermanTranslations(t *testing.T) {
	german := germanSentences(t)
	if len(german) < 300 {
		t.Fatalf("only %d German sentences are found", len(german))
	}
	var unsaid []string
	for _, sentence := range serverSentences(t, dryRun) {
		if !german[sentence] {
			unsaid = append(unsaid, sentence)
		}
	}
	text := strings.Join(unsaid, "\n") + "\n"
	if os.Getenv("SCRIP_WRITE") != "" {
		if err := os.WriteFile(unsaidFile, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return
	}
	noted, err := os.ReadFile(unsaidFile)
	if err != nil {
		t.Fatal(err)
	}
	known := strings.Split(string(noted), "\n")
	for _, sentence := range unsaid {
		if !slices.Contains(known, sentence) {
			t.Errorf("the German console has no sentence for %q", sentence)
		}
	}
	if string(noted) != text && !t.Failed() {
		t.Errorf("%s lists what is German by now, or is gone: SCRIP_WRITE=1 go test ./web writes it", unsaidFile)
	}
}

// Without it a refusal that is added anywhere in the server reaches a German reader in English.
func TestEachErrorIsInGermanOrAPIOnly(t *testing.T) {
	german := germanSentences(t)
	noted, err := os.ReadFile(programsFile)
	if err != nil {
		t.Fatal(err)
	}
	forPrograms := strings.Split(strings.TrimSpace(string(noted)), "\n")
	all := serverSentences(t, elsewhere)
	for _, sentence := range all {
		if !german[sentence] && !slices.Contains(forPrograms, sentence) {
			t.Errorf("no German for %q: give it a key in internal/i18n/messages/keyed.go, or write it into %s, or into %s if no page can cause it", sentence, germanFiles, programsFile)
		}
	}
	for _, sentence := range forPrograms {
		if german[sentence] || !slices.Contains(all, sentence) {
			t.Errorf("%s has %q, which is German by now, or is gone", programsFile, sentence)
		}
	}
}

// germanSentences are the keys of the console's texts.
func germanSentences(t *testing.T) map[string]bool {
	t.Helper()
	key := regexp.MustCompile(`(?m)(?:^ +|', )'((?:[^'\\]|\\.)*)':\s`)
	all := map[string]bool{}
	for _, name := range filesOf(t, germanFiles) {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, found := range key.FindAllSubmatch(text, -1) {
			all[strings.ReplaceAll(string(found[1]), `\'`, "'")] = true
		}
	}
	return all
}

func filesOf(t *testing.T, pattern string) (names []string) {
	t.Helper()
	all, err := filepath.Glob(pattern)
	if err != nil || len(all) == 0 {
		t.Fatalf("%s names no file: %v", pattern, err)
	}
	for _, name := range all {
		if !strings.HasSuffix(name, "_test.go") {
			names = append(names, name)
		}
	}
	return names
}

// serverSentences are those of the source, each once, with {} for what is put into them.
func serverSentences(t *testing.T, places []place) (all []string) {
	t.Helper()
	for _, place := range places {
		for _, name := range filesOf(t, place.files) {
			file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			collect := func(n ast.Node) bool {
				if _, isTag := n.(*ast.Field); isTag {
					return false
				}
				text := textOf(n)
				if isSentence(text) {
					all = append(all, text)
				}
				return text == ""
			}
			ast.Inspect(file, func(n ast.Node) bool {
				if place.by == nil {
					return collect(n)
				}
				if call, ok := n.(*ast.CallExpr); ok && slices.Contains(place.by, nameOf(call.Fun)) {
					for _, argument := range call.Args {
						ast.Inspect(argument, collect)
					}
				}
				return true
			})
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func nameOf(function ast.Expr) string {
	switch f := function.(type) {
	case *ast.Ident:
		return f.Name
	case *ast.SelectorExpr:
		return f.Sel.Name
	}
	return ""
}

var (
	verbs = regexp.MustCompile(`%[-+ #0-9.]*[a-zA-Z]`)
	// words are in a sentence for people, and not in names, headers and formats.
	words = regexp.MustCompile(`[a-z]{2,}[ ,:]+([a-z{]|$)`)
	// others are errors that the log has, headers of files, and pages of the documentation.
	others = regexp.MustCompile(`%w|^jobs: |^J\d|→|\||The fields of|^row,code`)
)

// textOf reads a text that may be put together of several; "" if there is none.
func textOf(n ast.Node) string {
	switch n.(type) {
	case *ast.BasicLit, *ast.BinaryExpr:
	default:
		return ""
	}
	text := joined(n.(ast.Expr))
	if strings.Trim(text, "{}") == "" || others.MatchString(text) {
		return strings.Trim(text, "{}")
	}
	if strings.HasSuffix(text, " ") && !strings.Contains(text, "{}") {
		return "-" // a list of words
	}
	text = strings.ReplaceAll(verbs.ReplaceAllString(strings.ReplaceAll(text, "%%", "\x00"), "{}"), "\x00", "%")
	return strings.TrimSpace(strings.NewReplacer("`", "", "**", "").Replace(text))
}

func isSentence(text string) bool { return words.MatchString(text) && !others.MatchString(text) }

func joined(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.BasicLit:
		if text, err := strconv.Unquote(e.Value); err == nil && e.Kind == token.STRING {
			return text
		}
	case *ast.BinaryExpr:
		if e.Op == token.ADD {
			return joined(e.X) + joined(e.Y)
		}
	}
	return "{}"
}
