package events

import (
	"regexp"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/wire"
)

// Sinks and webhooks export a project's data, and sources act with the rights of an API key. Their
// routes also admit management keys and ADMIN keys of the default project, which may configure a
// project but not use it. Rights are checked when a configuration changes, not while it runs.

// readsData reports whether the caller can read the project's codes and customers through the API.
func (e *Events) readsData(c *core.Call) bool {
	if c.Caller.Key != 0 {
		k := e.core.Catalog.View().Key(c.Caller.Key)
		if k == nil || k.Class != catalog.ServerKey || k.Project != c.Caller.Project {
			return false
		}
	}
	return c.Caller.May(staff.Codes, staff.Read) && c.Caller.May(staff.Customers, staff.Read)
}

// requireProjectAdmin narrows RequireAdmin to callers who can create any key of the project, and
// who therefore gain nothing from a source or sink.
func (e *Events) requireProjectAdmin(c *core.Call) error {
	if e.readsData(c) && c.Caller.May(staff.Access, staff.Change) {
		return nil
	}
	return core.Fail(c, wire.KeyForbidden, "Sources and sinks give access to the project's codes. Use an ADMIN key of this project")
}

// plainPath matches an address whose path is only a database or virtual host name.
var plainPath = regexp.MustCompile(`^(\w+://[^/?]*)/[\w.-]*(\?.*)?$`)

// checkSecretReuse rejects a new address that would send the stored secret to other servers, or
// with other TLS settings. An empty address leaves the stored one unchanged.
func checkSecretReuse(c *core.Call, stored *queues.Settings, address string, secret wire.Opt[string]) error {
	endpoint := func(address string) string { return plainPath.ReplaceAllString(address, "$1$2") }
	if _, given := secret.Get(); given || stored.Secret == "" || address == "" || endpoint(address) == endpoint(stored.Address) {
		return nil
	}
	return core.Field(c, wire.KeyInvalidPayload, "secret", "is required when the address changes. Send it again, or send an empty string to remove it")
}

// redacted returns a copy of event without codes, signed links, personal data and free text. It
// lists the fields to keep, so that a new field is omitted by default.
func redacted(event *wire.Event) *wire.Event {
	out, d := *event, &event.Data
	out.By, out.Why = nil, nil
	out.Data = wire.EventData{
		VoucherID: d.VoucherID, CampaignID: d.CampaignID, TierID: d.TierID, CustomerID: d.CustomerID, MergedIDs: d.MergedIDs,
		RedemptionID: d.RedemptionID, RollbackID: d.RollbackID, PublicationID: d.PublicationID, JobID: d.JobID,
		OrderID: d.OrderID, OrderSourceID: d.OrderSourceID, CardNumber: d.CardNumber,
		Amount: d.Amount, Balance: d.Balance, Count: d.Count, Currency: d.Currency,
		RefundAmount: d.RefundAmount, DifferenceDue: d.DifferenceDue, SpentAmount: d.SpentAmount,
		Fee: d.Fee, StoreCreditAmount: d.StoreCreditAmount,
		Past: d.Past, Event: d.Event, Command: d.Command, Channel: d.Channel, EndsAt: d.EndsAt,
		Percent: d.Percent, Limit: d.Limit, Measure: d.Measure,
	}
	return &out
}
