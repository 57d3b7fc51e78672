package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

const (
	partArchive = "archive"
	serverEmpty = "empty"

	archivedCode = "ARCHIVED"
	fillBatch    = 1000

	// archiveRequests keeps a run short, since a server starts to verify its archive after a minute.
	archiveRequests = 3000
)

// archiveRun compares the four calls on servers with archived orders and on an empty one.
type archiveRun struct {
	callsRun
	sizes []int64
	// fillBudget is small, so that orders are archived while the directory is filled.
	fillBudget string
}

// archiveCommand measures a checkout on servers whose archive holds guest orders without lines. A small
// memory budget fills their directories, which are then served with the default one.
func archiveCommand(ctx context.Context, args []string) (err error) {
	a := archiveRun{sizes: []int64{500_000, 5_000_000}, fillBudget: "64MiB"}
	f := flag.NewFlagSet(partArchive, flag.ContinueOnError)
	fillOnly := f.Bool("fill", false, "only fill the data directories in -dir, which later runs reuse")
	if err := a.parse(f, args, archiveRequests); err != nil {
		return err
	}
	if a.quick {
		a.sizes, a.fillBudget = []int64{10_000}, "16MiB"
	}
	defer func() { err = errors.Join(err, a.close()) }()

	if err := a.prepare(ctx); err != nil || *fillOnly {
		return err
	}
	if err := a.takeTurns(ctx); err != nil {
		return err
	}

	text := a.head(ctx, commandLine("make bench-archive", args), "median (min–max)") + a.table()
	return a.publish(a.results, partArchive, text, nil, nil)
}

func archiveName(orders int64) string { return thousands(float64(orders)) + " archived orders" }

func (a *archiveRun) prepare(ctx context.Context) error {
	a.sizes = slices.DeleteFunc(a.sizes, func(orders int64) bool { return !strings.Contains(archiveName(orders), a.only) })
	if len(a.sizes) == 0 {
		return fmt.Errorf("-only: no workload name contains %q", a.only)
	}

	for i, orders := range a.sizes {
		logf("starting: %s", archiveName(orders))
		if err := a.startArchived(ctx, orders); err != nil {
			return fmt.Errorf("%s: %w", archiveName(orders), err)
		}

		if i == 0 { // the reference takes its turn between the others
			if err := a.startCheckout(ctx, scripSystem(serverEmpty, a.binary)); err != nil {
				return err
			}
		}
	}

	return nil
}

// startArchived serves a filled directory with default settings, and a new code for this run.
func (a *archiveRun) startArchived(ctx context.Context, orders int64) error {
	data := filepath.Join(a.dir, fmt.Sprint("archive-", orders))
	if _, err := os.Stat(data); errors.Is(err, os.ErrNotExist) {
		if err := a.fill(ctx, data, orders); err != nil {
			return errors.Join(err, os.RemoveAll(data))
		}
	}

	s, err := startScrip(ctx, a.binary, data)
	if err != nil {
		return err
	}

	t := a.newTarget()
	t.addr, t.nodes, t.pids = strings.TrimPrefix(s.url, "http://"), []*scrip{s}, s.pids()
	t.closers = append(t.closers, s.stop)
	t.code = fmt.Sprint(hotCode, time.Now().UnixMilli())
	t.stored = func(ctx context.Context) (int64, error) { return s.redeemed(ctx, t.code) }
	a.addCheckout(archiveName(orders), t)

	archived, err := s.archivedOrders(ctx)
	if err != nil {
		return err
	}
	if archived < orders {
		return fmt.Errorf("only %d orders are archived; delete %s to fill it again", archived, data)
	}

	if _, err := s.post(ctx, "/v1/vouchers/"+t.code, `{`+discountJSON+`,"redemption":{"quantity":null,"per_customer":1}}`); err != nil {
		return err
	}

	_, err = t.usageWhenIdle(ctx)
	return err
}

// archivedOrders counts the orders of the fill that have left memory. The journal starts with one
// record for the code, followed by one for each order.
func (s *scrip) archivedOrders(ctx context.Context) (int64, error) {
	redeemed, err := s.redeemed(ctx, archivedCode)
	if err != nil {
		return 0, err
	}

	sealed, err := s.metric(ctx, "scrip_shard_sealed_seq")
	return min(redeemed, max(0, int64(sealed)-1)), err
}

// fill redeems batches of guest orders without lines until enough of them are archived.
func (a *archiveRun) fill(ctx context.Context, data string, orders int64) (err error) {
	s, err := startScrip(ctx, a.binary, data, "--memory-budget", a.fillBudget)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.stop()) }()

	if _, err := s.post(ctx, "/v1/vouchers/"+archivedCode, `{`+discountJSON+`,"redemption":{"quantity":null}}`); err != nil {
		return err
	}

	for sent := int64(0); ; sent += fillBatch {
		if err := s.await(ctx, idleWait, func(ctx context.Context) error { return s.redeemOrders(ctx, sent) }); err != nil {
			return err
		}
		if sent < orders {
			continue
		}

		if archived, err := s.archivedOrders(ctx); err != nil || archived >= orders {
			return err
		}
	}
}

// redeemOrders sends one batch. It can be repeated if archiving has fallen behind.
func (s *scrip) redeemOrders(ctx context.Context, first int64) error {
	const item = `{"idempotency_key":"archived-%d","redeemables":[{"object":"voucher","id":"` + archivedCode + `"}],` +
		`"order":{"source_id":"archived-%[1]d","amount":10000}}`

	items := make([]string, fillBatch)
	for i := range items {
		items[i] = fmt.Sprintf(item, first+int64(i))
	}

	return s.redeemBatch(ctx, items)
}

// redeemBatch fails unless every redemption succeeds.
func (s *scrip) redeemBatch(ctx context.Context, items []string) error {
	response, err := s.post(ctx, "/v1/redemptions/batch", `{"redemptions":[`+strings.Join(items, ",")+`]}`)
	if err != nil {
		return err
	}
	if n := strings.Count(response, `"status":200`); n != len(items) {
		return fmt.Errorf("only %d of %d redemptions succeeded", n, len(items))
	}

	return nil
}

func (a *archiveRun) table() string {
	text := "| CPU time ÷ that of an empty server |"
	for _, orders := range a.sizes {
		text += " " + archiveName(orders) + " |"
	}
	text += "\n| --- |" + strings.Repeat(" ---: |", len(a.sizes)) + "\n"

	for _, empty := range a.results {
		if empty.System != serverEmpty {
			continue
		}

		text += "| " + empty.Workload + " |"
		for _, orders := range a.sizes {
			text += " " + ratioText(a.series(archiveName(orders), empty.Workload).Rounds, empty.Rounds, roundCPU) + " |"
		}
		text += "\n"
	}

	return text
}
