package jobs

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Without this the second row of a customer is carried out before the first, and the older address stays.
func TestKeyedPoolOrdersByKey(t *testing.T) {
	c, began := newKeyedPool(4), make(chan struct{})
	var mu sync.Mutex
	var order []int
	note := func(n int) {
		mu.Lock()
		order = append(order, n)
		mu.Unlock()
	}
	a, b := coupon.Hash{Lo: 1}, coupon.Hash{Lo: 2}
	add := func(names []coupon.Hash, do func()) {
		t.Helper()
		if err := c.add(names, func() error { do(); return nil }); err != nil {
			t.Fatal(err)
		}
	}
	add([]coupon.Hash{a}, func() { <-began; note(1) })
	add([]coupon.Hash{b, a, b}, func() { note(2) })
	add([]coupon.Hash{b}, func() { note(3) })
	add(nil, func() { note(0); close(began) }) // the first goes on only if this one is not behind it
	if err := c.wait(); err != nil || !slices.Equal(order, []int{0, 1, 2, 3}) || len(c.last) != 0 {
		t.Errorf("%v, %v, %d names are left", order, err, len(c.last))
	}
}

// Without this a job that was stopped goes on through its file.
func TestKeyedPoolStopsAtFirstError(t *testing.T) {
	c, errBad := newKeyedPool(1), errors.New("bad")
	if err := c.add(nil, func() error { return errBad }); err != nil {
		t.Fatal(err)
	}
	if err := c.wait(); !errors.Is(err, errBad) {
		t.Errorf("the error is %v", err)
	}
	if err := c.add(nil, func() error { t.Error("another one began"); return nil }); !errors.Is(err, errBad) {
		t.Errorf("the error is %v", err)
	}
}

// Without this an import that brings customers along waits for the disk once for each of them.
func TestNewOwnersAreCreatedInParallel(t *testing.T) {
	c := newCity(t, 1)
	both, arrived := make(chan struct{}), 0
	var mu sync.Mutex
	c.gate = func(ctx context.Context, step string) error {
		if step != "holder" {
			return ctx.Err()
		}
		mu.Lock()
		if arrived++; arrived == 3 {
			close(both)
		}
		mu.Unlock()
		select {
		case <-both: // a third row is there before the first is over
		case <-ctx.Done():
		}
		return ctx.Err()
	}
	r := c.runner(vfs.NewMem(), nil)
	defer r.Close()
	c.fileJob(r, wire.AsyncCampaignImport, FormatCSV, "code,holder_id\nQA-11,ann\nQA-12,nobody\nQA-13,bob\nQA-14,\nQA-15,ann\n")
	r.Wake()
	if f := c.finish(); f.Status != catalog.JobDone || f.Created != 4 || len(f.Failures) != 1 || f.Failures[0].Row != 2 {
		t.Errorf("%+v", f)
	}
}
