package offers

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The part of an offline sale that exceeds a limit is not a redemption. It is stored as one catalog
// document per order and code, without customer data. The document is derived from the response, so
// a retry completes it after a crash.

var beyondKind = core.DocumentKind{Kind: catalog.DocumentBeyondLimit, Name: "sold_beyond_limit", Op: core.OpBeyondLimit, Invalid: wire.KeyInvalidPayload}

// beyondMax bounds a project's entries. The oldest resolved entry is evicted.
const beyondMax = catalog.DocumentsMax / 10

type beyondEntry struct {
	wire.BeyondLimit
	// InPart is set if the rest of the amount was redeemed.
	InPart bool `json:"in_part,omitempty"`
}

func beyondOf(d *catalog.Document) (entry beyondEntry, err error) {
	err = ReadContent(d.Body, &entry)
	entry.ID, entry.Object, entry.CreatedAt, entry.UpdatedAt = d.ID, beyondKind.Name, wire.Time(d.Created), wire.Time(d.Updated)
	return entry, err
}

// BeyondLimitQuery filters the list of over-limit sales.
type BeyondLimitQuery struct {
	Page
	Status string // wire.BeyondOpen or wire.BeyondDone; "" for both
	Order  string // source ID
}

// BeyondLimit lists the amounts that offline sales granted but that could not be redeemed.
func (e *Offers) BeyondLimit(ctx context.Context, c core.Call, q BeyondLimitQuery) (*wire.List[wire.BeyondLimit], error) {
	show := func(_ catalog.View, d *catalog.Document) wire.BeyondLimit {
		entry, err := beyondOf(d)
		if err != nil {
			e.core.WarnSeldom(beyondKind.Name, "unreadable over-limit sale; listing only its ID and dates", "id", d.ID, "error", err)
		}
		entry.HasOrder = e.hasOrder(&c, entry.OrderSourceID)
		return entry.BeyondLimit
	}
	var match func(*catalog.Document) bool
	if q.Status != "" || q.Order != "" {
		match = func(d *catalog.Document) bool {
			entry := show(catalog.View{}, d)
			return cmp.Or(q.Status, entry.Status) == entry.Status && cmp.Or(q.Order, entry.OrderSourceID) == entry.OrderSourceID
		}
	}
	return ListDocuments(ctx, e, &c, beyondKind, q.Page, wire.ListData, match, show)
}

// UpdateBeyondLimit resolves or reopens an over-limit entry.
func (e *Offers) UpdateBeyondLimit(ctx context.Context, c core.Call, id string, req *wire.BeyondLimitUpdate) (*wire.BeyondLimit, error) {
	if req.Status != wire.BeyondOpen && req.Status != wire.BeyondDone {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "status", "must be OPEN or DONE")
	}
	d, err := e.core.EditDocument(ctx, &c, beyondKind, id, req, func(old *catalog.Document) (string, json.RawMessage, error) {
		var entry beyondEntry
		if err := ReadContent(old.Body, &entry); err != nil {
			return "", nil, core.AsWire(&c, err)
		}
		entry.Status = req.Status
		body, err := json.Marshal(&entry)
		return old.Key, body, err
	})
	if err != nil {
		return nil, err
	}
	entry, err := beyondOf(d)
	return &entry.BeyondLimit, OrNil(&c, err)
}

type madeSale struct {
	number   string
	currency string // "" defaults to the response's or project's
	named    []wire.Redeemable
	at       wire.Time
	isChange bool
}

// noteBeyond records the parts of a sale that were not redeemed and adds them to out. It reports
// whether any entry is new.
func (e *Offers) noteBeyond(ctx context.Context, c *core.Call, sale *madeSale, out *wire.RedeemResponse) (added bool, err error) {
	out.BeyondLimit = nil
	if !e.core.IsAlone() {
		err = e.core.Current(ctx, c, e.core.CatLog)
	}
	p := ProjectOf(c, e.core.Catalog.View())
	for i := 0; i < len(sale.named) && err == nil; i++ {
		one, isNew := &sale.named[i], false
		red := e.redemptionFor(p, one, out)
		if want := sale.beyond(p, one, red, out); want != nil {
			isNew, err = e.putBeyond(ctx, c, p, one, want, out.Replayed())
			if err == nil {
				err = e.publishBeyond(ctx, c, p, one, &want.BeyondLimit)
			}
			added, out.BeyondLimit = added || isNew, append(out.BeyondLimit, want.BeyondLimit)
		} else if red != nil && red.ReplacedBy == "" {
			err = e.dropBeyond(ctx, p, sale.number, one)
		}
	}
	if err != nil && (len(out.Redemptions) > 0 || sale.isChange || added) {
		return added, core.Fail(c, wire.KeyOutcomeUnknown, "The over-limit sale is not fully recorded yet; send it again. "+core.AsWire(c, err).Details)
	}
	return added, OrNil(c, err)
}

// redemptionFor returns a code's redemption in out, or nil.
func (e *Offers) redemptionFor(p *catalog.Project, one *wire.Redeemable, out *wire.RedeemResponse) *wire.Redemption {
	id := one.ID
	if one.Object == wire.ObjectVoucher {
		var l shard.Look
		ref := e.refOf(p, one, nil)
		if ref.Look(&l); !l.View.Found {
			return nil
		}
		id = e.VoucherID(l.View.Slot, l.View.Ordinal)
	}
	if i := slices.IndexFunc(out.Redemptions, func(red wire.Redemption) bool { return red.RelatedObjectID == id }); i >= 0 {
		return &out.Redemptions[i]
	}
	return nil
}

// beyond returns the entry for one code, or nil if it was fully redeemed. red may be nil.
func (s *madeSale) beyond(p *catalog.Project, one *wire.Redeemable, red *wire.Redemption, out *wire.RedeemResponse) *beyondEntry {
	given := givenFor(one)
	entry := &beyondEntry{InPart: red != nil, BeyondLimit: wire.BeyondLimit{OrderSourceID: s.number, Code: one.ID, RelatedObjectType: one.Object,
		Currency: cmp.Or(s.currency, p.Currency), GivenAmount: given, Amount: given, Status: wire.BeyondOpen, SoldAt: s.at}}
	if out.Order != nil {
		entry.Currency = cmp.Or(out.Order.Currency, entry.Currency)
	}
	if red == nil {
		for _, left := range slices.Concat(out.Inapplicable, out.Skipped) {
			if foldedCode(p, left.ID) != foldedCode(p, one.ID) {
				continue
			}
			entry.Key, entry.Message = left.Result.Details.Key, left.Result.Details.Message
			// Rule details may contain customer data, and not-found details contain the full code.
			if why := left.Result.Error; why != nil && why.ValidationRuleID == "" && why.Key != wire.KeyNotFound {
				entry.Details = why.Details
			}
			return entry
		}
		return nil
	}
	var why wire.Error
	switch {
	case red.Gift != nil:
		why, entry.Amount = wire.NewError(wire.KeyGiftAmountExceeded, ""), given-red.Gift.Amount
	case s.isChange && red.Order != nil:
		why = wire.NewError(wire.KeyQuantityExceeded, "The discount cannot increase: the code has expired or its budget is spent")
		entry.Amount -= red.Order.TotalAppliedDiscountAmount
	}
	if entry.Key, entry.Message, entry.Details = why.Key, why.Message, why.Details; why.Key == "" || entry.Amount <= 0 {
		return nil
	}
	return entry
}

// beyondKey returns the document key for an order and code.
func (e *Offers) beyondKey(p *catalog.Project, number string, one *wire.Redeemable) string {
	h := e.core.KeyHash(p.Ordinal, core.OpBeyondLimit, fmt.Sprintf("%q %q", number, foldedCode(p, one.ID)))
	return fmt.Sprintf("%016x%016x", h.Hi, h.Lo)
}

func (e *Offers) findBeyond(v catalog.View, p *catalog.Project, number string, one *wire.Redeemable) (*catalog.Document, bool) {
	return v.DocumentByRef(p.Ordinal, beyondKind.Kind, e.beyondKey(p, number, one))
}

// putBeyond stores want and updates it to the stored value. An existing entry changes, and is
// reopened, only if the order has changed.
func (e *Offers) putBeyond(ctx context.Context, c *core.Call, p *catalog.Project, one *wire.Redeemable, want *beyondEntry, replayed bool) (isNew bool, err error) {
	for range core.EditAttemptsMax {
		d, there := e.findBeyond(e.core.Catalog.View(), p, want.OrderSourceID, one)
		if there {
			was, err := beyondOf(d)
			if err != nil || replayed || was.Amount == want.Amount && was.GivenAmount == want.GivenAmount && was.InPart == want.InPart {
				*want = was
				return isNew, err
			}
			want.SoldAt = cmp.Or(want.SoldAt, was.SoldAt)
		} else if err := e.makeRoomBeyond(ctx, c, p); err != nil {
			return false, err
		}
		err := e.core.PutOwn(ctx, p.Ordinal, beyondKind.Kind, e.beyondKey(p, want.OrderSourceID, one), d, want)
		if err != nil && !core.IsOvertaken(err) {
			return false, err
		}
		if err == nil && !there {
			e.Metrics.SoldBeyondLimit.Inc()
			e.core.WarnSeldom(wire.EventSoldBeyondLimit, "a sale exceeded a code limit or gift card balance; review GET /v1/sold-beyond-limit", "project", p.ID, "reason", want.Key)
		}
		isNew = isNew || !there
	}
	return isNew, core.Fail(c, wire.KeyUnavailable, "Too many concurrent requests for this order; try again")
}

// dropBeyond removes the entry of a code that a concurrent request did redeem.
func (e *Offers) dropBeyond(ctx context.Context, p *catalog.Project, number string, one *wire.Redeemable) error {
	d, there := e.findBeyond(e.core.Catalog.View(), p, number, one)
	if !there {
		return nil
	}
	if entry, err := beyondOf(d); err != nil || entry.InPart {
		return err
	}
	return e.deleteBeyond(ctx, d)
}

func (e *Offers) makeRoomBeyond(ctx context.Context, c *core.Call, p *catalog.Project) error {
	v := e.core.Catalog.View()
	if v.CountDocuments(p.Ordinal, beyondKind.Kind) < beyondMax {
		return nil
	}
	done := v.ListDocuments(beyondKind.Kind, catalog.Query[catalog.Document]{Project: p.Ordinal, Limit: 1, Match: func(d *catalog.Document) bool {
		entry, _ := beyondOf(d) // unreadable entries are not evicted
		return entry.Status == wire.BeyondDone
	}})
	if len(done.Items) == 0 {
		return core.Fail(c, wire.KeyCapacity, fmt.Sprintf("%d over-limit sales are awaiting review: resolve some first", beyondMax))
	}
	return e.deleteBeyond(ctx, done.Items[0])
}

func (e *Offers) deleteBeyond(ctx context.Context, d *catalog.Document) error {
	own := core.OwnCall(d.Project)
	if err := e.core.DeleteDocument(ctx, &own, beyondKind, d.ID); !core.IsKey(err, wire.KeyNotFound) {
		return err
	}
	return nil
}
