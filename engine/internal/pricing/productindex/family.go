package productindex

import (
	"crypto/sha256"
	"encoding/base64"

	"github.com/scrip-engine/scrip/internal/text/productkeys"
)

// familyBytes is the length of the hash that sales store in place of a parent's name.
const familyBytes = 9

// Family returns a short key that the imported variants of one product share, or "".
func (g *Item) Family() string {
	if g.Product == nil || g.compiled == nil {
		return ""
	}

	if known := g.compiled.family.Load(); known != nil {
		return *known
	}

	var family string

	if parent := productkeys.Of(g.Content.Metadata).VariantOf; parent != "" {
		sum := sha256.Sum256([]byte(parent))
		family = base64.RawStdEncoding.EncodeToString(sum[:familyBytes])
	}

	g.compiled.family.Store(&family)

	return family
}
