package main

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

func smallCalls(t *testing.T, dir string) callsRun {
	return callsRun{
		comparison: comparison{commonFlags: commonFlags{binary: built(t), dir: dir}, rounds: 1, duration: time.Minute, requests: 10},
		carts:      shopload.GenerateCarts(10, 1),
	}
}

func TestCalls(t *testing.T) {
	t.Parallel()

	c := callCosts{callsRun: smallCalls(t, t.TempDir()), promotions: [2]int{10, 40}, scale: retailer.ScaleMin}
	err := c.prepare(t.Context())
	if err == nil {
		err = c.takeTurns(t.Context())
	}
	if err := errors.Join(err, c.close()); err != nil {
		t.Fatal(err)
	}

	text := c.costTable() + c.browsingTable() + c.memory
	for _, want := range []string{serverContainer + " | " + allFourCalls, "40 promotions | price", serverSales + " | price-page", "\n| qualify |", "index and caches"} {
		if !strings.Contains(text, want) {
			t.Errorf("missing %q in\n%s", want, text)
		}
	}
	for _, s := range c.results {
		if len(s.Rounds) != 1 {
			t.Errorf("%s, %s: %d rounds, want 1", s.System, s.Workload, len(s.Rounds))
		}
	}
}

func TestArchiveIsFilledAndVerified(t *testing.T) {
	t.Parallel()

	dir := t.TempDir()
	a := archiveRun{callsRun: smallCalls(t, dir), sizes: []int64{1000}, fillBudget: "16MiB"}
	err := a.prepare(t.Context())
	if err == nil {
		err = a.takeTurns(t.Context())
	}
	if err := errors.Join(err, a.close()); err != nil {
		t.Fatal(err)
	}
	if table := a.table(); !strings.Contains(table, allFourCalls) {
		t.Errorf("missing the sum in\n%s", table)
	}

	if err := os.Rename(filepath.Join(dir, "archive-1000"), filepath.Join(dir, "archive-9000000")); err != nil {
		t.Fatal(err)
	}
	a = archiveRun{callsRun: smallCalls(t, dir), sizes: []int64{9_000_000}}
	if err := errors.Join(a.prepare(t.Context()), a.close()); err == nil || !strings.Contains(err.Error(), "orders are archived") {
		t.Errorf("error = %v, want one about too few archived orders", err)
	}
}

func TestUnitsAreComputedWithinARound(t *testing.T) {
	t.Parallel()

	got := ratioText([]round{{CPU: 100}, {CPU: 600}, {CPU: 200}}, []round{{CPU: 100}, {CPU: 200}, {CPU: 50}}, roundCPU)
	if want := "3 (1–4)"; got != want {
		t.Errorf("units = %s, want %s", got, want)
	}
}

func TestCommandLineOmitsDirectories(t *testing.T) {
	t.Parallel()

	got := commandLine("make", []string{"-baseline", "/a/old", "-dir=/b/data/", "-page="})
	if want := "make BENCH_FLAGS='-baseline old -dir=data -page='"; got != want {
		t.Errorf("command = %s, want %s", got, want)
	}
}

func TestServiceResponsesAreValidJSON(t *testing.T) {
	t.Parallel()

	p := &servicePromotion{ID: "promo", Percent: 15, Products: []string{"a"}}
	p.discountJSON = p.renderDiscount()
	r := &shopRequest{Redeemables: []struct{ ID string }{{hotCode}}}
	r.Session.Key = "cart"
	r.Order.Items = []orderLine{{SourceID: "a", Quantity: 3, Price: 333}, {SourceID: "b", Quantity: 1, Price: 505}}

	cart := productIndex{"a": p}.price(&r.Order)
	if err := cart.applyCode("1 1000"); err != nil {
		t.Fatal(err)
	}

	sealer, err := newQuoteSealer()
	if err != nil {
		t.Fatal(err)
	}

	reserved, err := (&shopService{sealer: sealer}).addToken(cart.appendValidation(nil, r), r, cart, nil)
	if err != nil {
		t.Fatal(err)
	}

	for _, body := range [][]byte{cart.appendValidation(nil, r), reserved, appendPayment(nil, "1", hotCode, "o", "1219", []string{p.ID})} {
		if total, _ := shopload.TotalOf(body); !json.Valid(body) || total != 1219 {
			t.Errorf("want valid JSON with a total of 1219: %s", body)
		}
	}
}
