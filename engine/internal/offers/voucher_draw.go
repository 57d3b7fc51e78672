package offers

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"encoding/json"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// DrawAttempts bounds retries after collisions. At a pattern's maximum density, one in 1,000
// candidates collides.
const DrawAttempts = 16

// A generated code depends on the idempotency key, the pattern and the existing codes. Three rules
// ensure one code per key despite crashes and concurrent duplicates (P3):
//
//   - The key and cluster secret determine the sequence of candidates for a pattern. The receipt is
//     stored with the code.
//   - Before the first candidate, a claim binds the key to the request and campaign, in a slot
//     derived from the key alone. A request with another pattern therefore conflicts. A campaign's
//     own pattern never changes.
//   - Text that was ever a code is skipped, even if it is free again. All attempts thus agree on
//     the first unused candidate, where one creates the code and the others replay. Otherwise a
//     retry could find an earlier candidate and create a second code.
//
// A candidate is checked after a read index, and the command expires after CommandMillisMax, too
// soon for a code to be issued, deleted and purged. The claim of a failed request lasts a day: that
// request can be retried, but a different one needs a new key.

func (n *creation) drawn(ctx context.Context) (*wire.Voucher, error) {
	if n.c.Key == "" {
		return n.draw(ctx)
	}
	if out, err := n.drawnBefore(ctx); out != nil || err != nil {
		return out, err
	}
	out, refusal := n.draw(ctx)
	if refusal == nil {
		return out, nil
	}
	// A concurrent duplicate may have succeeded.
	for _, g := range n.e.core.Shards {
		if _, err := g.Log.ReadIndex(ctx); err != nil {
			return nil, refusal
		}
	}
	if out, err := n.drawnBefore(ctx); out != nil || err != nil {
		return out, err
	}
	return nil, refusal
}

// claimSlot derives a slot from key bits that the slot's index does not use.
func (n *creation) claimSlot() uint16 { return coupon.Hash{Hi: n.id.Key.Lo}.Slot() }

// claimPrint covers the request and the campaign that it resolved to.
func (n *creation) claimPrint(campaign *catalog.Campaign) uint64 {
	said := binary.LittleEndian.AppendUint64(nil, n.id.Fingerprint)
	if campaign == nil {
		return n.e.core.FingerprintOf(core.OpCreate, said)
	}
	return n.e.core.FingerprintOf(core.OpCreate, said, []byte(campaign.ID))
}

// drawnBefore returns the code that the key created, nil, or a conflict. A nil result is certain
// only after a read index. It uses the claimed campaign, which may have been deleted and its name
// reused.
func (n *creation) drawnBefore(ctx context.Context) (*wire.Voucher, error) {
	slot := n.claimSlot()
	var rec shard.Record
	if found, err := n.e.core.ShardOf(slot).Receipt(shard.KeyRef{Kind: shard.KindClaim, Slot: slot, Key: n.id.Key}, &rec); !found {
		return nil, OrNil(n.c, err)
	}
	if err := n.e.core.CatLog.WaitApplied(ctx, rec.CatalogIndex); err != nil {
		return nil, core.Replication(n.c, err)
	}
	campaign := n.e.core.Catalog.View().Campaign(rec.Campaign)
	if err := SameRequest(n.c, &rec, n.claimPrint(campaign)); err != nil {
		return nil, err
	}
	var made *wire.Voucher
	_, err := n.eachText(campaign, func(t *codeText) (bool, error) {
		var l shard.Look
		if err := t.ref.lookWithReceipt(&l); err != nil {
			return true, HistoryError(n.c, err)
		}
		if !l.HasReceipt {
			return !l.View.Found, nil // no attempt got past an unused candidate
		}
		var err error
		made, err = n.e.stored(n.c, t.ref.Group, &l.Receipt, n.id.Fingerprint)
		return true, err
	})
	return made, err
}

// draw issues the first unused candidate.
func (n *creation) draw(ctx context.Context) (out *wire.Voucher, err error) {
	if err := n.prepare(ctx); err != nil {
		return nil, err
	}
	if err := n.claim(ctx); err != nil {
		return nil, err
	}
	found, err := n.eachText(n.campaign, func(t *codeText) (bool, error) {
		var l shard.Look
		if err := n.e.lookCurrent(ctx, &t.ref, &l); err != nil {
			return true, core.Replication(n.c, err)
		}
		if l.HasReceipt {
			out, err = n.e.stored(n.c, t.ref.Group, &l.Receipt, n.id.Fingerprint)
			return true, err
		}
		if l.View.Found {
			return false, nil
		}
		out, err = n.create(ctx, t)
		if core.IsKey(err, wire.KeyDuplicateFound) || core.IsKey(err, wire.KeyCodeBlocked) {
			return false, nil // lost a race
		}
		return true, err
	})
	if err == nil && !found {
		err = core.Field(n.c, wire.KeyInvalidCodeConfig, "code_config", "The code pattern is nearly exhausted")
	}
	return out, err
}

// claim binds the caller's key to the request. Keyless requests cannot be retried and need no
// claim.
func (n *creation) claim(ctx context.Context) error {
	if n.c.Key == "" {
		return nil
	}
	slot, q := n.claimSlot(), shard.Claim{Project: n.p.Ordinal}
	if n.campaign != nil {
		q.Campaign = n.campaign.Ordinal
	}
	id := core.Identity{Key: n.id.Key, Flags: n.id.Flags, Fingerprint: n.claimPrint(n.campaign)}
	reply, err := n.e.ProposeChange(ctx, n.c, n.e.core.ShardOf(slot), n.campaign, func(index uint64) []byte {
		return shard.AppendClaim(n.e.core.Command(n.c, shard.KindClaim, slot, id, index), &q)
	})
	if err != nil {
		return err
	}
	if reply.Outcome != coupon.OK {
		return n.e.core.Rejected(n.c, reply.Outcome)
	}
	return nil
}

// eachText visits up to DrawAttempts candidates, and reports whether use accepted one.
func (n *creation) eachText(campaign *catalog.Campaign, use func(*codeText) (done bool, err error)) (found bool, err error) {
	pattern, err := n.e.Pattern(n.c, n.p, campaign, n.req.CodeConfig)
	if err != nil {
		return false, err
	}
	random := NewDraw(n.e.core.Secret, n.id.Key, n.c.Key != "")
	for range DrawAttempts {
		text, err := pattern.Draw(random, nil)
		if err != nil {
			return false, core.AsWire(n.c, err)
		}
		parsed, err := RulesOf(n.p).ParseNew(string(text))
		if err != nil {
			continue // a reserved word
		}
		t := n.text(parsed)
		if done, err := use(&t); done || err != nil {
			return true, err
		}
	}
	return false, nil
}

// Pattern compiles the request's code format, or else the campaign's.
func (e *Offers) Pattern(c *core.Call, p *catalog.Project, campaign *catalog.Campaign, w *wire.CodeConfig) (*coupon.CodePattern, error) {
	if w == nil && campaign != nil && len(campaign.Voucher.CodeConfig) > 0 {
		w = new(wire.CodeConfig)
		if err := json.Unmarshal(campaign.Voucher.CodeConfig, w); err != nil {
			return nil, core.AsWire(c, err)
		}
	}
	pattern, err := CodeConfig(w).Compile(RulesOf(p))
	if err != nil {
		return nil, PatternError(c, err)
	}
	return pattern, nil
}

// draw supplies random bytes for codes. If fixed is set, the key and cluster secret determine them.
type draw struct {
	secret *coupon.Secret
	key    coupon.Hash
	n      uint64
	fixed  bool
	rest   []byte
}

func NewDraw(s *coupon.Secret, key coupon.Hash, fixed bool) *draw {
	return &draw{secret: s, key: key, fixed: fixed}
}

// Read fills b. It fails only if crypto/rand does.
func (d *draw) Read(b []byte) (int, error) {
	if !d.fixed {
		return rand.Read(b)
	}
	n := 0
	for n < len(b) {
		if len(d.rest) == 0 {
			block := binary.BigEndian.AppendUint64([]byte("scrip/1/draw"), d.key.Hi)
			block = binary.BigEndian.AppendUint64(block, d.key.Lo)
			h := d.secret.KeyHash(binary.BigEndian.AppendUint64(block, d.n))
			d.n++
			d.rest = binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, h.Hi), h.Lo)
		}
		k := copy(b[n:], d.rest)
		d.rest = d.rest[k:]
		n += k
	}
	return n, nil
}
