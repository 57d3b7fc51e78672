package access

import (
	"context"
	"crypto/sha256"
	"net/netip"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// Authenticate returns the Caller for an app ID and token. It does not allocate.
func (p *Service) Authenticate(appID, token []byte) (core.Caller, bool) {
	return p.authenticate(appID, token, catalog.ServerKey)
}

func (p *Service) authenticate(appID, token []byte, class catalog.KeyClass) (core.Caller, bool) {
	v := p.core.Catalog.View()
	caller, ok := p.verifyKey(v, appID, token, class)
	if !ok && p.catchUp(v) {
		caller, ok = p.verifyKey(p.core.Catalog.View(), appID, token, class)
	}
	if ok {
		p.keyUses.record(caller.Key, p.core.Clock.UnixMilli())
	}
	return caller, ok
}

// keyWait bounds the wait for an unknown key, which another node may have just created.
const keyWait = 250 * time.Millisecond

// catchUp waits up to keyWait for a current catalog, and reports whether it is newer than v. MayDeny
// reports a failure.
func (p *Service) catchUp(v catalog.View) bool {
	if p.core.IsStandalone() {
		return false
	}
	ctx, cancel := context.WithTimeout(p.core.Running, keyWait)
	defer cancel()
	if err := p.core.Freshness.Confirm(ctx); err != nil {
		p.catchUpFailed.Store(new(time.Now()))
	}
	return p.core.Catalog.View().Index() != v.Index()
}

// AuthenticateManagement returns the Caller for a management key.
func (p *Service) AuthenticateManagement(id, token []byte) (core.Caller, bool) {
	return p.authenticate(id, token, catalog.ManagementKey)
}

func (p *Service) verifyKey(v catalog.View, appID, token []byte, class catalog.KeyClass) (core.Caller, bool) {
	digest := catalog.Digest256(sha256.Sum256(token))
	k, ok := v.KeyByAppID(appID)
	if !ok {
		// Do the same work for unknown app IDs, to avoid a timing leak.
		var none catalog.Key
		none.Accepts(&digest, v.Time())
		return core.Caller{}, false
	}
	if !k.Accepts(&digest, p.core.ExpiryTime(v)) {
		return core.Caller{}, false
	}
	return p.caller(v, k, &digest, class)
}

// caller returns the caller for k, which must be of the given class.
func (e *Service) caller(v catalog.View, k *catalog.Key, token *catalog.Digest256, class catalog.KeyClass) (core.Caller, bool) {
	p := v.Project(k.Project)
	if p == nil || !p.Active || k.Class != class {
		return core.Caller{}, false
	}
	caller := core.Caller{Project: k.Project, Key: k.Ordinal, Role: k.Role}
	core.CallerState(&caller).Token = token.Mark()
	if core.TableRole(k.Role) != 0 || len(k.Scopes)+len(k.Networks) > 0 {
		caller.Limits, caller.Bound = core.LimitsOf(k), len(k.Networks) > 0
	}
	if class == catalog.ManagementKey {
		caller.Role = core.RoleAdmin
	}
	return caller, true
}

// ActsAs returns a caller with the permissions of an active API key, for work the server does on
// the project's behalf. Token and network checks do not apply.
func (p *Service) ActsAs(project uint32, key string) (core.Caller, bool) {
	v := p.core.Catalog.View()
	k, ok := v.KeyByID(key)
	if !ok || k.Project != project || !k.Open(p.core.ExpiryTime(v)) {
		return core.Caller{}, false
	}
	caller, ok := p.caller(v, k, new(catalog.Digest256), catalog.ServerKey)
	core.CallerState(&caller).Token, caller.Bound = 0, false
	if ok {
		p.keyUses.record(k.Ordinal, p.core.Clock.UnixMilli())
	}
	return caller, ok
}

// OpensFrom reports whether a Bound caller's IP allowlist includes addr.
func (p *Service) OpensFrom(c core.Caller, addr netip.Addr) bool {
	k := p.core.Catalog.View().Key(c.Key)
	if k == nil {
		return false
	}
	for _, text := range k.Networks {
		if network, err := netip.ParsePrefix(text); err == nil && network.Contains(addr) {
			return true
		}
	}
	return len(k.Networks) == 0
}

// MayDeny returns an error if this node's catalog may be too stale to reject an unknown key. Call
// it after Authenticate, which tries to catch up.
func (e *Service) MayDeny() error {
	p, failed := e.core.Freshness, e.catchUpFailed.Load()
	if p == nil {
		return nil
	}
	if time.Since(p.Began)-time.Duration(p.ConfirmedAt.Load()) > 2*keyWait || failed != nil && time.Since(*failed) < keyWait {
		return e.core.NoQuorumError(new(core.Call))
	}
	return nil
}
