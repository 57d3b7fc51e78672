package test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// askTopUp has somebody ask for 500 more on the card, and returns the request.
func (w *world) askTopUp(c Call) string {
	w.t.Helper()
	c.Ask = &Ask{Again: Repeat{Body: `{"amount":500}`}}
	_, err := afterBarrier(w.core, w.vouchers.ChangeBalance)(w.t.Context(), c, "CARD", &wire.BalanceChange{Amount: wire.Some[int64](500)})
	w.wants(err, wire.KeyReleaseRequired)
	var waits *wire.Error
	if err = afterBarrier(w.core, w.access.Ask)(w.t.Context(), c); !errors.As(err, &waits) || waits.Key != wire.KeyReleaseRequested {
		w.t.Fatal(err)
	}
	return waits.ResourceID
}

// topUp carries such a request out.
func (w *world) topUp(ctx context.Context, c Call, again *Repeat) (string, error) {
	req := new(wire.BalanceChange)
	if err := json.Unmarshal([]byte(again.Body), req); err != nil {
		return "", err
	}
	_, err := afterBarrier(w.core, w.vouchers.ChangeBalance)(ctx, c, "CARD", req)
	return "", err
}

// Without it money that was released once is given twice, or never: by two who release at once, by a retry, or by a new
// leader after the old one has ended before or after it has given it.
func TestApprovedRequestRunsOnce(t *testing.T) {
	c := newCluster(t, 3)
	a := c.lead(0)
	olga, ravi, ivo := a.member("olga@shop.example", staff.Owner), a.member("ravi@shop.example", staff.Admin), a.member("ivo@shop.example", staff.Admin)
	a.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	_, err := afterBarrier(a.core, a.access.UpdateProject)(c.ctx, olga, &wire.ProjectUpdate{Releases: wire.Some(wire.ReleasesUpdate{CardAbove: wire.Some[int64](1000)})})
	a.ok(err)
	done := func(w *world, id string, want int64) {
		t.Helper()
		c.until("the request is done", func() bool {
			r, err := afterBarrier(w.core, w.access.Request)(c.ctx, ivo, id)
			return err == nil && r.Status == wire.RequestDone
		})
		if got := w.shop().Voucher("CARD").Gift.Balance.Value; got != want {
			t.Fatalf("the card has %d, want %d", got, want)
		}
	}
	for _, w := range c.nodes {
		w.access.RepeatBy(w.topUp)
	}
	id := a.askTopUp(ivo)
	var all sync.WaitGroup
	var agreed [2]atomic.Int32
	for i := range 6 {
		all.Go(func() {
			if _, err := afterBarrier(c.nodes[i%3].core, c.nodes[i%3].access.ReleaseRequest)(c.ctx, []Call{olga, ravi}[i%2], id); err == nil {
				agreed[i%2].Add(1)
			} else if !core.IsKey(err, wire.KeyOutdatedCopy) {
				t.Error(err)
			}
		})
	}
	all.Wait()
	if olgas, ravis := agreed[0].Load(), agreed[1].Load(); olgas+ravis != 3 || olgas*ravis != 0 {
		t.Errorf("%d of Olga's attempts and %d of Ravi's have released it", olgas, ravis)
	}
	done(a, id, 1500)

	for i, gives := range []bool{false, true} {
		old := c.lead(i)
		old.access.RepeatBy(func(ctx context.Context, call Call, again *Repeat) (_ string, err error) {
			if gives {
				_, err = old.topUp(ctx, call, again)
			}
			return "", errors.Join(errors.New("the node ends here"), fmt.Errorf("%v", err))
		})
		id := old.askTopUp(ivo)
		_, err := afterBarrier(old.core, old.access.ReleaseRequest)(c.ctx, olga, id)
		old.wants(err, wire.KeyOutcomeUnknown)
		next := c.lead(2)
		c.stop(i)
		done(next, id, 2000+500*int64(i))
		back := c.start(i)
		back.access.RepeatBy(back.topUp)
	}
}

// Without it requests wait, and are kept, for ever.
func TestApprovalRequestsClose(t *testing.T) {
	w := newWorld(t, 1)
	olga, ravi := w.member("olga@shop.example", staff.Owner), w.member("ravi@shop.example", staff.Admin)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	_, err := w.access.UpdateProject(t.Context(), olga, &wire.ProjectUpdate{Releases: wire.Some(wire.ReleasesUpdate{CardAbove: wire.Some[int64](0)})})
	w.ok(err)
	const day = 24 * 3600 * 1000
	old := w.askTopUp(ravi)
	w.advance(10 * day)
	_, err = w.access.ReleaseRequest(t.Context(), w.member("olga@shop.example", staff.Owner), old)
	w.wants(err, wire.KeyOutdatedCopy)
	if w.askTopUp(w.member("ravi@shop.example", staff.Admin)) == old {
		t.Error("who asks again gets the request that has expired")
	}
	w.advance(30 * day)
	ravi = w.member("ravi@shop.example", staff.Admin)
	w.askTopUp(ravi)
	_, err = w.access.Request(t.Context(), ravi, old)
	w.wants(err, wire.KeyNotFound)
	for i := range 50 {
		ravi.Key, ravi.Ask = fmt.Sprint("key-", i), new(Ask)
		_, err = w.vouchers.ChangeBalance(t.Context(), ravi, "CARD", &wire.BalanceChange{Amount: wire.Some[int64](1)})
		w.wants(err, wire.KeyReleaseRequired)
		err = w.access.Ask(t.Context(), ravi)
	}
	w.wants(err, wire.KeyForbidden)
}

// keptFile makes a file of codes, and returns its name and what is in it.
func (w *world) keptFile(req wire.ExportCreate) (string, []string) {
	w.t.Helper()
	req.ExportedObject, req.Parameters = "voucher", wire.ExportParameters{CampaignID: "Club", Fields: []string{"code"}}
	x, err := w.bulk.CreateExport(w.t.Context(), w.c, &req)
	w.ok(err)
	var file *ExportFile
	await.Until(w.t, "the file", func() bool {
		file, err = w.bulk.ExportFile(w.t.Context(), w.c, x.ID)
		return err == nil
	})
	var text strings.Builder
	w.ok(file.Write(w.t.Context(), w.c, &text, 0, file.Size()))
	return x.KeptID, strings.Fields(text.String())[1:]
}

// Without it a code is in the agency's file, and a customer's too.
func TestReservedCodesAreNotAssigned(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("Club", "", `,"redemption":{"quantity":1}`)
	const codes = 120
	for i := range codes {
		w.shop().Add("Club", fmt.Sprint("OLD-", i), `{}`)
	}
	if _, all := w.keptFile(wire.ExportCreate{}); len(all) != codes {
		t.Fatalf("an export has %d codes", len(all))
	}
	var given sync.Map
	var all sync.WaitGroup
	take := func(identity string) error {
		p, err := w.publishAs(w.c, `{"customer":{"source_id":"`+identity+`"},"campaign":{"name":"Club"}}`)
		if err == nil {
			given.Store(p.Voucher.Code, identity)
		}
		return err
	}
	w.ok(take("first"))
	for i := range 8 {
		all.Go(func() {
			for n := 0; n < 10 && take(fmt.Sprint(i, "-", n)) == nil; n++ {
			}
		})
	}
	id, backup := w.keptFile(wire.ExportCreate{KeepCodes: true, Purpose: "Agency"})
	all.Wait()
	w.wants(take("late"), wire.KeyNoVoucherSuitableForPublishing)
	count := len(backup)
	for range given.Range {
		count++
	}
	for _, code := range backup {
		if identity, twice := given.Load(code); twice {
			t.Errorf("%s is in the file, and %s has it", code, identity)
		}
	}
	if count != codes {
		t.Errorf("%d codes are in the file or with customers, of %d", count, codes)
	}
	_, err := w.publishAs(w.c, `{"customer":{"source_id":"picks"},"voucher":{"code":"`+backup[0]+`"}}`)
	w.wants(err, wire.KeyNoVoucherSuitableForPublishing)
	w.shop().Redeem(backup[0], `,"order":{"amount":1000}`)

	w.advance(1)
	w.shop().Add("Club", "NEW-1", `{}`)
	w.shop().Add("Club", "NEW-2", `{}`)
	w.ok(take("next"))
	if _, second := w.keptFile(wire.ExportCreate{KeepCodes: true}); len(second) != 1 || second[0] != "NEW-2" {
		t.Errorf("the second file has %v", second)
	}
	w.reopen()
	if _, again := w.keptFile(wire.ExportCreate{KeptID: id}); len(again) != len(backup)-1 {
		t.Errorf("the first file has %d codes now, and had %d", len(again), len(backup))
	}
	w.ok(w.vouchers.FreeKeptCodes(t.Context(), w.c, "Club", id))
	w.ok(take("after"))
	files, err := w.bulk.Exports(t.Context(), w.c, Page{Limit: 10})
	w.ok(err)
	for _, x := range files.Data {
		if first := x.KeptID == id; x.Campaign != "Club" || x.Kept != (x.KeptID != "" && !first) || (x.Purpose == "Agency") != first {
			t.Errorf("a file cannot be told from the others: %+v", x)
		}
	}
	now, err := w.vouchers.KeptCodes(t.Context(), w.c, "Club")
	if w.ok(err); now.Free != int64(len(backup)-2) || now.Kept != 1 || len(now.Files) != 1 {
		t.Errorf("after the first file was given up: %+v", now)
	}
}
