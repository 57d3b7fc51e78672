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

// Codes are in shards, whose journal says who has changed one and not what it was before. The audit log has that where
// somebody of the team did it, and always where money on cards has ended.

// BalanceField is what a card holds. Behind it stands the currency where the entry is about several cards, or says what is on a new one.
const BalanceField = "balance"

// NameField is what a deleted object was called.
const NameField = "name"

// NoteOnce writes down who has made a change. The change names the note, so that it is written once.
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

// toldOfCodes are the fields of a code that somebody can change.
var toldOfCodes = [...]string{"active", "additional_info", "category", "discount", "expiration_date", "holder_id", "holder_only", "metadata", "redemption", "start_date",
	"validity_timeframe", "validity_hours", "validity_day_of_week"}

// noteVoucher writes down what somebody of the team has made of a code. Programs change codes all day: the events say so.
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
	if json.Unmarshal(told["redemption"], &limit) == nil { // without what was used
		told["redemption.quantity"], told["redemption.per_customer"] = limit.Quantity, limit.PerCustomer
	}
	delete(told, "redemption")
	return told
}

// switchedEvent is what happens to a code that is switched.
var switchedEvent = map[bool]string{true: "voucher.enabled", false: "voucher.disabled"}

// noteDeletedCard writes down what was on a card that somebody has deleted. Those that a job deletes have one entry together.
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

// noteMoneyEnded writes down what is on the cards of a campaign that was deleted. Nothing moves there any more, and the shards
// still have them.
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

// OwedChanges say what was on cards that have ended, by currency.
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
