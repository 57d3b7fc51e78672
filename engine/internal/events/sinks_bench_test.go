//go:build system

package events

import (
	"net"
	"slices"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	amqp "github.com/rabbitmq/amqp091-go"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/internal/dev/natstest"
	"github.com/scrip-engine/scrip/internal/dev/rabbittest"
	"github.com/scrip-engine/scrip/wire"
)

const hotEvents = 10 * sinkBatch

// BenchmarkHotCode compares a sink, including reading and encoding the journal, with a bare client
// that publishes the same messages from memory. Each iteration runs both, in alternating order.
func BenchmarkHotCode(b *testing.B) {
	w := bootstraptest.New(b, 1)
	e := New(w.Base, new(fakeAccess), noLoyalty{}, nil, queues.Opener{Dial: func(bool) *net.Dialer { return new(net.Dialer) }})
	sellHotCode(w, hotEvents)
	sink := func(address, subject string, pipeline bool) *sinkWorker {
		return manualSink(w, e, &wire.SinkPut{Address: address, Subject: subject, Pipeline: wire.Some(pipeline), Events: []string{"redemption.succeeded"}})
	}
	b.Run("NATS", func(b *testing.B) {
		s := natstest.Start(b)
		b.Run("default", func(b *testing.B) { compareRates(b, sink(s.URL, "scrip", false), bareNATS(b, s.Connect())) })
		b.Run("pipeline", func(b *testing.B) { compareRates(b, sink(s.URL, "scrip", true), bareNATS(b, s.Connect())) })
	})
	b.Run("RabbitMQ", func(b *testing.B) {
		s := rabbittest.Start(b)
		for _, queue := range []string{"classic", "quorum"} {
			s.Declare(queue, queue)
			b.Run(queue, func(b *testing.B) {
				compareRates(b, sink("amqp://"+s.Addr, queue, true), bareRabbitMQ(b, s.Channel(), queue))
			})
		}
	})
}

// bareClient uses a broker's client library directly.
type bareClient struct {
	publish func([]*queues.Message) // returns once all are confirmed
	drain   func() int              // empties the destination and returns how many messages it had
}

func compareRates(b *testing.B, l *sinkWorker, bare bareClient) {
	defer l.close()
	rewind := func() {
		l.state = new(sinkState)
		if !l.open(b.Context()) {
			b.Fatal("cannot open the journal")
		}
	}
	var batches [][]*queues.Message
	for rewind(); l.read(); l.pending = nil {
		batches = append(batches, l.pending)
	}
	run := map[string]func(){
		"bare": func() {
			for _, batch := range batches {
				bare.publish(batch)
			}
		},
		"sink": func() {
			for rewind(); l.step(b.Context()); {
			}
		},
	}
	rates := map[string][]float64{}
	order := []string{"bare", "sink"}
	for round := 0; b.Loop(); round++ {
		for _, name := range order {
			start := time.Now()
			run[name]()
			rates[name] = append(rates[name], hotEvents/time.Since(start).Seconds())
			if n := bare.drain(); n != hotEvents {
				b.Fatalf("%s delivered %d of %d events: %s", name, n, hotEvents, l.state.Error)
			}
		}
		rates["ratio"] = append(rates["ratio"], rates["sink"][round]/rates["bare"][round])
		slices.Reverse(order)
	}
	for name, values := range rates {
		slices.Sort(values)
		b.ReportMetric(values[0], name+"-min")
		b.ReportMetric(values[len(values)/2], name+"-median")
		b.ReportMetric(values[len(values)-1], name+"-max")
	}
}

func benchOK(b *testing.B, err error) {
	if err != nil {
		b.Helper()
		b.Fatal(err)
	}
}

func bareNATS(b *testing.B, js jetstream.JetStream) bareClient {
	config := jetstream.StreamConfig{Name: "SHOP", Subjects: []string{"scrip.>"}}
	stream, err := js.CreateStream(b.Context(), config)
	benchOK(b, err)
	return bareClient{
		publish: func(batch []*queues.Message) {
			for _, m := range batch {
				_, err := js.PublishAsync("scrip."+m.Type, m.Body, jetstream.WithMsgID(m.ID))
				benchOK(b, err)
			}
			<-js.PublishAsyncComplete()
		},
		drain: func() int {
			info, err := stream.Info(b.Context())
			benchOK(b, err)
			benchOK(b, js.DeleteStream(b.Context(), config.Name)) // a purge would keep the deduplication IDs
			stream, err = js.CreateStream(b.Context(), config)
			benchOK(b, err)
			return int(info.State.Msgs)
		},
	}
}

func bareRabbitMQ(b *testing.B, ch *amqp.Channel, queue string) bareClient {
	benchOK(b, ch.Confirm(false))
	confirms := ch.NotifyPublish(make(chan amqp.Confirmation, sinkBatch))
	return bareClient{
		publish: func(batch []*queues.Message) {
			for _, m := range batch {
				benchOK(b, ch.Publish(queue, m.Type, false, false, amqp.Publishing{MessageId: m.ID, Body: m.Body, DeliveryMode: amqp.Persistent}))
			}
			for range batch {
				<-confirms
			}
		},
		drain: func() int {
			n, err := ch.QueuePurge(queue, false)
			benchOK(b, err)
			return n
		},
	}
}
