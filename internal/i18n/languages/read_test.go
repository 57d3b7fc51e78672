package languages_test

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/i18n/languages"
)

const pages = `{"customer": {"title": "Yours", "until": "Until {1}", "left": {"one": "one left", "other": "# left of {2}"}, "reasons": {"ended": "Ended"}},
	"till": {"days": ["Sunday", "Monday"]}, "server": {"{} is too long": "{1} is too long"}}`

func english(t interface{ Fatal(...any) }) *languages.File {
	f, err := languages.English([]byte(pages), []string{"Only {amount} left."})
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func read(t interface{ Fatal(...any) }, name, text string) (*languages.Language, error) {
	return languages.ReadFile(fstest.MapFS{name: {Data: []byte(text)}}, name, english(t))
}

// Without it a page shows {3} or loses an amount, or a text that an upgrade has changed keeps the server from starting.
func TestInvalidTranslationsAreDroppedAndReported(t *testing.T) {
	f := func(text, want string) {
		t.Helper()
		l, err := read(t, "fr.json", text)
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(l.Unfit, "; "); !strings.HasPrefix(got, want) || (want == "") != (got == "") {
			t.Errorf("%s: %q", text, got)
		}
		if kept, _ := json.Marshal(l.File); strings.Contains(string(kept), "MAL") || strings.Contains(text, "BON") != strings.Contains(string(kept), "BON") {
			t.Errorf("%s: kept %s", text, kept)
		}
	}
	f(`{"customer": {"until": "BON {1}", "left": {"one": "un de {2}", "few": "# de {2}", "other": "# de {2}"}, "reasons": {"ended": "fini"}}}`, "")
	f(`{"customer": {"title": "BON", "until": "MAL"}}`, "customer.until: has the placeholders [], but the English text has [{1}]")
	f(`{"customer": {"title": "MAL {1}"}}`, "customer.title: has the placeholders")
	f(`{"customer": {"gone": "MAL"}}`, "customer.gone: unknown key in this version of Scrip")
	f(`{"customer": {"reasons": "MAL"}}`, "customer.reasons: must be an object")
	f(`{"customer": {"reasons": {"ended": ["MAL"]}}}`, "customer.reasons.ended: must be a string")
	f(`{"customer": {"left": {"one": "MAL {2}"}}}`, `customer.left: needs the form "other"`)
	f(`{"customer": {"left": {"other": "MAL {2}", "some": "{2}"}}}`, "customer.left.some: is not one of the plural forms")
	f(`{"till": {"days": ["MAL"]}}`, "till.days: must be a list of 2")
	f(`{"shoppers": {"Only {amount} left.": "MAL {montant}"}}`, "shoppers.Only {amount} left.: has the placeholders")
	f(`{"mails": {"sign_in_code": {"subject": "MAL", "body": "sans code"}}}`, "mails.sign_in_code.body: must contain {code}")
	f(`{"forms": {"day": "MAL DD/MM/YYYY"}}`, "forms: ")
}

func TestFilesAsEditorsSaveThem(t *testing.T) {
	const text = "{\r\n\"customer\": {\"title\": \"Été\"}\r\n}\r\n"
	wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
	for name, saved := range map[string]string{"fr.json": text, "FR.JSON": "\uFEFF" + text, "fr_ca.json": wide} {
		if l, err := read(t, name, saved); err != nil || l.Customer["title"] != "Été" || !strings.HasPrefix(l.Tag, "fr") || !strings.HasPrefix(l.Name, "français") {
			t.Errorf("%s: %+v, %v", name, l, err)
		}
	}
	f := func(name, saved, want string) {
		t.Helper()
		if _, err := read(t, name, saved); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", name, err, want)
		}
	}
	latin, _ := charmap.Windows1252.NewEncoder().String(text)
	f("fr.json", latin, "not saved as UTF-8")
	f("fr.json", "{\n\"customer\": {\"title\": \"a\",}\n}", "fr.json, line 2")
	f("fr.json", `{"client": {}}`, `unknown field "client"`)
	f("fr.json", `{} {}`, "after the closing brace")
	f("fr.json", strings.Repeat(" ", 3<<20), "more than 2 MiB")
	f("french-texts-new.json", text, "must be a language tag")
}

func TestAFolderOfLanguages(t *testing.T) {
	folder := fstest.MapFS{"README.txt": {}, "._fr.json": {}, "de-CH.json": {Data: []byte(`{"forms": {"decimal": "."}}`)},
		"fr.json": {Data: []byte(`{"forms": {"day": "le {d}/{mm}/{yyyy}"}, "mails": {"sign_in_code": {"subject": "Code", "body": "Voici {code}"}}}`)}}
	all, err := languages.Read(folder, english(t))
	if err != nil || len(all) != 2 {
		t.Fatal(all, err)
	}
	day := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	for tag, want := range map[string]string{"fr": "le 1/03/2026", "de-CH": "01.03.2026", "en": "1 March 2026", "it": "2026-03-01"} {
		if got := all.Forms(tag).DayOf(day); got != want {
			t.Errorf("%s: %s, want %s", tag, got, want)
		}
	}
	kind, err := mails.Find(mails.SignInCode)
	if err != nil {
		t.Fatal(err)
	}
	if in := all.Mail(kind); len(in) != 3 || in["fr"].Body != "Voici {code}" || len(kind.In) != 2 {
		t.Errorf("the mail is in %v, and ours in %v", in, kind.In)
	}
	folder["FR.json"] = folder["fr.json"]
	if _, err := languages.Read(folder, english(t)); err == nil || !strings.Contains(err.Error(), "another file already defines the language fr") {
		t.Error(err)
	}
}

// What is kept of any file is a file of which all is kept.
func TestRetainedTranslationsAreValid(t *testing.T) {
	names := rapid.SampledFrom([]string{"title", "until", "left", "reasons", "ended", "days", "one", "other", "few"})
	var value func(depth int) *rapid.Generator[any]
	value = func(depth int) *rapid.Generator[any] {
		leaf := rapid.SampledFrom([]any{"", "a", "{1}", "# {2}", "{", 1.5, true, nil})
		if depth == 0 {
			return leaf
		}
		return rapid.OneOf(leaf, rapid.SliceOfN(value(depth-1), 0, 3).AsAny(), rapid.MapOfN(names, value(depth-1), 0, 4).AsAny())
	}
	suite.Check(t, func(t *rapid.T) {
		words := rapid.MapOf(names, value(2))
		text, _ := json.Marshal(map[string]any{"customer": words.Draw(t, "customer"), "till": words.Draw(t, "till")})
		first, err := read(t, "fr.json", string(text))
		if err != nil {
			t.Fatal(err)
		}
		text, _ = json.Marshal(first.File)
		again, err := read(t, "fr.json", string(text))
		if err != nil || len(again.Unfit) > 0 || !reflect.DeepEqual(again.Missing, first.Missing) {
			t.Fatalf("%s: %+v, %v", text, again, err)
		}
	})
}
