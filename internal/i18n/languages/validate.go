package languages

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/delivery/mails"
)

var placeholderPattern = regexp.MustCompile(`\{[^{}]*\}`)

// pluralForms lists the CLDR plural categories that browsers use.
var pluralForms = []string{"zero", "one", "two", "few", "many", "other"}

const msgUnknownKey = "unknown key in this version of Scrip"

// pruneInvalid removes invalid translations (LA1) and records invalid and missing keys.
func (l *Language) pruneInvalid(english *File) {
	if err := l.Forms.Check(); err != nil {
		l.reject("forms", err.Error())
		l.Forms = mails.Forms{}
	}
	renameKeys(l.Shoppers, english.Shoppers)
	renameKeys(l.Server, english.Server)
	inheritSplitKeys(l.Console, english.Console)
	pruneSection(l, "shoppers", l.Shoppers, english.Shoppers, l.checkText)
	pruneSection(l, "mails", l.Mails, english.Mails, l.checkMail)
	pruneSection(l, "customer", l.Customer, english.Customer, l.checkValue)
	pruneSection(l, "till", l.Till, english.Till, l.checkValue)
	pruneSection(l, "console", l.Console, english.Console, l.checkValue)
	pruneSection(l, "server", l.Server, english.Server, l.checkValue)
}

func pruneSection[T any](l *Language, at string, translated, english map[string]T, fits func(at string, translated, english T) bool) {
	for _, name := range slices.Sorted(maps.Keys(translated)) {
		if previous, known := english[name]; !known {
			l.reject(at+"."+name, msgUnknownKey)
			delete(translated, name)
		} else if !fits(at+"."+name, translated[name], previous) {
			delete(translated, name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(english)) {
		if _, there := translated[name]; !there {
			l.Missing = append(l.Missing, at+"."+name)
		}
	}
}

// reject records why a translation was dropped and returns false.
func (l *Language) reject(at, reason string) bool {
	l.Unfit = append(l.Unfit, at+": "+reason)
	return false
}

func (l *Language) checkValue(at string, translated, english any) bool {
	switch english := english.(type) {
	case string:
		text, ok := translated.(string)
		if !ok {
			return l.reject(at, "must be a string")
		}
		return l.checkText(at, text, english)
	case []any:
		list, ok := translated.([]any)
		if !ok || len(list) != len(english) {
			return l.reject(at, fmt.Sprintf("must be a list of %d", len(english)))
		}
		for i := range list {
			if !l.checkValue(fmt.Sprintf("%s.%d", at, i+1), list[i], english[i]) {
				return false
			}
		}
		return true
	case Words:
		words, ok := translated.(Words)
		if !ok {
			return l.reject(at, "must be an object of named strings")
		}
		if _, counts := english["other"].(string); counts && len(english) == 2 && english["one"] != nil {
			return l.checkPlural(at, words, english)
		}
		pruneSection(l, at, words, english, l.checkValue)
		return true
	}
	return l.reject(at, msgUnknownKey)
}

// checkText requires exactly the English placeholders, since they carry amounts, dates and names.
func (l *Language) checkText(at, text, english string) bool {
	if strings.TrimSpace(text) == "" && english != "" {
		return false // not translated yet
	}
	if has, needs := placeholders(text), placeholders(english); !slices.Equal(has, needs) {
		return l.reject(at, fmt.Sprintf("has the placeholders %v, but the English text has %v", has, needs))
	}
	return true
}

func placeholders(text string) []string {
	return slices.Compact(slices.Sorted(slices.Values(placeholderPattern.FindAllString(text, -1))))
}

func (l *Language) checkPlural(at string, forms, english Words) bool {
	if forms["other"] == nil {
		return l.reject(at, `needs the form "other"`)
	}
	for _, form := range slices.Sorted(maps.Keys(forms)) {
		if !slices.Contains(pluralForms, form) {
			return l.reject(at+"."+form, "is not one of the plural forms "+strings.Join(pluralForms, ", "))
		}
		// The English singular may omit a placeholder, so a translation may follow either form.
		model := english["other"]
		text, _ := forms[form].(string)
		if same, ok := english[form].(string); ok && slices.Equal(placeholders(text), placeholders(same)) {
			model = same
		}
		if !l.checkValue(at+"."+form, forms[form], model) {
			return false
		}
	}
	return true
}

func (l *Language) checkMail(at string, text, _ mails.Text) bool {
	kind, err := mails.Find(strings.TrimPrefix(at, "mails."))
	if err != nil {
		return l.reject(at, err.Error())
	}
	if part, err := kind.Check(text); err != nil {
		return l.reject(at+"."+part, err.Error())
	}
	return true
}
