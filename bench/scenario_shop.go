package bench

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

const (
	scenarioShop   = "shop"
	generatedCarts = 1000
)

var errForeignPromotion = errors.New("one of the project's own automatic promotions applies to the benchmark's carts, " +
	"which would spend its budget; use another project, or set promotions to 0")

// shopScenario drives whole visits, from the first cart page to the paid order.
type shopScenario struct {
	shop    *shopload.Shop
	sets    []*Set // one per run
	audited int64  // paid orders that match their quote

	production *production // nil for other shops
}

func (s *shopScenario) prepare(ctx context.Context, b *bench) error {
	b.report.Settings.Answers = "full"
	if b.usesRetailer() {
		return s.prepareRetailer(ctx, b)
	}

	carts, err := b.shopCarts()
	if err != nil {
		return err
	}

	s.shop = shopload.New(b.prefix, carts, b.Promotions, b.Seed)
	b.note("%s", s.shop)
	if b.Promotions > 0 && b.OrdersFile != "" && s.shop.MatchesPerCart() < 1 {
		b.note("the average cart matches less than one promotion; use a file with more products, or map its product column to items.source_id")
	}

	s.reserveCodes(b)
	for _, p := range s.shop.Promotions {
		b.sets = append(b.sets, &Set{Campaign: p.Name}) // counted by Planned
	}

	if b.Target.Admin == nil || b.Target.Address == "" {
		return errNeedsAdmin
	}
	if err := b.fill(ctx, s.sets...); err != nil {
		return err
	}

	b.Say("creating %d automatic promotions", b.Promotions)
	return s.shop.CreatePromotions(ctx, b.Target.Admin.CreateCampaign)
}

func (s *shopScenario) reserveCodes(b *bench) {
	// The codes can be valid for any cart, so they must not follow from a seed such as 1.
	b.codes = NewCodes(rand.Uint64())

	for run := range b.Runs {
		set := b.newSet(fmt.Sprintf("shop-%d", run+1), max(1, b.Codes/uint64(b.Runs)))
		set.oncePerCustomer = b.Customers == 0 && !b.usesRetailer()
		s.sets = append(s.sets, set)
	}
}

func (b *bench) shopCarts() ([]shopload.Cart, error) {
	if b.OrdersFile == "" {
		return shopload.GenerateCarts(generatedCarts, b.Seed), nil
	}

	file, err := shopload.ReadCarts(b.OrdersFile, b.OrdersMap)
	if err != nil {
		return nil, fmt.Errorf("orders file %s: %w", b.OrdersFile, err)
	}
	if file.Skipped > 0 {
		b.note("orders skipped: %d; the first at %s", file.Skipped, file.FirstProblem)
	}

	return file.Carts, nil
}

func (s *shopScenario) run(ctx context.Context, b *bench, run int) error {
	set := s.sets[run]
	p := &phase{label: scenarioShop, load: b.Load, shape: b.shape(), sets: []*Set{set}}
	p.load.RetryAfter = retryAfter
	p.shape.shop, p.shape.paysInRedemption = s.shop, b.Production

	var scripts []*visitScript
	var foreign atomic.Bool
	p.script = func(lane int, l *Ledger) Script {
		script := &visitScript{foreign: &foreign}
		script.redeemScript = redeemScript{ledger: l, codes: b.picker(set, false, nil, lane), keys: &b.keys, customers: b.Customers}
		scripts = append(scripts, script)

		if b.Production {
			return &checkoutScript{visitScript: script, pages: firstCheckoutStep, endingOf: productionEnding}
		}

		return script
	}

	done, err := b.drivePhase(ctx, p, run)
	if err == nil {
		err = s.audit(ctx, b, done, scripts)
	}

	switch {
	case !foreign.Load():
		return err
	case b.usesRetailer():
		return errors.Join(retailer.ErrForeignPromotion, err)
	}

	return errors.Join(errForeignPromotion, err)
}

// audit verifies a run whose load has just ended.
func (s *shopScenario) audit(ctx context.Context, b *bench, done *phaseRun, scripts []*visitScript) error {
	var sales []sale
	for _, script := range scripts {
		script.sales.each(func(one sale) { sales = append(sales, one) })
	}

	if s.production != nil {
		if err := s.production.measureBacklogs(ctx, sales); err != nil {
			return err
		}
	}

	done.audit = func(ctx context.Context, a *Audit) error {
		paid, err := auditSales(ctx, &b.Target, &done.shape, sales, a)
		s.audited += int64(len(paid))

		if err != nil || s.production == nil {
			return err
		}

		return s.production.audit(ctx, paid, a)
	}

	return b.auditPhase(ctx, done)
}

func (s *shopScenario) conclude(b *bench) {
	b.report.Figures = append(b.report.Figures, Figure{Name: "orders paid as quoted", Value: float64(s.audited)})

	if s.production != nil {
		s.production.conclude(b)
	}
}

func (s *shopScenario) close(ctx context.Context) error {
	if s.production == nil {
		return nil
	}

	return s.production.close(ctx)
}
