package catalog

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// UpgradeProject records that a project's removed settings no longer apply, and stores what must
// outlast them. Repeating it changes nothing.
type UpgradeProject struct {
	Project    uint32        `json:"project"`
	HadParcels bool          `json:"had_parcels,omitempty"` // see Project
	Keys       []AddedScopes `json:"keys,omitempty"`
}

// AddedScopes are scopes that a key receives besides its own.
type AddedScopes struct {
	Key    uint32   `json:"key"`
	Scopes []string `json:"scopes"`
}

func (*UpgradeProject) kind() Kind                { return KindUpgradeProject }
func (b *UpgradeProject) scope() (uint32, string) { return b.Project, "" }

func (b *UpgradeProject) check() error {
	var c checker
	c.ordinal("project", b.Project)

	for _, added := range b.Keys {
		c.ordinal("keys.key", added.Key)

		for _, scope := range added.Scopes {
			c.word("keys.scopes", scope)
		}
	}

	return c.err
}

func (b *UpgradeProject) apply(x *txn) Reply {
	old := x.project(b.Project)
	if old == nil {
		return reject(coupon.ResourceNotFound)
	}

	if old.Upgraded != 0 {
		return x.done(old.ID, old.Ordinal)
	}

	for _, added := range b.Keys {
		key := x.key(b.Project, added.Key)
		if key == nil {
			return reject(coupon.ResourceNotFound)
		}

		wider := *key
		wider.Scopes = slices.Concat(key.Scopes, added.Scopes)
		wider.Updated, wider.Version = x.next.now, x.next.index
		x.next.putKey(key, &wider)
	}

	p := *old
	p.Upgraded, p.HadParcels, p.Version = x.next.now, b.HadParcels, x.next.index
	x.next.putProject(old, &p)

	return x.done(p.ID, p.Ordinal)
}

// markUpgraded keeps the migration from taking settings that were chosen in format 9 for those of an
// earlier release. No node serves before it has upgraded all projects.
func (x *txn) markUpgraded(p *Project) {
	if x.version >= Format9 && p.Upgraded == 0 {
		p.Upgraded = x.next.now
	}
}
