package reports

import (
	"cmp"
	"encoding/binary"
	"errors"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

func (svc *Service) CatalogEvent(c *core.Call, v catalog.View, r *catalog.Record) (wire.Event, bool) {
	// others appear only in the audit log
	if !strings.HasPrefix(r.Kind, "campaign.") || !slices.Contains(wire.EventTypes(), r.Kind) {
		return wire.Event{}, false
	}
	p := v.Project(r.Project)
	return wire.Event{ID: svc.core.Secret.FormatCatalogID(coupon.PrefixCatalogEvent, r.Number()), Object: "event", ProjectID: p.ID, Type: r.Kind, Source: "API",
		By: svc.domain.RenderActor(c, v, cmp.Or(r.Actor, core.ActorServer)), CreatedAt: wire.Time(r.Stamp), Data: wire.EventData{CampaignID: r.Object}}, true
}

// secondEventBit distinguishes the ID of a record's second event. It is the highest of the 48 bits of a
// sequence, which no slot reaches.
const secondEventBit = 1 << 47

// EventOf renders the event with an index in a journal record, or returns false if there is none. See
// EventData for errors.
func (svc *Service) EventOf(c *core.Call, g *core.ShardGroup, rec *journal.Record, part int) (wire.Event, bool, error) {
	kind := TypeOfEvent(rec, part)
	if kind == "" {
		return wire.Event{}, false, nil
	}

	ev, ok, err := svc.eventAs(c, g, rec, kind)
	if part > 0 {
		ev.ID = svc.core.Secret.FormatID(coupon.PrefixEvent, coupon.ID{Slot: rec.ID.Slot, Seq: rec.ID.Seq | secondEventBit})
	}

	return ev, ok, err
}

// eventAs renders rec with a given type. It returns false if the project is gone.
func (svc *Service) eventAs(c *core.Call, g *core.ShardGroup, rec *journal.Record, kind string) (wire.Event, bool, error) {
	v := svc.core.Catalog.View()
	p := v.Project(rec.Project)
	if p == nil {
		return wire.Event{}, false, nil
	}

	data, err := svc.EventData(v, p, g, rec)
	if err != nil {
		return wire.Event{}, false, err
	}

	ev := wire.Event{ID: svc.core.Secret.FormatID(coupon.PrefixEvent, rec.ID), Object: "event", ProjectID: p.ID, Type: kind, Source: "API",
		By: svc.domain.RenderRecordActor(c, v, rec), CreatedAt: wire.Time(rec.Stamp), Data: data}
	if rec.Kind == journal.KindImport && journal.HasField(rec.Details, journal.TagJob) {
		ev.Source = "JOB"
	}
	return ev, true, nil
}

// EventData returns the IDs and amounts of a record's event. The record need not be decrypted. It fails
// if it needs a retired code or a remote record that cannot be read yet, since a consumer would never get
// the event again.
func (svc *Service) EventData(v catalog.View, p *catalog.Project, g *core.ShardGroup, rec *journal.Record) (d wire.EventData, err error) {
	if m := v.Campaign(rec.Campaign); m != nil {
		d.CampaignID = m.ID
	}
	if rec.Customer != (coupon.ID{}) {
		d.CustomerID = svc.domain.CustomerID(rec.Customer)
	}
	if err := svc.eventVoucher(g, rec, &d); err != nil {
		return d, err
	}
	d.Past = rec.IsPast()

	err = errors.Join(svc.eventDetails(v, g, rec, &d), moneyOfOrder(g, rec, &d))
	if errors.Is(err, shard.ErrUndecided) || errors.Is(err, archive.ErrUnavailable) {
		return d, err
	}
	if err != nil {
		svc.core.Log.Error("event is incomplete: some data could not be read", "record", rec.Seq, "error", err)
	}

	switch rec.Kind {
	case journal.KindRedeem, journal.KindOrder, journal.KindRollback, journal.KindOrderRollback, journal.KindReturn, journal.KindSale:
		d.Currency = cmp.Or(money.Currency(rec.Currency).String(), p.Currency)
	}
	if rec.Flags&journal.RecordIsGift != 0 {
		d.Balance, d.Currency = wire.Some(rec.Balance), money.Currency(rec.Currency).String()
		d.Debt, d.DebtChange = domain.RenderDebt(rec)
	}

	return d, nil
}

// eventDetails adds the fields that depend on the kind of record.
func (svc *Service) eventDetails(v catalog.View, g *core.ShardGroup, rec *journal.Record, d *wire.EventData) error {
	switch rec.Kind {
	case journal.KindRedeem, journal.KindOrder:
		d.RedemptionID, d.OrderID = svc.domain.PublicID(rec), string(journal.DetailOf(rec.Details, journal.TagOrderSource))
		d.Amount = amountOfEvent(rec, rec.Applied)
	case journal.KindRollback, journal.KindOrderRollback, journal.KindReturn:
		d.RollbackID, d.RedemptionID = svc.core.Secret.FormatID(coupon.PrefixRollback, rec.ID), svc.domain.ReversedID(rec)
		d.Amount = amountOfEvent(rec, rec.Discount)
	case journal.KindCustomer:
		svc.eventCustomer(rec, d)
	case journal.KindSale:
		d.OrderID, d.Amount = svc.core.Secret.FormatID(coupon.PrefixOrder, rec.OrderID()), wire.Some(rec.Order)
	case journal.KindHappening:
		d.Event = string(journal.DetailOf(rec.Details, journal.TagEvent))
		d.Metadata = eventMetadata(g, *rec)
	case journal.KindMessage:
		if deed, ok := rec.Deed(); ok {
			return svc.actionEventData(rec, &deed, d)
		}
		d.MessageID, d.Command = string(journal.DetailOf(rec.Details, journal.TagMessage)), string(journal.DetailOf(rec.Details, journal.TagCommand))
		d.Error, d.OrderID = string(journal.DetailOf(rec.Details, journal.TagReason)), string(journal.DetailOf(rec.Details, journal.TagOrderSource))
	case journal.KindPending:
		d.Amount = wire.Some(rec.Applied)
	case journal.KindBalance, journal.KindExpire:
		d.Amount = wire.Some(rec.Gift)
	case journal.KindImport:
		d.Count = wire.Some(rec.Uses)
		if job := journal.DetailOf(rec.Details, journal.TagJob); len(job) == 8 {
			if j := v.Job(uint32(binary.LittleEndian.Uint64(job))); j != nil {
				d.JobID = j.ID
			}
		}
	}

	return nil
}

// eventCustomer adds the customer that a record creates or updates, and those merged into them.
func (svc *Service) eventCustomer(rec *journal.Record, d *wire.EventData) {
	customerID := rec.Customer
	if rec.Flags&journal.RecordCreated != 0 {
		customerID = rec.ID
	}

	d.CustomerID, d.SourceID = svc.domain.CustomerID(customerID), svc.render.SimpleCustomer(rec.Project, customerID).SourceID
	for _, id := range journal.MergedInto(nil, rec) {
		d.MergedIDs = append(d.MergedIDs, svc.domain.CustomerID(id))
	}
}

// moneyOfOrder adds the order and its refund or amount due, for queue clients, which get no
// response.
func moneyOfOrder(g *core.ShardGroup, rec *journal.Record, d *wire.EventData) error {
	of := rec
	d.RefundAmount = orderstate.RefundOf(rec)

	switch due, changed := orderstate.DuesOf(rec); {
	case changed:
		d.DifferenceDue = wire.Some(due.Difference)
	case rec.Kind == journal.KindReturn:
		if err := moneyOfReturn(g, rec, d); err != nil {
			return err
		}
		fallthrough
	case rec.Kind == journal.KindOrderRollback, rec.Kind == journal.KindRollback:
		of = new(journal.Record)
		if ok, err := domain.Event(g, rec.Ref, of); !ok {
			return errors.Join(node.ErrHistory, err)
		}
	}
	d.OrderSourceID = cmp.Or(d.OrderSourceID, string(journal.DetailOf(of.Details, journal.TagOrderSource)))
	return nil
}

// moneyOfReturn divides a return's refund into cash, a fee and store credit.
func moneyOfReturn(g *core.ShardGroup, rec *journal.Record, d *wire.EventData) error {
	_, returned, err := orders.ReadReturn(g, rec)
	if err != nil {
		return err
	}

	payout, err := orderstate.PayoutOf(rec)

	d.Fee, d.StoreCreditAmount = render.OptionalPayment(payout.Fee), render.OptionalPayment(payout.StoreCredit)
	d.RefundAmount = wire.Some(returned.Total() - payout.Fee - payout.StoreCredit)

	return err
}

// amountOfEvent returns rec's amount in its currency. For a loyalty card that is always points.
func amountOfEvent(rec *journal.Record, discount int64) wire.Opt[int64] {
	if rec.Flags&journal.RecordIsGift != 0 {
		return wire.Some(rec.Gift)
	}
	return wire.Some(rec.Gift + discount)
}

// eventVoucher adds an event's code. Order-level events, which precede those of their codes, have
// none.
func (svc *Service) eventVoucher(g *core.ShardGroup, rec *journal.Record, d *wire.EventData) (err error) {
	switch rec.Kind {
	case journal.KindImport, journal.KindCustomer, journal.KindForget, journal.KindOrder, journal.KindOrderRollback, journal.KindReturn,
		journal.KindSale, journal.KindHappening, journal.KindMessage:
		return nil
	case journal.KindPublish:
		return svc.render.EventPublished(rec, d)
	}
	if offerterms.IsPromotion(svc.core.Catalog.View().Campaign(rec.Campaign)) {
		d.TierID = svc.domain.TierID(g, rec)
		return nil
	}
	d.VoucherID, d.Code, err = svc.render.VoucherOf(g, rec)
	return err
}

// eventMetadata decrypts or redacts the metadata of a custom event. No other event has any.
func eventMetadata(g *core.ShardGroup, rec journal.Record) wire.Raw {
	g.Show(&rec)

	return append(wire.Raw(nil), journal.DetailOf(rec.Details, journal.TagMetadata)...)
}

// TypeOfEvent returns the type of a record's event with an index, or "" if it has none. Only the creation
// of a paid order has a second one.
func TypeOfEvent(rec *journal.Record, part int) string {
	if part == 1 && rec.Kind == journal.KindSale && journal.HasField(rec.Details, journal.TagCreatedPaid) {
		return wire.EventOrderPaid
	}

	if part > 0 {
		return ""
	}

	if name, isEvent := eventType(rec); isEvent {
		return name
	}

	return ""
}

func eventType(rec *journal.Record) (string, bool) {
	switch rec.Kind {
	case journal.KindRedeem, journal.KindOrder:
		if _, changed := orderstate.DuesOf(rec); changed {
			return wire.EventOrderUpdated, true
		}
		_, isOpened := rec.Opened()
		isRetained := rec.GoesOnFrom() != coupon.ID{} // by an order change

		return wire.EventRedemptionSucceeded, !isOpened && !isRetained
	case journal.KindReturn:
		return wire.EventGoodsReturned, true
	case journal.KindRollback, journal.KindOrderRollback:
		if by, replaced := rec.Replaced(); replaced && (by.Next != (coupon.ID{}) || rec.EndsEmptySelection()) {
			return "", false // retained by an order change
		}
		if rec.Flags&(journal.RecordChild|journal.RecordEnd) == journal.RecordChild {
			return wire.EventGoodsReturned, true // the code stays used
		}
		return wire.EventRollbackSucceeded, true
	case journal.KindCreate:
		// tier events come from the catalog
		return wire.EventVoucherCreated, !journal.HasField(rec.Details, journal.TagTier)
	case journal.KindImport:
		return wire.EventVouchersGenerated, true
	case journal.KindEnable:
		if rec.Flags&journal.RecordOff != 0 {
			return wire.EventVoucherDisabled, true
		}
		return wire.EventVoucherEnabled, true
	case journal.KindUpdate:
		return wire.EventVoucherUpdated, true
	case journal.KindDelete:
		return wire.EventVoucherDeleted, true
	case journal.KindPending:
		return eventOfPending(rec), true
	case journal.KindBalance, journal.KindExpire:
		if rec.Currency == money.Points.Numeric() {
			return wire.EventLoyaltyTransaction, true
		}
		return wire.EventGiftTransaction, true
	case journal.KindCustomer:
		if rec.Flags&journal.RecordCreated != 0 {
			return wire.EventCustomerCreated, true
		}
		return wire.EventCustomerUpdated, true
	case journal.KindForget:
		return wire.EventCustomerDeleted, true
	case journal.KindPublish:
		if rec.Uses == 1 {
			return wire.EventVoucherPublished, true
		}
		return wire.EventPublicationSucceeded, true
	case journal.KindSale:
		return eventOfSale(rec), !rec.IsEarlierOrders()
	case journal.KindHappening:
		return wire.EventCustom, true
	case journal.KindMessage:
		return eventOfMessage(rec)
	}
	return "", false
}

// eventOfMessage returns the type of an automated action or rejected queue message.
func eventOfMessage(rec *journal.Record) (string, bool) {
	if deed, ok := rec.Deed(); ok {
		return deed.Event, true
	}
	return wire.EventMessageRefused, journal.HasField(rec.Details, journal.TagReason)
}

func eventOfSale(rec *journal.Record) string {
	before := rec.Before()
	switch {
	case rec.Ref == (coupon.ID{}):
		return wire.EventOrderCreated
	case rec.Uses > 0 && before.Orders == 0:
		return wire.EventOrderPaid
	case rec.Balance != 0 && (before.Orders > 0 || !before.Settled):
		return wire.EventOrderCanceled
	}
	return wire.EventOrderUpdated
}

func eventOfPending(rec *journal.Record) string {
	switch {
	case rec.Ref == (coupon.ID{}):
		return wire.EventPendingAdded
	case rec.Flags&journal.RecordEnd != 0:
		return wire.EventPendingActivated
	case rec.Order == 0:
		return wire.EventPendingCanceled
	}
	return wire.EventPendingUpdated
}
