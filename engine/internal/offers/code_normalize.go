package offers

import (
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// Codes pasted from email, PDF or chat may contain invisible characters or Unicode dashes.
// Normalized forms are tried only if the exact text has no match, so distinct codes never merge and
// no stored data depends on this.

// isPlain reports whether text is printable ASCII without spaces.
func isPlain(text string) bool {
	for i := range len(text) {
		if text[i] <= ' ' || text[i] >= 0x7f {
			return false
		}
	}
	return true
}

// resolveLookalike returns r if its code exists or existed, and otherwise tries normalized forms. If
// spaces is set, it also tries removing spaces, since cards print codes in groups.
func (svc *Offers) resolveLookalike(p *catalog.Project, text string, r codeRef, spaces bool) codeRef {
	var l shard.Look
	if r.Lookup(&l); l.View.Found || len(text) > pastedBytesMax {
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
		if other.Lookup(&l); l.View.Found && !l.View.Deleted {
			return other
		}
	}
	return r
}

// pastedBytesMax allows for invisible characters around each character of a code.
const pastedBytesMax = 4 * coupon.CodeBytesMax
