//go:build e2e

package test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/mail"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/dev/mailtest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a crash between two writes makes a second card, or a second mail, or none.
func TestKillNineSoldCards(t *testing.T) {
	t.Parallel()
	killWhileDue(t, sellPresents, func(name string) *wire.OrderPut {
		return presentFor(t, name, wire.CardWish{Email: name + "@customer.example"})
	}, wire.EventCardSold, wire.EventVoucherCreated, wire.EventCardDue)
}

// Without this a crash gives a customer two codes, or one of which she is not told.
func TestKillNineAutomations(t *testing.T) {
	t.Parallel()
	post := killWhileDue(t, func(t testing.TB, c *client.Client) { treatAfterOrders(t, c, wire.ChannelMail) }, paidBy, wire.EventVoucherPublished, wire.EventAfterOrder)
	eventually(t, "a mail", func() bool { return len(post.Mails()) > 0 })
	read, err := mail.ReadMessage(strings.NewReader(post.Mails()[0].Data))
	if err != nil {
		t.Fatal(err)
	}
	if h := read.Header; !strings.HasPrefix(h.Get("List-Unsubscribe"), "<"+publicAddress+"/stop/") || h.Get("List-Unsubscribe-Post") != "List-Unsubscribe=One-Click" {
		t.Errorf("no click ends it: %v", h)
	}
}

// killWhileDue writes orders, kills the server while it makes what they bring, and wants one mail and one event of each
// kind for an order. The first kind says how far the server is.
func killWhileDue(t *testing.T, prepare func(testing.TB, *client.Client), order func(name string) *wire.OrderPut, kinds ...string) *mailtest.Server {
	const orders = 120
	chance := rand.New(rand.NewPCG(suite.Seed(t), 1))
	post := mailtest.Start(t, nil)
	s := start(t, t.TempDir(), "--mail-server", post.Addr, "--mail-from", "shop@shop.example", "--mail-tls", "none", "--public-url", publicAddress)
	prepare(t, s.client())
	c := s.once()
	var buyers sync.WaitGroup
	for who := range 4 {
		buyers.Go(func() {
			for i := who; i < orders; i += 4 {
				settled(t, func(ctx context.Context) error {
					_, err := c.PutOrder(ctx, order(fmt.Sprint("buyer-", i)))
					return err
				})
			}
		})
	}
	count := func(kind string) int { return len(eventsOf(t, s.client(), kind)) }
	for range 5 {
		goal := min(count(kinds[0])+1+chance.IntN(15), orders)
		eventually(t, "the server to get on", func() bool { s.running(); return count(kinds[0]) >= goal || t.Failed() })
		s.kill()
		s.begin()
	}
	buyers.Wait()
	eventually(t, "a mail for each order", func() bool { return len(mailsByAddress(t, s, post)) == orders })
	for _, kind := range kinds {
		if n := count(kind); n != orders {
			t.Errorf("%d orders, and %d times %s", orders, n, kind)
		}
	}
	for to, ids := range mailsByAddress(t, s, post) {
		if len(ids) != 1 {
			t.Errorf("%s gets the mails %v", to, ids)
		}
	}
	return post
}

func eventsOf(t testing.TB, c *client.Client, kind string) (all []wire.EventData) {
	t.Helper()
	for cursor, more := "", true; more; {
		page, err := c.Events(t.Context(), client.EventQuery{Cursor: cursor, Limit: 100})
		if err != nil {
			t.Fatal(err)
		}
		for _, ev := range page.Data {
			if ev.Type == kind {
				all = append(all, ev.Data)
			}
		}
		cursor, more = page.NextCursor, page.HasMore
	}
	return all
}

// mailsByAddress are the ids of the mails that have arrived, and of those in the queue: one that a killed process was about
// to send stays its own for some minutes.
func mailsByAddress(t *testing.T, s *server, post *mailtest.Server) map[string]map[string]bool {
	t.Helper()
	all := map[string]map[string]bool{}
	add := func(to, id string) {
		if all[to] == nil {
			all[to] = map[string]bool{}
		}
		all[to][id] = true
	}
	var waiting struct{ Data []wire.Mail }
	asks := &surface{T: t, ctx: t.Context(), url: s.url, raw: &http.Client{Transport: s.transport(), Timeout: waitMax}}
	if status, body := asks.send(http.MethodGet, "/staff/v1/mails", "", ""); status != http.StatusOK || json.Unmarshal([]byte(body), &waiting) != nil {
		t.Fatalf("%d %s", status, body)
	}
	for _, m := range waiting.Data {
		add(m.To, m.ID)
	}
	for _, m := range post.Mails() {
		read, err := mail.ReadMessage(strings.NewReader(m.Data))
		if err != nil {
			t.Fatal(err)
		}
		id, _, _ := strings.Cut(strings.TrimPrefix(read.Header.Get("Message-ID"), "<"), "@")
		add(m.To, id)
	}
	return all
}
