package offers

import (
	"context"
	"math"
	"strconv"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// Vouchers lists codes in order of creation, of the project, a campaign or a
// holder.
func (svc *Offers) Vouchers(ctx context.Context, c core.Call, q VoucherQuery) (*wire.List[wire.Voucher], error) {
	v, p, err := svc.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	svc.expireReservations(ctx, &c)
	if q.Code != "" {
		out := svc.oneVoucher(v, p, q.Code)
		if out.Total == 0 {
			svc.Above.UnknownCode(&c)
		}
		return out, nil
	}
	page := q.Page.Match("category", q.Category)
	wanted, err := svc.ReadFilters(&c, p, VoucherShape(), page.Filters)
	if err != nil {
		return nil, err
	}
	if code := wanted.Only("code", "id"); code != "" {
		return svc.listOneMatching(v, p, code, wanted), nil
	}
	cq := views.CodeQuery{Project: p.Ordinal}
	cq.From, cq.Until = wanted.Between(int64(q.After), int64(q.Before))
	if !svc.NarrowCodes(v, p, &cq, q.Campaign, q.Customer) ||
		!svc.NarrowCodes(v, p, &cq, wanted.Only("campaign", "campaign_name", "campaign_id"), wanted.Only("customer_id", "holder_id")) {
		return EmptyList[wire.Voucher](wire.ListVouchers), nil
	}
	if q.ReadOut != "" {
		return svc.listSpellings(&c, v, p, q.ReadOut, &cq, wanted)
	}
	if !page.plain() {
		return SelectPage(svc, &c, page, svc.codeListing(v, p, &c, &cq, wanted))
	}
	if cq.Descending, err = descending(&c, q.Order); err != nil {
		return nil, err
	}
	if cq.After, cq.Offset, err = svc.startOf(&c, q.Page, CursorCodes); err != nil {
		return nil, err
	}
	cq.Limit = SizeOf(q.Page)
	found, err := svc.Views.Codes(cq)
	if err != nil {
		return nil, ViewError(&c, err)
	}
	out := EmptyList[wire.Voucher](wire.ListVouchers)
	var l shard.Look
	for _, ref := range found.Codes {
		svc.LookupRef(p, ref, &l)
		out.Data = append(out.Data, *svc.renderFullVoucher(v, &l.View))
	}
	fillPage(svc, out, &found.PageInfo, CursorCodes)
	return out, nil
}

// listSpellings lists the spellings of text that also match q and w.
func (svc *Offers) listSpellings(c *core.Call, v catalog.View, p *catalog.Project, text string, q *views.CodeQuery, w *listFilter) (*wire.List[wire.Voucher], error) {
	found, err := svc.searchSpellings(c, v, p, text)
	if err != nil {
		return nil, err
	}
	if len(found) == 0 {
		svc.Above.UnknownCode(c)
	}
	out := EmptyList[wire.Voucher](wire.ListVouchers)
	for i := range found {
		if o := &found[i]; svc.matchesQuery(v, q, o) && w.Matches(svc.encodeVoucher(nil, o)) {
			out.Data = append(out.Data, *o)
		}
	}
	out.Total = int64(len(out.Data))
	return out, nil
}

func (svc *Offers) matchesQuery(v catalog.View, q *views.CodeQuery, o *wire.Voucher) bool {
	at := int64(o.CreatedAt)
	return (q.Campaign == 0 || o.CampaignID == campaignID(v, q.Campaign)) && (q.Holder == coupon.ID{} || o.HolderID == svc.CustomerID(q.Holder)) &&
		at >= q.From && (q.Until == 0 || at < q.Until)
}

// listOneMatching lists a single code if it matches w.
func (svc *Offers) listOneMatching(v catalog.View, p *catalog.Project, code string, w *listFilter) *wire.List[wire.Voucher] {
	out := svc.oneVoucher(v, p, code)
	if out.Total > 0 && !w.Matches(svc.encodeVoucher(nil, &out.Data[0])) {
		return EmptyList[wire.Voucher](wire.ListVouchers)
	}
	return out
}

// encodeVoucher appends the JSON that filters see.
func (svc *Offers) encodeVoucher(dst []byte, o *wire.Voucher) []byte {
	return appendStates(o.AppendJSON(dst), o.Active, o.StartDate, o.ExpirationDate, svc.core.Clock.Now().UnixMilli())
}

// NarrowCodes restricts cq to a campaign and owner, unless they are "". It returns false if nothing
// can match.
func (svc *Offers) NarrowCodes(v catalog.View, p *catalog.Project, cq *views.CodeQuery, campaign, holder string) bool {
	if campaign != "" {
		found, ok := v.CampaignByRef(p.Ordinal, campaign)
		if !ok || cq.Campaign != 0 && cq.Campaign != found.Ordinal {
			return false
		}
		cq.Campaign = found.Ordinal
	}
	if holder != "" {
		var cv shard.CustomerView
		if !svc.FindCustomer(p, holder, &cv) || cq.Holder != (coupon.ID{}) && cq.Holder != cv.ID {
			return false
		}
		cq.Holder = cv.ID
	}
	return true
}

func (svc *Offers) codeListing(v catalog.View, p *catalog.Project, c *core.Call, cq *views.CodeQuery, w *listFilter) *Listing[wire.Voucher] {
	l := &Listing[wire.Voucher]{Shape: VoucherShape(), Cursor: CursorCodes, Filter: w, exact: svc.codesByText(c, v, p, *cq)}
	l.Encode = func(dst []byte, o *wire.Voucher) ([]byte, error) { return svc.encodeVoucher(dst, o), nil }
	l.Read = func(after views.Position, limit int, descending bool) ([]Entry[wire.Voucher], views.PageInfo, error) {
		cq.After, cq.Limit, cq.Descending = after, limit, descending
		page, err := svc.Views.Codes(*cq)
		if err != nil {
			return nil, page.PageInfo, ViewError(c, err)
		}
		found := make([]Entry[wire.Voucher], len(page.Codes))
		var look shard.Look
		for i, ref := range page.Codes {
			svc.LookupRef(p, ref, &look)
			found[i] = Entry[wire.Voucher]{page.At[i], *svc.renderFullVoucher(v, &look.View)}
		}
		return found, page.PageInfo, nil
	}
	return l
}

// appendStates adds stateMember to an object's JSON. Its first element is the value of active.
func appendStates(object []byte, active bool, start, end wire.Time, now int64, more ...string) []byte {
	states := append(more, "disabled")
	if active {
		states[len(states)-1] = "enabled"
	}
	switch {
	case end != 0 && int64(end) <= now:
		states = append(states, "expired")
	case int64(start) > now:
		states = append(states, "before_start")
	case active:
		states = append(states, "active")
	}
	object = append(object[:len(object)-1], `,"`+stateMember+`":[`...)
	object = strconv.AppendBool(object, active)
	for _, state := range states {
		object = append(append(append(object, `,"`...), state...), '"')
	}
	return append(object, "]}"...)
}

func (svc *Offers) LookupRef(p *catalog.Project, ref views.CodeRef, l *shard.Look) {
	svc.core.Shards[ref.Shard].State.Look(&shard.Query{Project: p.Ordinal, ByPlace: true, Slot: ref.Slot, Ordinal: ref.Ordinal, Clock: svc.core.Clock.UnixMilli()}, l)
}

func (svc *Offers) oneVoucher(v catalog.View, p *catalog.Project, code string) *wire.List[wire.Voucher] {
	out := EmptyList[wire.Voucher](wire.ListVouchers)
	r := svc.Resolve(p, code, nil)
	r.Query.Clock = svc.core.Clock.UnixMilli()
	var l shard.Look
	if r.Lookup(&l); l.View.Found && l.View.Project == p.Ordinal && !svc.IsDeleted(&l.View) {
		out.Data = append(out.Data, *svc.renderFullVoucher(v, &l.View))
	}
	out.Total = int64(len(out.Data))
	return out
}

// CampaignSummary counts a campaign's codes and redemptions, as of the views.
func (svc *Offers) CampaignSummary(ctx context.Context, c core.Call, ref string) (*wire.CampaignSummary, error) {
	campaign, err := svc.FindCampaign(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	svc.expireReservations(ctx, &c)
	n, asOf, err := svc.Views.CampaignCounts(campaign.Project, campaign.Ordinal)
	if err != nil {
		return nil, ViewError(&c, err)
	}
	var held, credits, spent int64 // from the shards, since reservations have no records
	for _, g := range svc.core.Shards {
		info, _ := g.State.Campaign(campaign.Ordinal)
		held, credits, spent = held+info.ReservedUses, credits+info.ReservedCredits, spent+info.Credits-info.CreditsBack
	}
	gifts, err := svc.campaignGifts(&c, campaign, []int64{0, math.MaxInt64})
	if err != nil {
		return nil, err
	}
	if gifts.isMultiCurrency() {
		n.Gift, n.GiftBack = gifts.own[0].Redeemed, gifts.own[0].Refunded
	}
	out := &wire.CampaignSummary{Object: "campaign_summary", CampaignID: campaign.ID, Name: campaign.Name,
		Vouchers: wire.CampaignVoucherCounts{Total: n.Issued - n.Deleted, Deleted: n.Deleted, Disabled: n.Disabled},
		Redemptions: wire.CampaignRedemptionCount{Succeeded: n.Redemptions, RolledBack: n.RolledBack,
			DiscountAmount: n.Discount - n.DiscountBack, GiftAmount: n.Gift - n.GiftBack, OrderAmount: n.Order - n.OrderBack, OtherGifts: wire.ListOrNil(gifts.others),
			Others: n.Foreign - n.ForeignBack,
			Locked: wire.Some(held), LockedGiftAmount: wire.Some(credits)},
		Limits: svc.LimitsUsed(ctx, &c, ProjectOf(&c, svc.core.Catalog.View()), campaign), AsOf: wire.Time(asOf)}
	if campaign.Voucher.Type == wire.VoucherLoyalty {
		r := &out.Redemptions
		r.RedeemedPoints, r.LockedPoints, r.LockedGiftAmount = wire.Some(spent), wire.Some(credits), wire.Some[int64](0)
	}
	return out, nil
}
