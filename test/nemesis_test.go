//go:build nemesis

package test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/dev/orderrace"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// Without these a fault that nobody thought of loses an acknowledged redemption, counts one twice,
// or lets two nodes disagree (P1 to P8). What runs is the real program, several of it.

// longEnv is for how long TestNemesis goes on with one round after another.
const longEnv = "SCRIP_NEMESIS_TIME"

// TestNemesisShort has each fault once, one after the other. It waits for what the clients get
// done, never for a time. The order is always the same, unless SCRIP_SEED says another.
func TestNemesisShort(t *testing.T) {
	s := newStrikes(t, suite.Seed(t), nodesOf(t))
	s.invite(s.guests...)
	all := faults()
	s.rng.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	for _, f := range all {
		began := time.Now()
		s.strike(f)
		over := time.Since(began)
		s.load.getsOn(s.t, 50)
		t.Logf("  over after %.1f s, all get on after %.1f s", over.Seconds(), time.Since(began).Seconds())
	}
	// A slow machine writes fewer records per fault, so it needs more faults.
	for range 30 {
		if s.leader().metricSum("scrip_history_segments") > segmentsMin {
			break
		}
		s.strike(fault{name: "kill -9 of all, while archiving", begin: (*strikes).killAll})
		for range 10 {
			s.load.getsOn(s.t, 50)
		}
	}
	for s.load.run.unknown.Load() == 0 { // else the histories show nothing
		s.strike(fault{name: "kill -9 of all, once more", begin: (*strikes).killAll})
	}
	s.finish()
}

// TestNemesis has faults together, for as long as SCRIP_NEMESIS_TIME says. Each round has a
// cluster and a seed of its own: SCRIP_SEED with that of a round that failed begins with it.
func TestNemesis(t *testing.T) {
	long, err := time.ParseDuration(os.Getenv(longEnv))
	if err != nil {
		t.Fatalf("%s says for how long: %v", longEnv, err)
	}
	first := suite.Seed(t)
	for began, n := time.Now(), uint64(0); !t.Failed() && time.Since(began) < long; n++ {
		t.Run(fmt.Sprint("seed=", first+n), func(t *testing.T) { round(t, first+n) })
	}
}

// strikesOfRound bound a round: its histories have to be searched.
const strikesOfRound = 12

// round has some strikes while nodes are away for minutes, and the others when these are back.
func round(t *testing.T, seed uint64) {
	s := newStrikes(t, seed, nodesOf(t))
	s.invite(s.guests[1:]...)
	back := s.awayForMinutes(s.guests[0])
	meanwhile := s.rng.IntN(strikesOfRound / 2)
	s.strikeTogether(meanwhile)
	back()
	s.invite(s.guests[0])
	s.strikeTogether(strikesOfRound - meanwhile)
	s.finish()
}

// strikeTogether has up to three faults at once, so many times.
func (s *strikes) strikeTogether(times int) {
	all := faults()
	for range times {
		var ends, last []func()
		for range 1 + s.rng.IntN(3)*s.rng.IntN(2) {
			f := all[s.rng.IntN(len(all))]
			if f.steady && s.busy() >= (s.begun-1)/2 {
				continue
			}
			if end := s.begin(f); end != nil && f.steady {
				last = append(last, end)
			} else if end != nil {
				ends = append(ends, end)
			}
			<-time.After(time.Duration(s.rng.IntN(2000)) * time.Millisecond) // chance is the subject
		}
		long := 8000
		if s.rng.IntN(6) == 0 {
			long = 30_000
		}
		<-time.After(time.Duration(s.rng.IntN(long)) * time.Millisecond) // as above
		for _, end := range append(ends, last...) {
			end()
			s.revive()
		}
		if s.rng.IntN(2) == 0 {
			s.load.getsOn(s.t, 100)
		}
	}
}

func nodesOf(t *testing.T) int {
	n := 3
	if text := os.Getenv("SCRIP_NEMESIS_NODES"); text != "" {
		if _, err := fmt.Sscan(text, &n); err != nil {
			t.Fatal(err)
		}
	}
	return n
}

func newStrikes(t *testing.T, seed uint64, nodes int) *strikes {
	c := newCluster(summarizeFailures(t), nodes, 1, nemesisGuests)
	s := &strikes{cluster: c, rng: rand.New(rand.NewPCG(seed, 77)), load: c.begin(seed)}
	for _, n := range c.guests {
		n.launch()
	}
	t.Cleanup(func() { s.load.stops(); s.visits.Wait() }) // before the nodes are killed, also when the test ended early
	return s
}

// begin starts a fault, if it can happen here and now.
func (s *strikes) begin(f fault) func() {
	if f.apart && !s.apart {
		return nil
	}
	end := f.begin(s)
	if end != nil {
		s.t.Log(f.name)
	}
	return end
}

// strike has one fault from its beginning to its end.
func (s *strikes) strike(f fault) {
	end := func() {}
	if !f.apart || s.apart {
		eventually(s.t, "a node for: "+f.name, func() bool { end = s.begin(f); return end != nil })
	}
	s.load.triesOn(30, 2*time.Second)
	end()
	s.revive()
}

// load is everything that clients do meanwhile.
type load struct {
	t         testing.TB
	c         *client.Client // asks again until there is an answer
	stock     *stock
	run       *run
	orders    *orders
	witnesses *witnesses
	stop      chan struct{}
	stops     func() // closes stop, once
	over      sync.WaitGroup
	imported  int
	edited    int
	raced     atomic.Uint64
	sales     atomic.Uint64
}

// The load is light: the machine of a test has few processors, and several nodes.
const (
	nemesisShoppers = 10
	nemesisBuyers   = 3
	nemesisRaces    = 4
	nemesisSales    = 2

	// lookAgain is how often a condition outside of this process is looked at.
	lookAgain = 10 * time.Millisecond
)

func (c *cluster) begin(seed uint64) *load {
	t, ctx := c.t, context.Background()
	l := &load{t: t, c: c.anybody(1000), stop: make(chan struct{})}
	l.stops = sync.OnceFunc(func() { close(l.stop) })
	var err error
	if l.stock, err = fill(ctx, l.c, 200); err != nil {
		t.Fatal(err)
	}
	stocked(t, l.c)
	once := c.anybody(1)
	l.run = shopBy(ctx, once, l.stock, seed, nemesisShoppers)
	l.orders = &orders{c: once, told: map[string]*wire.RedeemResponse{}, given: map[string]bool{}}
	for i := range nemesisBuyers {
		l.over.Go(func() { l.orders.shop(t, i, l.stop) })
	}
	l.witnesses = witness(ctx, once, l.c, seed)
	for range nemesisRaces {
		l.over.Go(func() { l.orderRaces(ctx, seed) })
	}
	for range nemesisSales {
		l.over.Go(func() { l.unitSales(ctx, seed) })
	}
	l.over.Go(func() { l.edits(ctx) })
	l.over.Go(func() { l.imports(ctx) })
	return l
}

// pause waits, and reports whether there is to be more.
func (l *load) pause(d time.Duration) bool {
	select {
	case <-l.stop:
		return false
	case <-time.After(d):
		return true
	}
}

// edits change the campaign whose codes are redeemed: each raises a fence that what was evaluated
// before does not pass (P7).
func (l *load) edits(ctx context.Context) {
	for n := 0; l.pause(200 * time.Millisecond); n++ {
		_, err := l.c.UpdateCampaign(ctx, "audit", &wire.CampaignUpdate{Description: wire.Some(fmt.Sprint("edit ", n))})
		if err != nil {
			l.run.problem("edit %d: %w", n, err)
			return
		}
		l.edited++
	}
}

// orderRaces runs concurrent changes, returns, rollbacks and cancellations on one order at a time.
func (l *load) orderRaces(ctx context.Context, seed uint64) {
	for l.pause(100 * time.Millisecond) {
		if err := orderrace.Run(ctx, l.c, seed+l.raced.Add(1)); err != nil {
			l.run.problem("order race: %w", err)
			return
		}
	}
}

// unitSales runs one small sale with unit and customer limits after another.
func (l *load) unitSales(ctx context.Context, seed uint64) {
	for l.pause(500 * time.Millisecond) {
		if err := orderrace.RunSale(ctx, l.c, seed+l.sales.Add(1)); err != nil {
			l.run.problem("unit sale: %w", err)
			return
		}
	}
}

// imports bring codes, and redeem one as soon as the job is done: any node knows it then (P8).
func (l *load) imports(ctx context.Context) {
	for n := 0; l.pause(300 * time.Millisecond); n++ {
		var rows []wire.VoucherImport
		for i := range 20 {
			rows = append(rows, wire.VoucherImport{Code: fmt.Sprintf("LATE-%d-%d", n, i)})
		}
		job, err := l.c.ImportVouchers(ctx, "audit", rows, client.Key(fmt.Sprint("import-", n)))
		var done *wire.AsyncAction
		if err == nil {
			done, err = l.c.Wait(ctx, job.AsyncActionID, nil)
		}
		if err == nil && done.Result.DoneCount != int64(len(rows)) {
			err = fmt.Errorf("%d of %d codes: %+v", done.Result.DoneCount, len(rows), done)
		}
		if err == nil {
			_, err = l.c.RedeemCode(ctx, rows[n%20].Code, "", &wire.Order{Amount: wire.Some[int64](1000)})
		}
		if err != nil {
			l.run.problem("import %d: %w", n, err)
			return
		}
		l.imported++
	}
}

// getsOn waits until the shoppers have got so many answers more.
func (l *load) getsOn(t testing.TB, operations int64) {
	t.Helper()
	goal := l.run.acked.Load() + operations
	eventually(t, "the shoppers to get on", func() bool { return l.run.acked.Load() >= goal || l.run.stuck() })
}

// triesOn is getsOn as far as a fault lets them.
func (l *load) triesOn(operations int64, most time.Duration) {
	goal, over := l.run.acked.Load()+operations, time.After(most)
	for tick := time.NewTicker(lookAgain); ; {
		select {
		case <-tick.C:
			if l.run.acked.Load() < goal {
				continue
			}
		case <-over:
		}
		tick.Stop()
		return
	}
}

// finish heals the cluster, lets everybody settle what they began, and audits all of it.
func (s *strikes) finish() {
	t, l := s.t, s.load
	t.Helper()
	if s.apart {
		s.heal()
	}
	s.ready()
	l.getsOn(t, 50)
	l.stops()
	history := l.run.finish()
	l.over.Wait()
	s.visits.Wait()
	err := l.witnesses.finish()
	for _, err := range append(append(l.run.problems, l.witnesses.problems...), err) {
		if err != nil {
			t.Error(err)
		}
	}
	t.Logf("%d operations, %d attempts without an answer, %d edits, %d imports, %d order races, %d unit sales; witnesses: %v on %d codes",
		len(history), l.run.unknown.Load(), l.edited, l.imported, l.raced.Load(), l.sales.Load(), l.witnesses.sorts, l.witnesses.subject.Load()+1)
	began := time.Now()
	l.run.addLateAttempts(t, l.c)
	auditBooks(t, l.c, l.stock.all(), l.run.history)
	l.orders.audit(t, l.c)
	checkHistories(t, l.run)
	for _, n := range s.guests {
		s.serving(n)
	}
	s.equal()
	s.checkEarlyArchiving()
	s.goodbye()
	t.Logf("checked in %.1f s", time.Since(began).Seconds())
	for _, n := range s.nodes {
		if !n.down {
			n.stop()
		}
	}
}

const segmentsMin = 5

// checkEarlyArchiving fails unless the faults met constant early archiving.
func (s *strikes) checkEarlyArchiving() {
	n := s.leader()
	records, segments := n.metricSum("scrip_shard_early_archived_seq"), n.metricSum("scrip_history_segments")
	s.t.Logf("%.0f records were archived early, in %.0f segments", records, segments)
	if records == 0 || segments < segmentsMin {
		s.t.Error("too little was archived early")
	}
}

// equal has all nodes sum up what they hold at one entry of each log.
func (s *strikes) equal() {
	var all []struct {
		Group string
		Equal bool
		Nodes []struct{ Node, Digest, Error string }
	}
	// A node that is busy with a snapshot has no digest.
	eventually(s.t, "all nodes to sum up what they hold", func() bool {
		all = nil
		at := s.pick()
		if at == nil || !at.getWithin(waitMax, "/digests", &all) || len(all) == 0 {
			return false
		}
		for _, g := range all {
			for _, n := range g.Nodes {
				if n.Error != "" {
					return false
				}
			}
		}
		return true
	})
	for _, g := range all {
		if !g.Equal {
			s.t.Errorf("the nodes hold different things: %+v", g)
		}
	}
}
