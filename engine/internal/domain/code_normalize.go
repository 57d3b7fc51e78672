package domain

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// Codes pasted from email, PDF or chat may contain invisible characters or Unicode dashes.
// Normalized forms are tried only if the exact text has no match, so distinct codes never merge and
// no stored data depends on this.

// IsPlain reports whether text is printable ASCII without spaces.
func IsPlain(text string) bool {
	for i := range len(text) {
		if text[i] <= ' ' || text[i] >= 0x7f {
			return false
		}
	}
	return true
}

// resolveLookalike returns r if its code exists or existed, and otherwise tries normalized forms. If
// spaces is set, it also tries removing spaces, since cards print codes in groups.
func (svc *Service) resolveLookalike(p *catalog.Project, text string, r CodeRef, spaces bool) CodeRef {
	var l shard.Look

	r.err = r.Lookup(&l)
	if r.err != nil || l.View.Found || len(text) > PastedBytesMax {
		return r
	}
	plain := coupon.AsTyped(text)
	single := strings.Join(strings.Fields(plain), " ")
	forms := [...]string{plain, single, single}
	if spaces {
		forms[2] = strings.ReplaceAll(plain, " ", "")
	}
	for i, form := range forms {
		if form == text || i > 0 && form == forms[i-1] {
			continue
		}
		other := svc.ResolveText(p, form, nil)
		other.err = other.Lookup(&l)

		if other.err != nil || l.View.Found && !l.View.Deleted {
			return other
		}
	}
	return r
}

// PastedBytesMax allows for invisible characters around each character of a code.
const PastedBytesMax = 4 * coupon.CodeBytesMax

// A code dictated by phone loses its dashes and case. Code search and the customer portal find it
// with a bounded number of lookups, by dash position and by suffix. Every character is required, so
// unknown codes are not revealed. Checkouts use ResolveEntered instead.

// ShortCodeChars is the length of the longest code that is not found by suffix.
const ShortCodeChars = 7

func StripSeparators(text string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(coupon.Separators, r) {
			return -1
		}
		return r
	}, text)
}

// NormalizeTyped normalizes a typed PIN or code and removes its separators.
func NormalizeTyped(text string) string { return StripSeparators(coupon.AsTyped(text)) }
