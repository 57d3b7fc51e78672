package due

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// All customer messages go through project.tell and depend on the project's consent. If it is
// granted, all kinds are sent; if unset, only those about the customer's own orders, codes, cards
// and points; if declined or unsubscribed, none.

type customer struct {
	wire.Customer
	id      coupon.ID
	persons []coupon.ID // including merged IDs
}

// customerOf returns nil for an erased customer.
func (p *project) customerOf(id coupon.ID) (*customer, error) {
	var v shard.CustomerView
	state := p.core.ShardOf(id.Slot).State
	if !state.Customer(p.ordinal, id, &v) {
		return nil, nil
	}
	who := &customer{id: v.ID, persons: state.Persons(v.ID)}
	return who, offers.DecryptProfile(&v, &who.Customer)
}

// takes reports whether the customer receives a kind of message on a channel.
func (who *customer) takes(a *automations, kind, channel string) bool {
	said, _ := who.Metadata.Field(a.Consent)
	switch {
	case channel == wire.ChannelMail && !offers.IsAddress(who.Email):
		return false
	case kind == wire.AutomationBirthday || kind == wire.AutomationAbsence:
		return string(said) == "true"
	}
	return string(said) != "false"
}

// tell sends a message once per occasion, with a code if the automation has a campaign. The caller
// fills in the action's kind-specific fields.
func (p *project) tell(ctx context.Context, a *automations, kind string, who *customer, occasion string, deed shard.Deed) error {
	on := a.Kinds[kind]
	if !who.takes(a, kind, on.Channel) {
		return nil
	}
	nameFor := func(id coupon.ID) string { return fmt.Sprintf("%s %d %d %s", kind, id.Slot, id.Seq, occasion) }
	for _, person := range who.persons {
		if d, err := p.find(nameFor(person)); d != nil || err != nil {
			return err
		}
	}
	if err := p.countMessage(ctx, a, nameFor(who.id)); err != nil {
		return err
	}
	deed.Event, deed.Channel, deed.Customer = wire.EventOfAutomation+kind, on.Channel, who.id
	if on.Campaign == "" {
		return p.note(ctx, nameFor(who.id), &deed)
	}
	return p.give(ctx, kind, on.Campaign, nameFor(who.id), &deed)
}

// give publishes a code atomically with the message. If none is available, no message is sent and
// the error appears in the settings.
func (p *project) give(ctx context.Context, kind, campaign, name string, deed *shard.Deed) error {
	if m, ok := p.core.Catalog.View().CampaignByRef(p.ordinal, campaign); ok {
		deed.Campaign = m.Ordinal
	}
	err := p.change(name, deed, shard.KindPublish, func(c core.Call) error {
		_, err := p.handout.Publish(ctx, c, &wire.PublicationCreate{Customer: &wire.Customer{ID: p.offers.CustomerID(deed.Customer)},
			Campaign: &wire.PublishedCampaign{ID: campaign}, Channel: wire.EventOfAutomation + kind})
		return err
	})
	var refusal *wire.Error
	if errors.As(err, &refusal) && !isPassing(refusal) && (offers.IsForGood(err) || refusal.Key == wire.KeyVoucherDisabled) {
		err = p.noteTrouble(ctx, kind, cmp.Or(refusal.Details, refusal.Message))
	}
	if err != nil {
		return err
	}
	return p.note(ctx, name, nil) // with join_once, the publication may not have recorded the name
}

// troubles holds the last publication error per automation.
type troubles map[string]trouble

type trouble struct {
	Error string    `json:"error"`
	At    wire.Time `json:"at"`
}

// The keys of documents of the kind catalog.DocumentDueState.
const (
	troublesKey = "troubles"
	hourKey     = "hour"
)

func (p *project) noteTrouble(ctx context.Context, kind, why string) error {
	all := troubles{}
	d, err := p.state(troublesKey, &all)
	if err != nil {
		return err
	}
	p.core.WarnSeldom("due-"+kind, "failed to issue a code to a customer", "automation", kind, "error", why)
	all[kind] = trouble{core.SendError(why), wire.Time(p.now())}
	return p.core.PutOwn(ctx, p.ordinal, catalog.DocumentDueState, troublesKey, d, all)
}

// hourCount counts the messages in one clock hour.
type hourCount struct {
	Hour  int64 `json:"hour"` // since 1970
	Count int64 `json:"count"`
	// Last identifies the latest messages, so that a retry counts once.
	Last []uint64 `json:"last"`
}

// countedKept exceeds the number of messages in flight.
const countedKept = 16

func (p *project) thisHour() (d *catalog.Document, n hourCount, err error) {
	d, err = p.state(hourKey, &n)
	if hour := p.now() / time.Hour.Milliseconds(); n.Hour < hour {
		n = hourCount{Hour: hour}
	}
	return d, n, err
}

// mayTell reports whether the hourly limit allows more messages.
func (p *project) mayTell(a *automations) bool {
	_, n, err := p.thisHour()
	return err != nil || n.Count < a.AnHour // countMessage reports the error
}

// countMessage counts a message before it is sent, so overlapping leaders cannot exceed the limit.
func (p *project) countMessage(ctx context.Context, a *automations, name string) error {
	mark := p.core.OwnMessage(p.ordinal, name).Key.Lo
	d, n, err := p.thisHour()
	switch {
	case err != nil:
		return err
	case p.switchedOn(p.ordinal) != a: // the settings changed during this round
		return errLater
	case slices.Contains(n.Last, mark):
		return nil
	case n.Count >= a.AnHour:
		p.core.WarnSeldom("due-hour", "messages deferred to the next hour", "messages_an_hour", a.AnHour)
		return errLater
	}
	n.Count++
	n.Last = append(n.Last[max(0, len(n.Last)+1-countedKept):], mark)
	return p.core.PutOwn(ctx, p.ordinal, catalog.DocumentDueState, hourKey, d, &n)
}
