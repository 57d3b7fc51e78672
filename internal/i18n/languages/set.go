package languages

import (
	"cmp"
	"maps"
	"strings"

	"github.com/scrip-engine/scrip/internal/delivery/mails"
)

// Set holds a shop's additional languages. It may be nil.
type Set []*Language

func (s Set) byTag(tag string) *Language {
	for _, l := range s {
		if strings.EqualFold(l.Tag, tag) {
			return l
		}
	}
	return nil
}

// Forms returns a language's date and amount formats.
func (s Set) Forms(tag string) mails.Forms {
	l := s.byTag(tag)
	if l == nil {
		return mails.FormsOf(tag)
	}
	base, _, _ := strings.Cut(tag, "-")
	builtin := mails.FormsOf(base)
	return mails.Forms{Decimal: cmp.Or(l.Forms.Decimal, builtin.Decimal), Day: cmp.Or(l.Forms.Day, builtin.Day), Time: cmp.Or(l.Forms.Time, builtin.Time)}
}

// Mail returns an email's templates by language, including the built-in ones.
func (s Set) Mail(kind *mails.Kind) map[string]mails.Text {
	all := maps.Clone(kind.In)
	for _, l := range s {
		if text, ok := l.Mails[kind.Name]; ok {
			all[l.Tag] = text
		}
	}
	return all
}
