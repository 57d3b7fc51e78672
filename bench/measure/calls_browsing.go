package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

const (
	buyerConnections = 8

	// The series of the browsing workload. All but the first are followed by the browsing call.
	buyersAlone    = "redemptions alone"
	buyersBeside   = "redemptions beside "
	browsersAlone  = "alone: "
	browsersBeside = "beside redemptions: "
)

var browsingCalls = []shopload.Call{shopload.Price, shopload.Qualify}

// startBrowsing adds a turn that measures redemptions and browsing, alone and together.
func (c *callCosts) startBrowsing(ctx context.Context, promotions int) error {
	shop := newShop(c.carts, promotions)
	t, err := c.startWithPromotions(ctx, serverBrowsed, shop)
	if err != nil {
		return err
	}

	c.turns = append(c.turns, func(ctx context.Context, load visitLoad) error {
		load.shop = shop
		load.visits = (load.visits + 1) / 2

		return c.measureBrowsing(ctx, t, load)
	})

	return nil
}

func (c *callCosts) measureBrowsing(ctx context.Context, t *target, browsing visitLoad) error {
	buying := visitLoad{
		shop: threeLineShop(), calls: []shopload.Call{shopload.RedeemCart}, prefix: browsing.prefix + "alone-",
		connections: buyerConnections, visits: browsing.visits, duration: c.duration,
	}
	alone, err := t.measureVisits(ctx, buying)
	if err != nil {
		return err
	}
	c.record(serverBrowsed, buyersAlone, alone)

	for _, call := range browsingCalls {
		browsing.calls = []shopload.Call{call}
		alone, err := t.measureVisits(ctx, browsing)
		if err != nil {
			return err
		}
		c.record(serverBrowsed, browsersAlone+call.String(), alone)

		buying.prefix = browsing.prefix + call.String() + "-"
		bought, browsed, err := t.buyWhileBrowsing(ctx, buying, browsing)
		if err != nil {
			return err
		}
		c.record(serverBrowsed, buyersBeside+call.String(), bought)
		c.record(serverBrowsed, browsersBeside+call.String(), browsed)

		if _, err := t.usageWhenIdle(ctx); err != nil {
			return err
		}
	}

	return nil
}

// buyWhileBrowsing starts the buyers once browsing is under way, and browses until they finish.
func (t *target) buyWhileBrowsing(ctx context.Context, buying, browsing visitLoad) (bought, browsed round, err error) {
	buyers, err := t.connect(ctx, buying)
	if err != nil {
		return bought, browsed, err
	}
	defer func() { err = errors.Join(err, buyers.close()) }()

	browsing.visits = 0
	browsers, err := t.connect(ctx, browsing)
	if err != nil {
		return bought, browsed, err
	}

	ctx, stop := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() {
		_, err := browsers.run(ctx)
		stop()
		ended <- err
	}()
	defer func() {
		stop()
		err = errors.Join(err, <-ended, browsers.close())
	}()

	err = t.nodes[0].await(ctx, responseTimeout, func(context.Context) error {
		if browsers.finished.Load() < 2*callConnections {
			return errors.New("browsing has not started")
		}
		return nil
	})
	if err != nil {
		return bought, browsed, err
	}

	before, start := browsers.finished.Load(), time.Now()
	bought, err = t.drive(ctx, buyers)
	after := browsers.finished.Load()
	browsed.Rate = float64(after-before) / time.Since(start).Seconds()
	browsed.Shed = float64(browsers.shed.Load()) / float64(after)

	return bought, browsed, err
}

func (c *callCosts) browsingTable() string {
	if !strings.Contains(serverBrowsed, c.only) {
		return ""
	}

	rounds := func(name string) []round { return c.series(serverBrowsed, name).Rounds }
	alone := rounds(buyersAlone)

	text := "\n| browsing | redemption p99 ms | ÷ without browsing | browsing requests/s | the same without redemptions |\n" +
		"| --- | ---: | ---: | ---: | ---: |\n| none | " + figureText(alone, roundP99) + " | | | |\n"
	for _, call := range browsingCalls {
		name := call.String()
		beside := rounds(buyersBeside + name)
		text += fmt.Sprintf("| %s | %s | %s | %s | %s |\n", name, figureText(beside, roundP99), ratioText(beside, alone, roundP99),
			figureText(rounds(browsersBeside+name), roundRate), figureText(rounds(browsersAlone+name), roundRate))
	}

	return text
}
