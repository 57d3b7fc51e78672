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

// session is a reservation as a request names it.
type session struct {
	key  string
	name coupon.Hash // for the shard; zero for none
	most int64       // how many a customer may have; 0 for a session that is used up
	ask  *wire.Session
	// until is when it ends, once it is made; replicated time.
	until int64
	// paying: the reservation is not to be taken over, and all nodes can read that.
	paying bool
	// tookOver has a bit for each code that the request has asked other sessions for.
	tookOver uint32
}

// reserves reports a validation that is to make the session, not a redemption that
// uses it up.
func (s *session) reserves() bool { return s.most != 0 }

// SessionName is what the shard knows a session by.
func (e *Offers) SessionName(project uint32, key string) coupon.Hash {
	b := binary.LittleEndian.AppendUint32([]byte("scrip/1/session"), project)
	return e.core.Secret.KeyHash(append(b, key...))
}

// sessionSaid reads the session of the request. Without a key there is nothing to use up.
func (ld *loader) sessionSaid() session {
	ask := ld.req.Session
	if ask == nil || ask.Key == "" {
		return session{ask: ask}
	}
	return session{key: ask.Key, name: ld.E.SessionName(ld.C.Caller.Project, ask.Key), ask: ask}
}

// reserve makes the session one that is to be made, under a new key where the request
// has none.
func (ld *loader) reserve() error {
	s := &ld.session
	if s.ask == nil {
		return nil
	}
	if s.key == "" {
		var random [16]byte
		_, _ = rand.Read(random[:]) // it never fails
		s.key = coupon.PrefixSession + strings.ToLower(base32.HexEncoding.WithPadding(base32.NoPadding).EncodeToString(random[:]))
		s.name = ld.E.SessionName(ld.C.Caller.Project, s.key)
	}
	s.most = cmp.Or(ld.project.SessionsPerCustomer, coupon.SessionsPerCustomerDefault)
	return nil
}

// lasts is for how many milliseconds the session holds: as long as the request asks, and
// no longer than each campaign allows and each code can be redeemed.
func (ev *Evaluation) lasts() int64 {
	millis := ev.mayLast()
	for _, p := range ev.chosen {
		if left := min(p.Look.View.Until, p.facts.CampaignUntil) - ev.Now; left > 0 {
			millis = min(millis, left)
		}
	}
	return millis
}

// mayLast is lasts where no code ends before that.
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

// ReleaseSession lets go what a session holds of a code. It is done also where nothing
// is held any more: a session that was over is no error of who lets it go.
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

// EndSession lets go all that a session holds. It is done also where that is nothing.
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
