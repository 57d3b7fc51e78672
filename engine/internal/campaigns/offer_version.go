package campaigns

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// offerPart identifies one version of a stored object.
type offerPart struct {
	id      string
	version uint64 // the catalog index of its last change

	isTierRule bool // a tier's rule or its assignment
}

// parts lists the stored objects of the offer, in the same order on every node.
func (o *offer) parts() []offerPart {
	parts := []offerPart{{id: o.campaign.ID, version: o.campaign.Version}}

	for _, rule := range o.rules {
		parts = append(parts, offerPart{id: rule.ID, version: rule.Version})
	}

	for _, tier := range o.tiers {
		if d := tier.document; d != nil {
			parts = append(parts, offerPart{id: d.ID, version: d.Version})
		}

		if d := tier.assignment; d != nil {
			parts = append(parts, offerPart{id: d.ID, version: d.Version, isTierRule: true})
		}

		if rule := tier.rule; rule != nil {
			parts = append(parts, offerPart{id: rule.ID, version: rule.Version, isTierRule: true})
		}
	}

	for _, set := range o.sets() {
		parts = append(parts, offerPart{id: set.ID, version: set.Version})
	}

	return parts
}

// digest changes whenever a part is added, changed or removed.
func (o *offer) digest() string {
	var text []byte
	for _, part := range o.parts() {
		text = fmt.Appendf(text, "%s@%d ", part.id, part.version)
	}

	sum := sha256.Sum256(text)

	return hex.EncodeToString(sum[:16])
}

// version is weaker than digest: it misses the rules of tiers, and deleted sets. Its value must not
// change, because a node of v1.4.0 closes every request for which it computes another.
func (o *offer) version() string {
	if o.campaign.Ordinal == 0 {
		return ""
	}

	var newest uint64
	for _, part := range o.parts() {
		if !part.isTierRule {
			newest = max(newest, part.version)
		}
	}

	return fmt.Sprintf("%d.%d", newest, len(o.tiers))
}

// VersionOf returns the core.PendingChange.Version of a campaign.
func (svc *Service) VersionOf(v catalog.View, m *catalog.Campaign) string {
	return svc.offerOf(v, m).version()
}
