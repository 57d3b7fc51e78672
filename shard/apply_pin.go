package shard

import (
	"math"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// Every PIN attempt is a command, even a correct one (S16). Otherwise many concurrent guesses could
// be compared before the first failure was counted.

const (
	// PINVersion is the first log version that supports PINs.
	PINVersion = 3
	// Every pinTriesMax consecutive failures lock the card, for pinWaitMillis at first and doubling
	// each time. The lockout is never permanent, or anyone could disable a card. At the maximum,
	// guessing four digits takes years.
	pinTriesMax      = 3
	pinWaitMillis    = 10 * 60_000
	pinWaitMaxMillis = 24 * 3_600_000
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
func (s *Shard) applyTryPIN(h *Header, body []byte, r *Reply) error {
	var q TryPIN
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	p := s.lock(h.Slot)
	defer p.mu.Unlock()
	if !s.admit(h, s.projectFence(q.Project), r) {
		return nil
	}
	row, v := s.codeRow(h.Slot, q.Ordinal), &s.codeView
	if row == nil {
		r.Outcome = coupon.LookAgain
		return nil
	}
	s.view(h.Slot, q.Ordinal, row, v)
	switch {
	case v.Deleted || v.Project != q.Project || v.PIN.IsZero() || v.PIN.Salt != q.Typed.Salt:
		r.Outcome = coupon.LookAgain
		return nil
	case s.now < v.PINWait:
		r.Outcome = coupon.PINWait
		return nil
	}
	// ---- no declines below this line, but the PIN may be wrong ----
	stored := s.mutableExtra(h.Slot, q.Ordinal, row).pin()
	pin, tries := stored.read()
	if pin == q.Typed {
		stored.write(pin, pinTries{})
		return nil
	}
	stored.write(pin, tries.after(q.Typed, s.now))
	r.Outcome = coupon.WrongPIN
	return nil
}

// after counts a failure unless it repeats the last one: checkouts resend the PIN on every cart
// change.
func (t pinTries) after(wrong coupon.PIN, now int64) pinTries {
	if t.newest == uint32(wrong.Hash) {
		return t
	}
	if t.failures == math.MaxUint32 { // a multiple of pinTriesMax
		t.failures -= pinTriesMax
	}
	t.failures, t.newest = t.failures+1, uint32(wrong.Hash)
	if t.failures%pinTriesMax == 0 {
		t.until = now + min(int64(pinWaitMillis)<<min(t.failures/pinTriesMax-1, pinDoublingsMax), pinWaitMaxMillis)
	}
	return t
}

// patchPIN applies an update to the PIN. Any such change resets the failure count.
func (sp *Spec) patchPIN(q *Update) {
	switch {
	case !q.Set.PIN.IsZero():
		sp.PIN, sp.tries = q.Set.PIN, pinTries{}
	case q.DropsPIN:
		sp.PIN, sp.tries = coupon.PIN{}, pinTries{}
	case q.EndsPINWait:
		sp.tries = pinTries{}
	}
}
