package test

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// inbox is a mail server that takes everything.
type inbox struct {
	mu   sync.Mutex
	all  []mails.Message // guarded by mu
	read int             // guarded by mu
}

func (in *inbox) Name() string { return "Tea House" }

func (in *inbox) Send(_ context.Context, m *mails.Message) error {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.all = append(in.all, *m)
	return nil
}

func (in *inbox) serves(c *Config) { c.Mail, c.PublicURL = in, "https://codes.example" }

// to are the mails that an address has got; "" is all.
func (in *inbox) to(address string) []mails.Message {
	in.mu.Lock()
	defer in.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(in.all), func(m mails.Message) bool { return address != "" && m.To != address })
}

// news are the mails that have come since the last call.
func (in *inbox) news() []mails.Message {
	in.mu.Lock()
	defer in.mu.Unlock()
	fresh := slices.Clone(in.all[in.read:])
	in.read = len(in.all)
	return fresh
}

// keepsMails has every mail stay in the queue. One that a leader was about to send waits for minutes when another one leads.
func keepsMails(c *Config) { c.ShowMails = true }

// mailsTo counts those in the queue; "" is all.
func (w *world) mailsTo(address string) (n int) {
	w.core.Catalog.View().EachDocument(w.c.Caller.Project, catalog.DocumentMail, func(d *catalog.Document) {
		if address == "" || strings.Contains(string(d.Body), `"to":"`+address+`"`) {
			n++
		}
	})
	return n
}

// allWork has each node do what is due as if it led, and no fence stops it.
func (c *cluster) allWork() (stop func()) {
	stopped := make(chan struct{})
	var all sync.WaitGroup
	for _, w := range c.nodes {
		all.Go(func() {
			t := time.NewTicker(time.Millisecond)
			defer t.Stop()
			for {
				select {
				case <-stopped:
					return
				case <-t.C:
					_ = w.automation.Round(c.ctx) // most lose a race
				}
			}
		})
	}
	stop = sync.OnceFunc(func() {
		close(stopped)
		all.Wait()
	})
	c.t.Cleanup(stop)
	return stop
}

// settle returns when all is done that is due, and its mails are sent. It works beside the engine's own worker, as a second
// leader that remembers nothing would.
func (w *world) settle() {
	w.t.Helper()
	await.Until(w.t, "nothing to be due", func() bool {
		state := func() (n uint64) {
			for _, g := range w.core.Shards {
				n += g.State.LastSeq()
			}
			return n + w.core.Catalog.View().Index()
		}
		before := state()
		err := w.automation.Round(w.t.Context()) // it may lose a race with the other one
		if w.cfg.ShowMails {
			return err == nil && state() == before
		}
		w.access.UseMailer(w.cfg.Mail) // wakes who sends
		return err == nil && state() == before && w.mailsTo("") == 0
	})
}

// eventsOf lists the events of a type.
func (w *world) eventsOf(kind string) (all []wire.EventData) {
	w.t.Helper()
	for cursor, more := "", true; more; {
		page, err := afterBarrier(w.core, w.events.Events)(w.t.Context(), w.c, cursor, 100)
		w.ok(err)
		for _, ev := range page.Data {
			if ev.Type == kind {
				all = append(all, ev.Data)
			}
		}
		cursor, more = page.NextCursor, page.HasMore
	}
	return all
}

// passDays lets two days pass, after which no key is remembered and the journal is in the history.
func (w *world) passDays() {
	w.t.Helper()
	w.passHours(50)
	for _, g := range w.core.Shards {
		w.ok(w.node.ArchiveOld(w.t.Context(), g))
		if archived, _ := g.State.Archived(); archived == 0 && g.State.LastSeq() > 0 {
			w.t.Fatal("nothing was archived: the test has lost its subject")
		}
	}
}

const anHour = int64(3_600_000)

func (w *world) passHours(n int64) { w.advance(n * anHour) }

func (w *world) orderAs(c Call, body string) error {
	w.t.Helper()
	req := new(wire.OrderPut)
	w.ok(req.Decode([]byte(body)))
	_, err := w.PutOrder(w.t.Context(), c, req)
	return err
}

func (w *world) setProject(body string) {
	w.t.Helper()
	_, err := w.access.UpdateProject(w.t.Context(), w.c, bootstraptest.Decode[wire.ProjectUpdate](w.t, body))
	w.ok(err)
}

func (w *world) keyWith(scopes string) Call {
	w.t.Helper()
	k := w.key(`{"name":"shop","role":"USER","scopes":` + scopes + `}`)
	caller, ok := w.access.Authenticate([]byte(k.AppID), []byte(k.Secret))
	if !ok {
		w.t.Fatal("the key does not open")
	}
	return Call{Caller: caller}
}

func same[T comparable](t testing.TB, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Fatalf("%s: got %v, want %v", what, got, want)
	}
}
