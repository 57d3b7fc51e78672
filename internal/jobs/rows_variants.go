package jobs

import (
	"cmp"
	"slices"
	"strings"
)

// wholeVariants normalizes a Shopify product export to one complete row per variant. It fills in
// titles, skips image-only rows, and uses the handle for products without variants or SKU. Other
// files pass through.
//
// It is the reader of jobs without ImportParams.Variants, which must count rows as v1.4.0 does.
func wholeVariants(header []string, read func() ([]string, error)) func() ([]string, error) {
	at := func(name string) int {
		return slices.IndexFunc(header, func(cell string) bool { return strings.EqualFold(strings.TrimSpace(cell), name) })
	}
	handleAt, titleAt, skuAt, priceAt := at("Handle"), at("Title"), at("Variant SKU"), at("Variant Price")
	if min(handleAt, titleAt, skuAt, priceAt) < 0 {
		return read
	}
	optionsAt := []int{at("Option1 Value"), at("Option2 Value"), at("Option3 Value")}
	var handle, title string
	return func() ([]string, error) {
		for {
			cells, err := read()
			if err != nil || len(cells) <= max(handleAt, titleAt, skuAt, priceAt) {
				return cells, err
			}
			cell := func(i int) string { return strings.TrimSpace(cells[i]) }
			isFirst := cell(handleAt) != handle || cell(titleAt) != ""
			if isFirst {
				handle, title = strings.Clone(cell(handleAt)), strings.Clone(cell(titleAt))
			} else if cell(skuAt)+cell(priceAt) == "" {
				continue
			}
			var options []string
			for _, i := range optionsAt {
				if i >= 0 && i < len(cells) && cell(i) != "" && cell(i) != "Default Title" {
					options = append(options, cell(i))
				}
			}
			cells = slices.Clone(cells)
			if len(options) == 0 && title != "" {
				cells[skuAt] = cmp.Or(cell(skuAt), handle)
			} else if title != "" {
				cells[titleAt] = title + ", " + strings.Join(options, ", ")
			}
			return cells, nil
		}
	}
}
