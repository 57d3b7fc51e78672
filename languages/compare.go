package languages

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/mails"
)

var place = regexp.MustCompile(`\{[^{}]*\}`)

// pluralForms lists the CLDR plural categories that browsers use.
var pluralForms = []string{"zero", "one", "two", "few", "many", "other"}

const noSuchText = "unknown key in this version of Scrip"

// keepWhatFits removes invalid translations (LA1) and records invalid and missing keys.
func (l *Language) keepWhatFits(english *File) {
	if err := l.Forms.Check(); err != nil {
		l.unfit("forms", err.Error())
		l.Forms = mails.Forms{}
	}
	renameKeys(l.Shoppers, english.Shoppers)
	renameKeys(l.Server, english.Server)
	inheritSplitKeys(l.Console, english.Console)
	keep(l, "shoppers", l.Shoppers, english.Shoppers, l.textFits)
	keep(l, "mails", l.Mails, english.Mails, l.mailFits)
	keep(l, "customer", l.Customer, english.Customer, l.fits)
	keep(l, "till", l.Till, english.Till, l.fits)
	keep(l, "console", l.Console, english.Console, l.fits)
	keep(l, "server", l.Server, english.Server, l.fits)
}

func keep[T any](l *Language, at string, ours, english map[string]T, fits func(at string, ours, english T) bool) {
	for _, name := range slices.Sorted(maps.Keys(ours)) {
		if was, known := english[name]; !known {
			l.unfit(at+"."+name, noSuchText)
			delete(ours, name)
		} else if !fits(at+"."+name, ours[name], was) {
			delete(ours, name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(english)) {
		if _, there := ours[name]; !there {
			l.Missing = append(l.Missing, at+"."+name)
		}
	}
}

// unfit records why a translation was dropped and returns false.
func (l *Language) unfit(at, why string) bool {
	l.Unfit = append(l.Unfit, at+": "+why)
	return false
}

func (l *Language) fits(at string, ours, english any) bool {
	switch english := english.(type) {
	case string:
		text, ok := ours.(string)
		if !ok {
			return l.unfit(at, "must be a string")
		}
		return l.textFits(at, text, english)
	case []any:
		list, ok := ours.([]any)
		if !ok || len(list) != len(english) {
			return l.unfit(at, fmt.Sprintf("must be a list of %d", len(english)))
		}
		for i := range list {
			if !l.fits(fmt.Sprintf("%s.%d", at, i+1), list[i], english[i]) {
				return false
			}
		}
		return true
	case Words:
		words, ok := ours.(Words)
		if !ok {
			return l.unfit(at, "must be an object of named strings")
		}
		if _, counts := english["other"].(string); counts && len(english) == 2 && english["one"] != nil {
			return l.pluralFits(at, words, english)
		}
		keep(l, at, words, english, l.fits)
		return true
	}
	return l.unfit(at, noSuchText)
}

// textFits requires exactly the English placeholders, since they carry amounts, dates and names.
func (l *Language) textFits(at, text, english string) bool {
	if strings.TrimSpace(text) == "" && english != "" {
		return false // not translated yet
	}
	if has, needs := placesOf(text), placesOf(english); !slices.Equal(has, needs) {
		return l.unfit(at, fmt.Sprintf("has the placeholders %v, but the English text has %v", has, needs))
	}
	return true
}

func placesOf(text string) []string {
	return slices.Compact(slices.Sorted(slices.Values(place.FindAllString(text, -1))))
}

func (l *Language) pluralFits(at string, forms, english Words) bool {
	if forms["other"] == nil {
		return l.unfit(at, `needs the form "other"`)
	}
	for _, form := range slices.Sorted(maps.Keys(forms)) {
		if !slices.Contains(pluralForms, form) {
			return l.unfit(at+"."+form, "is not one of the plural forms "+strings.Join(pluralForms, ", "))
		}
		// The English singular may omit a placeholder, so a translation may follow either form.
		model := english["other"]
		text, _ := forms[form].(string)
		if same, ok := english[form].(string); ok && slices.Equal(placesOf(text), placesOf(same)) {
			model = same
		}
		if !l.fits(at+"."+form, forms[form], model) {
			return false
		}
	}
	return true
}

func (l *Language) mailFits(at string, text, _ mails.Text) bool {
	kind, err := mails.Find(strings.TrimPrefix(at, "mails."))
	if err != nil {
		return l.unfit(at, err.Error())
	}
	if part, err := kind.Check(text); err != nil {
		return l.unfit(at+"."+part, err.Error())
	}
	return true
}
