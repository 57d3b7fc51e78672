//go:build system

package test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

const (
	upgradeCardAmount  = 100_000_000
	upgradeCardPayment = 100
	upgradeJobProducts = 200

	// upgradeBrand puts a product in brandCollection.
	upgradeBrand = `{"Vendor":"Northpeak"}`

	upgradePromotion = `{"name":"Half price","campaign_type":"PROMOTION","automatic":true,
		"promotion":{"tiers":[{"name":"Half price","action":{"discount":{
			"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_ITEMS",
			"applicable_to":[{"object":"products_collection","id":"Northpeak"}]}}}]}}`
	upgradeCode = `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`
	upgradeCard = `{"type":"GIFT_VOUCHER","gift":{"amount":%d}}`

	// The line's price comes from the catalog.
	upgradeCart = `{"options":{"automatic_promotions":true},
		"customer":{"source_id":%[1]q},"session":{"type":"LOCK","key":%[1]q},
		"order":{"source_id":%[1]q,"items":[{"source_id":%[2]q,"related_object":"product","quantity":1}]},
		"redeemables":[{"object":"voucher","id":"UPGRADE"},{"object":"voucher","id":"CARD","gift":{"credits":%[3]d}}]}`
)

// upgradeShop is the load of the upgrade test, with one worker for each node. No call may fail.
type upgradeShop struct {
	t         *testing.T
	cluster   *shift
	urls      []string
	transport *http.Transport

	workers  sync.WaitGroup
	stopping atomic.Bool

	visits []atomic.Int64 // completed, by worker
	tokens atomic.Int64   // visits that paid with a quote token
	jobs   int

	createdPaid int64 // orders outside the visits
}

func startUpgradeShop(cluster *shift) *upgradeShop {
	s := &upgradeShop{t: cluster.t, cluster: cluster, transport: &http.Transport{}, visits: make([]atomic.Int64, len(upgradeNodes))}
	for _, node := range upgradeNodes {
		s.urls = append(s.urls, cluster.client(node).URL())
	}
	s.t.Cleanup(s.stop)

	s.createOffers()
	s.createProgram()
	s.createCards()
	s.start()

	return s
}

// start opens the shop, or reopens it after stop.
func (s *upgradeShop) start() {
	s.stopping.Store(false)

	for worker := range upgradeNodes {
		s.workers.Go(func() { s.work(worker) })
	}

	s.awaitCheckouts()
}

// stop lets the visits in progress finish, so that no outcome is unknown.
func (s *upgradeShop) stop() {
	s.stopping.Store(true)
	s.workers.Wait()
	s.transport.CloseIdleConnections()
}

func (s *upgradeShop) ok(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

// clientAt returns a client that starts at a node. A client stays where it has failed over to, so
// only a new one returns to a restarted node.
func (s *upgradeShop) clientAt(node int) *client.Client {
	node %= len(s.urls)
	urls := slices.Concat(s.urls[node:], s.urls[:node])

	return clientOf(s.t, strings.Join(urls, ","), s.transport, client.Retry{Total: waitMax})
}

func (s *upgradeShop) createOffers() {
	ctx, c := s.t.Context(), s.clientAt(0)

	var collection wire.ProductCollectionCreate
	s.ok(wire.Decode([]byte(brandCollection), &collection))
	_, err := c.CreateProductCollection(ctx, &collection)
	s.ok(err)

	var promotion wire.CampaignCreate
	s.ok(wire.Decode([]byte(upgradePromotion), &promotion))
	_, err = c.CreateCampaign(ctx, &promotion)
	s.ok(err)

	for code, body := range map[string]string{"PLAIN": upgradeCode, "UPGRADE": upgradeCode, "CARD": fmt.Sprintf(upgradeCard, upgradeCardAmount)} {
		var voucher wire.VoucherCreate
		s.ok(wire.Decode([]byte(body), &voucher))
		_, err = c.CreateVoucher(ctx, code, &voucher)
		s.ok(err)
	}
}

func (s *upgradeShop) work(worker int) {
	for n := s.visits[worker].Load(); !s.stopping.Load(); n++ {
		if err := s.visit(context.Background(), worker, n); err != nil {
			s.t.Errorf("visit %d on %s: %v", n, upgradeNodes[worker], err)
			return
		}
		s.visits[worker].Add(1)
	}
}

// visit changes a product's price and creates a code on the next node, and uses both on the
// worker's own. It redeems each of the shared codes once.
func (s *upgradeShop) visit(ctx context.Context, worker int, n int64) error {
	own, next := s.clientAt(worker), s.clientAt(worker+1)
	id := fmt.Sprintf("VISIT-%d-%d", worker, n)

	price := 2000 + 20*n
	product := upgradeProduct(fmt.Sprint("edited-", worker), price)
	if _, err := next.PutProduct(ctx, &product); err != nil {
		return fmt.Errorf("edit the product: %w", err)
	}

	// 20.00 is 10.00 after the promotion, 9.00 after the code, and 8.00 after the card.
	total := price/2*9/10 - upgradeCardPayment
	if err := s.checkOut(ctx, own, next, id, product.SourceID, total); err != nil {
		return err
	}

	if _, err := next.CreateVoucher(ctx, id, (&item{uses: 1}).create()); err != nil {
		return fmt.Errorf("create a code: %w", err)
	}
	for _, code := range []string{id, "PLAIN"} {
		if _, err := own.RedeemCode(ctx, code, "", &wire.Order{Amount: wire.Some[int64](1000)}); err != nil {
			return fmt.Errorf("redeem %s: %w", code, err)
		}
	}

	return nil
}

func upgradeProduct(id string, price int64) wire.ProductPut {
	return wire.ProductPut{SourceID: id, Price: wire.Some(price), Metadata: wire.Some(wire.Raw(upgradeBrand))}
}

// checkOut makes the calls of a checkout, which must cost total. It pays a quote that has a token on another node.
func (s *upgradeShop) checkOut(ctx context.Context, c, other *client.Client, order, product string, total int64) error {
	var cart wire.RedeemRequest
	if err := json.Unmarshal(fmt.Appendf(nil, upgradeCart, order, product, upgradeCardPayment), &cart); err != nil {
		return err
	}

	var token string

	for _, paying := range []bool{false, true} {
		cart.Session.Paying = paying
		quote, err := c.Validate(ctx, &cart)
		if err != nil {
			return fmt.Errorf("reserve: %w", err)
		}
		if !quote.Valid || quote.Order.TotalAmount != total {
			return fmt.Errorf("reserve: valid = %t with total %d, want true with %d", quote.Valid, quote.Order.TotalAmount, total)
		}

		token = quote.QuoteToken
	}

	if token != "" {
		return s.payToken(ctx, other, token, total)
	}

	cart.ExpectedTotal = wire.Some(total)
	if _, err := c.Redeem(ctx, &cart); err != nil {
		return fmt.Errorf("redeem: %w", err)
	}

	if _, err := c.UpdateOrder(ctx, order, &wire.OrderPut{Order: wire.Order{Status: wire.OrderPaid}}); err != nil {
		return fmt.Errorf("mark paid: %w", err)
	}

	return nil
}

func (s *upgradeShop) payToken(ctx context.Context, c *client.Client, token string, total int64) error {
	sale, err := c.Redeem(ctx, client.ForQuote(token, ""))
	if err != nil {
		return fmt.Errorf("pay the token: %w", err)
	}

	if !sale.Paid || sale.Order.TotalAmount != total {
		return fmt.Errorf("pay the token: paid = %t with total %d, want true with %d", sale.Paid, sale.Order.TotalAmount, total)
	}

	s.tokens.Add(1)

	return nil
}

// awaitCheckouts waits until every worker has started and completed further visits.
func (s *upgradeShop) awaitCheckouts() {
	s.t.Helper()

	want := make([]int64, len(s.visits))
	for worker := range want {
		want[worker] = s.visits[worker].Load() + 3
	}

	for worker, node := range upgradeNodes {
		eventually(s.t, "checkouts on "+node, func() bool { return s.visits[worker].Load() >= want[worker] || s.t.Failed() })
	}

	if s.t.Failed() {
		s.t.FailNow()
	}
}

// startProductJob adds products to the promotion's collection, and returns the job's ID.
func (s *upgradeShop) startProductJob() string {
	s.t.Helper()

	products := make([]wire.ProductPut, upgradeJobProducts)
	for i := range products {
		products[i] = upgradeProduct(fmt.Sprintf("job-%d-%d", s.jobs, i), 1000)
	}

	job, err := s.clientAt(s.jobs).UpdateProducts(s.t.Context(), products)
	s.ok(err)
	s.jobs++

	return job.AsyncActionID
}

func (s *upgradeShop) awaitProductJob(id string) {
	s.t.Helper()

	ctx, cancel := context.WithTimeout(s.t.Context(), waitMax)
	defer cancel()

	job, err := s.clientAt(0).Wait(ctx, id, nil)
	s.ok(err)
	if r := job.Result; r.DoneCount != upgradeJobProducts || r.FailedCount != 0 {
		s.t.Fatalf("product job: %d done and %d failed, want %d and 0: %v", r.DoneCount, r.FailedCount, upgradeJobProducts, r.Failed)
	}
}

// audit checks that a node stores exactly what was acknowledged. The shop must have stopped.
func (s *upgradeShop) audit(node string) {
	ctx, c := s.t.Context(), s.cluster.client(node)
	check := func(what string, got, want int64) {
		if got != want {
			s.t.Errorf("%s: %s = %d, want %d", node, what, got, want)
		}
	}

	var visits int64
	for worker := range s.visits {
		visits += s.visits[worker].Load()
	}
	s.t.Logf("%s: auditing %d checkouts and %d product jobs", node, visits, s.jobs)

	shared := []string{"PLAIN", "UPGRADE", "CARD"}
	for _, code := range shared {
		voucher, err := c.Voucher(ctx, code)
		s.ok(err)
		check("redemptions of "+code, voucher.Redemption.RedeemedQuantity, visits)
	}

	card, err := c.Voucher(ctx, "CARD")
	s.ok(err)
	check("card balance", card.Gift.Balance.Or(0), upgradeCardAmount-visits*upgradeCardPayment)
	check("reserved balance", card.Gift.LockedBalance.Or(0), 0)

	check("codes", countListed(s.t, func(p client.Page) (*wire.List[wire.Voucher], error) {
		return c.Vouchers(ctx, client.VoucherQuery{Page: p})
	}), visits+int64(len(shared)+len(upgradeCards)))

	check("paid orders", countListed(s.t, func(p client.Page) (*wire.List[wire.OrderCalculated], error) {
		return c.Orders(ctx, client.OrderQuery{Page: p, Status: wire.OrderPaid})
	}), visits+s.createdPaid)

	check("products", countListed(s.t, func(p client.Page) (*wire.List[wire.Product], error) {
		return c.Products(ctx, p)
	}), int64(s.jobs*upgradeJobProducts+len(s.visits)))
}

// countListed counts the elements on all pages of a list.
func countListed[T any](t *testing.T, read func(client.Page) (*wire.List[T], error)) (n int64) {
	t.Helper()

	for _, err := range client.Each(client.Page{Limit: 100}, read) {
		if err != nil {
			t.Fatal(err)
		}
		n++
	}

	return n
}
