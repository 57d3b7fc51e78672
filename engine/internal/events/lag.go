package events

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
)

// lagGauges report how far deliveries are behind. They are zero except on the leader.
type lagGauges struct{ sinks, webhooks, sources prometheus.Gauge }

func newLagGauges(reg prometheus.Registerer) lagGauges {
	gauge := func(name, help string) prometheus.Gauge {
		return promauto.With(reg).NewGauge(prometheus.GaugeOpts{Name: name, Help: help + " Reported by the leader."})
	}
	return lagGauges{
		sinks:    gauge("scrip_engine_sink_lag_seconds", "Age in seconds of the oldest change that an active sink has not processed."),
		webhooks: gauge("scrip_engine_webhook_lag_seconds", "Age in seconds of the oldest change that an active webhook has not processed."),
		sources:  gauge("scrip_engine_source_lag_messages", "Unprocessed messages of all active sources, as of their last read."),
	}
}

// runLag updates the gauges until ctx ends. It reads the last known positions instead of asking the
// senders, so the lag survives a restart and keeps growing while a sender is blocked.
func (e *Events) runLag(ctx context.Context) {
	defer e.lag.sinks.Set(0)
	defer e.lag.webhooks.Set(0)
	t := time.NewTicker(time.Second)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
			e.lag.sinks.Set(e.sinkLag().Seconds())
			e.lag.webhooks.Set(e.webhookLag().Seconds())
		}
	}
}

func (e *Events) sinkLag() time.Duration {
	return e.maxLag(catalog.DocumentSink, func(d *catalog.Document) (string, bool) {
		body, ok := e.sinks.bodies.Of(d)
		if !ok || !body.Active {
			return "", false
		}
		return e.sinkState(d, body).Read, true
	})
}

func (e *Events) webhookLag() time.Duration {
	return e.maxLag(catalog.DocumentWebhook, func(d *catalog.Document) (string, bool) {
		body, ok := e.webhookQueue.bodies.Of(d)
		if !ok || !body.Active {
			return "", false
		}

		// A worker rarely stores a position that has only skipped other types of events.
		if cursor, isRunning := e.webhookQueue.cursors.Load(d.Ordinal); isRunning {
			return cursor.(string), true
		}

		return e.webhookState(d, body).Cursor, true
	})
}

// maxLag returns the largest lag among the active documents of a kind.
func (e *Events) maxLag(kind catalog.DocumentKind, position func(*catalog.Document) (cursor string, active bool)) (longest time.Duration) {
	v := e.core.Catalog.View()
	for _, p := range v.Projects() {
		v.EachDocument(p.Ordinal, kind, func(d *catalog.Document) {
			cursor, active := position(d)
			if !active {
				return
			}
			lag, err := e.lagAt(d.Project, cursor)
			if err != nil {
				e.core.WarnThrottled("delivery-lag", "failed to measure delivery lag", "id", d.ID, "error", err)
			}
			longest = max(longest, lag)
		})
	}
	return longest
}

// lagAt returns the age of the oldest journal record after a cursor, or zero if there is none.
func (e *Events) lagAt(project uint32, cursor string) (time.Duration, error) {
	c := core.SystemCall(project)
	at, err := e.parseEventCursor(&c, cursor)
	if err != nil {
		return 0, err
	}
	now := e.core.Clock.UnixMilli()
	oldest := now
	if records, _ := e.core.Catalog.View().JournalAfter(at[0].Seq, 1); len(records) > 0 {
		oldest = min(oldest, records[0].Stamp)
	}
	for i, g := range e.core.Shards {
		var rec journal.Record
		ok, err := domain.Record(g, at[i+1].Seq+1, &rec)
		if err != nil {
			return 0, err
		}
		if ok {
			oldest = min(oldest, rec.Stamp)
		}
	}
	return time.Duration(now-oldest) * time.Millisecond, nil
}

// measureLag counts the messages just received and those still in the broker.
func (l *sourceWorker) measureLag(ctx context.Context, received int) error {
	unread, err := l.from.Backlog(ctx)
	if err != nil {
		return err
	}

	l.setLag(unread + int64(received))
	return nil
}

// setLag replaces this source's share of the gauge.
func (l *sourceWorker) setLag(messages int64) {
	l.e.lag.sources.Add(float64(messages - l.lag))
	l.lag = messages
}
