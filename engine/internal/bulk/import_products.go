package bulk

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

// Corrections may reference products by name or ID. Orders use IDs.

type productsNamed struct {
	notes  []string
	doubts map[string]string // keyed by the reference in the correction
}

// resolveProducts replaces product names with IDs, so later renames do not affect the job.
func (e *Bulk) resolveProducts(c *core.Call, how *wire.ImportHints) *productsNamed {
	out := &productsNamed{doubts: map[string]string{}}
	index := sync.OnceValue(func() offers.ProductNames { return e.offers.ProductNames(c.Caller.Project) })
	id := func(said string) string {
		ids, known := index().Find(said)
		note := ""
		switch {
		case known, index().None() && looksLikeID(said):
			return said
		case len(ids) == 1:
			said, note = ids[0], fmt.Sprintf("%q is the product with ID %s", said, ids[0])
		case len(ids) > 1:
			note = fmt.Sprintf("several products are named %q: use a product ID, such as %s", said, ids[0])
			out.doubts[said] = note
		case index().None():
			note = fmt.Sprintf("the project has no products yet, so %q only matches order items with this ID. If it is a name, import the products first", said)
			out.doubts[said] = note
		default:
			note = fmt.Sprintf("no product has the ID or name %q: it only matches order items with this ID", said)
			out.doubts[said] = note
		}
		if !slices.Contains(out.notes, note) {
			out.notes = append(out.notes, note)
		}
		return said
	}
	ids := func(said string) string {
		all := partedProducts(said, index())
		for i, one := range all {
			all[i] = id(one)
		}
		return strings.Join(all, "|")
	}
	how.Fix = slices.Clone(how.Fix)
	for i, fix := range how.Fix[:min(len(how.Fix), wire.FixesMax)] {
		how.Fix[i] = wire.FixWithProducts(fix, ids)
	}
	return out
}

// looksLikeID is a heuristic for projects without products.
func looksLikeID(said string) bool {
	return strings.ContainsAny(said, "0123456789") && !strings.Contains(said, " ")
}

// partedProducts splits at commas and semicolons, unless the whole string names a product.
func partedProducts(said string, known offers.ProductNames) (all []string) {
	if known.Has(said) {
		return []string{said}
	}
	for one := range strings.FieldsFuncSeq(said, func(c rune) bool { return c == ',' || c == ';' }) {
		if one = strings.TrimSpace(one); one != "" {
			all = append(all, one)
		}
	}
	return all
}

func (n *productsNamed) tell(r *wire.ImportReport) {
	r.Notes = append(r.Notes, n.notes...)
	for i := range r.Review {
		row := &r.Review[i]
		named := slices.Concat(row.With, row.Without, row.Only, row.Except)
		if row.As != nil && row.As.Discount != nil {
			named = append(named, row.As.Discount.UnitType)
			for _, target := range row.As.Discount.ApplicableTo {
				named = append(named, target.SourceID)
			}
		}
		if at := slices.IndexFunc(named, func(one string) bool { return n.doubts[one] != "" }); at >= 0 {
			row.Doubt = strings.TrimSuffix(n.doubts[named[at]]+". "+row.Doubt, ". ")
		}
	}
}
