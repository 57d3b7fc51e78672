package access

import (
	"context"
	"crypto/sha256"
	"fmt"
	"math"
	"net/netip"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/wire"
)

// CreateKey creates an API key, or a public key for the role CLIENT. Only this response contains
// the secret.
func (p *Service) CreateKey(ctx context.Context, c core.Call, req *wire.APIKeyCreate) (*wire.APIKey, error) {
	if err := p.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	own := *req
	req = &own
	p.domain.ResolveDates(domain.ProjectOf(&c, p.core.Catalog.View()), nil, new(wire.Time), &req.ExpiresAt)
	token := core.RandomText(core.TokenBytes)
	role := req.Role
	if role == "" {
		role = core.RoleUser
	}
	// The token is random, so it is excluded from the idempotency check, and a replay has no
	// secret.
	class := catalog.ServerKey
	switch role {
	case core.RoleClient:
		class = catalog.ClientKey
	case core.RoleManagement, core.RoleManagementRestricted:
		class = catalog.ManagementKey
	}
	networks, err := parseNetworks(&c, wire.Elements(req.Networks))
	body := &catalog.CreateKey{Project: c.Caller.Project, Name: req.Name, Class: class, Role: role,
		Scopes: wire.Elements(req.Scopes), Networks: networks, Token: sha256.Sum256([]byte(token)), Expires: int64(req.ExpiresAt)}
	var reply catalog.Reply
	if err == nil {
		err = p.authorizeKeyChange(&c, &catalog.Key{Project: body.Project, Class: class, Role: role, Scopes: body.Scopes})
	}
	if err == nil {
		err = p.validateNewKey(&c, req)
	}
	if err == nil {
		body.Maker = personOf(p.core.Catalog.View(), p.core.Actor(&c))
	}
	if err != nil {
		reply, err = p.core.ReplayOrReject(ctx, err, &c, core.OpCreate, req, body)
	} else {
		reply, err = p.core.ChangeCatalog(ctx, &c, core.OpCreate, req, body)
	}
	if err != nil {
		return nil, err
	}
	out := renderKey(p.core.Catalog.View().Key(reply.Ordinal))
	if !reply.Replayed {
		out.Secret = token
	}
	return out, nil
}

// validateNewKey rejects a key that would be unusable.
func (p *Service) validateNewKey(c *core.Call, req *wire.APIKeyCreate) error {
	if on, set := req.Active.Get(); set && !on {
		return core.Field(c, wire.KeyNotSupported, "active", "New keys are always active; revoke a key to disable it")
	}
	if strings.ContainsFunc(req.Name, unicode.IsControl) {
		return core.Field(c, wire.KeyInvalidPayload, "name", "must not contain control characters")
	}
	if req.ExpiresAt != 0 && int64(req.ExpiresAt) <= p.core.ExpiryTime(p.core.Catalog.View()) {
		return core.Field(c, wire.KeyInvalidPayload, "expires_at", "must be in the future")
	}
	for i, scope := range wire.Elements(req.Scopes) {
		a, _, err := staff.ParseScope(scope)
		if err == nil && !core.LimitsOf(&catalog.Key{Role: req.Role, Scopes: []string{scope}}).May(a, staff.Own) {
			err = fmt.Errorf("a key with the role %s has no permissions in %s", req.Role, a)
		}
		if err != nil {
			return core.Field(c, wire.KeyInvalidPayload, fmt.Sprintf("scopes[%d]", i), err.Error())
		}
	}
	manages := req.Role == core.RoleManagement || req.Role == core.RoleManagementRestricted
	if manages && (len(wire.Elements(req.Scopes)) > 0 || !p.hasGlobalAccess(p.core.Catalog.View(), &c.Caller) || domain.ProjectOf(c, p.core.Catalog.View()).Name != domain.DefaultProject) {
		err := core.FailWith(c, wire.KeyInvalidPayload, messages.ManagementKeyProject, domain.DefaultProject)
		err.Field = "role"
		return err
	}
	if req.Role == core.RoleClient && len(wire.Elements(req.Scopes))+len(wire.Elements(req.Networks)) > 0 {
		return core.Field(c, wire.KeyInvalidPayload, "role", "CLIENT keys cannot have scopes or networks: configure public keys with PUT /v1/project")
	}
	return nil
}

// parseNetworks parses a key's network allowlist. A bare address is a single-host network.
func parseNetworks(c *core.Call, texts []string) (networks []string, err error) {
	for i, text := range texts {
		network, err := netip.ParsePrefix(text)
		if addr, addrErr := netip.ParseAddr(text); addrErr == nil && addr.Zone() == "" {
			network, err = addr.Prefix(addr.BitLen())
		}
		field := fmt.Sprintf("networks[%d]", i)
		switch {
		case err != nil:
			return nil, core.Field(c, wire.KeyInvalidPayload, field, "must be an IP address or a network such as 192.0.2.0/24")
		case network.Addr().Is4In6():
			return nil, core.Field(c, wire.KeyInvalidPayload, field, "must be written as IPv4")
		case network != network.Masked():
			return nil, core.Field(c, wire.KeyInvalidPayload, field, "has host bits set: use "+network.Masked().String()+" or "+network.Addr().String())
		}
		networks = append(networks, network.String())
	}
	return networks, nil
}

// FilteredKeys lists the project's keys that match filters, revoked ones too. The syntax is that of
// Page.Filters.
func (p *Service) FilteredKeys(ctx context.Context, c core.Call, filters string) (*wire.List[wire.APIKey], error) {
	if err := p.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	v := p.core.Catalog.View()
	w, err := p.lists.ReadFilters(&c, domain.ProjectOf(&c, v), lists.ShapeOf[wire.APIKey]("key", wire.ListData), filters)
	if err != nil {
		return nil, err
	}
	out := lists.EmptyList[wire.APIKey](wire.ListData)
	for _, k := range v.Keys(c.Caller.Project) {
		shown := renderKey(k)
		shown.LastUsedAt = p.lastUsed(v, k)
		if k.Maker != 0 {
			shown.MakerID = p.renderActor(&c, k.Maker|catalog.ActorStaff).ID
		}
		object, err := wire.AppendObject(nil, shown)
		if err != nil {
			return nil, core.AsWire(&c, err)
		}
		if w.Matches(object) {
			out.Data = append(out.Data, *shown)
		}
	}
	out.Total = int64(len(out.Data))
	return out, nil
}

// RotateKey issues a new secret. The previous one stays valid until the next rotation, so clients
// can switch without downtime.
func (p *Service) RotateKey(ctx context.Context, c core.Call, id string) (*wire.APIKey, error) {
	k, err := p.findKey(ctx, &c, id)
	if err != nil {
		return nil, err
	}
	token := core.RandomText(core.TokenBytes)
	reply, err := p.core.ChangeCatalog(ctx, &c, core.OpUpdate, struct{ Rotate string }{id}, &catalog.RotateKey{
		Project: k.Project, Key: k.Ordinal, Token: sha256.Sum256([]byte(token)), PreviousUntil: math.MaxInt64, NoteEnded: true,
		Unmade: k.Maker != 0 && k.Maker != personOf(p.core.Catalog.View(), p.core.Actor(&c))})
	if err != nil {
		return nil, err
	}
	if err := p.node.RecordRevocations(&c, k.Ordinal); err != nil {
		return nil, err
	}
	if err := p.core.RaiseFence(ctx, &c, reply.Fence); err != nil {
		return nil, err
	}
	out := renderKey(p.core.Catalog.View().Key(k.Ordinal))
	if !reply.Replayed {
		out.Secret = token
	}
	return out, nil
}

// RevokeKey permanently revokes a key; no later request with it succeeds (P7). A project's last
// non-expiring admin key cannot be revoked.
func (p *Service) RevokeKey(ctx context.Context, c core.Call, id string) error {
	k, err := p.findKey(ctx, &c, id)
	if err != nil {
		return err
	}
	reply, err := p.core.ChangeCatalog(ctx, &c, core.OpDelete, struct{ Revoke string }{id},
		&catalog.RevokeKey{Project: k.Project, Key: k.Ordinal, LeaveOne: core.RoleAdmin})
	if err != nil {
		return err
	}
	if err := p.node.RecordRevocations(&c, k.Ordinal); err != nil {
		return err
	}
	return p.core.RaiseFence(ctx, &c, reply.Fence)
}

// findKey finds a key that the caller may change.
func (p *Service) findKey(ctx context.Context, c *core.Call, id string) (*catalog.Key, error) {
	if err := p.campaigns.RequireAdmin(ctx, c); err != nil {
		return nil, err
	}
	v := p.core.Catalog.View()
	k, ok := v.KeyByID(id)
	if !ok {
		k, ok = v.KeyByAppID([]byte(id))
	}
	if !ok || k.Project != c.Caller.Project {
		return nil, core.Missing(c, "key", id)
	}
	return k, p.authorizeKeyChange(c, k)
}

func renderKey(k *catalog.Key) *wire.APIKey {
	return &wire.APIKey{ID: k.ID, AppID: k.AppID, Name: k.Name, Role: k.Role, Scopes: wire.ListOrNil(k.Scopes), Networks: wire.ListOrNil(k.Networks), CreatedAt: wire.Time(k.Created),
		RevokedAt: wire.Time(k.Revoked), ExpiresAt: wire.Time(k.Expires), Object: "api_key"}
}
