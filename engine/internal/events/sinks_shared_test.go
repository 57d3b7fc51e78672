package events

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func TestSinksThatMayShareABroker(t *testing.T) {
	t.Parallel()
	w, state := newSink(t, new(queue), 1, &wire.SinkPut{Subject: "erp"})
	d, _ := w.Core.Catalog.View().DocumentByRef(w.Call.Caller.Project, catalog.DocumentSink, state().ID)
	body, _ := w.events.sinks.bodies.Of(d)
	line := &sinkWorker{e: w.events, d: d, body: body}
	for _, tc := range []struct {
		address, subject string
		want             bool
	}{
		{"nats://other.internal", "erp", false},
		{"amqp://queue.internal", "crm", false},
		{"postgres://db.internal/shop", "crm", false},
		{"tls://other.internal", "crm", true},
	} {
		_, err := w.events.CreateSink(t.Context(), w.Call, &wire.SinkPut{Address: tc.address, Subject: tc.subject})
		w.OK(err)
		if got := line.mayShareBroker(); got != tc.want {
			t.Errorf("after adding %+v: %v", tc, got)
		}
	}
}
