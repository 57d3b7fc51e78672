package access

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// patchCompatibility adds a changed compatibility setting to body. An unchanged value is omitted:
// clients send back what they read.
func (p *Service) patchCompatibility(c *core.Call, release string, body *catalog.UpdateProject) error {
	switch {
	case release == "" || release == p.core.CompatibilityOf(domain.ProjectOf(c, p.core.Catalog.View())):
		return nil
	case release != core.CompatibilityLegacy && release != core.CompatibilityCurrent:
		return core.Field(c, wire.KeyInvalidPayload, "compatibility", "must be v1.1.0 or v1.2.0")
	case c.Caller.Limits != 0 || !domain.CanGrantValue(c):
		return core.Field(c, wire.KeyForbidden, "compatibility", "changes the rights of keys, so it requires an ADMIN key without scopes")
	}
	body.Compatibility = catalog.Set(release)
	return nil
}

// patchProductCompatibility is patchCompatibility for the pricing and import of products.
func (p *Service) patchProductCompatibility(c *core.Call, req *wire.ProjectUpdate, body *catalog.UpdateProject) (err error) {
	project := domain.ProjectOf(c, p.core.Catalog.View())

	body.PricingCompatibility, err = patchRelease(c, "pricing_compatibility", p.core.PricingCompatibilityOf(project), req.PricingCompatibility)
	if err != nil {
		return err
	}

	body.ImportCompatibility, err = patchRelease(c, "import_compatibility", p.core.ImportCompatibilityOf(project), req.ImportCompatibility)

	return err
}

func patchRelease(c *core.Call, field, current, requested string) (patch catalog.Patch[string], err error) {
	switch requested {
	case "", current:
		return patch, nil
	case core.ReleaseV150, core.ReleaseV160:
		return catalog.Set(requested), nil
	}

	return patch, core.Field(c, wire.KeyInvalidPayload, field, "must be v1.5.0 or v1.6.0")
}

// auditAreasSinceV120 are the audited objects that v1.1.0 did not have. Their stored fields
// include request bodies and are never listed unfiltered.
var auditAreasSinceV120 = [...]string{"sink", "source", "automations", "loyalty_tier", "import_answer", "request", "kept_codes", "branch", "till"}

// legacyChanges returns the changes of an audit record with their stored names and types, as
// v1.1.0 listed them. Codes stay masked and former webhook secrets stay hidden.
func (p *Service) legacyChanges(v catalog.View, r *catalog.Record) []wire.AuditChange {
	area, _, _ := strings.Cut(r.Kind, ".")
	if slices.Contains(auditAreasSinceV120[:], area) {
		return p.formatChanges(v, r)
	}
	out := []wire.AuditChange{}
	for i, change := range r.Changes {
		switch {
		case area == "webhook" && change.Field == "former":
		case change.Field == "code":
			codeOnly := *r
			codeOnly.Changes = r.Changes[i : i+1]
			out = append(out, p.formatChanges(v, &codeOnly)...)
		default:
			out = append(out, wire.AuditChange{Field: change.Field, Before: change.Before, After: change.After})
		}
	}
	return out
}
