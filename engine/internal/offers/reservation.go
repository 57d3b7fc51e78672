package offers

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base32"
	"encoding/binary"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// session is a request's reservation.
type session struct {
	key  string
	name coupon.Hash // hashed key; zero for none
	most int64       // per-customer limit; 0 if the request consumes the session
	ask  *wire.Session
	// until is its expiration in replicated time, once created.
	until int64
	// paying protects it from takeover. It is set only if every node supports that.
	paying bool
	// tookOver has a bit for each code whose takeover was attempted.
	tookOver uint32
}

// reserves reports whether the request creates the session instead of consuming it.
func (s *session) reserves() bool { return s.most != 0 }

// SessionName hashes a session key for the shard.
func (e *Offers) SessionName(project uint32, key string) coupon.Hash {
	b := binary.LittleEndian.AppendUint32([]byte("scrip/1/session"), project)
	return e.core.Secret.KeyHash(append(b, key...))
}

func (ld *loader) sessionSaid() session {
	ask := ld.req.Session
	if ask == nil || ask.Key == "" {
		return session{ask: ask}
	}
	return session{key: ask.Key, name: ld.E.SessionName(ld.C.Caller.Project, ask.Key), ask: ask}
}

// reserve marks the session for creation, generating a key if necessary.
func (ld *loader) reserve() error {
	s := &ld.session
	if s.ask == nil {
		return nil
	}
	if s.key == "" {
		var random [16]byte
		_, _ = rand.Read(random[:])
		s.key = coupon.PrefixSession + strings.ToLower(base32.HexEncoding.WithPadding(base32.NoPadding).EncodeToString(random[:]))
		s.name = ld.E.SessionName(ld.C.Caller.Project, s.key)
	}
	s.most = cmp.Or(ld.project.SessionsPerCustomer, coupon.SessionsPerCustomerDefault)
	return nil
}

// lasts returns the session's duration in milliseconds: as requested, capped by each campaign's
// maximum and each code's expiration.
func (ev *Evaluation) lasts() int64 {
	millis := ev.mayLast()
	for _, p := range ev.chosen {
		if left := min(p.Look.View.Until, p.facts.CampaignUntil) - ev.Now; left > 0 {
			millis = min(millis, left)
		}
	}
	return millis
}

// mayLast is Evaluation.lasts without the expiration cap.
func (ev *Evaluation) mayLast() int64 {
	most := int64(coupon.SessionSecondsDefault)
	for i, p := range ev.chosen {
		own := int64(coupon.SessionSecondsDefault)
		if c := p.campaign; c != nil {
			own = cmp.Or(c.SessionSeconds, own)
		}
		if i == 0 || own < most {
			most = own
		}
	}
	if asked := ev.session.ask.Millis(); asked > 0 {
		return min(asked, most*1000)
	}
	return most * 1000
}

// ReleaseSession releases a session's reservation of one code. It succeeds even if that has
// expired.
func (e *Offers) ReleaseSession(ctx context.Context, c core.Call, code, key string) error {
	if err := e.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return err
	}
	r, l, err := e.findReservedCode(ctx, &c, code)
	if err != nil {
		return err
	}
	q := shard.Release{Session: e.SessionName(c.Caller.Project, key), OneCode: true, Ordinal: l.View.Ordinal}
	reply, err := e.ProposeChange(ctx, &c, r.Group, nil, func(index uint64) []byte {
		return shard.AppendRelease(e.core.Command(&c, shard.KindRelease, l.View.Slot, core.Identity{}, index), &q)
	})
	if err != nil || reply.Outcome == coupon.OK || reply.Outcome == coupon.NotFound {
		return err
	}
	return core.Refused(&c, reply.Outcome, "")
}

// EndSession releases all of a session's reservations. It succeeds even if there are none.
func (e *Offers) EndSession(ctx context.Context, c core.Call, key string) error {
	if err := e.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return err
	}
	q := shard.Release{Session: e.SessionName(c.Caller.Project, key)}
	for _, g := range e.core.Shards {
		reply, err := e.ProposeChange(ctx, &c, g, nil, func(index uint64) []byte {
			return shard.AppendRelease(e.core.Command(&c, shard.KindRelease, e.core.SlotIn(g, q.Session.Lo), core.Identity{}, index), &q)
		})
		if err != nil {
			return err
		}
		if reply.Outcome != coupon.OK && reply.Outcome != coupon.NotFound {
			return core.Refused(&c, reply.Outcome, "")
		}
	}
	return nil
}
