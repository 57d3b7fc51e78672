package reports

import (
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

type finder struct {
	e    *Service
	c    *core.Call
	v    catalog.View
	p    *catalog.Project
	text string
	out  []wire.Found
}

// Find returns the objects that match text, best match first.
func (svc *Service) Find(ctx context.Context, c core.Call, text string) (*wire.List[wire.Found], error) {
	v, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	if text = strings.TrimSpace(text); text == "" {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "text", "must not be empty")
	}
	f := &finder{e: svc, c: &c, v: v, p: p, text: text}
	for _, kind := range []struct {
		area staff.Area
		find func(context.Context) error
	}{
		{staff.Code, f.code}, {staff.Codes, f.spellings}, {staff.Customers, f.customer}, {staff.Redemptions, f.order}, {staff.Redemptions, f.redemption},
		{staff.Offers, f.campaigns}, {staff.Codes, f.suffix}, {staff.Redemptions, f.declines}, {staff.Products, f.products},
	} {
		if !f.canRead(kind.area) {
			continue
		}
		if err := kind.find(ctx); err != nil {
			return nil, core.AsWire(&c, err)
		}
	}
	out := lists.EmptyList[wire.Found](wire.ListData)
	out.Data, out.Total = append(out.Data, f.out...), int64(len(f.out))
	return out, nil
}

// canRead reports whether the caller can read an area.
func (f *finder) canRead(area staff.Area) bool {
	return f.c.Caller.May(area, staff.Read)
}

func (f *finder) code(ctx context.Context) error {
	by := wire.FoundByCode
	if strings.HasPrefix(f.text, coupon.PrefixVoucher) {
		by = wire.FoundByID
	}
	found, err := f.e.vouchers.OneVoucher(f.c, f.v, f.p, f.text)
	if err != nil {
		return err
	}
	for i := range found.Data {
		f.addCode(&found.Data[i], by)
	}
	switch _, l, err := f.e.lists.DeletedCard(f.c, f.text); {
	case err != nil:
		return err
	case l != nil:
		f.addDeleted(&l.View, by)
	}
	if len(found.Data) == 0 && f.c.Caller.Staff == staff.Till { // cashiers cannot list codes but do type dictated ones
		return f.spellings(ctx)
	}
	return nil
}

func (f *finder) spellings(context.Context) error {
	found, err := f.e.vouchers.SearchSpellings(f.c, f.v, f.p, f.text)
	for i := range found {
		f.addCode(&found[i], wire.FoundByCode)
	}
	return err
}

func (f *finder) addCode(v *wire.Voucher, by string) {
	if slices.ContainsFunc(f.out, func(o wire.Found) bool { return o.ID == v.ID }) {
		return
	}
	result := wire.Found{Object: "voucher", ID: v.ID, By: by, Code: v.Code, Campaign: v.Campaign, Type: v.Type, CreatedAt: v.CreatedAt}
	if v.Gift != nil {
		result.Amount, result.Currency = v.Gift.Balance, v.Gift.Currency
	}
	f.out = append(f.out, result)
}

// addDeleted adds a deleted card, which has no outstanding balance.
func (f *finder) addDeleted(card *tables.CodeView, by string) {
	f.out = append(f.out, wire.Found{Object: "voucher", ID: f.e.domain.VoucherID(card.Slot, card.Ordinal), By: by, Code: string(card.Code),
		Status: lists.FoundDeleted, Currency: money.Currency(card.Currency).String(), CreatedAt: wire.Time(card.Created)})
}

// suffix finds codes by their last characters.
func (f *finder) suffix(context.Context) error {
	end := f.text
	if utf8.RuneCountInString(end) > lists.SuffixChars {
		end = strings.TrimLeft(end, lists.MaskChars)
	}
	if utf8.RuneCountInString(end) > lists.SuffixChars { // may contain separators
		end = domain.NormalizeTyped(end)
	}
	found, err := f.e.domain.Views.CodesEnding(f.p.Ordinal, end, lists.FoundMax, func(c *tables.CodeView) bool {
		return !f.e.domain.IsDeleted(c) && !f.e.domain.IsTierCode(c.Code) || f.e.lists.CanReadDeleted(f.c, c)
	})
	if err != nil {
		return domain.ViewError(f.c, err)
	}
	slices.SortFunc(found, func(a, b views.CodeRef) int { return int(b.Created - a.Created) })
	return f.addCodes(found[:min(len(found), lists.FoundMax)], wire.FoundByLastFour)
}

func (f *finder) addCodes(found []views.CodeRef, by string) error {
	var lookup shard.Look
	for _, ref := range found {
		if err := f.e.domain.LookupRef(f.p, ref, &lookup); err != nil {
			return core.AsWire(f.c, err)
		}
		if lookup.View.Found && !f.e.domain.IsDeleted(&lookup.View) {
			f.addCode(f.e.render.Voucher(f.v, &lookup.View), by)
		} else if by == wire.FoundByLastFour && f.e.lists.CanReadDeleted(f.c, &lookup.View) {
			f.addDeleted(&lookup.View, by)
		}
	}
	return nil
}

// customer finds a customer by ID, email or phone, with their newest codes.
func (f *finder) customer(context.Context) error {
	id, by := f.e.lists.CustomerByText(f.p, f.text)
	if id == (coupon.ID{}) {
		return nil
	}
	if by == wire.FoundBySourceID && strings.HasPrefix(f.text, coupon.PrefixCustomer) {
		by = wire.FoundByID
	}
	a, err := f.e.customers.ListedCustomer(f.c, id)
	if a == nil || err != nil {
		return err
	}
	f.out = append(f.out, wire.Found{Object: a.Object, ID: a.ID, By: by, Name: a.Name, SourceID: a.SourceID, Email: a.Email, CreatedAt: a.CreatedAt})
	if !f.canRead(staff.Codes) {
		return nil
	}
	cards, err := f.e.domain.Views.Codes(views.CodeQuery{Project: f.p.Ordinal, Holder: id, Descending: true, Limit: lists.FoundCards})
	if err != nil {
		return domain.ViewError(f.c, err)
	}
	return f.addCodes(cards.Codes, wire.FoundByCustomer)
}

func (f *finder) order(ctx context.Context) error {
	found, err := f.findOrder(ctx)
	if found != nil {
		f.out = append(f.out, *found)
	}

	return err
}

// findOrder returns nil if no order has the text as its ID or source ID.
func (f *finder) findOrder(ctx context.Context) (*wire.Found, error) {
	o, err := f.e.orderState.FindOrder(ctx, f.c, f.p, f.text)
	if err != nil || o.ID == (coupon.ID{}) {
		return nil, err
	}

	shown, err := f.e.orderState.RenderOrder(o)
	if err != nil {
		return nil, err
	}

	by := wire.FoundBySourceID
	if shown.SourceID != f.text {
		by = wire.FoundByID
	}

	return &wire.Found{Object: shown.Object, ID: shown.ID, By: by, SourceID: shown.SourceID, Status: shown.Status,
		Amount: wire.Some(shown.TotalAmount), Currency: shown.Currency, CreatedAt: shown.CreatedAt}, nil
}

func (f *finder) redemption(ctx context.Context) error {
	if !strings.HasPrefix(f.text, coupon.PrefixRedemption) && !strings.HasPrefix(f.text, coupon.PrefixRollback) {
		return nil
	}
	entry, err := f.e.orders.Redemption(ctx, *f.c, f.text)
	if core.IsKey(err, wire.KeyNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	switch {
	case entry.Redemption != nil:
		r := entry.Redemption
		f.out = append(f.out, wire.Found{Object: r.Object, ID: r.ID, By: wire.FoundByID, Status: r.Status, CreatedAt: r.Date})
	case entry.Rollback != nil:
		r := entry.Rollback
		f.out = append(f.out, wire.Found{Object: r.Object, ID: r.ID, By: wire.FoundByID, Status: r.Status, CreatedAt: r.Date})
	}
	return nil
}

// declines finds declines by request ID.
func (f *finder) declines(ctx context.Context) error {
	found, err := f.e.Refusals(ctx, *f.c, queries.RefusalQuery{RequestID: f.text, Limit: lists.FoundMax})
	if err != nil {
		return err
	}
	for i := range found.Data {
		r := &found.Data[i]
		f.out = append(f.out, wire.Found{Object: r.Object, ID: r.VoucherID, By: wire.FoundByRequestID, Key: r.Key, SourceID: r.OrderSourceID, CreatedAt: r.CreatedAt})
	}
	return nil
}
