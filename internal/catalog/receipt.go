package catalog

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// receipt stores a success under its idempotency key (P3). Rejections are not stored.
type receipt struct {
	Project            uint32 `json:"project,omitempty"`
	Kind               Kind   `json:"kind"`
	Anchor             []byte `json:"anchor,omitempty"`
	KeyHi              uint64 `json:"key_hi"`
	KeyLo              uint64 `json:"key_lo"`
	FingerprintVersion uint8  `json:"fingerprint_version"`
	Fingerprint        uint64 `json:"fingerprint"`
	Minted             bool   `json:"minted,omitempty"`
	Expires            int64  `json:"expires"`
	Reply              Reply  `json:"reply"`
}

// receiptKey concatenates the scope instead of hashing it, so scopes cannot collide.
func receiptKey(project uint32, kind Kind, anchor []byte, key coupon.Hash) string {
	be := binary.BigEndian
	out := make([]byte, 0, 4+2+16+len(anchor))
	out = be.AppendUint32(out, project)
	out = be.AppendUint16(out, uint16(kind))
	out = be.AppendUint64(out, key.Hi)
	out = be.AppendUint64(out, key.Lo)
	return string(append(out, anchor...))
}

func (r *receipt) key() string {
	return receiptKey(r.Project, r.Kind, r.Anchor, coupon.Hash{Hi: r.KeyHi, Lo: r.KeyLo})
}

// expiryKey orders receipts by expiration, then by their unique log index.
func (r *receipt) expiryKey() string { return keyTime(r.Expires, r.Reply.Index) }

// replay looks up the command's receipt. Fingerprints of different versions are not compared, so
// that retries across an upgrade still replay.
func (r *root) replay(h *Header, b Body) (reply Reply, found bool) {
	if h.Key.IsZero() {
		return Reply{}, false
	}
	project, anchor := b.scope()
	stored, ok := r.receipts.Get(receiptKey(project, b.kind(), []byte(anchor), h.Key))
	if !ok || r.now >= stored.Expires {
		return Reply{}, false
	}
	if stored.FingerprintVersion == h.FingerprintVersion && stored.Fingerprint != h.Fingerprint {
		return reject(coupon.KeyConflict), true
	}
	reply = stored.Reply
	reply.Replayed = true
	return reply, true
}

// Replay returns the stored success for a command's key, or KeyConflict. Call it before rejecting a
// request based on current state, since a retry must get its original response (P3). Only the kind
// and key scope of b are used.
func (v View) Replay(h *Header, b Body) (reply Reply, found bool) { return v.r.replay(h, b) }

// CampaignOfKey returns the newest campaign, even if deleted, that has the name or ID ref and a job
// of the kind created under key.
func (v View) CampaignOfKey(project uint32, jobKind string, key coupon.Hash, ref string) (*Campaign, bool) {
	if key.IsZero() {
		return nil, false
	}
	var found *Campaign
	for stored := range withPrefix(v.r.receipts, receiptKey(project, KindPutJob, []byte(jobKind), key)) {
		ordinal := stored.Anchor[len(jobKind):]
		if len(ordinal) != 4 || v.r.now >= stored.Expires {
			continue // another kind with this prefix, or expired
		}
		m := v.Campaign(binary.BigEndian.Uint32(ordinal))
		if m != nil && (m.ID == ref || m.Name == ref) && (found == nil || m.Ordinal > found.Ordinal) {
			found = m
		}
	}
	return found, found != nil
}

// storeReceipt stores the receipt of a success. Client keys have a quota instead of being evicted,
// which would violate P3.
func (x *txn) storeReceipt(b Body) {
	if x.header.Key.IsZero() {
		return
	}
	minted := x.header.Flags&FlagMinted != 0
	project, anchor := b.scope()
	r := &receipt{
		Project: project, Kind: b.kind(), Anchor: []byte(anchor), KeyHi: x.header.Key.Hi, KeyLo: x.header.Key.Lo,
		FingerprintVersion: x.header.FingerprintVersion, Fingerprint: x.header.Fingerprint,
		Minted: minted, Expires: x.next.now + ReceiptMillis, Reply: x.reply,
	}
	if minted {
		r.Expires = x.next.now + MintedReceiptMillis
	}
	if old, ok := x.next.receipts.Get(r.key()); ok {
		x.next.dropReceipt(old) // expired and not swept yet
	}
	if minted && x.next.mintedExpiries.Len() >= MintedReceiptsMax {
		oldest, _ := x.next.mintedExpiries.First()
		x.next.dropReceipt(oldest)
	}
	x.next.putReceipt(r)
}

func (r *root) putReceipt(stored *receipt) {
	r.receipts = r.receipts.Put(stored.key(), stored)
	if stored.Minted {
		r.mintedExpiries = r.mintedExpiries.Put(stored.expiryKey(), stored)
	} else {
		r.expiries = r.expiries.Put(stored.expiryKey(), stored)
	}
}

func (r *root) dropReceipt(stored *receipt) {
	r.receipts = r.receipts.Delete(stored.key())
	if stored.Minted {
		r.mintedExpiries = r.mintedExpiries.Delete(stored.expiryKey())
	} else {
		r.expiries = r.expiries.Delete(stored.expiryKey())
	}
}

// sweepReceipts drops a bounded number of expired receipts. Client keys go first, since only their
// limit rejects commands.
func (r *root) sweepReceipts() {
	for range receiptsSweptPerCommand {
		oldest, ok := r.expiries.First()
		if !ok || r.now < oldest.Expires {
			oldest, ok = r.mintedExpiries.First()
		}
		if !ok || r.now < oldest.Expires {
			return
		}
		r.dropReceipt(oldest)
	}
}

// KeyOfJob returns the idempotency key that created a job, if it is still retained.
func (v View) KeyOfJob(j *Job) (key coupon.Hash, ok bool) {
	be := binary.BigEndian
	for stored := range withPrefix(v.r.receipts, string(be.AppendUint16(be.AppendUint32(nil, j.Project), uint16(KindPutJob)))) {
		if stored.Reply.Job == j.Ordinal {
			key, ok = coupon.Hash{Hi: stored.KeyHi, Lo: stored.KeyLo}, true
		}
	}
	return key, ok
}

// freeKeyOf releases an undone job's key, so that the same request creates a new job.
func (x *txn) freeKeyOf(b *PutJob) {
	undone := x.job(b.Project, b.Undoes)
	if undone == nil {
		return
	}
	anchor := jobAnchor(undone.Kind, undone.Campaign)
	stored, ok := x.next.receipts.Get(receiptKey(b.Project, KindPutJob, []byte(anchor), coupon.Hash{Hi: b.FreesHi, Lo: b.FreesLo}))
	if ok && stored.Reply.Job == undone.Ordinal {
		x.next.dropReceipt(stored)
	}
}

// jobAnchor scopes the key of a job to its kind and campaign.
func jobAnchor(kind string, campaign uint32) string {
	return string(binary.BigEndian.AppendUint32([]byte(kind), campaign))
}
