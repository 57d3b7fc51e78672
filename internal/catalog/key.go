package catalog

import (
	"crypto/subtle"
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Key is an API key: an app ID and up to two tokens, for rotation without downtime. Tokens are 256
// random bits, so plain SHA-256 is both safe and fast.
type Key struct {
	ID      string   `json:"id"`
	Ordinal uint32   `json:"ordinal"`
	Project uint32   `json:"project"`
	AppID   string   `json:"app_id"` // unique in the cluster, also after a revocation
	Name    string   `json:"name,omitempty"`
	Class   KeyClass `json:"class"`
	// Role and Scopes are interpreted by the API layer.
	Role   string   `json:"role"`
	Scopes []string `json:"scopes,omitempty"`
	// Networks is a CIDR allowlist. Empty allows all addresses.
	Networks []string `json:"networks,omitempty"`
	// Token and Previous are the SHA-256 of the current and prior tokens. Previous is accepted
	// before PreviousUntil.
	Token         Digest256 `json:"token"`
	Previous      Digest256 `json:"previous"`
	PreviousUntil int64     `json:"previous_until,omitempty"`
	// Ended is the token revoked by the last rotation with NoteEnded.
	Ended Digest256 `json:"ended,omitzero"`
	// Expires is the key's expiration time, or 0 for never.
	Expires int64  `json:"expires,omitempty"`
	Revoked int64  `json:"revoked,omitempty"` // revocation time, or 0
	Created int64  `json:"created"`
	Updated int64  `json:"updated"`
	Version uint64 `json:"version"`
	// Maker is the document of the team member who created the key, directly or through another
	// key, or 0 if unknown.
	Maker uint32 `json:"maker,omitempty"`
}

// Accepts reports whether the token hash is valid at now, in Unix milliseconds. It compares in
// constant time and does not allocate.
func (k *Key) Accepts(token *Digest256, now int64) bool {
	current := subtle.ConstantTimeCompare(token[:], k.Token[:])
	previous := subtle.ConstantTimeCompare(token[:], k.Previous[:])
	if !k.Open(now) {
		return false
	}
	return current == 1 || (previous == 1 && now < k.PreviousUntil)
}

// Open reports whether the key is neither revoked nor expired at now.
func (k *Key) Open(now int64) bool { return k.Revoked == 0 && (k.Expires == 0 || now < k.Expires) }

// TokenMark is a short, nonzero fingerprint of a token hash.
type TokenMark uint64

// Mark returns the fingerprint of a token hash.
func (d *Digest256) Mark() TokenMark { return TokenMark(binary.LittleEndian.Uint64(d[:]) | 1) }

// Holds reports whether the token with fingerprint m is still valid at now.
func (k *Key) Holds(m TokenMark, now int64) bool {
	return k.Open(now) && (m == k.Token.Mark() || now < k.PreviousUntil && m == k.Previous.Mark())
}

// isPermanent reports whether k is an unrestricted, non-expiring server key with the role.
func (k *Key) isPermanent(role string) bool {
	return k.Role == role && k.Class == ServerKey && k.Revoked == 0 && k.Expires == 0 && len(k.Scopes) == 0 && len(k.Networks) == 0
}

// CreateKey creates an API key. AppID defaults to the key's ID.
type CreateKey struct {
	Project uint32   `json:"project"`
	AppID   string   `json:"app_id,omitempty"`
	Name    string   `json:"name,omitempty"`
	Class   KeyClass `json:"class"`
	Role    string   `json:"role"`
	// Scopes is version-gated, because older nodes would ignore it and grant full access.
	Scopes   []string  `json:"scopes,omitempty"`
	Networks []string  `json:"networks,omitempty"`
	Token    Digest256 `json:"token"`
	Expires  int64     `json:"expires,omitempty"`
	Maker    uint32    `json:"maker,omitempty"`
}

// RotateKey installs a new token. The current one is accepted before PreviousUntil: 0 revokes it
// immediately, and math.MaxInt64 keeps it until the next rotation. Any older token is revoked.
type RotateKey struct {
	Project       uint32    `json:"project"`
	Key           uint32    `json:"key"`
	Token         Digest256 `json:"token"`
	PreviousUntil int64     `json:"previous_until,omitempty"`
	// NoteEnded stores that older token in Key.Ended.
	NoteEnded bool `json:"note_ended,omitempty"`
	// Unmade clears Key.Maker, because another user receives the token.
	Unmade bool `json:"unmade,omitempty"`
}

// RevokeKey permanently revokes a key or, with PreviousOnly, its previous token.
type RevokeKey struct {
	Project      uint32 `json:"project"`
	Key          uint32 `json:"key"`
	PreviousOnly bool   `json:"previous_only,omitempty"`
	// LeaveOne is a protected role. Revoking a key with it returns LastKey unless the project has
	// another permanent key with that role.
	LeaveOne string `json:"leave_one,omitempty"`
}

func (*CreateKey) kind() Kind { return KindCreateKey }
func (*RotateKey) kind() Kind { return KindRotateKey }
func (*RevokeKey) kind() Kind { return KindRevokeKey }

func (b *CreateKey) scope() (uint32, string) { return b.Project, b.AppID }
func (b *RotateKey) scope() (uint32, string) { return b.Project, "" }
func (b *RevokeKey) scope() (uint32, string) { return b.Project, "" }

func (b *CreateKey) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.text("app_id", b.AppID, 0, RefBytesMax)
	c.text("name", b.Name, 0, RefBytesMax)
	c.require(b.Class >= ServerKey && b.Class <= ManagementKey, "class", "unknown class")
	c.word("role", b.Role)
	c.require(len(b.Scopes) <= ScopesMax, "scopes", "too many")
	for _, scope := range b.Scopes {
		c.word("scopes", scope)
	}
	c.require(len(b.Networks) <= ScopesMax, "networks", "too many")
	for _, network := range b.Networks {
		c.word("networks", network)
	}
	c.require(b.Token != Digest256{}, "token", "missing")
	c.atLeast("expires", b.Expires, 0)
	return c.err
}

func (b *RotateKey) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("key", b.Key)
	c.require(b.Token != Digest256{}, "token", "missing")
	c.atLeast("previous_until", b.PreviousUntil, 0)
	return c.err
}

func (b *RevokeKey) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("key", b.Key)
	c.wordOrNone("leave_one", b.LeaveOne)
	return c.err
}

func (b *CreateKey) apply(x *txn) Reply {
	if x.project(b.Project) == nil {
		return reject(coupon.ResourceNotFound)
	}
	id := x.mint(coupon.PrefixKey)
	appID := b.AppID
	if appID == "" {
		appID = id
	}
	if _, taken := x.next.appIDs.Get(appID); taken {
		return reject(coupon.DuplicateFound)
	}
	k := &Key{
		ID: id, Ordinal: uint32(x.next.keys.Len()) + 1, Project: b.Project, AppID: appID, Name: b.Name,
		Class: b.Class, Role: b.Role, Scopes: b.Scopes, Networks: b.Networks, Token: b.Token, Expires: b.Expires, Maker: b.Maker,
		Created: x.next.now, Updated: x.next.now, Version: x.next.index,
	}
	x.next.putKey(nil, k)
	x.record("key.created", b.Project, id, summary{Name: k.Name, Role: k.Role})
	return x.doneIfFits(id, k.Ordinal)
}

func (b *RotateKey) apply(x *txn) Reply {
	old := x.key(b.Project, b.Key)
	if old == nil || old.Revoked != 0 {
		return reject(coupon.ResourceNotFound)
	}
	k := *old
	k.Token, k.Previous, k.PreviousUntil = b.Token, old.Token, b.PreviousUntil
	if b.PreviousUntil <= x.next.now {
		k.Previous, k.PreviousUntil = Digest256{}, 0
	}
	if b.Unmade {
		k.Maker = 0
	}
	if b.NoteEnded {
		k.Ended = old.Previous
	}
	return x.changeKey(old, &k, "key.rotated")
}

func (b *RevokeKey) apply(x *txn) Reply {
	old := x.key(b.Project, b.Key)
	if old == nil {
		return reject(coupon.ResourceNotFound)
	}
	k := *old
	k.Previous, k.PreviousUntil = Digest256{}, 0
	if b.PreviousOnly {
		return x.changeKey(old, &k, "key.token_revoked")
	}
	if old.Revoked != 0 {
		// Raise the fence again: a retry must not succeed before the shards enforce the revocation.
		x.raiseFence(ProjectFence, b.Project)
		return x.done(old.ID, old.Ordinal)
	}
	if b.LeaveOne != "" && old.Role == b.LeaveOne && old.Open(x.next.now) && !x.hasOtherPermanentKey(old) {
		return reject(coupon.LastKey)
	}
	k.Revoked = x.next.now
	return x.changeKey(old, &k, "key.revoked")
}

func (x *txn) hasOtherPermanentKey(k *Key) bool {
	for other := range inGroup(x.next.projectKeys, k.Project) {
		if other.Ordinal != k.Ordinal && other.isPermanent(k.Role) {
			return true
		}
	}

	return false
}

// changeKey stores k and raises the project's fence, making earlier evaluations stale.
func (x *txn) changeKey(old, k *Key, event string) Reply {
	k.Updated, k.Version = x.next.now, x.next.index
	x.next.putKey(old, k)
	x.raiseFence(ProjectFence, k.Project)
	x.record(event, k.Project, k.ID, summary{Name: k.Name, Role: k.Role})
	return x.done(k.ID, k.Ordinal)
}
