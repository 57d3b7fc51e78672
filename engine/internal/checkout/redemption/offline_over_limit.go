package redemption

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// The part of an offline sale that exceeds a limit is not a redemption. It is stored as one catalog
// document per order and code, without customer data. The document is derived from the response, so
// a retry completes it after a crash.

var overLimitKind = core.DocumentKind{Kind: catalog.DocumentBeyondLimit, Name: "sold_beyond_limit", Op: core.OpBeyondLimit, Invalid: wire.KeyInvalidPayload}

// overLimitEntriesMax bounds a project's entries. The oldest resolved entry is evicted.
const overLimitEntriesMax = catalog.DocumentsMax / 10

type overLimitEntry struct {
	wire.BeyondLimit
	// InPart is set if the rest of the amount was redeemed.
	InPart bool `json:"in_part,omitempty"`
}

func decodeOverLimit(d *catalog.Document) (entry overLimitEntry, err error) {
	err = domain.ReadContent(d.Body, &entry)
	entry.ID, entry.Object, entry.CreatedAt, entry.UpdatedAt = d.ID, overLimitKind.Name, wire.Time(d.Created), wire.Time(d.Updated)
	return entry, err
}

// BeyondLimit lists the amounts that offline sales granted but that could not be redeemed.
func (svc *Service) BeyondLimit(ctx context.Context, c core.Call, q queries.BeyondLimitQuery) (*wire.List[wire.BeyondLimit], error) {
	show := func(_ catalog.View, d *catalog.Document) wire.BeyondLimit {
		entry, err := decodeOverLimit(d)
		if err != nil {
			svc.core.WarnThrottled(overLimitKind.Name, "unreadable over-limit sale; listing only its ID and dates", "id", d.ID, "error", err)
		}
		entry.HasOrder = svc.orderState.HasOrder(&c, entry.OrderSourceID)
		return entry.BeyondLimit
	}
	var match func(*catalog.Document) bool
	if q.Status != "" || q.Order != "" {
		match = func(d *catalog.Document) bool {
			entry := show(catalog.View{}, d)
			return cmp.Or(q.Status, entry.Status) == entry.Status && cmp.Or(q.Order, entry.OrderSourceID) == entry.OrderSourceID
		}
	}
	return lists.ListDocuments(ctx, svc.lists, &c, overLimitKind, q.Page, wire.ListData, match, show)
}

// UpdateBeyondLimit marks an over-limit sale as open or resolved.
func (svc *Service) UpdateBeyondLimit(ctx context.Context, c core.Call, id string, req *wire.BeyondLimitUpdate) (*wire.BeyondLimit, error) {
	if req.Status != wire.BeyondOpen && req.Status != wire.BeyondDone {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "status", "must be OPEN or DONE")
	}
	d, err := svc.core.EditDocument(ctx, &c, overLimitKind, id, req, func(old *catalog.Document) (string, json.RawMessage, error) {
		var entry overLimitEntry
		if err := domain.ReadContent(old.Body, &entry); err != nil {
			return "", nil, core.AsWire(&c, err)
		}
		entry.Status = req.Status
		body, err := json.Marshal(&entry)
		return old.Key, body, err
	})
	if err != nil {
		return nil, err
	}
	entry, err := decodeOverLimit(d)
	return &entry.BeyondLimit, domain.WireError(&c, err)
}

type offlineSale struct {
	sourceID    string
	currency    string // "" defaults to the response's or project's
	redeemables []wire.Redeemable
	at          wire.Time
	isChange    bool
	excess      []shard.Excess // of the order, after the sale
}

// recordOverLimit records the parts of a sale that were not redeemed and adds them to out. It reports
// whether any entry is new.
func (svc *Service) recordOverLimit(ctx context.Context, c *core.Call, sale *offlineSale, out *wire.RedeemResponse) (added bool, err error) {
	out.BeyondLimit = nil
	if !svc.core.IsStandalone() {
		err = svc.core.Barrier(ctx, c)
	}
	p := domain.ProjectOf(c, svc.core.Catalog.View())
	for i := 0; i < len(sale.redeemables) && err == nil; i++ {
		redeemable, isNew := &sale.redeemables[i], false
		var look shard.Look
		ref := svc.refOf(p, redeemable, nil)
		if err = ref.Lookup(&look); err != nil {
			break
		}
		red := svc.redemptionFor(redeemable, &look.View, out)
		if want := sale.overLimit(p, redeemable, red, out); want != nil {
			want.Amount = beyondLimits(sale.excess, svc.overLimitCode(p, redeemable, &look.View), want.Amount)
			isNew, err = svc.putOverLimit(ctx, c, p, redeemable, want, out.Replayed())
			if err == nil {
				err = svc.publishOverLimit(ctx, c, p, redeemable, &want.BeyondLimit)
			}
			added, out.BeyondLimit = added || isNew, append(out.BeyondLimit, want.BeyondLimit)
		} else if red != nil && red.ReplacedBy == "" {
			err = svc.dropOverLimit(ctx, p, sale.sourceID, redeemable)
		}
	}
	if err != nil && (len(out.Redemptions) > 0 || sale.isChange || added) {
		return added, core.Fail(c, wire.KeyOutcomeUnknown, "The over-limit sale is not fully recorded yet; send it again. "+core.AsWire(c, err).Details)
	}
	return added, domain.WireError(c, err)
}

// redemptionFor returns the redemption of a requested code or tier in out, or nil.
func (svc *Service) redemptionFor(redeemable *wire.Redeemable, code *tables.CodeView, out *wire.RedeemResponse) *wire.Redemption {
	id := redeemable.ID
	if redeemable.Object == wire.ObjectVoucher {
		if !code.Found {
			return nil
		}
		id = svc.domain.VoucherID(code.Slot, code.Ordinal)
	}
	if i := slices.IndexFunc(out.Redemptions, func(red wire.Redemption) bool { return red.RelatedObjectID == id }); i >= 0 {
		return &out.Redemptions[i]
	}
	return nil
}

// overLimit returns the entry for one code, or nil if it was fully redeemed. red may be nil.
func (s *offlineSale) overLimit(p *catalog.Project, redeemable *wire.Redeemable, red *wire.Redemption, out *wire.RedeemResponse) *overLimitEntry {
	given := reportedAmount(redeemable)
	entry := &overLimitEntry{InPart: red != nil, BeyondLimit: wire.BeyondLimit{OrderSourceID: s.sourceID, Code: redeemable.ID, RelatedObjectType: redeemable.Object,
		Currency: cmp.Or(s.currency, p.Currency), GivenAmount: given, Amount: given, Status: wire.BeyondOpen, SoldAt: s.at}}
	if out.Order != nil {
		entry.Currency = cmp.Or(out.Order.Currency, entry.Currency)
	}
	if red == nil {
		for _, left := range slices.Concat(out.Inapplicable, out.Skipped) {
			if pricing.FoldedCode(p, left.ID) != pricing.FoldedCode(p, redeemable.ID) {
				continue
			}
			entry.Key, entry.Message = left.Result.Details.Key, left.Result.Details.Message
			// Rule details may contain customer data, and not-found details contain the full code.
			if reason := left.Result.Error; reason != nil && reason.ValidationRuleID == "" && reason.Key != wire.KeyNotFound {
				entry.Details = reason.Details
			}
			return entry
		}
		return nil
	}
	var reason wire.Error
	switch {
	case red.Gift != nil:
		reason, entry.Amount = wire.NewError(wire.KeyGiftAmountExceeded, ""), given-red.Gift.Amount
	case redeemable.Gift.Credits.Set && red.Order != nil: // points, or a minimal response
		reason, entry.Amount = wire.NewError(wire.KeyGiftAmountExceeded, ""), given-red.Order.TotalAppliedDiscountAmount
	case s.isChange && red.Order != nil:
		reason = wire.NewError(wire.KeyQuantityExceeded, "The discount cannot increase: the code has expired or its budget is spent")
		entry.Amount -= red.Order.TotalAppliedDiscountAmount
	}
	if entry.Key, entry.Message, entry.Details = reason.Key, reason.Message, reason.Details; reason.Key == "" || entry.Amount <= 0 {
		return nil
	}
	return entry
}

// overLimitKey returns the document key for an order and code.
func (svc *Service) overLimitKey(p *catalog.Project, number string, redeemable *wire.Redeemable) string {
	h := svc.core.KeyHash(p.Ordinal, core.OpBeyondLimit, fmt.Sprintf("%q %q", number, pricing.FoldedCode(p, redeemable.ID)))
	return fmt.Sprintf("%016x%016x", h.Hi, h.Lo)
}

func (svc *Service) findOverLimit(v catalog.View, p *catalog.Project, number string, redeemable *wire.Redeemable) (*catalog.Document, bool) {
	return v.DocumentByRef(p.Ordinal, overLimitKind.Kind, svc.overLimitKey(p, number, redeemable))
}

// putOverLimit stores want and updates it to the stored value. An existing entry changes, and is
// reopened, only if the order has changed.
func (svc *Service) putOverLimit(ctx context.Context, c *core.Call, p *catalog.Project, redeemable *wire.Redeemable, want *overLimitEntry, replayed bool) (isNew bool, err error) {
	for range core.EditAttemptsMax {
		d, exists := svc.findOverLimit(svc.core.Catalog.View(), p, want.OrderSourceID, redeemable)
		if exists {
			was, err := decodeOverLimit(d)
			if err != nil || replayed || was.Amount == want.Amount && was.GivenAmount == want.GivenAmount && was.InPart == want.InPart {
				*want = was
				return isNew, err
			}
			want.SoldAt = cmp.Or(want.SoldAt, was.SoldAt)
		} else if err := svc.evictOverLimit(ctx, c, p); err != nil {
			return false, err
		}
		err := svc.core.PutSystemDocument(ctx, p.Ordinal, overLimitKind.Kind, svc.overLimitKey(p, want.OrderSourceID, redeemable), d, want)
		if err != nil && !core.IsWriteConflict(err) {
			return false, err
		}
		if err == nil && !exists {
			svc.core.WarnThrottled(wire.EventSoldBeyondLimit, "a sale exceeded a code limit or gift card balance; review GET /v1/sold-beyond-limit", "project", p.ID, "reason", want.Key)

			if err := svc.countOverLimit(p, redeemable); err != nil {
				return false, err
			}
		}
		isNew = isNew || !exists
	}
	return isNew, core.Fail(c, wire.KeyUnavailable, "Too many concurrent requests for this order; try again")
}

// dropOverLimit removes the entry of a code that a concurrent request did redeem.
func (svc *Service) dropOverLimit(ctx context.Context, p *catalog.Project, number string, redeemable *wire.Redeemable) error {
	d, exists := svc.findOverLimit(svc.core.Catalog.View(), p, number, redeemable)
	if !exists {
		return nil
	}
	if entry, err := decodeOverLimit(d); err != nil || entry.InPart {
		return err
	}
	return svc.deleteOverLimit(ctx, d)
}

func (svc *Service) evictOverLimit(ctx context.Context, c *core.Call, p *catalog.Project) error {
	v := svc.core.Catalog.View()
	if v.CountDocuments(p.Ordinal, overLimitKind.Kind) < overLimitEntriesMax {
		return nil
	}
	done := v.ListDocuments(overLimitKind.Kind, catalog.Query[catalog.Document]{Project: p.Ordinal, Limit: 1, Match: func(d *catalog.Document) bool {
		entry, _ := decodeOverLimit(d) // unreadable entries are not evicted
		return entry.Status == wire.BeyondDone
	}})
	if len(done.Items) == 0 {
		return core.Fail(c, wire.KeyCapacity, fmt.Sprintf("%d over-limit sales are awaiting review: resolve some first", overLimitEntriesMax))
	}
	return svc.deleteOverLimit(ctx, done.Items[0])
}

func (svc *Service) deleteOverLimit(ctx context.Context, d *catalog.Document) error {
	own := core.SystemCall(d.Project)
	if err := svc.core.DeleteDocument(ctx, &own, overLimitKind, d.ID); !core.IsKey(err, wire.KeyNotFound) {
		return err
	}
	return nil
}
