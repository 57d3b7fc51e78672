package campaigns

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/checkout/declines"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
)

const missingTargetsMax = 20

// target is a reference that works only while its document exists. A product's source ID is none,
// because it matches order lines without the catalog.
type target struct {
	kind catalog.DocumentKind
	ref  string
}

// targetCache holds the targets of each version of an object, because the overview polls all offers.
type targetCache struct {
	campaigns core.Decoded[catalog.Campaign, []target]
	tiers     core.Decoded[catalog.Document, []target]
	rules     core.Decoded[catalog.ValidationRule, []target]
}

var kindsByPrefix = map[string]catalog.DocumentKind{
	coupon.PrefixCollection: catalog.DocumentCollection,
	coupon.PrefixProduct:    catalog.DocumentProduct,
	coupon.PrefixSKU:        catalog.DocumentSKU,
	coupon.PrefixSegment:    catalog.DocumentSegment,
}

// MissingTargets returns the first references in a campaign's discounts and rules that do not resolve.
// It omits single codes, and tiers that are disabled or have ended.
func (svc *Service) MissingTargets(v catalog.View, m *catalog.Campaign) (missing []string) {
	for _, t := range svc.targetsOfCampaign(v, m) {
		if _, exists := v.DocumentByRef(m.Project, t.kind, t.ref); !exists {
			missing = append(missing, t.ref)
		}
	}

	slices.Sort(missing)
	missing = slices.Compact(missing)

	return missing[:min(len(missing), missingTargetsMax)]
}

func (svc *Service) targetsOfCampaign(v catalog.View, m *catalog.Campaign) (targets []target) {
	for _, assigned := range m.Rules {
		targets = append(targets, svc.targetsOfRule(v.ValidationRule(assigned.Rule))...)
	}

	if !offerterms.IsPromotion(m) {
		return append(targets, targetsOfDiscount(svc, &svc.targets.campaigns, m, m.Voucher.Discount)...)
	}

	for _, d := range svc.domain.TiersOf(v, m.Ordinal) {
		tier := svc.storedTier(v, d)

		hasEnded := tier.body.End != 0 && tier.body.End <= svc.core.Clock.UnixMilli()
		if tier.body.Off || hasEnded {
			continue
		}

		targets = append(targets, targetsOfDiscount(svc, &svc.targets.tiers, d, tier.body.Discount)...)
		targets = append(targets, svc.targetsOfRule(tier.rule)...)
	}

	return targets
}

func targetsOfDiscount[O any](svc *Service, cache *core.Decoded[O, []target], owner *O, encoded []byte) []target {
	return cachedTargets(svc, cache, owner, func() []byte { return []byte(domain.MustJSON(shownDiscount(encoded))) })
}

func (svc *Service) targetsOfRule(rule *catalog.ValidationRule) []target {
	if rule == nil {
		return nil
	}

	return cachedTargets(svc, &svc.targets.rules, rule, func() []byte { return domain.ReadDefinition(rule).Rules })
}

// cachedTargets returns the targets in the JSON form of an object's terms, or none if it is unreadable.
func cachedTargets[O any](svc *Service, cache *core.Decoded[O, []target], owner *O, terms func() []byte) []target {
	targets, isReadable := cache.Find(owner, func() ([]target, error) {
		var value any
		err := json.Unmarshal(terms(), &value)

		return svc.appendTargets(nil, value), err
	})
	if !isReadable {
		return nil
	}

	return *targets
}

// appendTargets finds collection objects, and the IDs that this cluster generated, at any depth.
func (svc *Service) appendTargets(targets []target, value any) []target {
	switch value := value.(type) {
	case string:
		if kind, isGenerated := svc.kindOfID(value); isGenerated {
			return append(targets, target{kind, value})
		}
	case []any:
		for _, item := range value {
			targets = svc.appendTargets(targets, item)
		}
	case map[string]any:
		if id, hasID := value["id"].(string); hasID && value["object"] == declines.ObjectCollection {
			return append(targets, target{catalog.DocumentCollection, id})
		}

		if sourceID, _ := value["source_id"].(string); sourceID != "" {
			return targets
		}

		for _, member := range value {
			targets = svc.appendTargets(targets, member)
		}
	}

	return targets
}

func (svc *Service) kindOfID(text string) (kind catalog.DocumentKind, isGenerated bool) {
	prefix := text[:strings.IndexByte(text, '_')+1]

	kind, isKnown := kindsByPrefix[prefix]
	if isKnown {
		_, isGenerated = svc.core.Secret.ParseCatalogID(prefix, text)
	}

	return kind, isGenerated
}
