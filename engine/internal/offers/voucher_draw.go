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

// DrawAttempts bounds how often a drawn text may turn out to be taken: at the
// fullest that a pattern may be, one draw in a thousand is.
const DrawAttempts = 16

// A drawn text does not follow from the key alone: it follows from the pattern too,
// and from what is taken. Three things make that one key leads to one code (P3),
// whatever crashes between them and however many identical requests run at once:
//
//   - The texts that a key draws by a pattern are a sequence which the key and the
//     cluster's secret determine. Where the code lands there lies its receipt.
//   - A claim binds the key to the request and its campaign, in a slot that follows
//     from the key alone, before the first text is tried. So two requests that ask
//     for different patterns, and hence draw different sequences, cannot both go on:
//     the shard tells the second one of the conflict. A campaign's own pattern never
//     changes.
//   - A text that was ever a code is never drawn, though it were free again. To be
//     taken is then for ever, and all requests of a key agree on the first text of
//     the sequence that is not: they meet there, and the shard lets one of them make
//     the code and answers the others from its receipt. If a text could become free,
//     a retry would find an earlier one than the first attempt did, and make a
//     second code.
//
// The look that finds a text untouched follows a read index, and the command that follows is
// void after CommandMillisMax; in so short a time no text is issued, deleted and
// forgotten. A claim whose request failed stays for its day: the request may come
// again, another one needs another key.

// drawn issues a text that is drawn.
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
	// The same request may have come a second time and been answered meanwhile.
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

// claimSlot follows from the key alone, by bits that the slot's index does not use.
func (n *creation) claimSlot() uint16 { return coupon.Hash{Hi: n.id.Key.Lo}.Slot() }

// claimPrint is the fingerprint of a claim: the request, and the campaign that its
// words meant then.
func (n *creation) claimPrint(campaign *catalog.Campaign) uint64 {
	said := binary.LittleEndian.AppendUint64(nil, n.id.Fingerprint)
	if campaign == nil {
		return n.e.core.FingerprintOf(core.OpCreate, said)
	}
	return n.e.core.FingerprintOf(core.OpCreate, said, []byte(campaign.ID))
}

// drawnBefore returns the code that the key has made, nothing, or a conflict. What
// it reads was committed; whether it is all there is, the caller finds out by a read index.
// The campaign is the one that was claimed, which may be gone and its name another's.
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
			return !l.View.Found, nil // at a text that never was a code nothing was made yet
		}
		var err error
		made, err = n.e.stored(n.c, t.ref.Group, &l.Receipt, n.id.Fingerprint)
		return true, err
	})
	return made, err
}

// draw makes a code of the first text that is not taken.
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
			return false, nil // somebody else was faster
		}
		return true, err
	})
	if err == nil && !found {
		err = core.Field(n.c, wire.KeyInvalidCodeConfig, "code_config", "The code pattern is nearly exhausted")
	}
	return out, err
}

// claim binds the caller's key to the request. A minted key has nobody who could
// come back with it.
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

// eachText walks the texts that the request draws, up to DrawAttempts, until use is
// done with one; found says that it was.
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

// Pattern compiles the code configuration of a request over its campaign's.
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

// draw is a source of random bytes for codes. With a key it is a stream that the
// key and the cluster's secret determine.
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

// Read fills b. It never fails where crypto/rand does not.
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
