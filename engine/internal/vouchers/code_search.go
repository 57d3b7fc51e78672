package vouchers

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// CodeTailChars is the length of the code suffix that declines show and can be searched by.
const CodeTailChars = 4

// SearchSpellings returns the codes that text may refer to, exact match first.
func (svc *Service) SearchSpellings(c *core.Call, v catalog.View, p *catalog.Project, text string) ([]wire.Voucher, error) {
	exact, err := svc.OneVoucher(c, v, p, text)
	if err != nil {
		return nil, err
	}
	found := exact.Data
	if len(text) > domain.PastedBytesMax {
		return found, nil
	}
	add := func(o wire.Voucher) {
		if len(found) < lists.FoundMax && !slices.ContainsFunc(found, func(other wire.Voucher) bool { return other.ID == o.ID }) {
			found = append(found, o)
		}
	}
	typed := coupon.AsTyped(text)
	requested := domain.StripSeparators(typed)
	for _, form := range withUpperCase(p, spellings(v, p, typed)) {
		spelled, err := svc.OneVoucher(c, v, p, form)
		if err != nil {
			return nil, err
		}
		for _, o := range spelled.Data {
			add(o)
		}
	}
	// In a case-sensitive project, case is part of the secret for roles that cannot see codes.
	anyCase := !p.CaseSensitive || c.Caller.Staff == 0 || c.Caller.Staff.SeesCodes()
	var lookup shard.Look
	for _, end := range possibleSuffixes(requested) {
		refs, err := svc.domain.Views.CodesEnding(p.Ordinal, end, lists.FoundMax, func(o *tables.CodeView) bool {
			code := domain.StripSeparators(string(o.Code))
			return (code == requested || code == strings.ToUpper(requested) || anyCase && strings.EqualFold(code, requested)) && !svc.domain.IsDeleted(o) && !svc.domain.IsTierCode(o.Code)
		})
		if err != nil {
			return nil, domain.ViewError(c, err)
		}
		for _, ref := range refs {
			if err := svc.domain.LookupRef(p, ref, &lookup); err != nil {
				return nil, core.AsWire(c, err)
			}
			if lookup.View.Found {
				add(*svc.render.FullVoucher(v, &lookup.View))
			}
		}
	}
	return found, nil
}

// spellings returns candidate codes: with dashes for spaces, grouped by each campaign's pattern
// and, for short input, with dashes anywhere.
func spellings(v catalog.View, p *catalog.Project, typed string) []string {
	requested := []rune(domain.StripSeparators(typed))
	if len(requested) == 0 {
		return nil
	}
	all := []string{string(requested), strings.Join(strings.Fields(strings.ReplaceAll(typed, "-", " ")), "-")}
	for dashes := 1; len(requested) < domain.ShortCodeChars && dashes < 1<<(len(requested)-1); dashes++ {
		var form []rune
		for i, r := range requested {
			if form = append(form, r); dashes>>i&1 == 1 {
				form = append(form, '-')
			}
		}
		all = append(all, string(form))
	}
	seen := map[string]bool{}
	for m := range v.CodeCampaigns(p.Ordinal) {
		if config := m.Voucher.CodeConfig; !seen[string(config)] {
			seen[string(config)] = true
			shape := render.CodeConfig(config)
			if form, ok := groupedAs(shape.Prefix+shape.Pattern+shape.Postfix, requested); ok {
				all = append(all, form)
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// groupedAs inserts a pattern's separators if the lengths match.
func groupedAs(pattern string, requested []rune) (string, bool) {
	if utf8.RuneCountInString(domain.StripSeparators(pattern)) != len(requested) {
		return "", false
	}
	var form []rune
	for _, r := range pattern {
		if !strings.ContainsRune(coupon.Separators, r) {
			r, requested = requested[0], requested[1:]
		}
		form = append(form, r)
	}
	return string(form), true
}

// possibleSuffixes returns the candidates for a code's last four characters, with at most one dash.
func possibleSuffixes(requested string) []string {
	r := []rune(requested)
	n := len(r)
	if n <= CodeTailChars || n > coupon.CodePointsMax {
		return nil
	}
	all := []string{string(r[n-CodeTailChars:])}
	for at := n - CodeTailChars + 1; at < n; at++ {
		all = append(all, string(r[n-CodeTailChars+1:at])+"-"+string(r[at:]))
	}
	return all
}

// withUpperCase follows each form with its upper case, if the project distinguishes the two.
func withUpperCase(p *catalog.Project, forms []string) (all []string) {
	if !p.CaseSensitive {
		return forms
	}

	for _, form := range forms {
		all = append(all, form, strings.ToUpper(form))
	}

	return all
}
