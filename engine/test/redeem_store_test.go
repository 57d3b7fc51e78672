package test

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// branch writes the branch with a source id.
func (w *world) branch(source, more string) *wire.Branch {
	w.t.Helper()
	b, err := w.campaigns.PutBranch(w.t.Context(), w.c, "", bootstraptest.Decode[wire.BranchPut](w.t, fmt.Sprintf(`{"source_id":%q,%s}`, source, more)))
	w.ok(err)
	return b
}

func (w *world) putTill(source, more string) (*wire.Till, error) {
	return w.campaigns.PutTill(w.t.Context(), w.c, "", bootstraptest.Decode[wire.TillPut](w.t, fmt.Sprintf(`{"source_id":%q,%s}`, source, more)))
}

// till makes one with a key of its own, and returns the call of that.
func (w *world) till(name, branch string) Call {
	w.t.Helper()
	k := w.key(`{"name":"` + name + `","role":"USER"}`)
	_, err := w.putTill(name, fmt.Sprintf(`"name":%q,"branch_id":%q,"key_ids":[%q]`, name, branch, k.ID))
	w.ok(err)
	caller, _ := w.access.Authenticate([]byte(k.AppID), []byte(k.Secret))
	return Call{Caller: caller}
}

func inBranch(c Call, branch string) Call {
	c.Branch = branch
	return c
}

// twoBranches has the campaign Sale, whose code SALE takes 100 off any number of times.
func twoBranches(t *testing.T, terms string) *world {
	w := newWorld(t, 1)
	w.branch("n", `"name":"North"`)
	w.branch("s", `"name":"South"`)
	w.shop().Campaign(`{"name":"Sale","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}` + terms + `}`)
	w.shop().Add("Sale", "SALE", `{}`)
	return w
}

func (w *world) saleAs(c Call) (*wire.Redemption, error) {
	return w.shop().TryAs(c, "SALE", `,"order":{"amount":1000}`)
}

// Without this a till spends the budget of another branch by saying that it is there, or goes on after it was closed.
func TestServerDeterminesCallerStore(t *testing.T) {
	w := twoBranches(t, "")
	one, cashier, other := w.till("One", "n"), w.member("kim@shop.example", staff.Till), w.member("lee@shop.example", staff.Till)
	session, err := w.access.StaffSession(t.Context(), cashier)
	w.ok(err)
	kim := fmt.Sprintf(`"member_ids":[%q]`, session.Member.ID)
	_, err = w.putTill("Two", `"name":"Two","branch_id":"s",`+kim)
	w.ok(err)
	f := func(c Call, want string) {
		t.Helper()
		r, err := w.saleAs(c)
		got := bootstraptest.KeyOf(err)
		if err == nil {
			b, _ := w.campaigns.Branch(t.Context(), w.c, r.BranchID)
			till, _ := w.campaigns.Till(t.Context(), w.c, r.TillID)
			if got = "nowhere"; b != nil {
				got = b.Name
			}
			if till != nil {
				got += " " + till.Name
			}
		}
		same(t, "where it was redeemed", got, want)
	}
	f(one, "North One")
	f(cashier, "South Two")
	f(other, "nowhere")
	f(w.c, "nowhere")
	f(inBranch(w.c, "s"), "South")
	f(inBranch(one, "n"), "North One")
	f(inBranch(one, "s"), wire.KeyForbidden)
	f(inBranch(other, "s"), wire.KeyForbidden)
	f(inBranch(w.c, "x"), wire.KeyResourceNotFound)

	_, err = w.putTill("One", kim)
	w.wants(err, wire.KeyInvalidPayload)
	_, err = w.putTill("One", `"key_ids":["key_none"]`)
	w.wants(err, wire.KeyResourceNotFound)
	_, err = w.putTill("Three", `"name":"Three"`)
	w.wants(err, wire.KeyInvalidPayload)

	r, err := w.saleAs(one)
	w.ok(err)
	_, err = w.Rollback(t.Context(), inBranch(w.c, "x"), r.ID, &wire.RollbackRequest{})
	w.wants(err, wire.KeyResourceNotFound)
	_, err = w.putTill("One", `"active":false`)
	w.ok(err)
	w.branch("s", `"active":false`)
	f(one, wire.KeyForbidden)
	f(cashier, wire.KeyForbidden)
	f(inBranch(w.c, "s"), wire.KeyForbidden)
	back, err := w.Rollback(t.Context(), one, r.ID, &wire.RollbackRequest{})
	w.ok(err)
	same(t, "the till of the rollback", back.TillID, r.TillID)
}

// Without this one branch gives away what was meant for all, or more than its own in a rush.
func TestPerStoreBudgets(t *testing.T) {
	w := twoBranches(t, `,"limits":[{"scope":"per_branch","period":"day","discount_amount":300}]`)
	north, south := w.till("One", "n"), inBranch(w.c, "s")
	var last atomic.Value
	rush := func(c Call, want int64) {
		t.Helper()
		var all sync.WaitGroup
		var passed atomic.Int64
		for range 12 {
			all.Go(func() {
				r, err := w.saleAs(c)
				if err == nil {
					passed.Add(1)
					last.Store(r.ID)
				} else if e := err.(*wire.Error); e.Key != wire.KeyBudgetExceeded || e.LimitScope != wire.ScopePerBranch {
					t.Error(err)
				}
			})
		}
		all.Wait()
		same(t, "redemptions", passed.Load(), want)
	}
	rush(south, 3)
	rush(w.c, 3)
	rush(north, 3)
	w.rollBack(last.Load().(string)) // by the head office, and to the branch that took it
	rush(w.c, 0)
	rush(north, 1)

	_, err := w.campaigns.UpdateCampaign(t.Context(), w.c, "Sale", bootstraptest.Decode[wire.CampaignUpdate](t,
		`{"limits":[{"scope":"per_branch","period":"day","discount_amount":300},{"scope":"per_branch","branch_id":"s","period":"day","discount_amount":500}]}`))
	w.ok(err)
	w.reopen()
	rush(south, 2)
	rush(north, 0)
	budgets, err := w.campaigns.BranchBudgets(t.Context(), w.c, "Sale")
	w.ok(err)
	var got []string
	for _, b := range budgets.Data {
		for _, l := range b.Limits {
			got = append(got, fmt.Sprint(b.Branch, " ", l.Used, "/", l.DiscountAmount.Value))
		}
	}
	same(t, "budgets", strings.Join(got, ","), "North 300/300,South 500/500, 300/300")
	w.advance(day)
	rush(north, 3)
}

// Without this the code for an opening is taken everywhere, or a cashier cannot say where to go with it.
func TestCodesAreRestrictedToStores(t *testing.T) {
	w := twoBranches(t, `,"branch_ids":["n"]`)
	_, err := w.saleAs(w.till("One", "n"))
	w.ok(err)
	_, err = w.saleAs(inBranch(w.c, "s"))
	w.wants(err, wire.KeyRedemptionRulesViolated)
	e := w.shop().Declined("SALE", `,"order":{"amount":1000}`, wire.KeyRedemptionRulesViolated)
	same(t, "the refusal", e.Field+": "+e.Details, "branch: This code is only valid at these stores: North")
	change := func(body string) error {
		_, err := w.campaigns.UpdateCampaign(t.Context(), w.c, "Sale", bootstraptest.Decode[wire.CampaignUpdate](t, body))
		return err
	}
	w.wants(change(`{"branch_ids":["x"]}`), wire.KeyResourceNotFound)
	w.wants(change(`{"limits":[{"scope":"per_campaign","branch_id":"n","redemptions":1}]}`), wire.KeyInvalidCampaignParams)
	w.ok(change(`{"branch_ids":null}`))
	_, err = w.saleAs(w.c)
	w.ok(err)
}

// Without this a node that is not upgraded yet gets a limit that it cannot count.
func TestPerStoreLimitRequiresStore(t *testing.T) {
	w := newWorld(t, 1)
	_, err := w.campaigns.CreateCampaign(t.Context(), w.c, bootstraptest.Decode[wire.CampaignCreate](t,
		`{"name":"x","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":1}},"limits":[{"scope":"per_branch","redemptions":1}]}`))
	w.wants(err, wire.KeyInvalidCampaignParams)
}

// dayIs wants the rows of a day's file, without their date and ids.
func (w *world) dayIs(sums *wire.DaySums, want ...string) {
	w.t.Helper()
	var file strings.Builder
	w.ok(sums.WriteCSV(&file))
	var got []string
	for _, row := range strings.Split(strings.TrimSpace(file.String()), "\n")[1:] {
		cells := strings.Split(row, ",")
		got = append(got, strings.Join(slices.Concat([]string{cells[0], cells[3]}, cells[5:]), ","))
	}
	same(w.t, "the sums of "+sums.Date, strings.Join(got, "\n"), strings.Join(want, "\n"))
}

// Without this the drawer of a till does not agree with its day, or a day that was booked changes when a till moves.
func TestDailyTotalsByStoreAndRegister(t *testing.T) {
	w := twoBranches(t, "")
	w.setProject(`{"time_zone":"Asia/Kathmandu"}`) // 13:45 there, and midnight is at a quarter past
	w.sellsPresents()
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	w.shop().Create("YEN", `{"type":"GIFT_VOUCHER","gift":{"amount":5000,"currency":"JPY"}}`)
	one, south := w.till("One", "n"), inBranch(w.c, "s")
	sums := func(date string) *wire.DaySums {
		t.Helper()
		out, err := w.reports.DaySums(t.Context(), w.c, date)
		w.ok(err)
		return out
	}
	var both wire.RedeemResponse
	w.ok(w.Redeem(t.Context(), one, bootstraptest.Decode[wire.RedeemRequest](t, `{"redeemables":[{"object":"voucher","id":"SALE"},{"object":"voucher","id":"CARD"}],
		"order":{"source_id":"both","items":[{"product_id":"sock","quantity":2,"price":500}]}}`), &both))
	back, err := w.Return(t.Context(), south, both.Parent.ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"product_id":"sock"}]}`))
	w.ok(err)
	same(t, "the branch of the return", back.BranchID, w.branch("s", `"name":"South"`).ID)
	_, err = w.shop().TryAs(south, "YEN", `,"order":{"amount":700,"currency":"JPY"}`)
	w.ok(err)
	w.ok(w.orderAs(one, bobs("gifts", "PAID", present(2, 2500, ""))))
	w.ok(w.orderAs(one, bobs("gifts", "FULFILLED", present(2, 2500, ""))))
	w.advance((10*60+15)*60_000 - 1)
	late, err := w.saleAs(w.c)
	w.ok(err)
	own, err := w.reports.TillDay(t.Context(), one)
	w.ok(err)
	const ofOne = "USD,2,1.00,9.00,2,50.00,0,0.00,0.00,0,0.00,0.00,0.00,0.00,0.00"
	w.dayIs(own, "till,North,One,"+ofOne, "branch,North,,"+ofOne, "project,,,"+ofOne)

	w.advance(1)
	_, err = w.putTill("One", `"branch_id":"s"`)
	w.ok(err)
	_, err = w.Rollback(t.Context(), one, late.ID, &wire.RollbackRequest{})
	w.ok(err)
	w.ok(w.orderAs(one, bobs("gifts", "CANCELED", present(2, 2500, ""))))
	w.branch("n", `"active":false`)
	for range 2 {
		const yen, returned, nowhere = "JPY,1,0,700,0,0,0,0,0,0,0,0,0,0,0", "USD,0,0.00,0.00,0,0.00,2,0.50,4.50,0,0.00,0.00,0.00,0.00,0.00", "USD,1,1.00,0.00,0,0.00,0,0.00,0.00,0,0.00,0.00,0.00,0.00,0.00"
		w.dayIs(sums("2027-01-15"), "till,South,,"+yen, "till,North,One,"+ofOne, "till,South,,"+returned, "till,,,"+nowhere,
			"branch,South,,"+yen, "branch,North,,"+ofOne, "branch,South,,"+returned, "branch,,,"+nowhere,
			"project,,,"+yen, "project,,,USD,3,2.00,9.00,2,50.00,2,0.50,4.50,0,0.00,0.00,0.00,0.00,0.00")
		const undone = "USD,0,0.00,0.00,0,0.00,1,1.00,0.00,2,50.00,0.00,0.00,0.00,50.00"
		w.dayIs(sums("2027-01-16"), "till,South,One,"+undone, "branch,South,,"+undone, "project,,,"+undone)
		w.advance(2 * day)
		w.archiveAll()
		w.ok(w.Close())
		w.ok(w.fs.RemoveAll("data/views"))
		w.Engine = open(t, w.fs, func(c *Config) { c.Clock = w.clock })
	}
	_, err = w.reports.DaySums(t.Context(), w.c, "yesterday")
	w.wants(err, wire.KeyInvalidQueryParams)
}

// Without this an order that is changed at a till counts there twice, or as undone.
func TestAChangedOrderCountsAsItIsNow(t *testing.T) {
	w := twoBranches(t, `,"branch_ids":["n"],"limits":[{"scope":"per_branch","redemptions":1}]`)
	one := w.till("One", "n")
	_, err := w.shop().TryAs(one, "SALE", `,"order":{"source_id":"o","items":[`+goodsLine("sock", 2, 500)+`]}`)
	w.ok(err)
	w.ok(w.ChangeOrder(t.Context(), one, "o", bootstraptest.Decode[wire.OrderChange](t, `{"order":`+items(goodsLine("sock", 1, 60))+`}`), new(wire.RedeemResponse)))
	sums, err := w.reports.DaySums(t.Context(), w.c, "")
	w.ok(err)
	const now = "USD,1,0.60,0.00,0,0.00,0,0.00,0.00,0,0.00,0.00,0.00,0.00,0.00"
	w.dayIs(sums, "till,North,One,"+now, "branch,North,,"+now, "project,,,"+now)
	w.changes("o", `{"order":`+items(goodsLine("sock", 1, 500))+`}`, "400 0") // by the head office: the use stays that of the branch
	_, err = w.saleAs(one)
	w.wants(err, wire.KeyQuantityExceeded)
}

// Without this each redemption of a shop that has no tills pays for those of others.
func TestRedemptionWithoutStoreAllocatesNothing(t *testing.T) {
	suite.Serial(t)
	w := twoBranches(t, "")
	v := w.core.Catalog.View()
	allocs := testing.AllocsPerRun(1000, func() {
		if at, err := w.core.LocationOf(&w.c, v); err != nil || at.Branch != 0 {
			t.Fatal(at, err)
		}
	})
	same(t, "allocations", allocs, 0)
}

// Without this a cashier in a shop that has set up no tills has no sums for her cash book, or those of her colleague.
func TestCashierWithoutRegisterHasOwnTotals(t *testing.T) {
	w := twoBranches(t, "")
	kim, lee := w.member("kim@shop.example", staff.Till), w.member("lee@shop.example", staff.Till)
	w.shop().Create("CARD", `{"gift":{"amount":300}}`)
	for _, c := range []Call{kim, lee, lee, w.c} {
		_, err := w.saleAs(c)
		w.ok(err)
	}
	both := new(wire.RedeemResponse)
	w.ok(w.Redeem(t.Context(), kim, bootstraptest.Decode[wire.RedeemRequest](t,
		`{"redeemables":[{"object":"voucher","id":"SALE"},{"object":"voucher","id":"CARD"}],"order":{"amount":1000,"status":"PAID"}}`), both))
	_, err := w.Rollback(t.Context(), kim, both.Redemptions[1].ID, new(wire.RollbackRequest))
	w.ok(err)
	f := func(c Call, want string) {
		t.Helper()
		own, err := w.reports.TillDay(t.Context(), c)
		w.ok(err)
		var got []string
		for _, r := range own.Total {
			got = append(got, fmt.Sprint(r.Redemptions, r.DiscountAmount, r.GiftAmount, r.GiftAmountBack))
		}
		same(t, "her day", strings.Join(got, ";"), want)
	}
	f(kim, "3 200 300 300")
	f(lee, "2 200 0 0")
	f(w.c, "")
	all, err := w.reports.DaySums(t.Context(), w.c, "")
	w.ok(err)
	same(t, "rows of the shop, and its redemptions", fmt.Sprint(len(all.Tills), all.Total[0].Redemptions), "1 6")
}

// Without this the budget of each branch binds the web shop for good, and nobody learns where a customer was turned away.
func TestTheWebShopHasABudgetOfItsOwn(t *testing.T) {
	w := twoBranches(t, `,"limits":[{"scope":"per_branch","discount_amount":100},{"scope":"per_branch","branch_id":"brn_none","discount_amount":300}]`)
	f := func(branch string, sales int, place string) {
		t.Helper()
		for range sales {
			_, err := w.saleAs(inBranch(w.c, branch))
			w.ok(err)
		}
		_, err := w.saleAs(inBranch(w.c, branch))
		last, failed := w.reports.Refusals(t.Context(), w.c, RefusalQuery{Limit: 1})
		w.ok(failed)
		if bootstraptest.KeyOf(err) != wire.KeyBudgetExceeded || last.Data[0].BranchID != place {
			t.Errorf("in %q: %v, %+v", branch, err, last.Data)
		}
	}
	f("n", 1, w.branch("n", `"name":"North"`).ID)
	f("", 3, "")
}
