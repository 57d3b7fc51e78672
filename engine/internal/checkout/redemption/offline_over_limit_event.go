package redemption

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// publishOverLimit records the event for an open entry, once per entry and amount. It also runs when
// a sale is retried, so a crash between storing the entry and recording the event loses nothing.
func (svc *Service) publishOverLimit(ctx context.Context, c *core.Call, p *catalog.Project, redeemable *wire.Redeemable, entry *wire.BeyondLimit) error {
	if entry.Status != wire.BeyondOpen {
		return nil
	}
	own := core.SystemCall(p.Ordinal)
	message := svc.core.SystemMessage(p.Ordinal, fmt.Sprintf("%s %s %d", wire.EventSoldBeyondLimit, entry.ID, entry.Amount))
	if found, err := svc.domain.FindMessage(&own, message, new(journal.Record)); found || err != nil {
		return err
	}

	deed := journal.Deed{Event: wire.EventSoldBeyondLimit, Amount: entry.Amount, Text: entry.Currency}
	if redeemable.Object == wire.ObjectVoucher {
		var look shard.Look
		ref := svc.refOf(p, redeemable, nil)
		if err := ref.Lookup(&look); err != nil {
			return err
		}
		if look.View.Found {
			deed.Campaign = look.View.Campaign
			deed.Code = []journal.CodePlace{{Slot: look.View.Slot, Ordinal: look.View.Ordinal}}
		}
	}
	details := journal.AppendDeed(nil, &deed)
	details = journal.AppendDetail(details, journal.TagOrderSource, []byte(entry.OrderSourceID))
	details = journal.AppendDetail(details, journal.TagReason, []byte(entry.Key))
	return svc.domain.RecordMessage(ctx, &own, message, details)
}

// OverLimitEventData renders a record written by publishOverLimit.
func OverLimitEventData(rec *journal.Record, deed *journal.Deed, out *wire.EventData) {
	out.OrderSourceID = string(journal.DetailOf(rec.Details, journal.TagOrderSource))
	out.Error = string(journal.DetailOf(rec.Details, journal.TagReason))
	out.Amount = wire.Some(deed.Amount)
	out.Currency = deed.Text
}
