package products

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/wire"
)

// excerptBytes leaves room for the metadata that a product already has, or gets later.
const excerptBytes = 200

// FitMetadata shortens descriptions, the longest first, until the metadata is within its size limit,
// and reports whether it shortened any. Other values stay whole, because prices may depend on them.
func FitMetadata(metadata map[string]json.RawMessage) (shortened bool, err error) {
	if !isTooLarge(metadata) {
		return false, nil
	}

	longestFirst := slices.Sorted(maps.Keys(metadata))
	slices.SortStableFunc(longestFirst, func(a, b string) int { return cmp.Compare(len(metadata[b]), len(metadata[a])) })

	for _, name := range longestFirst {
		var text string
		isLongText := json.Unmarshal(metadata[name], &text) == nil && len(text) > excerptBytes
		if !isLongText || !isDescription(name) || !isTooLarge(metadata) {
			continue
		}

		excerpt, err := json.Marshal(strings.ToValidUTF8(text[:excerptBytes], "") + "…")
		if err != nil {
			return false, err
		}

		metadata[name], shortened = excerpt, true
	}

	return shortened, nil
}

// isTooLarge measures the stored form, which has fewer escapes. Invalid metadata has none, and is
// rejected when its row is decoded.
func isTooLarge(metadata map[string]json.RawMessage) bool {
	encoded, err := json.Marshal(metadata)
	if err != nil || len(encoded) <= coupon.MetadataBytesMax {
		return false
	}

	stored, err := wire.Canonical(nil, encoded)

	return err == nil && len(stored) > coupon.MetadataBytesMax
}

func isDescription(header string) bool {
	return slices.ContainsFunc(vocabulary.Words(header), func(word string) bool {
		return vocabulary.IsName(vocabulary.DescriptionWords, word)
	})
}
