package shard

import (
	"math"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Every PIN attempt is a command, even a correct one (S16). Otherwise many concurrent guesses could
// be compared before the first failure was counted.

const (
	// Every pinTriesMax consecutive failures lock the card, for pinWaitMillis at first and doubling
	// each time. The lockout is never permanent, or anyone could disable a card. At the maximum,
	// guessing four digits takes years.
	pinTriesMax   = 3
	pinWaitMillis = 10 * 60_000

	// pinDoublingsMax is enough to reach the longest lockout.
	pinDoublingsMax = 8
)

// TryPIN checks a PIN against the card at (Header.Slot, Ordinal). Typed must use the card's salt.
type TryPIN struct {
	Ordinal uint32
	Project uint32
	Typed   coupon.PIN
}

func (r *TryPIN) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Ordinal, &r.Project)
	pinFields(c, &r.Typed)
	return c
}

// AppendTryPIN appends the body to dst.
func AppendTryPIN(dst []byte, r *TryPIN) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// applyTryPIN replies OK, WrongPIN, PINWait, or LookAgain if the card has changed. It writes no
// record and uses no memory. Repeating a wrong PIN counts once, so retries are safe.
func (c *cardRules) applyTryPIN(h *Header, body []byte, r *Reply) error {
	var q TryPIN
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	if !c.gate.admit(h, c.campaigns.ProjectFence(q.Project), r) {
		return nil
	}

	if !c.reviver.at(journal.CodePlace{Slot: h.Slot, Ordinal: q.Ordinal}, r) {
		return nil
	}

	card := c.codes.At(h.Slot, q.Ordinal)
	if !card.Exists() {
		r.Outcome = coupon.LookAgain
		return nil
	}

	v := &c.view
	card.Read(v)

	switch {
	case v.Deleted || v.Project != q.Project || v.PIN.IsZero() || v.PIN.Salt != q.Typed.Salt:
		r.Outcome = coupon.LookAgain
	case c.clock.Now() < v.PINWait:
		r.Outcome = coupon.PINWait
	case v.PIN == q.Typed:
		card.SetPINTries(tables.PINTries{})
	default:
		card.SetPINTries(countFailure(card.PINTries(), q.Typed, c.clock.Now()))
		r.Outcome = coupon.WrongPIN
	}

	return nil
}

// countFailure counts a failure unless it repeats the last one: checkouts resend the PIN on every cart
// change.
func countFailure(t tables.PINTries, wrong coupon.PIN, now int64) tables.PINTries {
	if t.Newest == uint32(wrong.Hash) {
		return t
	}

	if t.Failures == math.MaxUint32 { // a multiple of pinTriesMax
		t.Failures -= pinTriesMax
	}

	t.Failures, t.Newest = t.Failures+1, uint32(wrong.Hash)
	if t.Failures%pinTriesMax == 0 {
		t.Until = now + min(int64(pinWaitMillis)<<min(t.Failures/pinTriesMax-1, pinDoublingsMax), tables.PINWaitMaxMillis)
	}

	return t
}
