package offers

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A customer on the phone reads out letters and digits, and nobody hears a dash or a capital. Who may
// list codes, shop staff, and a customer who adds a card find hers all the same, by a bounded number of looks: for each place that dashes may
// have, and among the codes that end so. It takes every character of the code, so nothing is
// learned of one that is not known. Redemptions never come here.

const (
	// shortCode is the length of the longest code that is not found by its end.
	shortCode = 7
	// groupSigns stand between the groups of a code.
	groupSigns = " -"
)

// withoutGroups is a text without blanks and dashes.
func withoutGroups(text string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(groupSigns, r) {
			return -1
		}
		return r
	}, text)
}

// AsSaid is what counts of a PIN or a code that somebody has typed in groups.
func AsSaid(text string) string { return withoutGroups(coupon.AsTyped(text)) }

// readOut returns the codes that somebody may mean by a text, the one of the very text first.
func (e *Offers) readOut(c *core.Call, v catalog.View, p *catalog.Project, text string) ([]wire.Voucher, error) {
	found := e.oneVoucher(v, p, text).Data
	if len(text) > pastedBytesMax {
		return found, nil
	}
	add := func(o wire.Voucher) {
		if len(found) < foundMax && !slices.ContainsFunc(found, func(other wire.Voucher) bool { return other.ID == o.ID }) {
			found = append(found, o)
		}
	}
	typed := coupon.AsTyped(text)
	said := withoutGroups(typed)
	for _, form := range spellings(v, p, typed) {
		for _, o := range e.oneVoucher(v, p, form).Data {
			add(o)
		}
		if p.CaseSensitive {
			for _, o := range e.oneVoucher(v, p, strings.ToUpper(form)).Data {
				add(o)
			}
		}
	}
	// Where capitals tell codes apart, they are a part of what is hidden from who sees no codes.
	anyCase := !p.CaseSensitive || c.Caller.Staff == 0 || c.Caller.Staff.SeesCodes()
	var look shard.Look
	for _, end := range endsOf(said) {
		refs, err := e.Views.CodesEnding(p.Ordinal, end, foundMax, func(o *shard.CodeView) bool {
			code := withoutGroups(string(o.Code))
			return (code == said || code == strings.ToUpper(said) || anyCase && strings.EqualFold(code, said)) && !e.Gone(o) && !e.isTierCode(o.Code)
		})
		if err != nil {
			return nil, ViewError(c, err)
		}
		for _, ref := range refs {
			if e.LookAt(p, ref, &look); look.View.Found {
				add(*e.showVoucher(v, &look.View))
			}
		}
	}
	return found, nil
}

// spellings are the texts that a code may have which was typed so: with dashes for its blanks, as the
// campaigns of the project group their codes, and for a short one with dashes anywhere.
func spellings(v catalog.View, p *catalog.Project, typed string) []string {
	said := []rune(withoutGroups(typed))
	if len(said) == 0 {
		return nil
	}
	all := []string{string(said), strings.Join(strings.Fields(strings.ReplaceAll(typed, "-", " ")), "-")}
	for dashes := 1; len(said) < shortCode && dashes < 1<<(len(said)-1); dashes++ {
		var form []rune
		for i, r := range said {
			if form = append(form, r); dashes>>i&1 == 1 {
				form = append(form, '-')
			}
		}
		all = append(all, string(form))
	}
	seen := map[string]bool{}
	for m := range v.Campaigns(p.Ordinal) {
		if config := m.Voucher.CodeConfig; !seen[string(config)] {
			seen[string(config)] = true
			shape := shownCodeConfig(config)
			if form, ok := groupedAs(shape.Prefix+shape.Pattern+shape.Postfix, said); ok {
				all = append(all, form)
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// groupedAs puts the blanks and dashes of a pattern between characters, if these are as many as it has.
func groupedAs(pattern string, said []rune) (string, bool) {
	if utf8.RuneCountInString(withoutGroups(pattern)) != len(said) {
		return "", false
	}
	var form []rune
	for _, r := range pattern {
		if !strings.ContainsRune(groupSigns, r) {
			r, said = said[0], said[1:]
		}
		form = append(form, r)
	}
	return string(form), true
}

// endsOf are the last four characters that a code may have, with a dash among them or none.
func endsOf(said string) []string {
	r := []rune(said)
	n := len(r)
	if n <= codeTailChars || n > coupon.CodePointsMax {
		return nil
	}
	all := []string{string(r[n-codeTailChars:])}
	for at := n - codeTailChars + 1; at < n; at++ {
		all = append(all, string(r[n-codeTailChars+1:at])+"-"+string(r[at:]))
	}
	return all
}
