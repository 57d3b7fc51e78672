package vouchers

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Vouchers lists codes in order of creation, of the project, a campaign or a
// holder.
func (svc *Service) Vouchers(ctx context.Context, c core.Call, q queries.VoucherQuery) (*wire.List[wire.Voucher], error) {
	v, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	svc.redemption.ExpireReservations(ctx, &c)
	if q.Code != "" {
		out, err := svc.OneVoucher(&c, v, p, q.Code)
		if err == nil && out.Total == 0 {
			svc.domain.Hooks.Guesses.UnknownCode(&c)
		}
		return out, err
	}
	page := q.Page.Match("category", q.Category)
	wanted, err := svc.lists.ReadFilters(&c, p, lists.VoucherShape(), page.Filters)
	if err != nil {
		return nil, err
	}
	if code := wanted.Only("code", "id"); code != "" {
		return svc.listOneMatching(&c, v, p, code, wanted)
	}
	cq := views.CodeQuery{Project: p.Ordinal}
	cq.From, cq.Until = wanted.Between(int64(q.After), int64(q.Before))
	if !svc.NarrowCodes(v, p, &cq, q.Campaign, q.Customer) ||
		!svc.NarrowCodes(v, p, &cq, wanted.Only("campaign", "campaign_name", "campaign_id"), wanted.Only("customer_id", "holder_id")) {
		return lists.EmptyList[wire.Voucher](wire.ListVouchers), nil
	}
	if q.ReadOut != "" {
		return svc.listSpellings(&c, v, p, q.ReadOut, &cq, wanted)
	}
	if !lists.IsPlain(&page) {
		return lists.SelectPage(svc.lists, &c, page, svc.codeListing(v, p, &c, &cq, wanted))
	}
	if cq.Descending, err = lists.Descending(&c, q.Order); err != nil {
		return nil, err
	}
	if cq.After, cq.Offset, err = svc.lists.StartOf(&c, q.Page, lists.CursorCodes); err != nil {
		return nil, err
	}
	cq.Limit = lists.SizeOf(q.Page)
	found, err := svc.domain.Views.Codes(cq)
	if err != nil {
		return nil, domain.ViewError(&c, err)
	}
	out := lists.EmptyList[wire.Voucher](wire.ListVouchers)
	var l shard.Look
	for _, ref := range found.Codes {
		if err := svc.domain.LookupRef(p, ref, &l); err != nil {
			return nil, core.AsWire(&c, err)
		}
		out.Data = append(out.Data, *svc.render.FullVoucher(v, &l.View))
	}
	lists.FillPage(svc.lists, out, &found.PageInfo, lists.CursorCodes)
	return out, nil
}

// listSpellings lists the spellings of text that also match q and w.
func (svc *Service) listSpellings(c *core.Call, v catalog.View, p *catalog.Project, text string, q *views.CodeQuery, w *lists.ListFilter) (*wire.List[wire.Voucher], error) {
	found, err := svc.SearchSpellings(c, v, p, text)
	if err != nil {
		return nil, err
	}
	if len(found) == 0 {
		svc.domain.Hooks.Guesses.UnknownCode(c)
	}
	out := lists.EmptyList[wire.Voucher](wire.ListVouchers)
	for i := range found {
		if o := &found[i]; svc.matchesQuery(v, q, o) && w.Matches(svc.encodeVoucher(nil, o)) {
			out.Data = append(out.Data, *o)
		}
	}
	out.Total = int64(len(out.Data))
	return out, nil
}

func (svc *Service) matchesQuery(v catalog.View, q *views.CodeQuery, o *wire.Voucher) bool {
	at := int64(o.CreatedAt)
	return (q.Campaign == 0 || o.CampaignID == CampaignID(v, q.Campaign)) && (q.Holder == coupon.ID{} || o.HolderID == svc.domain.CustomerID(q.Holder)) &&
		at >= q.From && (q.Until == 0 || at < q.Until)
}

// listOneMatching lists a single code if it matches w.
func (svc *Service) listOneMatching(c *core.Call, v catalog.View, p *catalog.Project, code string, w *lists.ListFilter) (*wire.List[wire.Voucher], error) {
	out, err := svc.OneVoucher(c, v, p, code)
	if err == nil && out.Total > 0 && !w.Matches(svc.encodeVoucher(nil, &out.Data[0])) {
		return lists.EmptyList[wire.Voucher](wire.ListVouchers), nil
	}
	return out, err
}

// encodeVoucher appends the JSON that filters see.
func (svc *Service) encodeVoucher(dst []byte, o *wire.Voucher) []byte {
	return appendStates(o.AppendJSON(dst), o.Active, o.StartDate, o.ExpirationDate, svc.core.Clock.Now().UnixMilli())
}

// NarrowCodes restricts cq to a campaign and owner, unless they are "". It returns false if nothing
// can match.
func (svc *Service) NarrowCodes(v catalog.View, p *catalog.Project, cq *views.CodeQuery, campaign, holder string) bool {
	if campaign != "" {
		found, ok := v.CampaignByRef(p.Ordinal, campaign)
		if !ok || cq.Campaign != 0 && cq.Campaign != found.Ordinal {
			return false
		}
		cq.Campaign = found.Ordinal
	}
	if holder != "" {
		var cv tables.CustomerView
		if !svc.domain.FindCustomer(p, holder, &cv) || cq.Holder != (coupon.ID{}) && cq.Holder != cv.ID {
			return false
		}
		cq.Holder = cv.ID
	}
	return true
}

func (svc *Service) codeListing(v catalog.View, p *catalog.Project, c *core.Call, cq *views.CodeQuery, w *lists.ListFilter) *lists.Listing[wire.Voucher] {
	l := &lists.Listing[wire.Voucher]{Shape: lists.VoucherShape(), Cursor: lists.CursorCodes, Filter: w, Exact: svc.codesByText(c, v, p, *cq)}
	l.Encode = func(dst []byte, o *wire.Voucher) ([]byte, error) { return svc.encodeVoucher(dst, o), nil }
	l.Read = func(after views.Position, limit int, descending bool) ([]lists.Entry[wire.Voucher], views.PageInfo, error) {
		cq.After, cq.Limit, cq.Descending = after, limit, descending
		page, err := svc.domain.Views.Codes(*cq)
		if err != nil {
			return nil, page.PageInfo, domain.ViewError(c, err)
		}
		found := make([]lists.Entry[wire.Voucher], len(page.Codes))
		var lookup shard.Look
		for i, ref := range page.Codes {
			if err := svc.domain.LookupRef(p, ref, &lookup); err != nil {
				return nil, page.PageInfo, core.AsWire(c, err)
			}
			found[i] = lists.Entry[wire.Voucher]{At: page.At[i], Object: *svc.render.FullVoucher(v, &lookup.View)}
		}
		return found, page.PageInfo, nil
	}
	return l
}

// appendStates adds StateMember to an object's JSON.
func appendStates(object []byte, active bool, start, end wire.Time, now int64) []byte {
	object = append(object[:len(object)-1], `,"`+lists.StateMember+`":`...)

	return append(lists.AppendStates(object, active, start, end, now), '}')
}

// OneVoucher lists the code with a text or ID, if it exists.
func (svc *Service) OneVoucher(c *core.Call, v catalog.View, p *catalog.Project, code string) (*wire.List[wire.Voucher], error) {
	r := svc.domain.Resolve(p, code, nil)
	r.Query.Clock = svc.core.Clock.UnixMilli()

	var l shard.Look
	if err := r.Lookup(&l); err != nil {
		return nil, core.AsWire(c, err)
	}

	out := lists.EmptyList[wire.Voucher](wire.ListVouchers)
	if l.View.Found && l.View.Project == p.Ordinal && !svc.domain.IsDeleted(&l.View) {
		out.Data, out.Total = append(out.Data, *svc.render.FullVoucher(v, &l.View)), 1
	}

	return out, nil
}

// codesByText finds codes by text, ID or last four characters.
func (svc *Service) codesByText(c *core.Call, v catalog.View, p *catalog.Project, q views.CodeQuery) lists.ByText[wire.Voucher] {
	return func(text string) (found []wire.Voucher, err error) {
		add := func(o *wire.Voucher) {
			if svc.matchesQuery(v, &q, o) {
				found = append(found, *o)
			}
		}
		exact, err := svc.OneVoucher(c, v, p, text)
		if err != nil {
			return nil, err
		}
		for _, o := range exact.Data {
			add(&o)
		}
		ending, err := svc.domain.Views.CodesEnding(p.Ordinal, text, lists.FoundMax, func(o *tables.CodeView) bool {
			return !svc.domain.IsDeleted(o) && !svc.domain.IsTierCode(o.Code) && (q.Campaign == 0 || q.Campaign == o.Campaign)
		})
		if err != nil {
			return nil, domain.ViewError(c, err)
		}
		var lookup shard.Look
		for _, ref := range ending {
			if err := svc.domain.LookupRef(p, ref, &lookup); err != nil {
				return nil, core.AsWire(c, err)
			}
			if lookup.View.Found {
				add(svc.render.FullVoucher(v, &lookup.View))
			}
		}
		return found, nil
	}
}

// Voucher returns a code by text or ID. The read is linearizable.
func (svc *Service) Voucher(ctx context.Context, c core.Call, ref string) (*wire.Voucher, error) {
	if err := svc.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return nil, err
	}
	if !c.Stale {
		svc.redemption.ExpireReservations(ctx, &c)
	}
	_, l, err := svc.domain.FindCode(ctx, &c, ref)
	if err != nil {
		return nil, err
	}
	out := svc.render.FullVoucher(svc.core.Catalog.View(), &l.View)
	svc.render.CountPublications(&l.View, out)
	return out, nil
}

// callersKey returns the hash of the caller's idempotency key, or zero.
func (svc *Service) callersKey(c *core.Call, op core.Operation) coupon.Hash {
	if c.Key == "" {
		return coupon.Hash{}
	}
	return svc.core.KeyHash(c.Caller.Project, op, c.Key)
}
