package publications

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// world is a base with codes to give, and nothing else.
type world struct {
	*bootstraptest.World
	publications *Service
}

func newWorld(t *testing.T, shards int) *world {
	t.Helper()
	w := &world{World: bootstraptest.New(t, shards)}
	w.publications = New(w.Base)
	return w
}

// reopen closes the directory and opens it again.
func (w *world) reopen() {
	w.Helper()
	w.Close()
	w.Open()
	w.publications = New(w.Base)
}

func (w *world) publishAs(c core.Call, body string) (*wire.Publication, error) {
	w.Helper()
	return w.publications.Publish(context.Background(), c, bootstraptest.Decode[wire.PublicationCreate](w, body))
}

func (w *world) publish(body string) *wire.Publication {
	w.Helper()
	out, err := w.publishAs(w.Call, body)
	w.OK(err)
	return out
}

// Of a crowd that asks for codes of a campaign each gets one of his own, nobody two under one
// name, and who comes too late is told so: the pool is neither over-spent nor left half empty.
func TestConcurrentCustomersGetDistinctCodes(t *testing.T) {
	w := newWorld(t, 1)
	camp := w.TenPercent("Crowd", "", "").ID
	const codes, customers = 60, 90
	for i := range codes {
		w.Add(camp, fmt.Sprint("CROWD-", i), `{}`)
	}
	var mu sync.Mutex
	got, late := map[string]map[string]bool{}, map[string]bool{} // code → customers
	var all sync.WaitGroup
	for i := range customers * 3 { // each asks three times at once
		all.Go(func() {
			customer := fmt.Sprint("c-", i%customers)
			out, err := w.publishAs(w.Call, fmt.Sprintf(`{"customer":{"source_id":%q},"campaign":{"name":"Crowd"},"source_id":"welcome-%s"}`, customer, customer))
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				w.Wants(err, wire.KeyNoVoucherSuitableForPublishing)
				late[customer] = true
				return
			}
			if got[out.Voucher.Code] == nil {
				got[out.Voucher.Code] = map[string]bool{}
			}
			got[out.Voucher.Code][customer] = true
		})
	}
	all.Wait()
	served := map[string]bool{}
	for code, whose := range got {
		if len(whose) != 1 {
			t.Fatalf("code %s belongs to %v", code, whose)
		}
		for customer := range whose {
			if served[customer] || late[customer] {
				t.Fatalf("customer %s has two codes, or one and a refusal", customer)
			}
			served[customer] = true
		}
	}
	if len(got) != codes || len(served) != codes || len(late) != customers-codes {
		t.Fatalf("%d codes went to %d customers, %d came too late; want %d, %d, %d", len(got), len(served), len(late), codes, codes, customers-codes)
	}
}

// Whoever asks again, by a name, a key or because one is all that there is, gets what he has:
// also when the pool is empty, after a restart, and a month later.
func TestRetryGetsSameCode(t *testing.T) {
	w := newWorld(t, 1)
	camp := w.TenPercent("Again", `,"join_once":true`, "").ID
	for i := range 64 { // each shard has some
		w.Add(camp, fmt.Sprint("AGAIN-", i), `{}`)
	}
	once := `{"customer":{"source_id":"ann"},"campaign":"Again"}`
	first := w.publish(once)
	if again := w.publish(once); again.ID != first.ID || again.Voucher.Code != first.Voucher.Code || !again.Replayed {
		t.Fatalf("a second request got %+v, the first %+v", again, first)
	}
	other := w.TenPercent("Other", "", "").ID
	for i := range 64 { // each shard has some
		w.Add(other, fmt.Sprint("OTHER-", i), `{}`)
	}
	named := `{"customer":{"source_id":"ann"},"campaign":"Other","source_id":"mail-1"}`
	byName := w.publish(named)
	byKey, err := w.publishAs(w.Keyed("k"), `{"customer":{"source_id":"ann"},"campaign":"Other"}`)
	w.OK(err)
	if byName.Voucher.Code == byKey.Voucher.Code {
		t.Fatal("two publications gave one code")
	}
	for range 2 {
		w.Clock.Advance(40 * 24 * time.Hour)
		w.reopen()
		if again := w.publish(once); again.ID != first.ID {
			t.Fatalf("join_once: %s, at first %s", again.ID, first.ID)
		}
		if again := w.publish(named); again.ID != byName.ID || again.Voucher.ID != byName.Voucher.ID {
			t.Fatalf("source_id: %s, at first %s", again.ID, byName.ID)
		}
	}
	_, err = w.publishAs(w.Call, `{"customer":{"source_id":"bob"},"campaign":"Other","source_id":"mail-1"}`)
	w.Wants(err, wire.KeyDuplicateFound)
}

// A key is answered with its first outcome, and refused for another request (P3).
func TestPublicationIdempotencyKey(t *testing.T) {
	w := newWorld(t, 1)
	camp := w.TenPercent("Keyed", "", "").ID
	w.Add(camp, "KEYED-1", `{}`)
	body := `{"customer":{"source_id":"ann"},"campaign":"Keyed"}`
	first, err := w.publishAs(w.Keyed("k"), body)
	w.OK(err)
	again, err := w.publishAs(w.Keyed("k"), body) // the pool is empty by now
	w.OK(err)
	if again.ID != first.ID || !again.Replayed {
		t.Fatalf("the retry got %+v", again)
	}
	_, err = w.publishAs(w.Keyed("k"), `{"customer":{"source_id":"ann"},"campaign":"Keyed","source_id":"x"}`)
	w.Wants(err, wire.KeyIdempotencyKeyConflict)
}

// An empty pool is refused with its key until there is a code again: a new one, or one that
// was switched on. A campaign that updates itself makes one.
func TestAnEmptyPool(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	camp := w.TenPercent("Pool", "", "").ID
	w.Add(camp, "POOL-1", `{}`)
	w.Add(camp, "POOL-OFF", `{"active":false}`)
	w.publish(`{"customer":{"source_id":"a"},"campaign":"Pool"}`)
	_, err := w.publishAs(w.Call, `{"customer":{"source_id":"b"},"campaign":"Pool"}`)
	w.Wants(err, wire.KeyNoVoucherSuitableForPublishing)
	if _, err := w.Customers.Customer(ctx, w.Call, "b"); err == nil {
		t.Fatal("a refused publication left a customer behind")
	}
	_, err = w.Vouchers.SetVoucherEnabled(ctx, w.Call, "POOL-OFF", true)
	w.OK(err)
	if out := w.publish(`{"customer":{"source_id":"b"},"campaign":"Pool"}`); out.Voucher.Code != "POOL-OFF" {
		t.Fatalf("got %s", out.Voucher.Code)
	}
	_, err = w.Campaigns.UpdateCampaign(ctx, w.Call, camp, bootstraptest.Decode[wire.CampaignUpdate](w, `{"type":"AUTO_UPDATE"}`))
	w.OK(err)
	out := w.publish(`{"customer":{"source_id":"c"},"campaign":{"name":"Pool","count":3}}`)
	if len(out.Vouchers) != 3 || len(out.VouchersID) != 3 {
		t.Fatalf("three new codes: %+v", out)
	}
}

// A code that was published is its holder's, for as long as the campaign says.
func TestPublishedCodeLifetime(t *testing.T) {
	w := newWorld(t, 1)
	camp := w.TenPercent("Week", `,"activity_duration_after_publishing":"P7D"`, "").ID
	for i := range 3 {
		w.Add(camp, fmt.Sprint("WEEK-", i), `{}`)
	}
	a := w.publish(`{"customer":{"source_id":"a"},"campaign":"Week"}`)
	b := w.publish(`{"customer":{"source_id":"b"},"campaign":"Week"}`)
	if want := wire.Time(bootstraptest.Epoch + 7*24*3600_000); a.Voucher.ExpirationDate != want {
		t.Fatalf("it ends at %v, not %v", a.Voucher.ExpirationDate, want)
	}
	_, err := w.Try("1", a.Voucher.Code, `,"customer":{"source_id":"b"}`)
	w.Wants(err, wire.KeyCustomerRulesViolated)
	_, err = w.Try("2", a.Voucher.Code, `,"customer":{"source_id":"a"}`)
	w.OK(err)
	w.Clock.Advance(7 * 24 * time.Hour)
	_, err = w.Try("3", b.Voucher.Code, `,"customer":{"source_id":"b"}`)
	w.Wants(err, wire.KeyVoucherExpired)
}

// A code for everybody stays everybody's when it is published; any other goes to one customer.
func TestPublishingACodeByItsText(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("WELCOME10", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	for _, customer := range []string{"a", "b"} {
		out := w.publish(fmt.Sprintf(`{"customer":{"source_id":%q},"voucher":"WELCOME10"}`, customer))
		if again := w.publish(fmt.Sprintf(`{"customer":{"source_id":%q},"voucher":{"code":"WELCOME10"}}`, customer)); again.ID != out.ID || out.Voucher.HolderID != "" {
			t.Fatalf("%s got %+v, then %+v", customer, out, again)
		}
	}
	if out := w.publish(`{"customer":{"source_id":"a"},"voucher":"CARD"}`); out.Voucher.HolderID != out.CustomerID {
		t.Fatalf("the card belongs to %q", out.Voucher.HolderID)
	}
	_, err := w.publishAs(w.Call, `{"customer":{"source_id":"b"},"voucher":"CARD"}`)
	w.Wants(err, wire.KeyNoVoucherSuitableForPublishing)
	_, err = w.publishAs(w.Call, `{"customer":{"source_id":"b"},"voucher":"NONE"}`)
	w.Wants(err, wire.KeyNotFound)
	for _, body := range []string{`{"voucher":"CARD"}`, `{"customer":{"source_id":"b"}}`, `{"customer":{"source_id":"b"},"campaign":{"name":"x"},"voucher":"CARD"}`} {
		_, err = w.publishAs(w.Call, body)
		w.Wants(err, wire.KeyInvalidPublishParams)
	}
}

// Lists find a publication by each of its names, and a wallet has what its customer can use.
func TestListsOfPublications(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	camp := w.TenPercent("Lists", "", "").ID
	for i := range 6 {
		w.Add(camp, fmt.Sprint("LISTS-", i), `{}`)
	}
	one := w.publish(`{"customer":{"source_id":"a"},"campaign":"Lists","source_id":"s","channel":"mail","metadata":{"n":1}}`)
	w.publish(`{"customer":{"source_id":"a"},"campaign":{"name":"Lists","count":2}}`)
	w.publish(`{"customer":{"source_id":"b"},"campaign":"Lists"}`)
	_, err := w.Try("1", one.Voucher.Code, `,"customer":{"source_id":"a"}`)
	w.OK(err)
	w.OK(w.Domain.Views.WaitFor(ctx, 0, w.Core.Shards[0].State.LastSeq()))
	f := func(q queries.PublicationQuery, want int) {
		t.Helper()
		out, err := w.publications.Publications(ctx, w.Call, q)
		w.OK(err)
		if len(out.Data) != want || out.Total != int64(want) {
			t.Fatalf("%+v: %d of %d, want %d", q, len(out.Data), out.Total, want)
		}
	}
	f(queries.PublicationQuery{}, 3)
	f(queries.PublicationQuery{Customer: "a"}, 2)
	f(queries.PublicationQuery{Customer: "b", Campaign: "Lists"}, 1)
	f(queries.PublicationQuery{SourceID: "s"}, 1)
	f(queries.PublicationQuery{SourceID: "s", Customer: "b"}, 0)
	f(queries.PublicationQuery{Voucher: one.Voucher.Code}, 1)
	f(queries.PublicationQuery{Voucher: one.Voucher.Code, Customer: "a"}, 1)
	f(queries.PublicationQuery{Result: wire.ResultFailure}, 0)
	for code, want := range map[string]int64{one.Voucher.Code: 1, w.Create("UNTOLD", `{"discount":{"type":"PERCENT","percent_off":10}}`).Code: 0} {
		shown, err := w.Vouchers.Voucher(ctx, w.Call, code)
		w.OK(err)
		if shown.Publish.Count != want {
			t.Errorf("%s has %d publications, want %d", code, shown.Publish.Count, want)
		}
	}

	wallet, err := w.publications.Redeemables(ctx, w.Call, "a", queries.WalletQuery{Page: queries.Page{Order: "created_at"}})
	w.OK(err)
	if len(wallet.Data) != 3 || wallet.Data[0].Redeemable.Status != wire.HeldUsed || wallet.Data[1].Redeemable.Status != wire.HeldActive {
		t.Fatalf("wallet: %+v", wallet.Data)
	}
	did, err := w.publications.Activities(ctx, w.Call, "a", queries.ActivityQuery{Page: queries.Page{Order: "created_at"}})
	w.OK(err)
	var types []string
	for _, ev := range did.Data {
		types = append(types, ev.Type)
	}
	if got, want := fmt.Sprint(types), "[customer.created voucher.published publication.succeeded redemption.succeeded]"; got != want {
		t.Fatalf("activities: %s, want %s", got, want)
	}
}

// Without it a code that was just given away says that it never was, and a client that reads its categories meets nothing.
func TestVoucherShowsPublication(t *testing.T) {
	w := newWorld(t, 1)
	w.Add(w.TenPercent("Spring", "", "").ID, "SPRING-1", `{}`)
	given := w.publish(`{"voucher":"SPRING-1","customer":{"source_id":"ann"}}`).Voucher
	w.OK(w.Customers.AwaitViews(t.Context()))
	switched, err := w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, "SPRING-1", false)
	w.OK(err)
	for _, v := range []*wire.Voucher{given, switched, w.Voucher("SPRING-1")} {
		if v.Publish.Count != 1 || v.Categories == nil {
			t.Errorf("%+v, categories %v", v.Publish, v.Categories)
		}
	}
}

// Without it nobody hears that a campaign is about to have no code left to give.
func TestCampaignLowOnCodesNeedsAttention(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("Club", `,"type":"STATIC"`, `,"redemption":{"quantity":1}`)
	for i := range 20 {
		w.Add("Club", fmt.Sprint("CLUB-", i), `{}`)
	}
	w.Advance(8 * 24 * time.Hour)
	given := 0
	f := func(left int64, want string) {
		t.Helper()
		for ; given < 20-int(left); given++ {
			w.publish(fmt.Sprintf(`{"customer":{"source_id":"c%d"},"campaign":{"name":"Club"}}`, given))
		}
		w.OK(w.Customers.AwaitViews(t.Context()))
		all, err := w.Reports.CampaignOverview(t.Context(), w.Call, queries.OverviewQuery{})
		w.OK(err)
		if got := all.Data[0]; got.Attention != want || got.CodesLeft.Value != left {
			t.Errorf("%q with %d codes left, want %q with %d", got.Attention, got.CodesLeft.Value, want, left)
		}
	}
	f(2, "")
	f(1, wire.AttentionFewCodes)
	w.Advance(8 * 24 * time.Hour) // nobody asks for one any more
	f(1, "")
}
