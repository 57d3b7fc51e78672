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

// Authenticate finds who an app id and token belong to. It does not allocate.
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

// keyWait is how long a key that nobody knows here is looked for in the cluster: another node may
// have made it a moment ago.
const keyWait = 250 * time.Millisecond

// heardMore is KnowsMore for who has no context.
func (e *People) heardMore(v catalog.View) bool {
	if e.core.IsAlone() {
		return false
	}
	ctx, cancel := context.WithTimeout(e.core.Running, keyWait)
	defer cancel()
	return e.core.KnowsMore(ctx, v)
}

// AuthenticateManagement finds who the id and the token of a management key belong to.
func (e *People) AuthenticateManagement(id, token []byte) (core.Caller, bool) {
	return e.authenticate(id, token, catalog.ManagementKey)
}

// opens finds who a key stands for in a state of the catalog.
func (e *People) opens(v catalog.View, appID, token []byte, class catalog.KeyClass) (core.Caller, bool) {
	digest := catalog.Digest256(sha256.Sum256(token))
	k, ok := v.KeyByAppID(appID)
	if !ok {
		// The same work for an app id that does not exist.
		var none catalog.Key
		none.Accepts(&digest, v.Time())
		return core.Caller{}, false
	}
	if !k.Accepts(&digest, e.core.DayOf(v)) {
		return core.Caller{}, false
	}
	return e.caller(v, k, &digest, class)
}

// caller is who a key stands for. A key of one class never passes for one of another.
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

// ActsAs returns who has the rights of an access key of a project, by its id, while it is in force. Nobody has shown its
// token, and nothing comes from a network: the server itself does what the project has told it.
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

// tableRole is the role of a key in the table of rights; 0 for one that is not there.
func tableRole(role string) staff.Role {
	switch role {
	case core.RoleCheckout:
		return staff.Checkout
	case core.RoleShop:
		return staff.Shop
	}
	return 0
}

// OpensFrom reports whether the key of a caller that is Bound opens from an address.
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

// MayDeny returns an error where a key that nobody knows here may be good all the same: this node does
// not hear what others have made. It is asked after Authenticate, which has looked for news.
func (e *People) MayDeny() error {
	if p := e.core.Proof; p != nil && time.Since(p.Began)-time.Duration(p.At.Load()) > 2*keyWait {
		return e.core.HearsNothing(new(core.Call))
	}
	return nil
}
