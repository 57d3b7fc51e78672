package people

import (
	"context"
	"crypto/sha256"
	"net/netip"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/staff"
)

// Authenticate returns the caller for an app ID and token. It does not allocate.
func (e *People) Authenticate(appID, token []byte) (core.Caller, bool) {
	return e.authenticate(appID, token, catalog.ServerKey)
}

func (e *People) authenticate(appID, token []byte, class catalog.KeyClass) (core.Caller, bool) {
	v := e.core.Catalog.View()
	caller, ok := e.opens(v, appID, token, class)
	if !ok && e.heardMore(v) {
		caller, ok = e.opens(e.core.Catalog.View(), appID, token, class)
	}
	if ok {
		e.keyUses.note(caller.Key, e.core.Clock.UnixMilli())
	}
	return caller, ok
}

// keyWait bounds the wait for an unknown key, which another node may have just created.
const keyWait = 250 * time.Millisecond

// heardMore calls KnowsMore with a timeout of keyWait.
func (e *People) heardMore(v catalog.View) bool {
	if e.core.IsAlone() {
		return false
	}
	ctx, cancel := context.WithTimeout(e.core.Running, keyWait)
	defer cancel()
	return e.core.KnowsMore(ctx, v)
}

// AuthenticateManagement returns the caller for a management key.
func (e *People) AuthenticateManagement(id, token []byte) (core.Caller, bool) {
	return e.authenticate(id, token, catalog.ManagementKey)
}

func (e *People) opens(v catalog.View, appID, token []byte, class catalog.KeyClass) (core.Caller, bool) {
	digest := catalog.Digest256(sha256.Sum256(token))
	k, ok := v.KeyByAppID(appID)
	if !ok {
		// Do the same work for unknown app IDs, to avoid a timing leak.
		var none catalog.Key
		none.Accepts(&digest, v.Time())
		return core.Caller{}, false
	}
	if !k.Accepts(&digest, e.core.DayOf(v)) {
		return core.Caller{}, false
	}
	return e.caller(v, k, &digest, class)
}

// caller returns the caller for k, which must be of the given class.
func (e *People) caller(v catalog.View, k *catalog.Key, token *catalog.Digest256, class catalog.KeyClass) (core.Caller, bool) {
	p := v.Project(k.Project)
	if p == nil || !p.Active || k.Class != class {
		return core.Caller{}, false
	}
	caller := core.Caller{Project: k.Project, Key: k.Ordinal, Role: k.Role}
	core.Proof(&caller).Token = token.Mark()
	if tableRole(k.Role) != 0 || len(k.Scopes)+len(k.Networks) > 0 {
		caller.Limits, caller.Bound = limitsOf(k), len(k.Networks) > 0
		caller.LegacyRights = e.core.HasLegacyRights(p, k)
	}
	if class == catalog.ManagementKey {
		caller.Role = core.RoleAdmin
	}
	return caller, true
}

// ActsAs returns a caller with the permissions of an active API key, for work the server does on
// the project's behalf. Token and network checks do not apply.
func (e *People) ActsAs(project uint32, key string) (core.Caller, bool) {
	v := e.core.Catalog.View()
	k, ok := v.KeyByID(key)
	if !ok || k.Project != project || !k.Open(e.core.DayOf(v)) {
		return core.Caller{}, false
	}
	caller, ok := e.caller(v, k, new(catalog.Digest256), catalog.ServerKey)
	core.Proof(&caller).Token, caller.Bound = 0, false
	caller.LegacyRights = false // v1.1.0 had no queue sources
	if ok {
		e.keyUses.note(k.Ordinal, e.core.Clock.UnixMilli())
	}
	return caller, ok
}

func limitsOf(k *catalog.Key) staff.Limits { return staff.KeyLimits(tableRole(k.Role), k.Scopes) }

// tableRole maps a key role to its role in the permission table, or 0.
func tableRole(role string) staff.Role {
	switch role {
	case core.RoleCheckout:
		return staff.Checkout
	case core.RoleShop:
		return staff.Shop
	}
	return 0
}

// OpensFrom reports whether a Bound caller's key may be used from addr.
func (e *People) OpensFrom(c core.Caller, addr netip.Addr) bool {
	k := e.core.Catalog.View().Key(c.Key)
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
func (e *People) MayDeny() error {
	if p := e.core.Proof; p != nil && time.Since(p.Began)-time.Duration(p.At.Load()) > 2*keyWait {
		return e.core.HearsNothing(new(core.Call))
	}
	return nil
}
