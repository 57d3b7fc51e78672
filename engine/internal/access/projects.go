package access

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Projects share only the cluster and the team. Management keys, ADMIN keys of the first project
// and members who are not limited to some projects have cross-project access.

// hasGlobalAccess reports whether a caller has cross-project access.
func (p *Service) hasGlobalAccess(v catalog.View, c *core.Caller) bool {
	if c.Staff != 0 || c.Key == 0 {
		return !p.isLimitedMember(v, c)
	}
	k := v.Key(c.Key)
	first, ok := v.ProjectByRef(domain.DefaultProject)
	return k != nil && ok && k.Project == first.Ordinal && c.Role == core.RoleAdmin && c.Limits == 0
}

// requireGlobalAccess is RequireAdmin for shared resources. It switches c to the first project, which stores
// them.
func (p *Service) requireGlobalAccess(ctx context.Context, c *core.Call) error {
	if err := p.campaigns.RequireAdmin(ctx, c); err != nil {
		return err
	}
	v := p.core.Catalog.View()
	if p.isLimitedMember(v, &c.Caller) {
		return core.Fail(c, wire.KeyForbidden, limitedMemberMessage)
	}
	if !p.hasGlobalAccess(v, &c.Caller) {
		return core.Fail(c, wire.KeyForbidden, "This affects all projects: use a key of the project "+domain.DefaultProject)
	}
	first, _ := v.ProjectByRef(domain.DefaultProject)
	c.Caller.Project = first.Ordinal
	return nil
}

// InProject returns the caller scoped to another project, if permitted.
func (e *Service) InProject(c core.Caller, ref string) (core.Caller, bool) {
	v := e.core.Catalog.View()
	p, ok := v.ProjectByRef(ref)
	if !ok && e.catchUp(v) {
		v = e.core.Catalog.View()
		p, ok = v.ProjectByRef(ref)
	}
	if !ok || !e.opensProject(v, &c, p) {
		return core.Caller{}, false
	}
	c.Project = p.Ordinal
	return c, true
}

// Projects lists the projects that the caller can access.
func (e *Service) Projects(ctx context.Context, c core.Call) (*wire.List[wire.ManagedProject], error) {
	if err := e.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return nil, err
	}
	v, out := e.core.Catalog.View(), lists.EmptyList[wire.ManagedProject](wire.ListData)
	if err := core.StillAllowed(&c, v); err != nil {
		return nil, err
	}
	for _, p := range v.Projects() {
		if e.opensProject(v, &c.Caller, p) {
			out.Data = append(out.Data, *renderManagedProject(p))
		}
	}
	out.Total = int64(len(out.Data))
	return out, nil
}

// ManagedProject reads the caller's project.
func (p *Service) ManagedProject(ctx context.Context, c core.Call) (*wire.ManagedProject, error) {
	if err := p.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return nil, err
	}
	return renderManagedProject(domain.ProjectOf(&c, p.core.Catalog.View())), nil
}

// CreateProject creates a project and its first ADMIN key. Only this response contains the secret.
func (p *Service) CreateProject(ctx context.Context, c core.Call, req *wire.ManagedProjectPut) (*wire.ManagedProject, error) {
	if err := p.requireGlobalAccess(ctx, &c); err != nil {
		return nil, err
	}
	v := p.core.Catalog.View()
	name, currency := strings.TrimSpace(req.Name), cmp.Or(req.Currency, v.Projects()[0].Currency)
	if err := checkProjectName(&c, name); err != nil {
		return nil, err
	}
	if _, err := money.ParseCurrency(currency); err != nil {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "currency", err.Error())
	}
	// validate before creating the project
	settings, err := p.projectSettings(&c, &catalog.Project{}, req)
	if err != nil {
		return nil, err
	}
	project := &catalog.CreateProject{Name: name, Currency: currency, CaseSensitive: req.CaseSensitiveCodes.Value,
		Defaults: cmp.Or(req.Defaults, domain.DefaultsName(domain.ProjectOf(&c, v)))}
	if err := p.admitDefaults(ctx, &c, project.Defaults); err != nil {
		return nil, err
	}
	campaigns.ApplyProjectDefaults(project)
	reply, err := p.core.ChangeCatalog(ctx, &c, core.OpCreate, req, project)
	if core.IsKey(err, wire.KeyDuplicateFound) {
		return nil, core.Field(&c, wire.KeyDuplicateFound, "name", "is already used by another project")
	}
	if err != nil {
		return nil, err
	}
	inside := c
	inside.Caller.Project, inside.Key = reply.Ordinal, ""
	if len(p.core.Catalog.View().Keys(reply.Ordinal)) > 0 { // retry: the key was already issued
		return renderManagedProject(p.core.Catalog.View().Project(reply.Ordinal)), nil
	}
	settings.Project = reply.Ordinal
	if _, err := p.putSettings(ctx, &inside, settings); err != nil {
		return nil, err
	}
	key, err := p.CreateKey(ctx, inside, &wire.APIKeyCreate{Name: "first key", Role: core.RoleAdmin})
	if err != nil {
		return nil, err
	}
	out := renderManagedProject(p.core.Catalog.View().Project(reply.Ordinal))
	out.ServerSideKey = &wire.KeyPair{AppID: key.AppID, AppToken: key.Secret}
	return out, nil
}

func checkProjectName(c *core.Call, name string) error {
	if name == "" || len(name) > catalog.RefBytesMax || strings.ContainsFunc(name, unicode.IsControl) {
		return core.Field(c, wire.KeyInvalidPayload, "name", "is required, with at most 255 bytes and no control characters")
	}
	return nil
}

// UpdateManagedProject changes the caller's project.
func (e *Service) UpdateManagedProject(ctx context.Context, c core.Call, req *wire.ManagedProjectPut) (*wire.ManagedProject, error) {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	p := domain.ProjectOf(&c, e.core.Catalog.View())
	switch sensitive, set := req.CaseSensitiveCodes.Get(); {
	case req.Currency != "" && req.Currency != p.Currency:
		return nil, core.Field(&c, wire.KeyInvalidPayload, "currency", "is fixed when the project is created")
	case set && sensitive != p.CaseSensitive:
		return nil, core.Field(&c, wire.KeyInvalidPayload, "case_sensitive_codes", "is fixed when the project is created")
	case req.Name != "" && req.Name != p.Name && p.Name == domain.DefaultProject:
		return nil, core.Field(&c, wire.KeyInvalidPayload, "name", "must remain "+domain.DefaultProject+" for the first project")
	}
	body, err := e.projectSettings(&c, p, req)
	if err != nil {
		return nil, err
	}
	if name := strings.TrimSpace(req.Name); name != "" && name != p.Name {
		if err := checkProjectName(&c, name); err != nil {
			return nil, err
		}
		body.Name = catalog.Set(name)
	}
	then := *p
	if err := e.patchDefaults(ctx, &c, &then, req.Defaults, body); err != nil {
		return nil, err
	}
	return e.putSettings(ctx, &c, body)
}

func (p *Service) putSettings(ctx context.Context, c *core.Call, body *catalog.UpdateProject) (*wire.ManagedProject, error) {
	reply, err := p.core.ChangeCatalog(ctx, c, core.OpUpdate, body, body)
	if err != nil {
		return nil, err
	}
	if err := p.core.RaiseFence(ctx, c, reply.Fence); err != nil {
		return nil, err
	}
	return renderManagedProject(p.core.Catalog.View().Project(body.Project)), nil
}

// managedActs lists public key permissions in the order of the request's fields.
var managedActs = [...]string{redemption.AllowRedeem, redemption.AllowPublish, redemption.AllowUpdateCustomer, redemption.AllowTrack}

// projectSettings converts a request to a catalog update.
func (e *Service) projectSettings(c *core.Call, p *catalog.Project, req *wire.ManagedProjectPut) (*catalog.UpdateProject, error) {
	if err := e.domain.CheckZone(c, wire.KeyInvalidPayload, "timezone", req.Timezone.Value); err != nil {
		return nil, err
	}
	body := &catalog.UpdateProject{Project: p.Ordinal, TimeZone: domain.PatchOf(req.Timezone)}
	input, allow := wire.PublicKeysUpdate{Origins: req.ClientTrustedDomains}, slices.Clone(p.PublicKeys.Allow)
	input.Origins.Value = slices.Clone(input.Origins.Value)
	for i, domain := range input.Origins.Value {
		if !strings.Contains(domain, "://") {
			input.Origins.Value[i] = "https://" + domain
		}
	}
	for i, on := range [...]wire.Opt[bool]{req.ClientRedeemEnabled, req.ClientPublishEnabled, req.ClientCreateCustomerEnabled, req.ClientLoyaltyEventsEnabled} {
		if !on.Set {
			continue
		}
		allow = slices.DeleteFunc(allow, func(act string) bool { return act == managedActs[i] })
		if on.Value {
			allow = append(allow, managedActs[i])
		}
		input.Allow = wire.Some(allow)
	}
	var err error
	body.PublicKeys, err = patchPublicKeys(c, wire.Some(input))
	return body, err
}

func renderManagedProject(p *catalog.Project) *wire.ManagedProject {
	allows := func(act string) bool { return slices.Contains(p.PublicKeys.Allow, act) }
	return &wire.ManagedProject{ID: p.ID, Name: p.Name, Timezone: domain.ZoneName(p.TimeZone), Currency: p.Currency, CaseSensitiveCodes: p.CaseSensitive,
		ClientTrustedDomains: renderPublicKeys(&p.PublicKeys).Origins, ClientRedeemEnabled: allows(redemption.AllowRedeem), ClientPublishEnabled: allows(redemption.AllowPublish),
		ClientCreateCustomerEnabled: allows(redemption.AllowUpdateCustomer), ClientLoyaltyEventsEnabled: allows(redemption.AllowTrack), CreatedAt: wire.Time(p.Created),
		Defaults: domain.DefaultsName(p)}
}
