package languages

import (
	_ "embed"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strings"
)

// renamedTable lists the released messages that have been reworded. Each line has the CRC-32 (IEEE,
// hexadecimal) of the old English text, a space, and the current text. Both texts have the same
// placeholders in the same order.
//
//go:embed renamed.txt
var renamedTable string

// renameKeys moves translations from the old wording of a message to its current wording. If a file
// translates both, the current one wins.
func renameKeys[T any](translations, english map[string]T) {
	renamed := map[string]string{}
	for line := range strings.Lines(renamedTable) {
		sum, current, _ := strings.Cut(strings.TrimSpace(line), " ")
		renamed[sum] = current
	}
	for _, key := range slices.Sorted(maps.Keys(translations)) {
		if _, ok := english[key]; ok {
			continue
		}
		current, ok := renamed[fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(key)))]
		if !ok {
			continue
		}
		if _, ok := translations[current]; !ok {
			translations[current] = translations[key]
		}
		delete(translations, key)
	}
}

// inheritSplitKeys gives console keys that were split off a released key the translation of that
// key, unless the file has their own.
func inheritSplitKeys(console, english Words) {
	desk, _ := console["desk"].(Words)
	for _, split := range []struct {
		section, key string
		inherited    any
	}{
		{"desk", "redemptionId", desk["number"]},
		{"r", "runTest", console["tryIt"]},
	} {
		known, _ := english[split.section].(Words)
		if split.inherited == nil || known[split.key] == nil {
			continue
		}
		if console[split.section] == nil {
			console[split.section] = Words{}
		}
		if section, ok := console[split.section].(Words); ok && section[split.key] == nil {
			section[split.key] = split.inherited
		}
	}
}
