package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

const (
	callConnections = 64
	allFourCalls    = "all four calls"
)

// callsRun measures single calls on several servers, which take turns in each round.
type callsRun struct {
	comparison
	carts   []shopload.Cart
	targets []*target
	turns   []turn
}

// turn is one server's share of a round. It completes the load, whose prefix is unique to the turn.
type turn func(ctx context.Context, load visitLoad) error

func (c *callsRun) parse(f *flag.FlagSet, args []string, requests int64) (err error) {
	f.Int64Var(&c.requests, "requests", requests, "requests per call and round")
	orders := f.String("orders", "", "an order export to take the carts from; otherwise they are generated")
	if err := c.comparison.parse(f, args, 2*time.Second); err != nil {
		return err
	}
	if c.requests < 1 {
		return errors.New("-requests must be positive")
	}
	if c.quick {
		c.requests = min(c.requests, 300)
	}

	c.carts, err = loadCarts(*orders)
	return err
}

func (c *callsRun) newTarget() *target {
	t := new(target)
	c.targets = append(c.targets, t)

	return t
}

// start starts an empty server with the hot code.
func (c *callsRun) start(ctx context.Context, s system) (*target, error) {
	t := c.newTarget()

	return t, t.startIn(ctx, c.dir, s, new(workload))
}

func (c *callsRun) close() (err error) {
	for _, t := range c.targets {
		err = errors.Join(err, t.close())
	}

	return err
}

// takeTurns runs a warm-up and the rounds, in alternating order, and audits the servers.
func (c *callsRun) takeTurns(ctx context.Context) error {
	run := strconv.FormatInt(time.Now().UnixMilli(), 36) // a reused directory has the orders of earlier runs

	for n := range c.rounds + 1 {
		load := visitLoad{connections: callConnections, visits: c.requests}
		if n == 0 {
			load.visits = (load.visits + 1) / 2
		}

		logf("round %d of %d", n, c.rounds)
		for i, take := range c.turns {
			load.prefix = fmt.Sprintf("%s-%d-%d-", run, n, i)
			if err := take(ctx, load); err != nil {
				return err
			}
		}
		slices.Reverse(c.turns)
	}

	for i := range c.results {
		c.results[i].Rounds = c.results[i].Rounds[1:] // without the warm-up
	}
	for _, t := range c.targets {
		if err := t.audit(ctx, new(workload)); err != nil {
			return fmt.Errorf("audit: %w", err)
		}
	}

	return nil
}

// series returns the results of a call on a server, adding them if necessary.
func (c *callsRun) series(server, call string) *series {
	at := slices.IndexFunc(c.results, func(s series) bool { return s.System == server && s.Workload == call })
	if at < 0 {
		at = len(c.results)
		c.results = append(c.results, series{System: server, Workload: call})
	}

	return &c.results[at]
}

func (c *callsRun) record(server, call string, r round) {
	s := c.series(server, call)
	s.Rounds = append(s.Rounds, r)
	logf("%s, %s: CPU %.0f µs, %.0f/s, p99 %.1f ms, %.2f shed per request", server, call, r.CPU, r.Rate, r.P99, r.Shed)
}

// measureEach measures one call after the other for the same visits, and returns their sum.
func (c *callsRun) measureEach(ctx context.Context, server string, t *target, load visitLoad, calls ...shopload.Call) (sum round, err error) {
	for _, call := range calls {
		load.calls = []shopload.Call{call}
		r, err := t.measureVisits(ctx, load)
		if err != nil {
			return sum, fmt.Errorf("%s: %w", server, err)
		}

		c.record(server, call.String(), r)
		sum.CPU += r.CPU
		sum.Response += r.Response
	}

	return sum, nil
}

// addCheckout adds a turn with the four calls of a checkout with one code.
func (c *callsRun) addCheckout(server string, t *target) {
	shop := newShop(c.carts, 0)

	c.turns = append(c.turns, func(ctx context.Context, load visitLoad) error {
		load.shop = shop
		sum, err := c.measureEach(ctx, server, t, load, shopload.Checkout()...)
		if err == nil {
			c.record(server, allFourCalls, sum)
		}

		return err
	})
}

// startCheckout starts a server and adds its checkout turn.
func (c *callsRun) startCheckout(ctx context.Context, s system) error {
	t, err := c.start(ctx, s)
	if err == nil {
		c.addCheckout(s.name, t)
	}

	return err
}
