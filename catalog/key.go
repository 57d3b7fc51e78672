package catalog

import (
	"crypto/subtle"
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
)

// Key is a credential: an app id and up to two tokens, so that a fleet can be
// moved from one to the other without a pause. Tokens are 256 random bits, so
// their plain SHA-256 is enough, and cheap enough for every request.
type Key struct {
	ID      string   `json:"id"`
	Ordinal uint32   `json:"ordinal"`
	Project uint32   `json:"project"`
	AppID   string   `json:"app_id"` // unique in the cluster, also after a revocation
	Name    string   `json:"name,omitempty"`
	Class   KeyClass `json:"class"`
	// Role and Scopes are words whose meaning belongs to the surface.
	Role   string   `json:"role"`
	Scopes []string `json:"scopes,omitempty"`
	// Networks are those that the key opens from, as 192.0.2.0/24; empty is everywhere.
	Networks []string `json:"networks,omitempty"`
	// Token is the SHA-256 of the token in force, Previous of the one before it,
	// which is accepted before PreviousUntil.
	Token         Digest256 `json:"token"`
	Previous      Digest256 `json:"previous"`
	PreviousUntil int64     `json:"previous_until,omitempty"`
	// Ended is the token that the last rotation has ended, where it was told to note it.
	Ended Digest256 `json:"ended,omitzero"`
	// Expires is when the whole key stops; 0 is never.
	Expires int64  `json:"expires,omitempty"`
	Revoked int64  `json:"revoked,omitempty"` // when; 0 is not
	Created int64  `json:"created"`
	Updated int64  `json:"updated"`
	Version uint64 `json:"version"`
	// Maker is the document of the member who has made the key, herself or by another key; 0 is not known.
	Maker uint32 `json:"maker,omitempty" since:"3"`
}

// Accepts reports whether a token with this SHA-256 opens the key at time now
// (unix milliseconds). It compares in constant time and does not allocate.
func (k *Key) Accepts(token *Digest256, now int64) bool {
	current := subtle.ConstantTimeCompare(token[:], k.Token[:])
	previous := subtle.ConstantTimeCompare(token[:], k.Previous[:])
	if !k.Open(now) {
		return false
	}
	return current == 1 || (previous == 1 && now < k.PreviousUntil)
}

// Open reports whether the key opens anything at time now.
func (k *Key) Open(now int64) bool { return k.Revoked == 0 && (k.Expires == 0 || now < k.Expires) }

// TokenMark tells one token's SHA-256 from another's, and is never 0.
type TokenMark uint64

// Mark is the mark of a token.
func (d *Digest256) Mark() TokenMark { return TokenMark(binary.LittleEndian.Uint64(d[:]) | 1) }

// Holds reports whether the token with a mark still opens the key at time now.
func (k *Key) Holds(m TokenMark, now int64) bool {
	return k.Open(now) && (m == k.Token.Mark() || now < k.PreviousUntil && m == k.Previous.Mark())
}

// lasts reports whether the key is a way in for good, for whoever has the role.
func (k *Key) lasts(role string) bool {
	return k.Role == role && k.Class == ServerKey && k.Revoked == 0 && k.Expires == 0 && len(k.Scopes) == 0 && len(k.Networks) == 0
}

// CreateKey makes a key in a project. An empty AppID means that the key's own id
// serves as one.
type CreateKey struct {
	Project uint32   `json:"project"`
	AppID   string   `json:"app_id,omitempty"`
	Name    string   `json:"name,omitempty"`
	Class   KeyClass `json:"class"`
	Role    string   `json:"role"`
	// Scopes are held to since they have the tag: who knew none would let a key do everything.
	Scopes   []string  `json:"scopes,omitempty" since:"2"`
	Networks []string  `json:"networks,omitempty" since:"2"`
	Token    Digest256 `json:"token"`
	Expires  int64     `json:"expires,omitempty"`
	Maker    uint32    `json:"maker,omitempty" since:"3"`
}

// RotateKey puts a new token in force. The one it replaces is accepted before
// PreviousUntil: 0 ends it at once, math.MaxInt64 keeps it until the next
// rotation. The one before that, if any, ends now: there are never three.
type RotateKey struct {
	Project       uint32    `json:"project"`
	Key           uint32    `json:"key"`
	Token         Digest256 `json:"token"`
	PreviousUntil int64     `json:"previous_until,omitempty"`
	// NoteEnded keeps in the key which token this ends.
	NoteEnded bool `json:"note_ended,omitempty"`
	// Unmade: somebody else than its maker gets the token, so the key is nobody's from now on.
	Unmade bool `json:"unmade,omitempty" since:"3"`
}

// RevokeKey ends a key for ever, or with PreviousOnly just its older token.
type RevokeKey struct {
	Project      uint32 `json:"project"`
	Key          uint32 `json:"key"`
	PreviousOnly bool   `json:"previous_only,omitempty"`
	// LeaveOne is a role. A key that has it is LastKey, and stays, unless the project
	// has another one with it that neither was revoked nor will expire.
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
	c.that(b.Class >= ServerKey && b.Class <= ManagementKey, "class", "unknown class")
	c.word("role", b.Role)
	c.that(len(b.Scopes) <= ScopesMax, "scopes", "too many")
	for _, scope := range b.Scopes {
		c.word("scopes", scope)
	}
	c.that(len(b.Networks) <= ScopesMax, "networks", "too many")
	for _, network := range b.Networks {
		c.word("networks", network)
	}
	c.that(b.Token != Digest256{}, "token", "missing")
	c.atLeast("expires", b.Expires, 0)
	return c.err
}

func (b *RotateKey) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("key", b.Key)
	c.that(b.Token != Digest256{}, "token", "missing")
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
		return refuse(coupon.ResourceNotFound)
	}
	id := x.mint(coupon.PrefixKey)
	appID := b.AppID
	if appID == "" {
		appID = id
	}
	if _, taken := x.next.appIDs.get(appID); taken {
		return refuse(coupon.DuplicateFound)
	}
	if x.next.keys.size() >= KeysMax {
		return refuse(coupon.CapacityExceeded)
	}
	k := &Key{
		ID: id, Ordinal: uint32(x.next.keys.size()) + 1, Project: b.Project, AppID: appID, Name: b.Name,
		Class: b.Class, Role: b.Role, Scopes: b.Scopes, Networks: b.Networks, Token: b.Token, Expires: b.Expires, Maker: b.Maker,
		Created: x.next.now, Updated: x.next.now, Version: x.next.index,
	}
	x.next.putKey(nil, k)
	x.record("key.created", b.Project, id, summary{Name: k.Name, Role: k.Role})
	return x.doneIfRoom(id, k.Ordinal)
}

func (b *RotateKey) apply(x *txn) Reply {
	old := x.key(b.Project, b.Key)
	if old == nil || old.Revoked != 0 {
		return refuse(coupon.ResourceNotFound)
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
		return refuse(coupon.ResourceNotFound)
	}
	k := *old
	k.Previous, k.PreviousUntil = Digest256{}, 0
	if b.PreviousOnly {
		return x.changeKey(old, &k, "key.token_revoked")
	}
	if old.Revoked != 0 {
		// Nothing changes, but whoever asks again must still not be told "done"
		// before the shards know: the fence is raised again.
		x.raise(ProjectFence, b.Project)
		return x.done(old.ID, old.Ordinal)
	}
	if b.LeaveOne != "" && old.Role == b.LeaveOne && old.Open(x.next.now) && !x.anotherLasts(old) {
		return refuse(coupon.LastKey)
	}
	k.Revoked = x.next.now
	return x.changeKey(old, &k, "key.revoked")
}

// anotherLasts reports whether the project has a key beside k that is a way in for good
// with the same role.
func (x *txn) anotherLasts(k *Key) (found bool) {
	x.next.projectKeys.under(keyPair(k.Project, 0)[:4], func(other *Key) {
		found = found || other.Ordinal != k.Ordinal && other.lasts(k.Role)
	})
	return found
}

// changeKey publishes the new state of a key and raises its project's fence:
// evaluations under the old one are stale from here on.
func (x *txn) changeKey(old, k *Key, event string) Reply {
	k.Updated, k.Version = x.next.now, x.next.index
	x.next.putKey(old, k)
	x.raise(ProjectFence, k.Project)
	x.record(event, k.Project, k.ID, summary{Name: k.Name, Role: k.Role})
	return x.done(k.ID, k.Ordinal)
}
