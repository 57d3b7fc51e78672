package events

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

func TestEarlyArchiveDoesNotWaitForABroker(t *testing.T) {
	q := new(queue)
	w, _ := newSink(t, q, 1, &wire.SinkPut{})
	q.set(func() { q.away = true })
	const codes = 10
	for i := range codes {
		w.Create(fmt.Sprint("C", i), plainCode)
		w.Redeem(fmt.Sprint("C", i), `,"order":{"amount":1000}`)
		w.ArchiveEarly()
	}
	w.reopen(nil)
	q.set(func() { q.away = false })
	await.Until(t, "all events", func() bool {
		w.Advance(sinkBackoffMax)
		return q.count() == 2*codes
	})
}
