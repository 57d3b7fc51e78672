package redemption

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base32"
	"encoding/binary"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// session is a request's reservation.
type session struct {
	key       string
	name      coupon.Hash // hashed key; zero for none
	maxOpen   int64       // per-customer limit; 0 if the request consumes the session
	requested *wire.Session
	// until is its expiration in replicated time, once created.
	until int64
	// paying protects it from takeover. It is set only if every node supports that.
	paying bool
	// exists is set if the shard has the reservation, and quote is the encoded price that it fixes.
	exists bool
	quote  []byte
	// multiCapture is set if the request creates or captures a multi-capture reservation.
	multiCapture bool
	// tookOver lists the indexes of the codes whose takeover was attempted.
	tookOver []int
}

// reserves reports whether the request creates the session instead of consuming it.
func (s *session) reserves() bool { return s.maxOpen != 0 }

// SessionName hashes a session key for the shard.
func (svc *Service) SessionName(project uint32, key string) coupon.Hash {
	b := binary.LittleEndian.AppendUint32([]byte("scrip/1/session"), project)
	return svc.core.Secret.KeyHash(append(b, key...))
}

func (ld *loader) requestedSession() session {
	requested := ld.req.Session
	if requested == nil || requested.Key == "" {
		return session{requested: requested}
	}
	return session{key: requested.Key, name: ld.Service.SessionName(ld.Call.Caller.Project, requested.Key), requested: requested}
}

// reserve marks the session for creation, generating a key if necessary.
func (ld *loader) reserve() {
	s := &ld.session
	if s.key == "" {
		var random [16]byte
		_, _ = rand.Read(random[:])
		s.key = coupon.PrefixSession + strings.ToLower(base32.HexEncoding.WithPadding(base32.NoPadding).EncodeToString(random[:]))
		s.name = ld.Service.SessionName(ld.Call.Caller.Project, s.key)
	}
	s.maxOpen = cmp.Or(ld.Project.SessionsPerCustomer, coupon.SessionsPerCustomerDefault)
}

// ReleaseSession releases a session's reservation of a code. It succeeds even if the reservation
// has expired.
func (svc *Service) ReleaseSession(ctx context.Context, c core.Call, code, key string) error {
	if err := svc.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return err
	}
	r, l, err := svc.findReservedCode(ctx, &c, code)
	if err != nil {
		return err
	}
	q := shard.Release{Session: svc.SessionName(c.Caller.Project, key), OneCode: true, Ordinal: l.View.Ordinal}
	reply, err := svc.domain.ProposeChange(ctx, &c, r.Group, nil, func(index uint64) []byte {
		return shard.AppendRelease(svc.core.Command(&c, journal.KindRelease, l.View.Slot, core.Identity{}, index), &q)
	})
	if err != nil || reply.Outcome == coupon.OK || reply.Outcome == coupon.NotFound {
		return err
	}
	return core.Declined(&c, reply.Outcome, "")
}

// EndSession releases all of a session's reservations. It succeeds even if there are none.
func (svc *Service) EndSession(ctx context.Context, c core.Call, key string) error {
	if err := svc.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return err
	}
	for _, g := range svc.core.Shards {
		if err := svc.release(ctx, &c, g, svc.SessionName(c.Caller.Project, key)); err != nil {
			return err
		}
	}
	return nil
}

// ReleaseOrder releases an order's multi-capture reservations.
func (svc *Service) ReleaseOrder(ctx context.Context, c *core.Call, order []byte) error {
	for _, g := range svc.core.Shards {
		sessions, _ := g.State.MultiCapturesOf(c.Caller.Project, order, svc.core.Clock.UnixMilli())
		for _, session := range sessions {
			if err := svc.release(ctx, c, g, session); err != nil {
				return err
			}
		}
	}
	return nil
}

func (svc *Service) release(ctx context.Context, c *core.Call, g *core.ShardGroup, session coupon.Hash) error {
	reply, err := svc.domain.ProposeChange(ctx, c, g, nil, func(index uint64) []byte {
		return shard.AppendRelease(svc.core.Command(c, journal.KindRelease, svc.core.SlotIn(g, session.Lo), core.Identity{}, index), &shard.Release{Session: session})
	})
	if err != nil || reply.Outcome == coupon.OK || reply.Outcome == coupon.NotFound {
		return err
	}
	return core.Declined(c, reply.Outcome, "")
}
