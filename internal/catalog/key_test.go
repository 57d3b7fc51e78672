package catalog

import (
	"math"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Two keys that are revoked at one instant, each since the other is there, would leave
// nobody: the entry itself must decide.
func TestLastKeyOfRoleIsProtected(t *testing.T) {
	m := newShop(t)
	add := func(app, role string, class KeyClass, expires int64) *RevokeKey {
		k := newKey(app)
		k.Role, k.Class, k.Expires = role, class, expires
		return &RevokeKey{Project: 1, Key: m.ok(k).Ordinal, LeaveOne: "admin"}
	}
	first := add("first", "admin", ServerKey, 0)
	expires, client := add("expires", "admin", ServerKey, math.MaxInt64), add("client", "admin", ClientKey, 0)
	user := add("user", "user", ServerKey, 0)
	m.wants(coupon.LastKey, header(), first)
	m.ok(user)
	m.ok(client)
	m.ok(expires)
	second := add("second", "admin", ServerKey, 0)
	m.ok(first)
	m.ok(first)
	m.wants(coupon.LastKey, header(), second)
	// A command of v1.0.0, and a restore, end any key.
	m.ok(&RevokeKey{Project: 1, Key: second.Key})
}

// An expired key opens nothing: to keep it would help nobody.
func TestExpiredKeyCanBeRevoked(t *testing.T) {
	m := newShop(t)
	k := newKey("expired")
	k.Expires = m.now + 1
	ordinal := m.ok(k).Ordinal
	m.wants(coupon.LastKey, header(), &RevokeKey{Project: 1, Key: ordinal, LeaveOne: "admin"})
	m.now++
	m.ok(&RevokeKey{Project: 1, Key: ordinal, LeaveOne: "admin"})
}
