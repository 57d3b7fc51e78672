package automation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// All customer messages go through project.notify and depend on the project's consent. If it is
// granted, all kinds are sent; if unset, only those about the customer's own orders, codes, cards
// and points; if declined or unsubscribed, none.

type customer struct {
	wire.Customer
	id      coupon.ID
	persons []coupon.ID // including merged IDs
}

// customerOf returns nil for an erased customer.
func (p *project) customerOf(id coupon.ID) (*customer, error) {
	var v tables.CustomerView
	state := p.core.ShardOf(id.Slot).State
	if !state.Customer(p.ordinal, id, &v) {
		return nil, nil
	}
	cust := &customer{id: v.ID, persons: state.Persons(v.ID)}
	return cust, domain.DecryptProfile(&v, &cust.Customer)
}

// accepts reports whether the customer receives a kind of message on a channel.
func (c *customer) accepts(a *automations, kind, channel string) bool {
	input, _ := c.Metadata.Field(a.Consent)
	switch {
	case channel == wire.ChannelMail && !orderstate.IsEmailAddress(c.Email):
		return false
	case kind == wire.AutomationBirthday || kind == wire.AutomationAbsence:
		return string(input) == "true"
	}
	return string(input) != "false"
}

// notify sends a message once per occasion, with a code if the automation has a campaign. The caller
// fills in the action's kind-specific fields.
func (p *project) notify(ctx context.Context, a *automations, kind string, cust *customer, occasion string, action journal.Deed) error {
	on := a.Kinds[kind]
	if !cust.accepts(a, kind, on.Channel) {
		return nil
	}
	nameFor := func(id coupon.ID) string { return fmt.Sprintf("%s %d %d %s", kind, id.Slot, id.Seq, occasion) }
	for _, person := range cust.persons {
		if d, err := p.findAction(nameFor(person)); d != nil || err != nil {
			return err
		}
	}
	if err := p.countMessage(ctx, a, nameFor(cust.id)); err != nil {
		return follower.Pause(err)
	}

	// A failure pauses the other messages, because only the latest can be retried without counting again.
	action.Event, action.Channel, action.Customer = wire.EventOfAutomation+kind, on.Channel, cust.id
	if on.Campaign == "" {
		return follower.Pause(p.recordAction(ctx, nameFor(cust.id), &action))
	}
	return follower.Pause(p.publishCode(ctx, kind, on.Campaign, nameFor(cust.id), &action))
}

// publishCode publishes a code atomically with the message. If none is available, no message is sent and
// the error appears in the settings.
func (p *project) publishCode(ctx context.Context, kind, campaign, name string, action *journal.Deed) error {
	if m, ok := p.core.Catalog.View().CampaignByRef(p.ordinal, campaign); ok {
		action.Campaign = m.Ordinal
	}
	err := p.applyAction(name, action, journal.KindPublish, func(c core.Call) error {
		_, err := p.publications.Publish(ctx, c, &wire.PublicationCreate{Customer: &wire.Customer{ID: p.domain.CustomerID(action.Customer)},
			Campaign: &wire.PublishedCampaign{ID: campaign}, Channel: wire.EventOfAutomation + kind})
		return err
	})
	var rejection *wire.Error
	if errors.As(err, &rejection) && !isTransient(rejection) && (domain.IsPermanentError(err) || rejection.Key == wire.KeyVoucherDisabled) {
		p.abandonedMessages.Inc()
		err = p.recordFailure(ctx, kind, cmp.Or(rejection.Details, rejection.Message))
	}
	if err != nil {
		return err
	}
	return p.recordAction(ctx, name, nil) // with join_once, the publication may not have recorded the name
}

// failures holds the last publication error per automation.
type failures map[string]failure

type failure struct {
	Error string    `json:"error"`
	At    wire.Time `json:"at"`
}

// The keys of documents of the kind catalog.DocumentDueState.
const (
	failuresKey = "troubles"
	hourKey     = "hour"
)

func (p *project) recordFailure(ctx context.Context, kind, reason string) error {
	unlock := p.locks.Lock(follower.ProjectKey(p.ordinal))
	defer unlock()

	all := failures{}
	d, err := p.state(failuresKey, &all)
	if err != nil {
		return err
	}
	p.core.WarnThrottled("due-"+kind, "failed to issue a code to a customer", "automation", kind, "error", reason)
	all[kind] = failure{core.SendError(reason), wire.Time(p.now())}
	return p.core.PutSystemDocument(ctx, p.ordinal, catalog.DocumentDueState, failuresKey, d, all)
}

// hourCount counts the messages in one clock hour.
type hourCount struct {
	Hour  int64 `json:"hour"` // since 1970
	Count int64 `json:"count"`
	// Last identifies the latest messages, so that a retry counts once.
	Last []uint64 `json:"last"`
}

// recentMessagesMax exceeds the number of messages in flight.
const recentMessagesMax = 16

func (p *project) thisHour() (d *catalog.Document, n hourCount, err error) {
	d, err = p.state(hourKey, &n)
	if hour := p.now() / time.Hour.Milliseconds(); n.Hour < hour {
		n = hourCount{Hour: hour}
	}
	return d, n, err
}

// underHourlyLimit reports whether the hourly limit allows more messages.
func (p *project) underHourlyLimit(a *automations) bool {
	_, n, err := p.thisHour()
	return err != nil || n.Count < a.PerHour // countMessage reports the error
}

// countMessage counts a message before it is sent, so overlapping leaders cannot exceed the limit.
func (p *project) countMessage(ctx context.Context, a *automations, name string) error {
	unlock := p.locks.Lock(follower.ProjectKey(p.ordinal))
	defer unlock()

	mark := p.core.SystemMessage(p.ordinal, name).Key.Lo
	d, n, err := p.thisHour()
	switch {
	case err != nil:
		return err
	case p.loadAutomations(p.ordinal) != a: // the settings changed during this round
		return follower.ErrLater
	case slices.Contains(n.Last, mark):
		return nil
	case n.Count >= a.PerHour:
		p.core.WarnThrottled("due-hour", "messages deferred to the next hour", "messages_an_hour", a.PerHour)
		return follower.ErrLater
	}
	n.Count++
	n.Last = append(n.Last[max(0, len(n.Last)+1-recentMessagesMax):], mark)
	return p.core.PutSystemDocument(ctx, p.ordinal, catalog.DocumentDueState, hourKey, d, &n)
}
