package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/wire"
)

// backlogMax is how far points and events may be behind at the end of a run whose rate counts.
const backlogMax = 5 * time.Second

// productionEnding lets one shopper in twelve abandon their quote, one in 24 fail to pay, and one in 20
// return an item. The first two groups are new customers, so their reservations block no later visit.
func productionEnding(visit uint64) ending {
	switch {
	case visit%12 == 0:
		return abandons
	case visit%24 == 3:
		return failsToPay
	case visit%20 == 1:
		return returnsItem
	}

	return pays
}

// effects are the consequences of paid orders.
type effects struct{ orders, points int64 }

// consumer is background work that follows paid orders.
type consumer struct {
	name string
	// remaining returns how much of the wanted effects is missing, in the consumer's own unit. It is
	// negative if there are too many.
	remaining func(ctx context.Context, want effects) (int64, error)

	backlogs []float64 // of each run, in seconds
}

// production follows the points and events of the production shop.
type production struct {
	retailer   *retailer.Retailer
	api        *client.Client
	management management
	receiver   *webhookReceiver
	consumers  []*consumer

	audited effects // of the earlier runs
}

// connect adds the webhook and the sinks. The caller must close p, even after an error.
func (p *production) connect(ctx context.Context, c *Config) (err error) {
	if p.api, err = c.Target.newClient(); err != nil {
		return err
	}

	project, err := p.api.Project(ctx)
	if err != nil {
		return err
	}
	p.management = management{target: &c.Target, project: project.ID}

	if p.receiver, err = listenForWebhooks(c.WebhookAddr); err != nil {
		return err
	}
	if err := p.management.addWebhook(ctx, p.receiver.url); err != nil {
		return fmt.Errorf("webhook: %w", err)
	}

	p.consumers = []*consumer{{name: "points", remaining: p.missingPoints}, {name: "webhook", remaining: p.missingWebhooks}}

	for i, address := range c.Sinks {
		name := fmt.Sprintf("sink %d", i+1)

		path, err := p.management.addSink(ctx, name, address)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}

		remaining := func(ctx context.Context, _ effects) (int64, error) { return p.sinkLag(ctx, path) }
		p.consumers = append(p.consumers, &consumer{name: name, remaining: remaining})
	}

	return nil
}

// close deletes the webhook and the sinks, also after ctx was canceled.
func (p *production) close(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), settleTimeout)
	defer cancel()

	err := p.management.deleteCreated(ctx)

	if p.receiver != nil {
		err = errors.Join(err, p.receiver.close())
	}
	if p.api != nil {
		p.api.Close()
	}

	return err
}

func (p *production) missingPoints(ctx context.Context, want effects) (int64, error) {
	summary, err := p.api.CampaignSummary(ctx, p.retailer.LoyaltyProgram())
	if err != nil {
		return 0, err
	}

	return want.points - summary.Loyalty.Outstanding, nil
}

func (p *production) missingWebhooks(_ context.Context, want effects) (int64, error) {
	events, _ := p.receiver.received()

	return want.orders - events, nil
}

// sinkLag returns the milliseconds by which a sink is behind the newest webhook.
func (p *production) sinkLag(ctx context.Context, path string) (int64, error) {
	sink, err := p.management.readSink(ctx, path)
	if err != nil {
		return 0, err
	}
	if err := sinkFailure(sink); err != nil {
		return 0, err
	}

	_, newest := p.receiver.received()

	return max(0, int64(newest-sink.SentUntil)), nil
}

// sinkFailure returns an error that a lower rate would not prevent.
func sinkFailure(sink *wire.Sink) error {
	switch {
	case len(sink.Refused) > 0:
		return fmt.Errorf("an event was rejected: %s", sink.Refused[0].Reason)
	case sink.Error != "" && sink.Sent == 0:
		return fmt.Errorf("nothing was delivered: %s", sink.Error)
	}

	return nil
}

// effectsAfter returns the effects of the earlier runs and of the given sales.
func (p *production) effectsAfter(sales []sale) effects {
	total := p.audited

	for _, s := range sales {
		total.orders++
		total.points += retailer.Points(s.quote - s.refund)
	}

	return total
}

// measureBacklogs waits for the effects of a run's acknowledged sales. The load must just have ended.
func (p *production) measureBacklogs(ctx context.Context, sales []sale) error {
	acknowledged := slices.DeleteFunc(slices.Clone(sales), func(s sale) bool { return s.state != saleFinished })

	all, err := awaitConsumers(ctx, p.consumers, p.effectsAfter(acknowledged), settleTimeout)
	for i, progress := range all {
		p.consumers[i].backlogs = append(p.consumers[i].backlogs, progress.behindFor.Seconds())
	}

	return err
}

// audit checks that the paid orders of a run had each effect exactly once.
func (p *production) audit(ctx context.Context, paid []sale, a *Audit) error {
	p.audited = p.effectsAfter(paid)

	all, err := awaitConsumers(ctx, p.consumers, p.audited, settleTimeout)
	for i, progress := range all {
		a.checkEffects(p.consumers[i].name, progress.remaining)
	}

	return err
}

func (a *Audit) checkEffects(name string, remaining int64) {
	switch {
	case remaining > 0:
		a.addViolation("%s: stopped before the last paid order; the server's log may have the cause", name)
	case remaining < 0:
		a.addViolation("%s: %d more than the paid orders account for", name, -remaining)
	}
}

// conclude reports the longest backlog of each consumer, and fails a rate that one could not follow.
func (p *production) conclude(b *bench) {
	for _, c := range p.consumers {
		longest := slices.Max(c.backlogs)
		b.report.Figures = append(b.report.Figures, Figure{Name: c.name + " backlog", Value: longest, Unit: "s"})

		if longest > backlogMax.Seconds() {
			b.fail("%s: %.0f s behind at the end of a run, so this rate is not sustainable; set a lower one", c.name, longest)
		}
	}
}
