package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

const (
	startTimeout = 2 * time.Minute
	code         = "HELLO-10"
)

func main() {
	log.SetFlags(0)
	program := flag.String("scrip", "bin/scrip", "the program")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, os.Stdout, *program); err != nil {
		log.Fatal("run-events: ", err)
	}
}

// run treats cancellation of ctx as success.
func run(ctx context.Context, out io.Writer, program string) (err error) {
	dir, err := os.MkdirTemp("", "scrip-events-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	arrivals := make(chan arrival)
	queue, err := startQueue(ctx, filepath.Join(dir, "queue"), arrivals)
	if err != nil {
		return fmt.Errorf("the queue: %w", err)
	}
	defer queue.close()
	hooks, err := startReceiver(ctx, arrivals)
	if err != nil {
		return fmt.Errorf("the receiver: %w", err)
	}
	defer hooks.close()
	scrip, err := startScrip(program, filepath.Join(dir, "data"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, scrip.stop()) }()
	if _, err = fmt.Fprintf(out, "Scrip     %s\nConsole   %s\nQueue     %s\nReceiver  %s\n\n", scrip.URL, scrip.Welcome, queue.address, hooks.address); err != nil {
		return err
	}
	err = scrip.redeem(ctx, queue.address, hooks.address)
	if err == nil {
		err = show(ctx, out, arrivals, scrip)
	}
	if ctx.Err() != nil {
		return nil // interrupted
	}
	return err
}

type arrival struct {
	at    string // queue or webhook
	event wire.Event
}

func forwardEvent(ctx context.Context, arrivals chan<- arrival, at string, body []byte) error {
	a := arrival{at: at}
	if err := json.Unmarshal(body, &a.event); err != nil {
		return err
	}
	select {
	case arrivals <- a:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// redeem registers the sink and webhook, then creates and redeems a code.
func (s *server) redeem(ctx context.Context, queue, receiver string) error {
	cl, err := client.New(client.Config{URL: s.URL, AppID: s.key.AppID, AppToken: s.key.AppToken})
	if err != nil {
		return err
	}
	defer cl.Close()
	project, err := cl.Project(ctx)
	if err != nil {
		return err
	}
	for path, body := range map[string]any{
		"/sinks":    wire.SinkPut{Name: "Queue", Address: queue},
		"/webhooks": wire.WebhookPut{TargetURL: receiver, Events: []string{"*"}},
	} {
		if err := s.post(ctx, "/management/v1/projects/"+project.ID+path, body); err != nil {
			return err
		}
	}
	_, err = cl.CreateVoucher(ctx, code, demoVoucher())
	if err != nil {
		return err
	}
	_, err = cl.RedeemCode(ctx, code, "ann", &wire.Order{SourceID: "order-1", Amount: wire.Some[int64](12000)})
	return err
}

// demoVoucher gives 10% off. wire.Percent counts hundredths of a percent.
func demoVoucher() *wire.VoucherCreate {
	discount := &wire.Discount{Type: wire.DiscountPercent, PercentOff: wire.Some(wire.Percent(10_00))}
	return &wire.VoucherCreate{Type: wire.VoucherDiscount, Discount: discount}
}

// show prints events, and a hint once both transports have delivered the redemption.
func show(ctx context.Context, out io.Writer, arrivals <-chan arrival, s *server) error {
	redeemed := map[string]bool{}
	for {
		var a arrival
		select {
		case a = <-arrivals:
		case <-ctx.Done():
			return ctx.Err()
		}
		e := &a.event
		after := time.Since(time.UnixMilli(int64(e.CreatedAt))).Round(time.Millisecond)
		if _, err := fmt.Fprintf(out, "%-8s  %-22s %s  after %s\n", a.at, e.Type, e.Data.Code, after); err != nil {
			return err
		}
		if e.Type != wire.EventRedemptionSucceeded || e.Test || redeemed[a.at] {
			continue
		}
		if redeemed[a.at] = true; len(redeemed) < 2 {
			continue
		}
		if _, err := fmt.Fprintf(out, "\nThe redemption has arrived at both. Try more in a second terminal:\n\n  bin/scrip events trigger order.paid --to all --data %s\n\nCtrl-C ends all\n", s.data); err != nil {
			return err
		}
	}
}

type receiver struct {
	address string
	server  *http.Server
}

func (r *receiver) close() { _ = r.server.Close() }

func webhookHandler(ctx context.Context, arrivals chan<- arrival) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err == nil {
			err = forwardEvent(ctx, arrivals, "webhook", body)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
	}
}

func queueHandler(ctx context.Context, arrivals chan<- arrival) jetstream.MessageHandler {
	return func(m jetstream.Msg) {
		if err := forwardEvent(ctx, arrivals, "queue", m.Data()); err == nil {
			_ = m.Ack() // redelivered on failure
		}
	}
}
