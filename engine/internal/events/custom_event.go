package events

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// TrackEvent records a custom event, such as a visit or subscription, in the journal. Any resulting
// referrals and points are processed afterward.
func (e *Events) TrackEvent(ctx context.Context, c core.Call, req *wire.CustomEvent) (*wire.CustomEventAnswer, error) {
	if err := e.domain.MayEdit(ctx, &c); err != nil {
		return nil, err
	}
	if req.Event == "" {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "event", "must specify the event name")
	}
	if err := core.CheckBytes(&c, wire.KeyInvalidPayload, "metadata", len(req.Metadata)+len(req.Event), coupon.TailBytesMax-64); err != nil {
		return nil, err
	}
	customer, err := e.customers.IdentifyCustomer(&c, domain.ProjectOf(&c, e.core.Catalog.View()), req.Customer)
	switch {
	case err != nil:
		return nil, err
	case customer.Missing != nil:
		return nil, customer.Missing
	case customer.Source.IsZero():
		return nil, core.Field(&c, wire.KeyInvalidCustomer, "customer", "must identify the event's customer")
	}
	input := [][]byte{[]byte(req.Event), req.Metadata, []byte(req.Customer.ID), []byte(req.Customer.SourceID), req.Customer.AppendProfile(nil)}
	if r := req.Referral; r != nil && r.Code+r.ReferrerID != "" {
		input = append(input, []byte(r.Code), []byte(r.ReferrerID))
	}
	if l := req.Loyalty; l != nil && l.Code != "" {
		input = append(input, []byte("loyalty"), []byte(l.Code))
	}
	id := e.core.Identify(&c, orderstate.OpEvent, e.core.FingerprintOf(orderstate.OpEvent, input...))
	if err := e.customers.EnsureCustomer(ctx, &c, &customer, nil); err != nil {
		return nil, err
	}
	q := shard.Happening{Project: c.Caller.Project, Customer: customer.ID,
		Details: journal.AppendDetail(journal.AppendDetail(nil, journal.TagMetadata, req.Metadata), journal.TagEvent, []byte(req.Event))}
	by, err := e.loyalty.ReferredBy(ctx, &c, req, customer.ID)
	if err != nil {
		return nil, err
	}
	if by != nil {
		q.Details = journal.AppendReferred(q.Details, by)
	}
	card, err := e.loyalty.CardNamed(ctx, &c, req, customer.ID)
	if err != nil {
		return nil, err
	}
	if card != nil {
		q.Details = journal.AppendCard(q.Details, *card)
	}
	if domain.HasStrings(req.Metadata) {
		q.Details = e.domain.EncryptMetadata(journal.KindHappening, q.Project, q.Customer, q.Details, coupon.TailBytesMax)
	}
	slot := orderstate.SlotOfKey(id)
	reply, err := e.domain.ProposeChange(ctx, &c, e.core.ShardOf(slot), nil, func(index uint64) []byte {
		return shard.AppendHappening(e.core.Command(&c, journal.KindHappening, slot, id, index), &q)
	})
	if err != nil {
		return nil, err
	}
	if reply.Outcome != coupon.OK {
		return nil, core.Declined(&c, reply.Outcome, "")
	}
	person := e.render.SimpleCustomer(c.Caller.Project, reply.Customer)
	return &wire.CustomEventAnswer{Object: "event", Type: req.Event, ID: e.core.Secret.FormatID(coupon.PrefixEvent, reply.ID),
		Customer: wire.CustomEventPerson{ID: person.ID, SourceID: person.SourceID, Object: "customer"}, Metadata: domain.MetadataOr(req.Metadata)}, nil
}
