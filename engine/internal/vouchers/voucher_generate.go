package vouchers

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"encoding/json"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// GenerateAttempts bounds retries after collisions. At a pattern's maximum density, one in 1,000
// candidates collides.
const GenerateAttempts = 16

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

func (vc *voucherCreation) issueGenerated(ctx context.Context) (*wire.Voucher, error) {
	if vc.c.Key == "" {
		return vc.Generate(ctx)
	}
	if out, err := vc.replayGenerated(ctx); out != nil || err != nil {
		return out, err
	}
	out, rejection := vc.Generate(ctx)
	if rejection == nil {
		return out, nil
	}
	// A concurrent duplicate may have succeeded.
	if vc.e.core.AwaitConcurrent(ctx) != nil {
		return nil, rejection
	}
	if out, err := vc.replayGenerated(ctx); out != nil || err != nil {
		return out, err
	}
	return nil, rejection
}

// ClaimSlot derives a slot from key bits that the slot's index does not use.
func (vc *voucherCreation) ClaimSlot() uint16 { return coupon.Hash{Hi: vc.id.Key.Lo}.Slot() }

// claimFingerprint covers the request and the campaign that it resolved to.
func (vc *voucherCreation) claimFingerprint(campaign *catalog.Campaign) uint64 {
	requested := binary.LittleEndian.AppendUint64(nil, vc.id.Fingerprint)
	if campaign == nil {
		return vc.e.core.FingerprintOf(core.OpCreate, requested)
	}
	return vc.e.core.FingerprintOf(core.OpCreate, requested, []byte(campaign.ID))
}

// replayGenerated returns the code that the key created, nil, or a conflict. A nil result is certain
// only after a read index. It uses the claimed campaign, which may have been deleted and its name
// reused.
func (vc *voucherCreation) replayGenerated(ctx context.Context) (*wire.Voucher, error) {
	slot := vc.ClaimSlot()
	var rec journal.Record
	if found, err := vc.e.core.ShardOf(slot).Receipt(shard.KeyRef{Kind: journal.KindClaim, Slot: slot, Key: vc.id.Key}, &rec); !found {
		return nil, domain.WireError(vc.c, err)
	}
	if err := vc.e.core.CatLog.WaitApplied(ctx, rec.CatalogIndex); err != nil {
		return nil, core.Replication(vc.c, err)
	}
	campaign := vc.e.core.Catalog.View().Campaign(rec.Campaign)
	if err := domain.SameRequest(vc.c, &rec, vc.claimFingerprint(campaign)); err != nil {
		return nil, err
	}
	var created *wire.Voucher
	_, err := vc.eachCandidate(campaign, func(t *codeText) (bool, error) {
		var l shard.Look
		if err := t.ref.LookWithReceipt(&l); err != nil {
			return true, domain.HistoryError(vc.c, err)
		}
		if !l.HasReceipt {
			return !l.View.Found, nil // no attempt got past an unused candidate
		}
		var err error
		created, err = vc.e.replayVoucher(vc.c, t.ref.Group, &l.Receipt, vc.id.Fingerprint)
		return true, err
	})
	return created, err
}

// Generate issues the first unused candidate.
func (vc *voucherCreation) Generate(ctx context.Context) (out *wire.Voucher, err error) {
	if err := vc.Prepare(ctx); err != nil {
		return nil, err
	}
	if err := vc.Claim(ctx); err != nil {
		return nil, err
	}
	found, err := vc.eachCandidate(vc.campaign, func(t *codeText) (bool, error) {
		var l shard.Look
		if err := errors.Join(vc.e.core.AwaitConcurrent(ctx), vc.e.domain.LookupNow(&t.ref, &l)); err != nil {
			return true, core.Replication(vc.c, err)
		}
		if l.HasReceipt {
			out, err = vc.e.replayVoucher(vc.c, t.ref.Group, &l.Receipt, vc.id.Fingerprint)
			return true, err
		}
		if l.View.Found {
			return false, nil
		}
		out, err = vc.Create(ctx, t)
		if core.IsKey(err, wire.KeyDuplicateFound) || core.IsKey(err, wire.KeyCodeBlocked) {
			return false, nil // lost a race
		}
		return true, err
	})
	if err == nil && !found {
		err = core.Field(vc.c, wire.KeyInvalidCodeConfig, "code_config", "The code pattern is nearly exhausted")
	}
	return out, err
}

// Claim binds the caller's key to the request. Keyless requests cannot be retried and need no
// claim.
func (vc *voucherCreation) Claim(ctx context.Context) error {
	if vc.c.Key == "" {
		return nil
	}
	slot, q := vc.ClaimSlot(), shard.Claim{Project: vc.p.Ordinal}
	if vc.campaign != nil {
		q.Campaign = vc.campaign.Ordinal
	}
	id := core.Identity{Key: vc.id.Key, Flags: vc.id.Flags, Fingerprint: vc.claimFingerprint(vc.campaign)}
	reply, err := vc.e.domain.ProposeChange(ctx, vc.c, vc.e.core.ShardOf(slot), vc.campaign, func(index uint64) []byte {
		return shard.AppendClaim(vc.e.core.Command(vc.c, journal.KindClaim, slot, id, index), &q)
	})
	if err != nil {
		return err
	}
	if reply.Outcome != coupon.OK {
		return vc.e.core.Rejected(vc.c, reply.Outcome)
	}
	return nil
}

// eachCandidate visits up to GenerateAttempts candidates, and reports whether use accepted one.
func (vc *voucherCreation) eachCandidate(campaign *catalog.Campaign, use func(*codeText) (done bool, err error)) (found bool, err error) {
	pattern, err := vc.e.Pattern(vc.c, vc.p, campaign, vc.req.CodeConfig)
	if err != nil {
		return false, err
	}
	random := NewCodeRand(vc.e.core.Secret, vc.id.Key, vc.c.Key != "")
	for range GenerateAttempts {
		text, err := pattern.Draw(random, nil)
		if err != nil {
			return false, core.AsWire(vc.c, err)
		}
		parsed, err := domain.RulesOf(vc.p).ParseNew(string(text))
		if err != nil {
			continue // a reserved word
		}
		t := vc.Text(parsed)
		if done, err := use(&t); done || err != nil {
			return true, err
		}
	}
	return false, nil
}

// Pattern compiles the request's code format, or else the campaign's.
func (svc *Service) Pattern(c *core.Call, p *catalog.Project, campaign *catalog.Campaign, w *wire.CodeConfig) (*coupon.CodePattern, error) {
	if w == nil && campaign != nil && len(campaign.Voucher.CodeConfig) > 0 {
		w = new(wire.CodeConfig)
		if err := json.Unmarshal(campaign.Voucher.CodeConfig, w); err != nil {
			return nil, core.AsWire(c, err)
		}
	}
	pattern, err := domain.CodeConfig(w).Compile(domain.RulesOf(p))
	if err != nil {
		return nil, domain.PatternError(c, err)
	}
	return pattern, nil
}

// codeRand supplies random bytes for codes. If fixed is set, the key and cluster secret determine them.
type codeRand struct {
	secret *coupon.Secret
	key    coupon.Hash
	n      uint64
	fixed  bool
	rest   []byte
}

func NewCodeRand(s *coupon.Secret, key coupon.Hash, fixed bool) *codeRand {
	return &codeRand{secret: s, key: key, fixed: fixed}
}

// Read fills b. It fails only if crypto/rand does.
func (d *codeRand) Read(b []byte) (int, error) {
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
