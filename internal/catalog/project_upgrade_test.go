package catalog

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

func everyUpgrade() []Body {
	return []Body{&UpgradeProject{Project: 1, HadParcels: true, Keys: []AddedScopes{{Key: 1, Scopes: []string{"balances"}}}}}
}

func TestUpgradeGoldens(t *testing.T) {
	goldenCommands(t, "upgrade.txt", everyUpgrade())
}

func TestProjectIsUpgradedOnce(t *testing.T) {
	m := newShop(t)
	key := m.ok(&CreateKey{Project: 1, Class: ServerKey, Role: "USER", Scopes: []string{"codes"}, Token: Digest256{1}}).Ordinal

	unknownKey := &UpgradeProject{Project: 1, Keys: []AddedScopes{{Key: key + 1, Scopes: []string{"balances"}}}}
	if r := m.as(header(), unknownKey); r.Outcome != coupon.ResourceNotFound || m.c.View().Project(1).Upgraded != 0 {
		t.Fatalf("with an unknown key: outcome = %v, project = %+v", r.Outcome, m.c.View().Project(1))
	}

	upgrade := &UpgradeProject{Project: 1, HadParcels: true, Keys: []AddedScopes{{Key: key, Scopes: []string{"balances"}}}}
	m.ok(upgrade)
	first := m.c.View().Time()

	m.now += 1000
	m.c = restored(t, m.c)
	m.ok(upgrade)

	if p := m.c.View().Project(1); p.Upgraded != first || !p.HadParcels {
		t.Errorf("upgraded at %d with parcels %t, want %d and true", p.Upgraded, p.HadParcels, first)
	}

	if got := m.c.View().Key(key).Scopes; !slices.Equal(got, []string{"codes", "balances"}) {
		t.Errorf("scopes = %q, want codes and balances", got)
	}
}
