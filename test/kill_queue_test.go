//go:build e2e

package test

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/dev/answers"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a crash of either side loses an event, or a warehouse reads of a code that was switched on before it was made.
func TestKillNineKafka(t *testing.T) {
	t.Parallel()
	port := suite.FreePorts(t, 1)
	options := []kfake.Opt{kfake.DataDir(t.TempDir()), kfake.SyncWrites(), kfake.NumBrokers(1), kfake.SeedTopics(4, "scrip"),
		kfake.Ports(port), kfake.BrokerConfigs(map[string]string{"message.max.bytes": "2000"})}
	var q *kfake.Cluster
	begin := func() {
		t.Helper()
		suite.AwaitClosed(t, port)

		var err error
		if q, err = kfake.NewCluster(options...); err != nil {
			t.Fatal(err)
		}
	}
	begin()
	defer func() { q.Close() }()
	addr := q.ListenAddrs()[0]

	w := newWarehouse(t, "kafka://"+addr)
	w.crashes(q.Close, begin)

	reader, err := kgo.NewClient(kgo.SeedBrokers(addr), kgo.ConsumeTopics("scrip"))
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	eventually(t, "all events", func() bool {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		reader.PollFetches(ctx).EachRecord(func(r *kgo.Record) { w.take(string(r.Headers[0].Value), r.Value) })
		return w.has()
	})
}

// warehouse reads a queue that events go to.
type warehouse struct {
	t    testing.TB
	s    *server
	c    *client.Client
	made chan string           // the codes that the shops make
	all  int                   // how many
	path string                // of the sink
	got  []wire.Event          // as they came, each once
	seen map[string]wire.Event // by the id of the message
}

// newWarehouse starts Scrip, and tells it where the queue is.
func newWarehouse(t testing.TB, address string) *warehouse {
	t.Helper()
	return attachWarehouse(t, start(t, t.TempDir(), "--webhook-networks", "127.0.0.0/8"), `{"address": "`+address+`"}`)
}

// attachWarehouse adds a sink to a running server.
func attachWarehouse(t testing.TB, s *server, sink string) *warehouse {
	t.Helper()
	w := &warehouse{t: t, s: s, c: s.client(), made: make(chan string), seen: map[string]wire.Event{}}
	project, err := w.c.Project(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	w.path = "/management/v1/projects/" + project.ID + "/sinks"
	w.path += "/" + w.ask("POST", w.path, sink).ID
	return w
}

func (w *warehouse) ask(method, path, body string) (sink wire.Sink) {
	w.t.Helper()
	a, err := w.s.asker().Send(w.t.Context(), &answers.Exchange{Method: method, Path: path, Body: json.RawMessage(body)})
	if err != nil || a.Status != 200 || json.Unmarshal(a.Answer, &sink) != nil {
		w.t.Fatalf("%s: %+v, %v", path, a, err)
	}
	return sink
}

// crashes kills Scrip and the queue while codes are made and changed.
func (w *warehouse) crashes(kill, begin func()) {
	w.t.Helper()
	var shops sync.WaitGroup
	for i := range 4 {
		shops.Go(func() { w.shop(i) })
	}
	w.codes(100)
	w.s.kill()
	w.s.begin()
	w.codes(100)
	kill()
	w.codes(20)
	begin()
	w.codes(20)
	w.s.kill()
	w.s.begin()
	close(w.made)
	shops.Wait()
}

// codes lets the shops begin with some more.
func (w *warehouse) codes(n int) {
	for range n {
		w.made <- fmt.Sprint("W", w.all)
		w.all++
	}
}

// shop makes codes and changes them, and now and then something happens that is too large for the queue.
func (w *warehouse) shop(who int) {
	c := w.s.once()
	for code := range w.made {
		settled(w.t, func(ctx context.Context) error {
			_, err := c.CreateVoucher(ctx, code, &wire.VoucherCreate{Type: wire.VoucherDiscount, Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](100)}}, client.Key(code))
			return err
		})
		settled(w.t, func(ctx context.Context) error { _, err := c.DisableVoucher(ctx, code); return err })
		settled(w.t, func(ctx context.Context) error { _, err := c.EnableVoucher(ctx, code); return err })
		if strings.HasSuffix(code, "0") {
			settled(w.t, func(ctx context.Context) error {
				_, err := c.TrackEvent(ctx, &wire.CustomEvent{Event: "visit", Customer: &wire.Customer{SourceID: fmt.Sprint("ann", who)},
					Metadata: wire.Raw(`{"pages": "` + strings.Repeat("x", 2000) + `"}`)}, client.Key("visit "+code))
				return err
			})
		}
	}
}

// take is what the warehouse reads.
func (w *warehouse) take(id string, body []byte) {
	w.t.Helper()
	var event wire.Event
	if err := json.Unmarshal(body, &event); err != nil || event.ID != id {
		w.t.Fatalf("%s is %s: %v", id, body, err)
	}
	event.Cursor = "" // each time another one for the same place
	before, twice := w.seen[id]
	if !twice {
		w.seen[id], w.got = event, append(w.got, event)
	} else if !reflect.DeepEqual(before, event) {
		w.t.Errorf("%s is %+v and %+v", id, before, event)
	}
}

// has reports whether everything that has happened has arrived, or was refused, and holds the order of each code.
func (w *warehouse) has() bool {
	w.t.Helper()
	refused := map[string]bool{}
	for _, r := range w.ask("GET", w.path, "").Refused {
		refused[r.ID] = true
	}
	var happened []wire.Event
	for q := (client.EventQuery{Limit: 100}); ; {
		list, err := w.c.Events(w.t.Context(), q)
		if err != nil {
			w.t.Fatal(err)
		}
		for _, event := range list.Data {
			large := event.Type == wire.EventCustom
			if _, there := w.seen[event.ID]; there == large || refused[event.ID] != large {
				return false
			}
			if !large {
				happened = append(happened, event)
			}
		}
		if !list.HasMore {
			break
		}
		q.Cursor = list.NextCursor
	}
	byCode := func(events []wire.Event) map[string][]string {
		all := map[string][]string{}
		for _, event := range events {
			all[event.Data.Code] = append(all[event.Data.Code], event.ID)
		}
		return all
	}
	came := byCode(w.got)
	for code, want := range byCode(happened) {
		if code != "" && !slices.Equal(came[code], want) {
			w.t.Fatalf("%s: %q, want %q", code, came[code], want)
		}
	}
	w.t.Logf("%d events, %d refused", len(happened), len(refused))
	return true
}
