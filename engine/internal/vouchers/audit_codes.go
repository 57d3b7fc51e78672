package vouchers

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A shard's journal records the actor of a code change but not the previous values. The audit log
// adds them for changes by team members, and whenever a balance is forfeited.

// BalanceField is the audit field for a card's balance. Entries about new or multiple cards append
// the currency.
const BalanceField = "balance"

// NameField is the audit field for the name of a deleted object.
const NameField = "name"

// auditedVoucherFields are the editable fields of a code.
var auditedVoucherFields = [...]string{"active", "additional_info", "category", "discount", "expiration_date", "holder_id", "holder_only", "metadata", "redemption", "start_date",
	"validity_timeframe", "validity_hours", "validity_day_of_week"}

// auditVoucher audits a team member's change to a code. Changes by API keys are frequent and appear
// only as events.
func (svc *Service) auditVoucher(ctx context.Context, c *core.Call, event string, before, after *wire.Voucher) {
	if c.Caller.Staff == 0 {
		return
	}
	previous, current := auditedValues(before), auditedValues(after)
	all := maps.Clone(previous)
	maps.Copy(all, current)
	var changes []catalog.Change
	for _, field := range slices.Sorted(maps.Keys(all)) {
		if string(previous[field]) != string(current[field]) {
			changes = append(changes, catalog.NewChange(field, previous[field], current[field]))
		}
	}
	if len(changes) > 0 {
		svc.domain.Audit(ctx, c, event, after.ID, changes...)
	}
}

func auditedValues(v *wire.Voucher) map[string]json.RawMessage {
	all, values := map[string]json.RawMessage{}, map[string]json.RawMessage{}
	if json.Unmarshal(v.AppendJSON(nil), &all) != nil {
		return values
	}
	for _, field := range auditedVoucherFields {
		if value, ok := all[field]; ok {
			values[field] = value
		}
	}
	var limit struct {
		Quantity    json.RawMessage `json:"quantity"`
		PerCustomer json.RawMessage `json:"per_customer"`
	}
	if json.Unmarshal(values["redemption"], &limit) == nil { // limits only, not usage
		values["redemption.quantity"], values["redemption.per_customer"] = limit.Quantity, limit.PerCustomer
	}
	delete(values, "redemption")
	return values
}

var toggleEvent = map[bool]string{true: "voucher.enabled", false: "voucher.disabled"}

// auditDeletedCard audits the balance of a deleted card. A job gets one entry for all of its cards.
func (svc *Service) auditDeletedCard(ctx context.Context, c *core.Call, v *tables.CodeView) {
	if !v.IsGift || v.Balance == 0 || core.CallerState(&c.Caller).Actor != 0 {
		return
	}
	id := svc.domain.VoucherID(v.Slot, v.Ordinal)
	body := &catalog.Note{Project: c.Caller.Project, Event: "voucher.deleted", Object: id, Of: "deleted " + id,
		Changes: []catalog.Change{{Field: BalanceField, Before: JSONNumber(v.Balance), After: JSONNumber(0)}}}
	if err := svc.domain.AuditOnce(ctx, c, svc.core.Actor(c), body); err != nil {
		svc.core.Log.Error("failed to record a deleted card's balance in the audit log", "voucher", id, "error", err)
	}
}

// AuditForfeitedBalances audits the balances of a deleted campaign's cards, which are frozen but still in
// the shards.
func (svc *Service) AuditForfeitedBalances(ctx context.Context, c *core.Call, job *catalog.Job, campaign *catalog.Campaign) error {
	if campaign.Voucher.Type != wire.VoucherGift && campaign.Voucher.Type != wire.VoucherLoyalty {
		return nil
	}
	balances, err := svc.BalancesOf(ctx, c, campaign)
	if err != nil {
		return err
	}
	changes := ForfeitedBalanceChanges(balances)
	if len(changes) == 0 {
		return nil
	}
	name, err := json.Marshal(campaign.Name)
	if err != nil {
		return core.AsWire(c, err)
	}
	body := &catalog.Note{Project: campaign.Project, Event: "campaign.balances_ended", Object: campaign.ID, Of: job.ID,
		Changes: append(changes, catalog.Change{Field: NameField, Before: name})}
	if err := svc.domain.AuditOnce(ctx, c, domain.JobCreator(svc.core.Catalog.View(), job.Ordinal), body); err != nil {
		return core.AsWire(c, err)
	}
	return nil
}

// ForfeitedBalanceChanges lists forfeited balances by currency.
func ForfeitedBalanceChanges(balances map[string]int64) (changes []catalog.Change) {
	for _, currency := range slices.Sorted(maps.Keys(balances)) {
		field := BalanceField + "." + currency
		if currency == "" {
			field = "points"
		}
		if balances[currency] != 0 {
			changes = append(changes, catalog.Change{Field: field, Before: JSONNumber(balances[currency]), After: JSONNumber(0)})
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
