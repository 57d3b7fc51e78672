package plans

import (
	"fmt"
	"runtime"
	"runtime/metrics"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/sys/machine"
	"github.com/scrip-engine/scrip/wire"
)

// listRows makes each step of a plan larger than smallPlanBytes.
const listRows = 2000

func (s *teaShop) setRoom(bytes int64) { s.plans.heap.room = func(int64) int64 { return bytes } }

func errorOf[T any](_ T, err error) error { return err }

// largePlanCalls returns every call that builds or reads a large plan.
func (s *teaShop) largePlanCalls() map[string]func() error {
	file := s.addProducts(listRows)
	job := s.apply(file)

	cheaper := strings.ReplaceAll(file, ",6.", ",5.")
	waiting := s.storeWaiting(cheaper)

	ctx, plans := s.Context(), s.plans
	endAll := &wire.PromotionsChange{Action: wire.PromotionsEnd, All: true}

	return map[string]func() error{
		"dry run":         func() error { return errorOf(plans.PreviewFile(ctx, &s.Call, upload(cheaper))) },
		"upload":          func() error { return errorOf(plans.ApplyFile(ctx, &s.Call, upload(cheaper))) },
		"large file":      func() error { return errorOf(plans.ApplyFile(ctx, &s.Call, upload(strings.Repeat("x", 2<<20)))) },
		"approval":        func() error { return errorOf(plans.ApplyPromotionPlan(ctx, s.Call, waiting)) },
		"review":          func() error { return errorOf(plans.PromotionPlan(ctx, s.Call, waiting)) },
		"results":         func() error { return errorOf(plans.PromotionPlanResults(ctx, s.Call, job)) },
		"preview of undo": func() error { return errorOf(plans.PreviewPromotionPlanUndo(ctx, s.Call, job)) },
		"undo":            func() error { return errorOf(plans.UndoPromotionPlan(ctx, s.Call, job)) },
		"preview of end":  func() error { return errorOf(plans.PreviewPromotionsChange(ctx, s.Call, endAll)) },
		"end":             func() error { return errorOf(plans.ChangePromotions(ctx, s.Call, endAll)) },
	}
}

func TestPlanThatDoesNotFitIsRejected(t *testing.T) {
	s := newTeaShop(t)
	calls := s.largePlanCalls()

	s.plans.heap.reserved = 0 // storeWaiting keeps its lease
	s.setRoom(smallPlanBytes)
	before := s.Core.Catalog.View().Index()

	for name, call := range calls {
		t.Log(name)
		s.Wants(call(), wire.KeyCapacity)
	}

	if after := s.Core.Catalog.View().Index(); after != before || s.plans.heap.reserved != 0 {
		t.Errorf("%d commands were written and %d bytes stay reserved, want none", after-before, s.plans.heap.reserved)
	}

	t.Log("a few promotions can always be stopped")
	s.setRoom(-1)

	_, err := s.plans.ChangePromotions(t.Context(), s.Call, &wire.PromotionsChange{Action: wire.PromotionsEnd, IDs: []string{"price:P0"}})
	s.OK(err)
	s.wantTotal("P0 P1", 1000+601)
}

func TestConcurrentPlansShareTheRoom(t *testing.T) {
	s := newTeaShop(t)
	file := s.addProducts(listRows)

	needed := PriceListBytes(listRows, 0)
	s.setRoom(2*needed - 1)

	other := s.plans.heap.lease(&s.Call)
	s.OK(other.hold(needed))
	s.Wants(errorOf(s.plans.PreviewFile(t.Context(), &s.Call, upload(file))), wire.KeyTooManyRequests)

	other.release()
	s.setRoom(needed - 1)
	s.Wants(errorOf(s.plans.PreviewFile(t.Context(), &s.Call, upload(file))), wire.KeyCapacity)

	s.setRoom(needed)
	s.apply(file)
}

func TestRoomFollowsTheProcessLimit(t *testing.T) {
	s := newTeaShop(t, func(c *bootstrap.Config) { c.Memory = machine.Memory{Bytes: 256 << 20} })

	s.Wants(s.plans.heap.lease(&s.Call).hold(128<<20), wire.KeyCapacity)
}

func liveHeap() int64 {
	runtime.GC()

	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)

	return int64(live[0].Value.Uint64())
}

// measure returns by how much the live heap grows during a call, and the most that the call reserves.
func (s *teaShop) measure(call func() error) (peak, reserved int64) {
	s.Helper()

	s.plans.heap.reserved = 0
	s.plans.heap.room = func(wanted int64) int64 {
		reserved = max(reserved, wanted)

		return wanted
	}

	runtime.GC() // empties the pools
	before := liveHeap()

	done := make(chan error, 1)
	go func() { done <- call() }()

	for len(done) == 0 {
		peak = max(peak, liveHeap()-before)
	}

	s.OK(<-done)

	return peak, reserved
}

//test:norace
func TestEstimateCoversThePeak(t *testing.T) {
	suite.Serial(t)

	wantCovered := func(s *teaShop, call func() error) {
		if peak, reserved := s.measure(call); peak > reserved+sharedBytes {
			s.Errorf("peak = %d bytes, want at most %d above the reserved %d", peak, sharedBytes, reserved)
		}
	}

	for _, name := range []string{"upload", "approval", "undo"} {
		t.Run(name, func(t *testing.T) {
			s := newTeaShop(t)
			wantCovered(s, s.largePlanCalls()[name])
		})
	}

	t.Run("long rows", func(t *testing.T) {
		s := newTeaShop(t)
		s.addProducts(listRows)

		file := []byte("id,type,value,products")
		for i := range 20 * listRows {
			if i%100 == 0 {
				file = fmt.Appendf(file, "\nrow-%d,percent_off,10,MUG", i)
			}

			file = fmt.Appendf(file, "|P%d", i%listRows)
		}

		wantCovered(s, func() error { return errorOf(s.plans.ApplyFile(t.Context(), &s.Call, upload(string(file)))) })
	})
}

// A preview on a node of an earlier release must select the same plan.
func TestSelectionIsTheDigestOfTheChanges(t *testing.T) {
	t.Parallel()

	change := catalog.PromotionChange{Create: &catalog.CreateCampaign{Name: "<Tea>"}, Listing: catalog.Set(catalog.Listing{Subject: "s"})}

	for _, changes := range [][]catalog.PromotionChange{nil, {}, {change}, {change, {EndNow: true}}} {
		if got, want := selectionOf(changes, "basis"), digestOf(changes, "basis"); got != want {
			t.Errorf("selection of %d changes = %s, want %s", len(changes), got, want)
		}
	}
}
