package events

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// dropResent ends the retries of events that were resent by hand, on any node, and have arrived. The endpoint then
// works again, so the others are retried at once.
func (l *webhookWorker) dropResent() {
	if !slices.ContainsFunc(l.pending, (*pendingEvent).awaitsRetry) {
		return
	}

	now := l.e.core.Clock.UnixMilli()

	for _, sent := range l.recordedDeliveries() {
		if sent.Error != "" {
			continue
		}

		i := slices.IndexFunc(l.pending, func(w *pendingEvent) bool { return w.awaitsRetry() && l.eventID(w) == sent.ID })
		if i < 0 {
			continue
		}

		l.succeed(l.pending[i], now)

		for _, other := range l.pending {
			other.next = min(other.next, now)
		}
	}
}

// recordedDeliveries includes the manual deliveries that the worker has not merged yet.
func (l *webhookWorker) recordedDeliveries() []webhookAttempt {
	stored, exists := l.e.core.Catalog.View().DocumentByRef(l.d.Project, catalog.DocumentWebhookState, l.d.ID)
	if !exists || stored.Version == l.state.version {
		return l.state.Last
	}

	return l.e.webhookState(l.d, l.body).Last
}

func (w *pendingEvent) awaitsRetry() bool { return w.since != 0 && !w.inFlight }

// eventID returns "" if the event cannot be read now. It is then retried on its schedule.
func (l *webhookWorker) eventID(w *pendingEvent) string {
	if w.id != "" {
		return w.id
	}

	c := l.call()
	if event, _, ok, err := l.e.eventAt(&c, w.journal, w.position()); err == nil && ok {
		w.id = event.ID
	}

	return w.id
}
