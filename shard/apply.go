package shard

import (
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
)

func (s *Shard) apply(cmd []byte, r *Reply) error {
	h := &s.header
	body, check, err := decodeCommand(cmd, h)
	if err != nil {
		return err
	}
	if !s.owns(h.Slot) || h.Epoch != s.cfg.Epoch {
		r.Outcome = coupon.Moved
		return nil
	}
	s.keyCheck = check
	if s.missesArchivedKeys(h) {
		r.Outcome = coupon.LookAgain
		return nil
	}
	if f := s.carriedReceipt(h); f != nil && h.Kind != KindClaim { // a claim may need renewal
		return s.replayReceipt(f, h, r)
	}
	before := s.journal.rows.len()
	if err := s.decide(h, body, r); err != nil {
		return err
	}
	s.sweep(int(s.journal.rows.len() - before))
	if s.meters != 0 {
		s.sweepMeters()
	}
	return nil
}

func (s *Shard) owns(slot uint16) bool { return slot >= s.cfg.First && slot <= s.cfg.Last }

func (s *Shard) decide(h *Header, body []byte, r *Reply) error {
	s.location = h.At
	switch h.Kind {
	case KindRedeem:
		return s.applyRedeem(h, body, r)
	case KindRollback:
		return s.applyRollback(h, body, r)
	case KindCreate:
		return s.applyCreate(h, body, r)
	case KindImport:
		return s.applyImport(h, body, r)
	case KindEnable:
		return s.applyEnable(h, body, r)
	case KindUpdate:
		return s.applyUpdate(h, body, r)
	case KindDelete:
		return s.applyDelete(h, body, r)
	case KindBalance:
		return s.applyBalance(h, body, r)
	case KindFence:
		return s.applyFence(h, body, r)
	case KindCustomer:
		return s.applyCustomer(h, body, r)
	case KindForget:
		return s.applyForget(h, body, r)
	case KindCampaign:
		return s.applyCampaign(h, body, r)
	case KindSettings:
		return s.applySettings(h, body, r)
	case KindClaim:
		return s.applyClaim(h, body, r)
	case KindArchive:
		return s.applyArchive(h, body, r)
	case KindOrder:
		return s.applyOrder(h, body, r)
	case KindReplace:
		return s.applyReplace(h, body, r)
	case KindPast:
		return s.applyPast(h, body, r)
	case KindRelease:
		return s.applyRelease(h, body, r)
	case KindOrderRollback, KindReturn:
		return s.applyReversal(h, body, r)
	case KindPublish:
		return s.applyPublish(h, body, r)
	case KindSale:
		return s.applySale(h, body, r)
	case KindHappening:
		return s.applyHappening(h, body, r)
	case KindExpire:
		return s.applyExpire(h, body, r)
	case KindPending:
		return s.applyPending(h, body, r)
	case KindWithdraw:
		return s.applyWithdraw(h, body, r)
	case KindTransfer:
		return s.applyTransfer(h, body, r)
	case KindTryPIN:
		return s.applyTryPIN(h, body, r)
	case KindTakeOver:
		return s.applyTakeOver(h, body, r)
	case KindMessage:
		return s.applyMessage(h, body, r)
	}
	return fmt.Errorf("command kind %d: %w", h.Kind, ErrFormat)
}

// admit checks the deadline, fence and validity interval of a command. Call it after the receipt
// lookup.
func (s *Shard) admit(h *Header, fence uint64, r *Reply) bool {
	switch {
	case s.now > h.NotAfter:
		r.Outcome = coupon.TooLate
	case h.CatalogIndex < fence:
		r.Outcome, r.CatalogIndex = coupon.Stale, fence
	case s.now < h.ValidFrom || s.now >= h.ValidUntil:
		r.Outcome = coupon.Reevaluate
	default:
		return true
	}
	return false
}
