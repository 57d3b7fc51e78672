package catalog

import "github.com/scrip-engine/scrip/internal/coupon"

// Bearer tokens are signed, not stored. They have their own rotatable key, because the cluster
// secret determines code placement and cannot change. Older clusters signed with the secret.

// SetSigningKey installs a signing key, invalidating tokens signed by the previous one.
type SetSigningKey struct {
	Key Secret `json:"key"`
	// SecretUntil is the time until which tokens signed with the cluster secret are accepted; 0
	// revokes them.
	SecretUntil int64 `json:"secret_until,omitempty"`
}

func (*SetSigningKey) kind() Kind { return KindSetSigningKey }

func (*SetSigningKey) scope() (uint32, string) { return 0, "" }

func (b *SetSigningKey) check() error {
	var c checker
	c.require(b.Key != Secret{}, "key", "missing")
	c.atLeast("secret_until", b.SecretUntil, 0)
	return c.err
}

func (b *SetSigningKey) apply(x *txn) Reply {
	if x.next.cluster == nil {
		return reject(coupon.ResourceNotFound)
	}
	cluster := *x.next.cluster
	cluster.SigningKey, cluster.SecretSignsUntil = b.Key, b.SecretUntil
	x.next.cluster = &cluster
	x.record("cluster.signing_key_changed", 0, cluster.ID, summary{})
	return x.done(cluster.ID, 0)
}
