package productkeys

import (
	"unicode/utf8"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// role is the meaning of a metadata key.
type role uint8

const (
	roleNone role = iota
	roleBarcode
	roleItemNumber
	roleVariantOf
	roleHandle // names a product only beside roleOption; it may be the handle of a knife
	roleOption
	roleParent // names a product only in a variation; it may be a category
	roleType
)

// roleOf does not allocate for an ASCII key, because a node reads all keys before it becomes ready.
func roleOf(key []byte) role {
	folded := make([]byte, 0, 64)

	for _, c := range key {
		switch {
		case c >= utf8.RuneSelf:
			return roles[vocabulary.WithoutAccents(spelling.Fold(string(key)))]
		case c >= 'A' && c <= 'Z':
			folded = append(folded, c-'A'+'a')
		case c >= 'a' && c <= 'z', c >= '0' && c <= '9':
			folded = append(folded, c)
		}
	}

	return roles[string(folded)]
}

// IsBarcodeKey reports whether a metadata key or header names a barcode.
func IsBarcodeKey(key string) bool { return roleOf([]byte(key)) == roleBarcode }

// IsItemNumberKey reports whether a metadata key or header names a SKU.
func IsItemNumberKey(key string) bool { return roleOf([]byte(key)) == roleItemNumber }
