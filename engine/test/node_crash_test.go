package test

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// deed is a change under a key: asked again it must give what it gave.
type deed struct{ kind, key, of string }

// do asks for a deed and returns what makes its outcome.
func (d deed) do(t *testing.T, e *Engine) (string, error) {
	ctx, c := context.Background(), e.campaigns.Default()
	c.Key = d.key
	switch d.kind {
	case "redeem", "order":
		var out wire.RedeemResponse
		if d.kind == "order" { // which is its own key
			c.Key = ""
		}
		more := fmt.Sprintf(`,"order":{"amount":100,"source_id":%q},"customer":{"source_id":"c-%s","name":"N"}`, d.key, d.key)
		if err := redeemEither(ctx, e, c, bootstraptest.Request(t, d.of, more), &out); err != nil {
			return "", err
		}
		r := &out.Redemptions[0]
		return fmt.Sprint(r.ID, " ", r.Date, " ", r.Customer.ID, " ", r.Voucher.Redemption.RedeemedQuantity), nil
	case "stack":
		out := new(wire.RedeemResponse)
		codes := d.of
		if err := redeemEither(ctx, e, c, stack(t, codes, `,"order":{"amount":100}`), out); err != nil {
			return "", err
		}
		told := ""
		if out.Parent != nil {
			told = out.Parent.ID + " "
		}
		for i := range out.Redemptions {
			told += out.Redemptions[i].ID + " "
		}
		return told, nil
	case "hold":
		out := new(wire.ValidationResponse)
		if err := e.redemption.Validate(ctx, c, stack(t, "SEATS", fmt.Sprintf(`,"session":{"type":"LOCK","key":%q}`, d.key)), out); err != nil {
			return "", err
		}
		return out.Session.ExpiresAt.String(), nil
	case "change":
		out := new(wire.RedeemResponse)
		if err := e.ChangeOrder(ctx, c, d.of, bootstraptest.Decode[wire.OrderChange](t, `{"order":{"amount":120}}`), out); err != nil {
			return "", err
		}
		return out.Parent.ID + " " + out.Redemptions[0].ID, nil
	case "rollback":
		b, err := e.orders.Rollback(ctx, c, d.of, &wire.RollbackRequest{})
		if err != nil {
			return "", err
		}
		return fmt.Sprint(b.ID, " ", b.Date), nil
	case "balance":
		b, err := e.vouchers.ChangeBalance(ctx, c, d.of, &wire.BalanceChange{Amount: wire.Some[int64](7)})
		if err != nil {
			return "", err
		}
		return fmt.Sprint(b.Balance), nil
	case "code":
		v, err := e.vouchers.AddVoucher(ctx, c, d.of, "", &wire.VoucherCreate{})
		if err != nil {
			return "", err
		}
		return v.Code, nil
	case "campaign":
		w, err := e.campaigns.CreateCampaign(ctx, c, bootstraptest.Decode[wire.CampaignCreate](t, fmt.Sprintf(`{"name":%q,"vouchers_count":40,"voucher":
			{"type":"DISCOUNT_VOUCHER","redemption":{"quantity":2},"discount":{"type":"AMOUNT","amount_off":1}}}`, d.of)))
		if err != nil {
			return "", err
		}
		return w.ID, nil
	}
	panic("no such deed: " + d.kind)
}

// claims are what a client was told.
type claims struct {
	mu    sync.Mutex
	next  int
	acked map[deed]string
	given map[string]bool // redemptions that somebody asked to give back
	codes []string        // that were acknowledged
}

func (c *claims) clone() *claims {
	c.mu.Lock()
	defer c.mu.Unlock()
	return &claims{next: c.next + 1_000_000, acked: maps.Clone(c.acked), given: maps.Clone(c.given), codes: slices.Clone(c.codes)}
}

// pick draws what to do next.
func (c *claims) pick(rng *rand.Rand) deed {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.next++
	key := strconv.Itoa(c.next)
	p := rng.IntN(100)
	switch {
	case p < 4 || len(c.codes) == 0:
		return deed{"campaign", "camp-" + key, "C-" + key}
	case p < 20:
		return deed{"code", key, "Base"}
	case p < 30:
		return deed{"balance", key, "GIFT"}
	case p < 45:
		for d, told := range c.acked { // any will do
			if d.kind == "redeem" || d.kind == "stack" { // an order that is given back is redeemed anew
				of := strings.Fields(told)[0]
				if c.given == nil {
					c.given = map[string]bool{}
				}
				c.given[of] = true
				return deed{"rollback", "back-" + d.key, of}
			}
		}
	case p < 48:
		for d := range c.acked {
			if d.kind == "redeem" || d.kind == "order" {
				return deed{"change", "edit-" + key, d.key}
			}
		}
	case p < 50:
		return deed{"stack", key, "MULTI GIFT"}
	case p < 55:
		return deed{"hold", key, "SEATS"}
	case p < 58:
		return deed{"redeem", key, "GIFT"}
	case p < 62:
		return deed{"order", "o-" + key, []string{"GIFT", "MULTI"}[rng.IntN(2)]}
	case p < 65:
		return deed{"redeem", key, "CAPPED"}
	case p < 75:
		return deed{"redeem", key, "MULTI"}
	}
	return deed{"redeem", key, c.codes[rng.IntN(len(c.codes))]}
}

func (c *claims) ack(d deed, told string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.acked[d] = told
	if d.kind == "code" {
		c.codes = append(c.codes, told)
	}
}

type crash struct {
	fs  *vfs.MemFS
	was *claims
}

// crasher photographs the disk before some of the operations on it.
type crasher struct {
	mem *vfs.MemFS
	was *claims
	on  atomic.Bool

	mu    sync.Mutex // guards the fields below
	rng   *rand.Rand
	left  int
	taken []crash
}

// MaybeError satisfies errorfs.Injector; it fails nothing.
func (c *crasher) MaybeError(op errorfs.Op) error {
	if !c.on.Load() || op.Kind.ReadOrWrite() == errorfs.OpIsRead {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.left == 0 || c.rng.IntN(40) != 0 {
		return nil
	}
	c.left--
	was := c.was.clone() // before the clone: later acknowledgements do not count
	percent := [...]int{0, 20, 50, 80, 100}[c.rng.IntN(5)]
	fs := c.mem.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: percent, RNG: rand.New(rand.NewPCG(c.rng.Uint64(), 2))})
	c.taken = append(c.taken, crash{fs, was})
	return nil
}

func (c *crasher) String() string { return "crasher" }

func (c *crasher) done() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.left == 0
}

// crashes lives one life after another, each on a disk that another one left when
// its power went.
func crashes(t *testing.T, rng *rand.Rand, points int) {
	queue := []crash{{vfs.NewCrashableMem(), &claims{acked: map[deed]string{}}}}
	for n := points; n > 0 && !t.Failed(); n-- {
		if len(queue) == 0 {
			t.Fatal("no crash was taken")
		}
		i := rng.IntN(len(queue)) // old and new disks, shallow and deep histories
		next := queue[i]
		queue[i] = queue[len(queue)-1]
		queue = queue[:len(queue)-1]
		want := 2
		if len(queue) > 8 { // bounded memory: stop branching
			want = 1
		}
		// As a test of its own, so that its engines are let go when it ends.
		t.Run(fmt.Sprintf("left=%d", n), func(t *testing.T) {
			queue = append(queue, life(t, rng, next, want, n%4 == 0)...)
		})
	}
}

// life opens a node on a disk that lost power, audits it, and runs it under load.
func life(t *testing.T, rng *rand.Rand, start crash, points int, rebuild bool) []crash {
	c := &crasher{mem: start.fs, was: start.was, rng: rand.New(rand.NewPCG(rng.Uint64(), 4)), left: points}
	c.on.Store(rng.IntN(4) == 0) // some crash during the opening itself
	e := open(t, errorfs.Wrap(start.fs, c), func(cfg *Config) {
		cfg.ImageLogBytes = 4 << 10
		cfg.HeartbeatTimeout = 5 * time.Millisecond // the least that raft allows
	})
	defer func() {
		if err := e.Close(); err != nil {
			t.Errorf("close: %v", err)
		}
	}()
	prepare(t, e)
	audit(t, e, start.was)
	if t.Failed() {
		return nil
	}
	c.on.Store(true)
	load(t, e, start.was, rng, c.done)
	settleJobs(t, e)
	if rebuild {
		checkViews(t, e, start.fs)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.taken
}

func exists(fs vfs.FS, path string) bool {
	_, err := fs.Stat(path)
	return err == nil
}

// prepare makes what every life needs, where it is not there.
func prepare(t *testing.T, e *Engine) {
	t.Helper()
	ctx, c := context.Background(), e.campaigns.Default()
	c.Key = "prepare"
	if _, err := e.campaigns.CreateCampaign(ctx, c, bootstraptest.Decode[wire.CampaignCreate](t, `{"name":"Base","voucher":
		{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1}}}`)); err != nil {
		t.Fatal(err)
	}
	if _, err := e.campaigns.CreateCampaign(ctx, c, bootstraptest.Decode[wire.CampaignCreate](t, `{"name":"Capped","limits":[{"scope":"per_code","redemptions":9},
		{"scope":"per_code","period":"month","discount_amount":1000}],"voucher":{"type":"DISCOUNT_VOUCHER","redemption":{"quantity":null},"discount":{"type":"AMOUNT","amount_off":1}}}`)); err != nil {
		t.Fatal(err)
	}
	if _, err := e.vouchers.AddVoucher(ctx, c, "Capped", "CAPPED", &wire.VoucherCreate{}); err != nil {
		t.Fatal(err)
	}
	for code, body := range map[string]string{
		"SEATS": `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`,
		"GIFT":  `{"type":"GIFT_VOUCHER","gift":{"amount":900}}`,
		"MULTI": `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":12}}`,
	} {
		if _, err := e.vouchers.CreateVoucher(ctx, c, code, bootstraptest.Decode[wire.VoucherCreate](t, body)); err != nil {
			t.Fatal(err)
		}
	}
}

// load changes things from several goroutines until done.
func load(t *testing.T, e *Engine, was *claims, rng *rand.Rand, done func() bool) {
	var wg sync.WaitGroup
	for range 3 {
		mine := rand.New(rand.NewPCG(rng.Uint64(), 3))
		wg.Go(func() {
			for !done() && !t.Failed() {
				d := was.pick(mine)
				told, err := d.do(t, e)
				if err == nil {
					was.ack(d, told)
					continue
				}
				if k, known := wire.Lookup(bootstraptest.KeyOf(err)); !known || k.Family != wire.FamilyRefusal {
					t.Errorf("%+v: %v", d, err)
				}
			}
		})
	}
	wg.Wait()
}

// audit asks for everything that was acknowledged again.
func audit(t *testing.T, e *Engine, was *claims) {
	t.Helper()
	given := map[string]bool{}
	for d, told := range was.acked {
		if d.kind == "rollback" {
			given[d.of] = true
		}
		if d.kind == "hold" { // asked again it would last longer
			var v shard.ReservationView
			name := e.redemption.SessionName(e.campaigns.Default().Caller.Project, d.key)
			if g := e.domain.Resolve(e.core.Catalog.View().Project(e.campaigns.Default().Caller.Project), d.of, nil).Group; !g.State.Reservation(name, &v) || wire.Time(v.Until).String() != told {
				t.Errorf("what %s reserved until %s is free: %+v", d.key, told, v)
			}
			continue
		}
		now, err := d.do(t, e)
		if bootstraptest.KeyOf(err) == wire.KeyAlreadyRolledBack && was.given[strings.Fields(told)[0]] {
			continue
		}
		if err != nil || now != told {
			t.Errorf("%+v was answered with %q, is answered with %q, %v", d, told, now, err)
		}
	}
	uses := map[string]int64{}
	for d, told := range was.acked {
		if d.kind == "redeem" && !given[strings.Fields(told)[0]] {
			uses[d.of]++
		}
	}
	for code, least := range uses {
		v, err := e.vouchers.Voucher(context.Background(), e.campaigns.Default(), code)
		if err != nil {
			t.Errorf("%s: %v", code, err)
			continue
		}
		used, limit := v.Redemption.RedeemedQuantity, v.Redemption.Quantity
		if code == "CAPPED" {
			limit = wire.Some[int64](9)
		}
		if used > limit.Or(used) || code != "GIFT" && code != "MULTI" && code != "CAPPED" && used < least {
			t.Errorf("P2: %s was used %d times, limit %v, acknowledged %d", code, used, limit, least)
		}
	}
	w := &world{t: t, Engine: e, c: e.campaigns.Default()}
	w.ledger("GIFT", w.shop().Voucher("GIFT").Gift.Balance.Value)
	auditOrders(w)
}

// auditOrders finds an order that a change has left half done, be it acknowledged or not: each code has as many uses as
// redemptions of it stand, and what was replaced has something in its place.
func auditOrders(w *world) {
	w.t.Helper()
	stand := map[string]int64{}
	q := RedemptionQuery{Page: Page{Limit: 100}}
	for more := true; more; {
		page, err := w.reports.Redemptions(context.Background(), w.c, q)
		w.ok(err)
		for _, entry := range page.Data {
			red := entry.Redemption
			if red == nil || red.Voucher == nil {
				continue
			}
			if red.Status != wire.StatusRolledBack {
				stand[red.Voucher.Code]++
			}
			if red.ReplacedBy != "" {
				next, err := w.orders.Redemption(context.Background(), w.c, red.ReplacedBy)
				if w.ok(err); next.Redemption.Order.Amount != 120 {
					w.t.Errorf("%s has the place of %s, and its order is not the changed one: %+v", red.ReplacedBy, red.ID, next.Redemption.Order)
				}
			}
		}
		more, q.Cursor = page.HasMore, page.NextCursor
	}
	for code, n := range stand {
		if used := w.shop().Voucher(code).Redemption.RedeemedQuantity; used != n {
			w.t.Errorf("%s was used %d times, and %d redemptions of it stand", code, used, n)
		}
	}
}

// settleJobs waits until every job is done, and fails unless each made what it
// promised.
func settleJobs(t *testing.T, e *Engine) {
	t.Helper()
	for {
		v := e.core.Catalog.View()
		if len(v.ActiveJobs()) == 0 {
			break
		}
		if err := e.core.CatLog.WaitApplied(context.Background(), v.Index()+1); err != nil {
			t.Fatal(err)
		}
	}
	list, err := e.bulk.AsyncActions(context.Background(), e.campaigns.Default(), Page{Limit: 100, Number: 1})
	if err != nil {
		t.Fatal(err)
	}
	for _, j := range list.Data {
		if r := j.Result; r.DoneCount != 40 || r.FailedCount != 0 {
			t.Errorf("job %s: %+v", j.ID, r)
		}
	}
}

// checkViews compares what the views say with what views that are made from
// nothing say.
func checkViews(t *testing.T, e *Engine, fs *vfs.MemFS) {
	t.Helper()
	before := told(t, e)
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
	if err := fs.RemoveAll("data/views"); err != nil {
		t.Fatal(err)
	}
	fresh := open(t, fs)
	if after := told(t, fresh); after != before {
		t.Errorf("the views said\n%s\nand made from nothing say\n%s", before, after)
	}
	if err := fresh.Close(); err != nil {
		t.Fatal(err)
	}
}

// told is what the lists say, once they have seen everything.
func told(t *testing.T, e *Engine) string {
	t.Helper()
	ctx, c := context.Background(), e.campaigns.Default()
	for i, g := range e.core.Shards {
		if err := e.domain.Views.WaitFor(ctx, i, g.State.LastSeq()); err != nil {
			t.Fatal(err)
		}
	}
	var b strings.Builder
	page := Page{Limit: coupon.ListLimitMax, Number: 1}
	for more := true; more; {
		list, err := e.reports.Redemptions(ctx, c, RedemptionQuery{Page: page})
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range list.Data {
			fmt.Fprintln(&b, r.Redemption.ID, r.Redemption.Status)
		}
		more, page = list.HasMore, Page{Limit: coupon.ListLimitMax, Cursor: list.NextCursor}
	}
	codes, err := e.vouchers.Vouchers(ctx, c, VoucherQuery{Page: Page{Limit: coupon.ListLimitMax, Number: 1}})
	if err != nil {
		t.Fatal(err)
	}
	s, err := e.reports.CampaignSummary(ctx, c, "Base")
	if err != nil {
		t.Fatal(err)
	}
	owed, err := e.reports.Liability(ctx, c, LiabilityQuery{})
	if err != nil {
		t.Fatal(err)
	}
	fmt.Fprintln(&b, codes.Total, s.Vouchers, s.Redemptions, owed.Data)
	return b.String()
}
