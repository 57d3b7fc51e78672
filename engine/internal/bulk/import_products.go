package bulk

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/wire"
)

// Corrections may reference products by name or ID. Orders use IDs.

type productResolution struct {
	notes    []string
	warnings map[string]string // keyed by the reference in the correction
}

// resolveProducts replaces product names with IDs, so later renames do not affect the job.
func (b *Bulk) resolveProducts(ctx context.Context, c *core.Call, opts *wire.ImportHints) (*productResolution, error) {
	out := &productResolution{warnings: map[string]string{}}
	if len(opts.Fix) == 0 {
		return out, nil
	}

	names, err := b.campaigns.ProductNames(ctx, c.Caller.Project)
	if err != nil {
		return nil, domain.ViewError(c, err)
	}

	id := func(input string) string {
		ids, known := names.Find(input)
		note := ""
		switch {
		case known, names.None() && looksLikeID(input):
			return input
		case len(ids) == 1:
			input, note = ids[0], fmt.Sprintf("%q is the product with ID %s", input, ids[0])
		case len(ids) > 1:
			note = fmt.Sprintf("several products are named %q: use a product ID, such as %s", input, ids[0])
			out.warnings[input] = note
		case names.None():
			note = fmt.Sprintf("the project has no products yet, so %q only matches order items with this ID. If it is a name, import the products first", input)
			out.warnings[input] = note
		default:
			note = fmt.Sprintf("no product has the ID or name %q: it only matches order items with this ID", input)
			out.warnings[input] = note
		}
		if !slices.Contains(out.notes, note) {
			out.notes = append(out.notes, note)
		}
		return input
	}
	ids := func(input string) string {
		all := splitProducts(input, names)
		for i, item := range all {
			all[i] = id(item)
		}
		return strings.Join(all, "|")
	}
	opts.Fix = slices.Clone(opts.Fix)
	for i, fix := range opts.Fix[:min(len(opts.Fix), wire.FixesMax)] {
		opts.Fix[i] = codefile.FixWithProducts(fix, ids)
	}
	return out, nil
}

// looksLikeID is a heuristic for projects without products.
func looksLikeID(input string) bool {
	return strings.ContainsAny(input, "0123456789") && !strings.Contains(input, " ")
}

// splitProducts splits at commas and semicolons, unless the whole string names a product.
func splitProducts(input string, known campaigns.ProductNames) (all []string) {
	if known.Has(input) {
		return []string{input}
	}
	for item := range strings.FieldsFuncSeq(input, func(c rune) bool { return c == ',' || c == ';' }) {
		if item = strings.TrimSpace(item); item != "" {
			all = append(all, item)
		}
	}
	return all
}

func (n *productResolution) addToReport(r *wire.ImportReport) {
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
		if at := slices.IndexFunc(named, func(item string) bool { return n.warnings[item] != "" }); at >= 0 {
			row.Doubt = strings.TrimSuffix(n.warnings[named[at]]+". "+row.Doubt, ". ")
		}
	}
}
