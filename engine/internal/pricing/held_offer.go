package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
)

// HeldOffer is a redemption of a changed order, or an alternative of its sale.
type HeldOffer struct {
	Record      journal.Record
	First       coupon.ID          // the code's original redemption on this order
	Since       int64              // time of first
	Terms       *saleterms.Offer   // nil unless they were recorded
	Discount    *discount.Discount // original terms; nil for cards or if not stored
	Remaining   int64              // credits or discount not rolled back
	Points      int64              // still spent for remaining, in a payment with points
	Units       int64              // that unit limits count, or Uncounted
	Lines       []LineDiscount
	CountsOrder bool // a limit counts the order amount, so budgets are checked again
	capped      bool // the original terms are unknown, so the amount cannot grow

	Imported  bool // so are all of the order's redemptions of this code
	Automatic bool // it is one of the order's automatic promotions

	Peak          Peak
	CampaignPeak  int64 // of a sale: the most that all of its tiers have given at once
	IsAlternative bool  // the order has no such redemption; rec only identifies the tier
	WasLimited    bool  // a unit limit kept the discount off some units
}

type LineDiscount struct {
	Of  *discount.Item
	At  int
	Off int64
}

// Peak is the most that an offer has given an order. It may give that again after it has ended.
type Peak struct {
	Total   int64
	OnLines int64 // without the cost of added units
}

func (w *HeldOffer) IsCard() bool { return w.Record.Flags&journal.RecordIsGift != 0 }

func (w *HeldOffer) InPoints() bool { return w.Record.Currency == money.Points.Numeric() }

func (w *HeldOffer) IsOf(slot uint16, ordinal uint32) bool {
	return w.Record.ID.Slot == slot && w.Record.Ordinal == ordinal
}

// Covers reports whether a redemption is of the same code, or of a tier that can take its place. The tiers of
// an automatic campaign replace each other, but those of a sale apply side by side.
func (w *HeldOffer) Covers(rec *journal.Record) bool {
	isReplaceable := w.Automatic && !w.Discount.IsSale()

	return w.IsOf(rec.ID.Slot, rec.Ordinal) || isReplaceable && w.Record.Campaign == rec.Campaign
}

// Retain adds one of the order's earlier redemptions of the code.
func (p *Offer) Retain(w *HeldOffer) {
	if p.Held != nil {
		p.Held.Remaining += w.Remaining
		p.Held.Points += w.Points
		p.Held.Units = min(p.Held.Units+w.Units, Uncounted)
		p.Held.addLines(w.Lines)
		p.Held.CountsOrder, p.Held.Imported = p.Held.CountsOrder || w.CountsOrder, p.Held.Imported && w.Imported
		return
	}
	was := *w
	p.current = p.Discount

	if p.Held = &was; was.Discount != nil {
		p.Discount = was.Discount
	} else if !was.IsCard() { // up to v1.5.0, an order without lines may lack its discount
		was.capped = p.Campaign != nil && p.Campaign.Updated > was.Since || p.Look.View.Updated > was.Since
	}
}

// addLines merges the line discounts of another redemption of the code.
func (w *HeldOffer) addLines(lines []LineDiscount) {
	w.Lines = slices.Clone(w.Lines)
	for _, l := range lines {
		same := slices.IndexFunc(w.Lines, func(had LineDiscount) bool { return had.At == l.At && had.Of.IsSame(l.Of) })
		if same < 0 {
			w.Lines = append(w.Lines, l)
		} else {
			w.Lines[same].Off += l.Off
		}
	}
}

func (p *Offer) isAlternative() bool { return p.Held != nil && p.Held.IsAlternative }

// isRetained reports whether the changed order has a redemption of the code.
func (p *Offer) isRetained() bool { return p.Held != nil && !p.Held.IsAlternative }

// sold returns the recorded terms of a retained offer, or nil.
func (p *Offer) sold() *saleterms.Offer {
	if p.Held == nil {
		return nil
	}

	return p.Held.Terms
}
