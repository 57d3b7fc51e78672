package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// Every order has one, two and three units at 25.00 each, and a code for 10% off.
const (
	saleJSON = `"redeemables":[{"object":"voucher","id":"` + hotCode + `"}],"customer":{"source_id":"c%d"},` +
		`"order":{"source_id":%q,"items":[` +
		`{"source_id":"p1","related_object":"product","quantity":1,"price":2500},` +
		`{"source_id":"p2","related_object":"product","quantity":2,"price":2500},` +
		`{"source_id":"p3","related_object":"product","quantity":3,"price":2500}]}`

	saleUnitPaid = 2250
	salePaid     = 6 * saleUnitPaid
	saleDiscount = 6*2500 - salePaid

	// A small shop has fewer than returningCustomers, so that they still return.
	ordersPerCustomer = 5
)

// soldShop is a stopped server with a history, and its results.
type soldShop struct {
	Build  string `json:"build"`
	Orders int64  `json:"orders"`
	// SoldBy differs from Version if the data was kept from an earlier run.
	Version string                    `json:"version"`
	SoldBy  string                    `json:"sold_by"`
	Size    storedBytes               `json:"size"`
	Steps   map[string][]recoveryCost `json:"steps"` // one cost per round

	build  recoveryBuild
	budget string
	data   string // kept for later runs
	backup string // made anew in each run, so that it has the build's format
}

type storedBytes struct {
	Archive int64 `json:"archive_bytes"`
	Views   int64 `json:"views_bytes"`
}

func storedBytesOf(data string) (storedBytes, error) {
	archive, archiveErr := treeBytes(filepath.Join(data, "history"))
	views, viewsErr := treeBytes(filepath.Join(data, "views"))

	return storedBytes{Archive: archive, Views: views}, errors.Join(archiveErr, viewsErr)
}

func newSoldShop(build recoveryBuild, orders int64, budget, keptDir, scratchDir string) *soldShop {
	name := fmt.Sprintf("%s-%s-%d-%s", partRecovery, build.name, orders, budget)

	return &soldShop{
		Build:   build.name,
		Orders:  orders,
		Version: build.version,
		Steps:   map[string][]recoveryCost{},
		build:   build,
		budget:  budget,
		data:    filepath.Join(keptDir, name),
		backup:  filepath.Join(scratchDir, name+".backup"),
	}
}

func (s *soldShop) String() string {
	return fmt.Sprintf("%s with %s orders", s.Build, thousands(float64(s.Orders)))
}

func soldOrderID(number int64) string { return fmt.Sprint("order-", number) }

// launch starts the shop's build on any directory.
func (s *soldShop) launch(data string, at nodeAddresses, flags ...string) (*scrip, error) {
	flags = append([]string{"--memory-budget", s.budget, "--http-addr", at.http, "--ops-addr", at.ops}, flags...)

	return launchScrip(s.build.binary, data, flags...)
}

// prepare sells the orders unless an earlier run has, and backs them up.
func (s *soldShop) prepare(ctx context.Context, at nodeAddresses) error {
	// The file names the selling build. Without it, the sale was interrupted.
	marker := s.data + ".sold"

	soldBy, err := os.ReadFile(marker)
	if _, dataErr := os.Stat(s.data); errors.Is(err, fs.ErrNotExist) || errors.Is(dataErr, fs.ErrNotExist) {
		soldBy = []byte(s.Version)
		err = s.sellAnew(ctx, at, marker)
	}
	if err != nil {
		return err
	}

	s.SoldBy = string(soldBy)
	if s.Build == buildBaseline && s.SoldBy != s.Version {
		return fmt.Errorf("its orders were sold by %s; delete %s to sell them again", s.SoldBy, s.data)
	}

	if err := s.whileServing(ctx, at, s.backUp); err != nil {
		return err
	}

	s.Size, err = storedBytesOf(s.data)

	return err
}

func (s *soldShop) sellAnew(ctx context.Context, at nodeAddresses, marker string) error {
	if err := errors.Join(os.RemoveAll(marker), os.RemoveAll(s.data)); err != nil {
		return err
	}
	if err := s.whileServing(ctx, at, s.sell); err != nil {
		return err
	}

	return os.WriteFile(marker, []byte(s.Version), 0o644)
}

func (s *soldShop) whileServing(ctx context.Context, at nodeAddresses, work func(context.Context, *scrip) error) (err error) {
	node, err := s.launch(s.data, at)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, node.stop()) }()

	if err := node.awaitRecovery(ctx, node.ready); err != nil {
		return err
	}

	return work(ctx, node)
}

func (s *soldShop) sell(ctx context.Context, node *scrip) error {
	const logEvery = 250_000

	logf("selling: %s", s)
	began := time.Now()

	if _, err := node.post(ctx, "/v1/vouchers/"+hotCode, `{`+discountJSON+`,"redemption":{"quantity":null}}`); err != nil {
		return err
	}

	for sold := int64(0); sold < s.Orders; {
		// A batch is repeated if archiving has fallen behind.
		batch := s.batch(sold)
		if err := node.await(ctx, startWait, func(ctx context.Context) error { return node.redeemBatch(ctx, batch) }); err != nil {
			return err
		}

		sold += fillBatch
		if sold%logEvery == 0 || sold == s.Orders {
			logf("%s orders in %.0f s", thousands(float64(sold)), time.Since(began).Seconds())
		}
	}

	return s.settle(ctx, node)
}

// batch returns the same redemptions for every build.
func (s *soldShop) batch(first int64) []string {
	customers := min(returningCustomers, s.Orders/ordersPerCustomer)
	random := rand.New(rand.NewPCG(cartSeed, uint64(first)))

	items := make([]string, fillBatch)
	for i := range items {
		id := soldOrderID(first + int64(i))
		items[i] = fmt.Sprintf(`{"idempotency_key":%q,`+saleJSON+`}`, id, random.Int64N(customers), id)
	}

	return items
}

// settle waits for the views and for background work, and audits the sale.
func (s *soldShop) settle(ctx context.Context, node *scrip) error {
	if err := node.awaitReports(ctx, s.Orders); err != nil {
		return err
	}
	if err := node.awaitIdle(ctx); err != nil {
		return err
	}

	redeemed, err := node.redeemed(ctx, hotCode)
	if err != nil {
		return err
	}
	if redeemed != s.Orders {
		return fmt.Errorf("stored redemptions = %d, want %d", redeemed, s.Orders)
	}

	archived, err := node.metric(ctx, "scrip_shard_sealed_seq")
	if err != nil {
		return err
	}
	if archived < fillBatch {
		return errors.New("the oldest orders are not archived: raise -orders, or lower -budget")
	}

	return nil
}

func (s *soldShop) backUp(ctx context.Context, node *scrip) error {
	if err := s.settle(ctx, node); err != nil {
		return err
	}

	_, err := s.command(ctx, "backup", "--ops", node.opsURL, "--data", s.data, "--to", s.backup)

	return err
}

// command runs the shop's build until it exits.
func (s *soldShop) command(ctx context.Context, args ...string) (*os.ProcessState, error) {
	cmd := exec.CommandContext(ctx, s.build.binary, args...)

	if out, err := cmd.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("scrip %s: %w: %s", args[0], err, strings.TrimSpace(string(out)))
	}

	return cmd.ProcessState, nil
}
