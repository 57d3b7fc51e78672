package offers

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// A shard's journal records the actor of a code change but not the previous values. The audit log
// adds them for changes by team members, and whenever a balance is forfeited.

// BalanceField is the audit field for a card's balance. Entries about new or multiple cards append
// the currency.
const BalanceField = "balance"

// NameField is the audit field for the name of a deleted object.
const NameField = "name"

// NoteOnce writes an audit entry, using body.Of as the idempotency key.
func (e *Offers) NoteOnce(ctx context.Context, c *core.Call, actor uint32, body *catalog.Note) error {
	own := *c
	own.Key = body.Of
	h, err := e.core.CatalogHeader(&own, core.OpNote, body)
	if err != nil {
		return err
	}
	h.Actor = actor
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), notedWithin)
	defer cancel()
	_, err = e.core.Change(ctx, h, body)
	return err
}

// toldOfCodes are the editable fields of a code.
var toldOfCodes = [...]string{"active", "additional_info", "category", "discount", "expiration_date", "holder_id", "holder_only", "metadata", "redemption", "start_date",
	"validity_timeframe", "validity_hours", "validity_day_of_week"}

// noteVoucher audits a team member's change to a code. Changes by API keys are frequent and appear
// only as events.
func (e *Offers) noteVoucher(ctx context.Context, c *core.Call, event string, before, after *wire.Voucher) {
	if c.Caller.Staff == 0 {
		return
	}
	was, is := toldOfCode(before), toldOfCode(after)
	all := maps.Clone(was)
	maps.Copy(all, is)
	var changes []catalog.Change
	for _, field := range slices.Sorted(maps.Keys(all)) {
		if string(was[field]) != string(is[field]) {
			changes = append(changes, catalog.NewChange(field, was[field], is[field]))
		}
	}
	if len(changes) > 0 {
		e.Note(ctx, c, event, after.ID, changes...)
	}
}

func toldOfCode(v *wire.Voucher) map[string]json.RawMessage {
	all, told := map[string]json.RawMessage{}, map[string]json.RawMessage{}
	if json.Unmarshal(v.AppendJSON(nil), &all) != nil {
		return told
	}
	for _, field := range toldOfCodes {
		if value, ok := all[field]; ok {
			told[field] = value
		}
	}
	var limit struct {
		Quantity    json.RawMessage `json:"quantity"`
		PerCustomer json.RawMessage `json:"per_customer"`
	}
	if json.Unmarshal(told["redemption"], &limit) == nil { // limits only, not usage
		told["redemption.quantity"], told["redemption.per_customer"] = limit.Quantity, limit.PerCustomer
	}
	delete(told, "redemption")
	return told
}

var switchedEvent = map[bool]string{true: "voucher.enabled", false: "voucher.disabled"}

// noteDeletedCard audits the balance of a deleted card. A job gets one entry for all of its cards.
func (e *Offers) noteDeletedCard(ctx context.Context, c *core.Call, v *shard.CodeView) {
	if !v.IsGift || v.Balance == 0 || core.Proof(&c.Caller).By != 0 {
		return
	}
	id := e.VoucherID(v.Slot, v.Ordinal)
	body := &catalog.Note{Project: c.Caller.Project, Event: "voucher.deleted", Object: id, Of: "deleted " + id,
		Changes: []catalog.Change{{Field: BalanceField, Before: JsonNumber(v.Balance), After: JsonNumber(0)}}}
	if err := e.NoteOnce(ctx, c, e.core.Actor(c), body); err != nil && !errors.Is(err, core.ErrOlderNodes) {
		e.core.Log.Error("failed to record a deleted card's balance in the audit log", "voucher", id, "error", err)
	}
}

// noteMoneyEnded audits the balances of a deleted campaign's cards, which are frozen but still in
// the shards.
func (e *Offers) noteMoneyEnded(ctx context.Context, c *core.Call, job *catalog.Job, campaign *catalog.Campaign) error {
	if campaign.Voucher.Type != wire.VoucherGift && campaign.Voucher.Type != wire.VoucherLoyalty {
		return nil
	}
	for _, g := range e.core.Shards {
		if _, err := e.passed(ctx, c, g, 0); err != nil {
			return err
		}
	}
	found, _, err := e.Views.Liability(views.LiabilityQuery{Project: campaign.Project, Campaign: campaign.Ordinal})
	if err != nil {
		return ViewError(c, err)
	}
	owed := map[string]int64{}
	for i := range found {
		owed[coupon.Currency(found[i].Currency).String()] += found[i].Closing
	}
	changes := OwedChanges(owed)
	if len(changes) == 0 {
		return nil
	}
	name, err := json.Marshal(campaign.Name)
	if err != nil {
		return core.AsWire(c, err)
	}
	body := &catalog.Note{Project: campaign.Project, Event: "campaign.balances_ended", Object: campaign.ID, Of: job.ID,
		Changes: append(changes, catalog.Change{Field: NameField, Before: name})}
	if err := e.NoteOnce(ctx, c, StarterOf(e.core.Catalog.View(), job.Ordinal), body); err != nil && !errors.Is(err, core.ErrOlderNodes) {
		return core.AsWire(c, err)
	}
	return nil
}

// OwedChanges lists forfeited balances by currency.
func OwedChanges(owed map[string]int64) (changes []catalog.Change) {
	for _, currency := range slices.Sorted(maps.Keys(owed)) {
		field := BalanceField + "." + currency
		if currency == "" {
			field = "points"
		}
		if owed[currency] != 0 {
			changes = append(changes, catalog.Change{Field: field, Before: JsonNumber(owed[currency]), After: JsonNumber(0)})
		}
	}
	return changes
}

func FieldsOfJSON(text []byte) map[string]json.RawMessage {
	fields := map[string]json.RawMessage{}
	if json.Unmarshal(text, &fields) != nil {
		return nil
	}
	return fields
}
