package catalog

import "slices"

// PublicKeys configures browser access. Its strings are opaque API values.
type PublicKeys struct {
	// Origins are the web sites whose pages may use the project's public keys.
	Origins []string `json:"origins,omitempty"`
	// Allow lists the operations permitted in addition to validation.
	Allow []string `json:"allow,omitempty"`
}

// Allows reports whether public keys may perform the operation.
func (k *PublicKeys) Allows(word string) bool { return slices.Contains(k.Allow, word) }

// PublicKeysPatch replaces the lists that are set.
type PublicKeysPatch struct {
	Origins Patch[[]string] `json:"origins,omitzero"`
	Allow   Patch[[]string] `json:"allow,omitzero"`
}

func (p *PublicKeysPatch) check(c *checker) {
	c.require(len(p.Origins.value) <= OriginsMax, "public_keys.origins", "too many")
	for _, origin := range p.Origins.value {
		c.text("public_keys.origins", origin, 1, RefBytesMax)
	}
	c.require(len(p.Allow.value) <= OriginsMax, "public_keys.allow", "too many")
	for _, word := range p.Allow.value {
		c.word("public_keys.allow", word)
	}
}

func (p *PublicKeysPatch) applyTo(k *PublicKeys, changed *[]string) {
	p.Origins.applyTo(&k.Origins, "public_keys.origins", changed)
	p.Allow.applyTo(&k.Allow, "public_keys.allow", changed)
}
