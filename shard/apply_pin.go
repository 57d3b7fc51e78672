package shard

import (
	"math"

	"github.com/scrip-engine/scrip/coupon"
)

// Every PIN that somebody gives is a command, the right one too (S16). Were it compared in memory and only the wrong ones
// written down, a thousand requests at once would all be compared before the first was counted.

const (
	// PINVersion is the active version of the log since which cards have PINs.
	PINVersion = 3
	// After each pinTriesMax wrong ones in a row the card waits: first pinWaitMillis, then twice as long each time. It is never
	// locked for good, or strangers could lock cards. At the longest wait four digits last for years.
	pinTriesMax      = 3
	pinWaitMillis    = 10 * 60_000
	pinWaitMaxMillis = 24 * 3_600_000
	// pinDoublingsMax is more than it takes to get from the first wait to the longest.
	pinDoublingsMax = 8
)

// TryPIN asks whether a PIN is that of the card at (Header.Slot, Ordinal). Typed has the salt of the card.
type TryPIN struct {
	Ordinal uint32
	Project uint32
	Typed   coupon.PIN
}

func (r *TryPIN) fields(c *coder) *coder {
	c.u32(&r.Ordinal, &r.Project)
	c.pin(&r.Typed)
	return c
}

// AppendTryPIN appends the body to dst.
func AppendTryPIN(dst []byte, r *TryPIN) []byte { return r.fields(writing(dst)).out }

// applyTryPIN answers OK, WrongPIN or PINWait, and LookAgain where the card is not as it was read. It leaves no record
// and takes no memory. The same wrong PIN again counts once, so the command can be repeated.
func (s *Shard) applyTryPIN(h *Header, body []byte, r *Reply) error {
	var q TryPIN
	if err := q.fields(reading(body)).end(); err != nil {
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
	// ---- nothing refuses below this line, but the PIN may be wrong ----
	kept := s.ownExtra(h.Slot, q.Ordinal, row).pin()
	pin, tries := kept.read()
	if pin == q.Typed {
		kept.write(pin, pinTries{})
		return nil
	}
	kept.write(pin, tries.after(q.Typed, s.now))
	r.Outcome = coupon.WrongPIN
	return nil
}

// after counts a wrong PIN. A page sends the same one again with each change of the cart.
func (t pinTries) after(wrong coupon.PIN, now int64) pinTries {
	if t.newest == uint32(wrong.Hash) {
		return t
	}
	if t.wrong == math.MaxUint32 { // a multiple of pinTriesMax
		t.wrong -= pinTriesMax
	}
	t.wrong, t.newest = t.wrong+1, uint32(wrong.Hash)
	if t.wrong%pinTriesMax == 0 {
		t.until = now + min(int64(pinWaitMillis)<<min(t.wrong/pinTriesMax-1, pinDoublingsMax), pinWaitMaxMillis)
	}
	return t
}

// patchPIN does what an update says of the PIN. Each of these forgets what was tried.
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
