package main

import (
	"bufio"
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

const partBacktest = "backtest"

// backtestDraft has limits that are counted but never reached, so every order is committed.
const backtestDraft = `"draft":true,"voucher":{"type":"DISCOUNT_VOUCHER",` + discountJSON + `,"redemption":{"quantity":null}},
	"limits":[{"scope":"per_campaign","discount_amount":100000000000},{"scope":"per_customer_per_campaign","redemptions":1000}]`

// backtestRun measures backtests and checkouts on one server.
type backtestRun struct {
	comparison
	target   target
	checkout workload
	client   *client.Client
	files    string // directory of the order files
	loads    int    // checkout rounds so far
}

type backtestResults struct {
	Orders      [2]int     `json:"orders"` // a tenth, and all
	Seconds     [2]float64 `json:"seconds"`
	ResidentMiB [2]float64 `json:"resident_mib"`
	PeakRate    float64    `json:"checkouts_per_second"`
	P99Alone    []float64  `json:"p99_ms_alone"`
	P99Beside   []float64  `json:"p99_ms_during_backtest"`
}

// backtestCommand measures a backtest's speed and memory, and its effect on checkouts.
func backtestCommand(ctx context.Context, args []string) (err error) {
	b := backtestRun{checkout: workload{name: "checkout", connections: 64}}
	if err := b.parse(flag.NewFlagSet(partBacktest, flag.ContinueOnError), args, 2*time.Second); err != nil {
		return err
	}
	if b.files, err = os.MkdirTemp(b.dir, "backtest-"); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.target.close(), os.RemoveAll(b.files)) }()
	if err := scripSystem(systemScrip, b.binary).start(ctx, &b.target, &b.checkout, b.files); err != nil {
		return err
	}
	if b.client, err = client.New(client.Config{URL: b.target.nodes[0].url, AppID: appID, AppToken: appToken}); err != nil {
		return err
	}
	defer b.client.Close()
	if err := b.target.nodes[0].createCampaign(ctx, backtestDraft); err != nil {
		return err
	}
	r := backtestResults{Orders: [2]int{100_000, 1_000_000}}
	if b.quick {
		r.Orders = [2]int{20_000, 200_000}
	}
	for i, orders := range r.Orders {
		if r.Seconds[i], r.ResidentMiB[i], err = b.measureBacktest(ctx, orders); err != nil {
			return err
		}
	}
	if err := b.measureCheckouts(ctx, &r); err != nil {
		return err
	}
	goals := r.goals()
	return b.publish(r, partBacktest, r.markdown(ctx, commandLine("make bench-backtest", args), goals), goals, nil)
}

// writeOrders writes a year of three-line orders, ten per customer on average.
func (b *backtestRun) writeOrders(orders int) error {
	f, err := os.Create(filepath.Join(b.files, "orders.csv"))
	if err != nil {
		return err
	}
	w, rng := bufio.NewWriter(f), rand.New(rand.NewPCG(1, 1))
	fmt.Fprintln(w, "Order,Date,Customer ID,Total,SKU,Quantity,Unit price")
	at := time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)
	for i := range orders {
		at = at.Add(365 * 24 * time.Hour / time.Duration(orders))
		x, y, z := 1+rng.IntN(50), 1+rng.IntN(50), 1+rng.IntN(50)
		fmt.Fprintf(w, "A%d,%s,C%d,%d.97,p%d,1,%d.99\n", i, at.Format(time.DateTime), rng.IntN(orders/10), x+y+z+2, x, x)
		fmt.Fprintf(w, "A%d,,,,q%d,1,%d.99\nA%d,,,,r%d,1,%d.99\n", i, y, y, i, z, z)
	}
	return errors.Join(w.Flush(), f.Sync(), f.Close())
}

func (b *backtestRun) upload(ctx context.Context) (*wire.Backtest, error) {
	f, err := os.Open(filepath.Join(b.files, "orders.csv"))
	if err != nil {
		return nil, err
	}
	job, err := b.client.CreateBacktest(ctx, campaignName, new(wire.BacktestRequest), f)
	return job, errors.Join(err, f.Close())
}

// measureBacktest times a backtest from the start of its upload, and samples the server's memory.
func (b *backtestRun) measureBacktest(ctx context.Context, orders int) (seconds, residentMiB float64, err error) {
	if err := b.writeOrders(orders); err != nil {
		return 0, 0, err
	}
	began, ticker := time.Now(), time.NewTicker(20*time.Millisecond)
	defer ticker.Stop()
	job, err := b.upload(ctx)
	for err == nil && job.Report == nil && job.Error == nil {
		<-ticker.C
		var resident int64
		if resident, err = residentBytes(b.target.pids[0]); err == nil {
			residentMiB = max(residentMiB, float64(resident>>20))
			job, err = b.client.Backtest(ctx, job.ID)
		}
	}
	if err == nil && (job.Report == nil || job.Report.Uses != int64(orders)) {
		err = fmt.Errorf("the backtest did not discount all %d orders: %v", orders, job.Error)
	}
	return time.Since(began).Seconds(), residentMiB, err
}

// measureCheckouts finds the peak rate, then alternates half of it without and with a backtest.
func (b *backtestRun) measureCheckouts(ctx context.Context, r *backtestResults) error {
	for ; b.loads < 3; b.loads++ {
		peak, err := b.measure(ctx, &b.target, &b.checkout, b.loads)
		if err != nil {
			return err
		}
		r.PeakRate = max(r.PeakRate, peak.Rate)
	}
	for range b.rounds {
		if _, err := b.target.usageWhenIdle(ctx); err != nil {
			return err
		}
		baseline, err := b.p99At(ctx, r.PeakRate/2)
		if err != nil {
			return err
		}
		job, err := b.upload(ctx)
		if err != nil {
			return err
		}
		if err := b.awaitReplay(ctx, job.ID); err != nil {
			return err
		}
		withBacktest, err := b.p99At(ctx, r.PeakRate/2)
		if err != nil {
			return err
		}
		if job, err = b.client.CancelBacktest(ctx, job.ID); err != nil {
			return err
		}
		if job.Status != wire.BacktestCancelled && !b.quick {
			return errors.New("the backtest ended before the checkouts: use a shorter -duration")
		}
		r.P99Alone, r.P99Beside = append(r.P99Alone, baseline), append(r.P99Beside, withBacktest)
	}
	return nil
}

// awaitReplay waits until a backtest has analyzed its file and is replaying orders.
func (b *backtestRun) awaitReplay(ctx context.Context, id string) error {
	return b.target.nodes[0].await(ctx, startWait, func(ctx context.Context) error {
		job, err := b.client.Backtest(ctx, id)
		if err == nil && job.Progress == 0 {
			return errors.New("the backtest has made no progress")
		}
		return err
	})
}

// p99At sends checkouts in an open loop.
func (b *backtestRun) p99At(ctx context.Context, rate float64) (float64, error) {
	b.loads++
	result, _, err := bench.DrivePeer(ctx, b.checkout.peer(b.target.addr, 0), &bench.PeerLoad{Seed: codeSeed, Keys: uint64(b.loads), Count: 1,
		Load: bench.Load{Connections: b.checkout.connections, Threads: 1, Rate: rate, Arrivals: bench.Poisson, Seed: 1,
			WarmUp: b.duration / 8, Duration: b.duration, Timeout: responseTimeout, Grace: responseTimeout}})
	if err != nil {
		return 0, err
	}
	return result.Kinds[0].At["p99"], b.checkout.check(result)
}

func (r *backtestResults) goals() []goal {
	var slowdown []float64
	for i, baseline := range r.P99Alone {
		slowdown = append(slowdown, r.P99Beside[i]/baseline)
	}
	return []goal{
		newGoal("speed", "backtest rate relative to HTTP checkouts", 3, false, "×", []float64{float64(r.Orders[1]) / r.Seconds[1] / r.PeakRate}),
		newGoal("growth", "time for ten times the orders", 12, true, "×", []float64{r.Seconds[1] / r.Seconds[0]}),
		newGoal("memory", "peak resident memory of the server", 512, true, " MiB", r.ResidentMiB[1:]),
		newGoal("latency", "checkout p99 at half load, relative to no backtest", 1.5, true, "×", slowdown),
	}
}

func (r *backtestResults) markdown(ctx context.Context, command string, goals []goal) string {
	var text strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&text, format+"\n", args...) }
	machine := bench.ThisMachine()
	writeHead(line, time.Now().UTC().Format("2006-01-02 15:04 UTC"), &machine, commit(ctx), command)
	line("- peak: %s checkouts/s. p99 at half of that, in ms: %.1f alone, %.1f during a backtest", thousands(r.PeakRate), r.P99Alone, r.P99Beside)
	line("\n| orders | seconds | orders/s | resident MiB |\n| ---: | ---: | ---: | ---: |")
	for i, orders := range r.Orders {
		line("| %s | %.2f | %s | %.0f |", thousands(float64(orders)), r.Seconds[i], thousands(float64(orders)/r.Seconds[i]), r.ResidentMiB[i])
	}
	line("")
	writeFigures(line, goals)
	return text.String()
}
