package render

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// VoucherAsOf renders rec's voucher with its counters, discount and limits as of rec, so that a
// retry matches the first response. Metadata, dates, category, info and owner are current, since
// records do not store them. l is scratch space.
func (svc *Service) VoucherAsOf(b *Buffer, v catalog.View, g *core.ShardGroup, rec *journal.Record, l *shard.Look) (*wire.Voucher, error) {
	err := g.State.Lookup(&shard.Query{Project: rec.Project, ByPlace: true, Slot: rec.ID.Slot, Ordinal: rec.Ordinal}, l)
	if !l.View.Found {
		return nil, err
	}
	l.View.Used = rec.Uses
	l.View.Balance, l.View.Debt = domain.NetBalance(rec)
	switch {
	case rec.Kind == journal.KindRedeem:
		l.View.Disabled = false // it was enabled then; a later deletion is still shown
	case rec.Flags&journal.RecordShown != 0:
		l.View.Disabled, l.View.Deleted = rec.Flags&journal.RecordOff != 0, rec.Flags&journal.RecordGone != 0
	}
	rewindTerms(v.Campaign(l.View.Campaign), rec, &l.View)
	out := svc.renderVoucher(b, v, &l.View)
	if int64(out.UpdatedAt) > rec.Stamp {
		out.UpdatedAt = 0
	}
	if l.View.Updated > rec.Stamp {
		withoutSums(out)
	}
	out.Redemption.LockedQuantity = wire.Opt[int64]{} // reservations at that time are unknown
	if out.Gift != nil {
		out.Gift.LockedBalance = wire.Opt[int64]{}
	}
	if out.LoyaltyCard != nil {
		out.LoyaltyCard.LockedBalance = wire.Opt[int64]{}
		out.LoyaltyCard.PendingPoints = wire.Opt[int64]{}
		out.LoyaltyCard.NextExpirationDate, out.LoyaltyCard.NextExpirationPoints = "", wire.Opt[int64]{}
	}
	return out, nil
}

// withoutSums omits a card's issued total and derived fields, which a later top-up may have
// changed.
func withoutSums(out *wire.Voucher) {
	unknown := wire.Opt[int64]{}
	out.Redemption.RedeemedAmount, out.Redemption.RedeemedPoints = unknown, unknown
	if out.Gift != nil {
		out.Gift.Amount, out.Gift.SubtractedAmount = unknown, unknown
	}
	if out.LoyaltyCard != nil {
		out.LoyaltyCard.Points = unknown
	}
}

// Voucher renders a code. The result does not alias it.
func (svc *Service) Voucher(v catalog.View, code *tables.CodeView) *wire.Voucher {
	return svc.renderVoucher(nil, v, code)
}

func (svc *Service) renderVoucher(b *Buffer, v catalog.View, code *tables.CodeView) *wire.Voucher {
	id := b.repeatedID(svc, roleVoucher, svc.core.ShardOf(code.Slot).State.CodeID(code.Slot, code.Ordinal))
	lists := b.newVoucherLists()
	lists.assignments = *wire.NoAssignments()
	lists.publish = wire.PublishSummary{Object: "list", URL: b.voucherURL(id, "/publications?page=1&limit=10")}
	lists.redemption = redemptionSummary(b.voucherURL(id, "/redemption?page=1&limit=10"), code)
	out := b.NewVoucher()
	*out = wire.Voucher{
		ID: id, Code: b.String(code.Code),
		Category: b.String(code.Category), Type: wire.VoucherDiscount, Active: !code.Disabled,
		AdditionalInfo: b.String(code.Info), IsReferralCode: code.Referral, Metadata: b.metadata(code.Metadata),
		HasPIN: !code.PIN.IsZero(), Deleted: code.Deleted, CreatedAt: wire.Time(code.Created), UpdatedAt: wire.Time(code.Updated),
		ValidationAssignment: &lists.assignments, Publish: &lists.publish, Redemption: &lists.redemption, Object: "voucher",
	}
	if code.Holder != (coupon.ID{}) && code.Holder.Slot < coupon.Slots {
		out.HolderID = svc.domain.CustomerID(code.Holder)
		if code.Referral {
			out.ReferrerID = out.HolderID
		}
	}
	c := v.Campaign(code.Campaign)
	out.HolderOnly = code.Mask&tables.SpecHolderOnly != 0 || c != nil && c.Voucher.HolderOnly
	out.StartDate, out.ExpirationDate = ownDates(code, c)
	if c != nil {
		out.Campaign, out.CampaignID, out.UpdatedAt = c.Name, c.ID, max(out.UpdatedAt, wire.Time(c.Terms))
		if out.Category == "" {
			out.Category = c.Category
		}
	}
	out.CategoryID = domain.CategoryID(v, code.Project, out.Category)
	svc.renderOwnTerms(v, out, code, c)
	if code.InPoints() {
		out.Type, out.LoyaltyCard = wire.VoucherLoyalty, svc.renderLoyaltyCard(v, code)
		out.Redemption.RedeemedPoints = wire.Some(code.Issued - code.Balance)
		return out
	}
	if code.IsGift {
		out.Type = wire.VoucherGift
		out.Gift = giftOf(code, c)
		out.Redemption.RedeemedAmount = out.Gift.SubtractedAmount
		return out
	}
	if d, ok := svc.domain.Discounts.Of(c, code); ok {
		out.Discount = b.showDiscount(d)
	}
	return out
}

// ownDates returns the code's dates, or else its campaign's.
func ownDates(code *tables.CodeView, c *catalog.Campaign) (start, end wire.Time) {
	if code.Mask&tables.SpecFrom != 0 {
		start = wire.Time(code.From)
	} else if c != nil {
		start = wire.Time(c.Start)
	}
	if code.Mask&tables.SpecUntil != 0 {
		end = wire.Time(code.Until)
	} else if inherited := domain.CampaignEndOf(code, c); inherited != tables.AlwaysUntil {
		end = wire.Time(inherited)
	}
	return start, end
}

func redemptionSummary(url string, code *tables.CodeView) wire.RedemptionSummary {
	out := wire.RedemptionSummary{Object: "list", RedeemedQuantity: code.Used, LockedQuantity: wire.Some(code.Reserved),
		URL: url, Quantity: wire.Cleared[int64]()}
	if code.Limit != tables.Unlimited {
		out.Quantity = wire.Some(code.Limit)
	}
	if code.PerCustomer > 0 {
		out.PerCustomer = wire.Some(code.PerCustomer)
	}
	return out
}

func giftOf(code *tables.CodeView, c *catalog.Campaign) *wire.Gift {
	issued := max(code.Issued, 0) // negative after debiting the refund of an imported payment
	out := &wire.Gift{
		Amount: wire.Some(issued), Balance: wire.Some(code.Balance), Debt: code.Debt,
		SubtractedAmount: wire.Some(issued - code.Balance), LockedBalance: wire.Some(code.ReservedBalance),
		Effect: "APPLY_TO_ORDER", Currency: money.Currency(code.Currency).String(), Origin: domain.OriginName(code.Mask),
	}
	if c != nil && c.Voucher.GiftEffect != "" {
		out.Effect = c.Voucher.GiftEffect
	}
	return out
}

// TermsOf returns a code's terms document, or nil.
func (svc *Service) TermsOf(v catalog.View, p *catalog.Project, issued []byte) *catalog.Document {
	if !v.HasDocuments() || v.CountDocuments(p.Ordinal, catalog.DocumentTerms) == 0 {
		return nil
	}
	d, _ := v.DocumentByRef(p.Ordinal, catalog.DocumentTerms, svc.domain.TermsKey(p, issued))
	return d
}

// renderOwnTerms renders a code's validation rule and its own or inherited schedule.
func (svc *Service) renderOwnTerms(v catalog.View, out *wire.Voucher, code *tables.CodeView, campaign *catalog.Campaign) {
	if campaign != nil {
		out.Schedule = domain.RenderSchedule(campaign.Schedule)
	}
	d := svc.TermsOf(v, v.Project(code.Project), code.Code)
	if d == nil {
		return
	}
	terms, ok := svc.domain.Terms.Of(d)
	if !ok {
		return
	}
	if terms.CompiledSchedule != nil {
		out.Schedule = wire.Schedule{}
		if err := json.Unmarshal(terms.Schedule, &out.Schedule); err != nil {
			panic("invalid stored schedule: " + err.Error())
		}
	}
	if terms.Rule != "" {
		out.ValidationAssignment.Data = append(out.ValidationAssignment.Data, assignmentText(domain.AssignmentOfCode(d, terms, wire.ObjectVoucher, out.ID)))
		out.ValidationAssignment.Total = 1
	}
}

// usersShownMax bounds redeemed_by in responses. Exports use coupon.CarriedCustomersMax.
const usersShownMax = 100

// PortableUsage adds a code's owner and users by portable identifiers, so that another server can import
// it.
func (svc *Service) PortableUsage(out *wire.Voucher, code *tables.CodeView, maximum int) error {
	if code.Holder != (coupon.ID{}) && code.Holder.Slot < coupon.Slots {
		if person := svc.domain.PersonOf(code.Project, code.Holder); person != (wire.Person{}) {
			out.Holder = &person
		}
	}
	if code.PerCustomer == 0 || code.Used == 0 || code.Used > int64(maximum)*code.PerCustomer {
		return nil
	}
	found, whole, err := svc.core.ShardOf(code.Slot).State.Users(journal.CodePlace{Slot: code.Slot, Ordinal: code.Ordinal}, code.Used, maximum)
	if !whole {
		return err
	}
	users := make(wire.Users, 0, len(found))
	for _, u := range found {
		if person := svc.domain.PersonOf(code.Project, u.Customer); person != (wire.Person{}) {
			users = append(users, wire.UsedBy{ID: person.ID, SourceID: person.SourceID, Email: person.Email, Phone: person.Phone, Quantity: u.Uses})
		}
	}
	out.Redemption.RedeemedBy = &users
	return nil
}

// rewindTerms rewinds a code's discount and limits to the time of rec.
func rewindTerms(c *catalog.Campaign, rec *journal.Record, code *tables.CodeView) {
	if rec.Seq == 0 { // a dry run uses the current terms
		return
	}
	changed := code.At(rec.Seq)
	was, campaignChanged := c.TermsAt(rec.CatalogIndex)
	if !changed && !campaignChanged {
		return
	}
	if code.Mask&tables.SpecLimit == 0 {
		code.Limit = was.Quantity
	}
	if code.Mask&tables.SpecPerCustomer == 0 {
		code.PerCustomer = was.PerCustomer
	}
	if code.Mask&tables.SpecDiscount == 0 {
		code.Discount = was.Discount
	}
}

func (svc *Service) renderLoyaltyCard(v catalog.View, code *tables.CodeView) *wire.LoyaltyCard {
	out := &wire.LoyaltyCard{Points: wire.Some(code.Issued), Balance: wire.Some(code.Balance), LockedBalance: wire.Some(code.ReservedBalance), Debt: code.Debt}
	pending := int64(0)
	if code.EachPending(func(p tables.Pending) { pending += p.Amount }); pending > 0 {
		out.PendingPoints = wire.Some(pending)
	}
	code.EachEnd(func(until, points int64) {
		if out.NextExpirationDate == "" {
			out.NextExpirationDate, out.NextExpirationPoints = domain.LastDay(until, svc.domain.ZoneOfCode(v, code)), wire.Some(points)
		}
	})
	return out
}

// WithOwn lists a tier's or code's own rule before its campaign's, because clients read the first.
func WithOwn(own, campaign *wire.Assignments) *wire.Assignments {
	own.Data = append(own.Data, campaign.Data...)
	own.Total = int64(len(own.Data))
	return own
}
