package test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// ofEachLog is so many of a kind that each of four logs has some.
const ofEachLog = 16

// twoDays is a shop with four logs. What it did on the first day is in the archive.
type twoDays struct {
	*world
	card, friends string
	stacks        []string
	returned      []string // redemptions of which goods came back twice
}

func newTwoDays(t *testing.T) *twoDays {
	w := &twoDays{world: newWorld(t, 4)}
	w.card, w.friends = w.club(pointForEuro), w.referral("")
	w.shop().TenPercent("Spring", "", "")
	w.shop().TenPercent("News", `,"type":"AUTO_UPDATE"`, "")
	w.shop().TenPercent("Often", "", `,"redemption":{"quantity":null}`)
	tiers := &wire.StackTiers{IDs: w.twoTiersOfOneLog()}
	for i := range ofEachLog {
		stack, err := w.CreatePromotionStack(t.Context(), w.c, "Autumn", &wire.PromotionStackCreate{Name: fmt.Sprint("stack ", i), Tiers: tiers})
		w.ok(err)
		w.stacks = append(w.stacks, stack.ID)
	}
	w.day("MON", 1)
	w.advance(day + 1)
	w.archiveAll()
	w.day("TUE", 2)
	return w
}

func (w *twoDays) twoTiersOfOneLog() []string {
	tiers := w.promotion("Autumn", "", off(10, ""), off(20, ""), off(30, ""), off(40, ""), off(50, ""))
	for i, one := range tiers {
		for _, other := range tiers[:i] {
			if _, err := w.together("", `,"order":{"amount":500}`, one.ID, other.ID); err == nil {
				return []string{one.ID, other.ID}
			}
		}
	}
	w.t.Fatal("five tiers lie in five logs")
	return nil
}

func (w *twoDays) day(name string, nth int) {
	ctx, file := w.t.Context(), "code\n"
	for i := range 3 * ofEachLog {
		file += fmt.Sprintf("%s-%d\n", name, i)
	}
	if got := w.imported("Spring", FormatCSV, file+name+"-0\n"); !strings.HasPrefix(got, fmt.Sprint(3*ofEachLog, " created")) {
		w.t.Fatal(got)
	}
	for i := range ofEachLog {
		own, identity := fmt.Sprint(name, "-", i), fmt.Sprint(name, "-customer-", i)
		w.shop().Customer(`{"source_id":"` + identity + `","email":"` + identity + `@example.com"}`)
		_, err := w.shop().Try(own, own, `,"customer":{"source_id":"`+identity+`"},"order":{"amount":1000}`)
		w.ok(err)
		w.shop().Create(own+"-CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
		w.sold(own+"-paid", own+"-CARD", `,"amount":700`)

		w.shop().Add("Often", own+"-OFTEN", twentyOff)
		id, _ := w.sold(own, own+"-OFTEN", `,"items":[{"product_id":"shirt","quantity":4,"price":2000}]`)
		for _, key := range []string{"first", "second"} {
			w.advance(1)
			_, err = w.sendsBack(key, id, `{"items":[{"product_id":"shirt","quantity":1}]}`)
			w.ok(err)
		}
		w.returned = append(w.returned, id)
		_, err = w.UpdateVoucher(ctx, w.c, own+"-OFTEN", bootstraptest.Decode[wire.VoucherUpdate](w.t, `{"discount":{"type":"AMOUNT","amount_off":1}}`))
		w.ok(err)
		w.sold(own+"-later", own+"-OFTEN", `,"amount":300`)
		w.asksAgain(name, i)
	}
	w.ok(w.DeleteCustomer(ctx, w.c, w.shop().Customer(`{"source_id":"gone"}`).ID))
	w.sell(name, `,"amount":1000,"status":"PAID"`)
	w.points(w.card, int64(10*nth))
	w.shop().Redeem(w.friends, `,"customer":{"source_id":"`+name+`-friend"},"order":{"amount":1000}`)
	w.advance(1)
	w.sell(name+"-open", `,"amount":1`) // several logs reward when something later is known
	w.rewards(nth, name+"-friend", 500)
}

// asksAgain does what is known by a name or a key on a slot of its own log, and returns the ids that it is answered with.
func (w *twoDays) asksAgain(name string, i int) string {
	ctx, own := w.t.Context(), fmt.Sprint(name, "-", i)
	identity := fmt.Sprintf(`{"customer":{"source_id":"%s-customer-%d"},"campaign":"News"`, name, i)
	named := w.publish(identity + `,"source_id":"` + own + `"}`)
	keyed, err := w.publishAs(w.shop().Keyed(own), identity+`}`)
	w.ok(err)
	stacked, err := w.together(own, `,"order":{"amount":500}`, w.stacks[i])
	w.ok(err)
	changed, err := w.reorder(own, own+"-later", `{"order":{"amount":400}}`)
	w.ok(err)
	m, rec := w.core.MessageOf(w.c.Caller.Project, own, nil), new(shard.Record)
	known, err := w.domain.FindMessage(&w.c, m, rec)
	if w.ok(err); !known {
		w.ok(w.domain.RecordMessage(ctx, &w.c, m, nil))
		_, err = w.domain.FindMessage(&w.c, m, rec)
		w.ok(err)
	}
	return fmt.Sprint(named.ID, keyed.ID, stacked.Parent.ID, changed.Redemptions[0].ID, rec.ID)
}

// opened restores a backup for changes.
func (w *world) opened(cfg RestoreConfig) (*world, BackupInfo) {
	w.t.Helper()
	cfg.FS = w.fs
	cfg.WithoutErasures = true
	info, err := RestoreTo(w.t.Context(), cfg)
	w.ok(err)
	out := &world{t: w.t, fs: w.fs, clock: w.clock}
	out.Engine = open(w.t.(*testing.T), w.fs, func(c *Config) { c.Clock, c.Dir, c.EndRecovery = w.clock, cfg.Dir, true })
	out.c = out.campaigns.Default()
	out.keys.Store(w.keys.Load())
	return out, info
}

var ofTheMoment = regexp.MustCompile(`"(cursor|next_cursor|as_of)":"[^"]*"`)

// audit is all that the API tells of a shop, a line for each thing.
func (w *world) audit() (lines []string) {
	w.t.Helper()
	ctx, c := w.t.Context(), w.c
	await.Until(w.t, "the lists", func() bool {
		for _, s := range w.Status().Shards {
			if s.ViewSeq < uint64(s.Records) {
				return false
			}
		}
		return true
	})
	add := func(v any, err error) {
		w.ok(err)
		lines = append(lines, strings.Split(ofTheMoment.ReplaceAllString(jsonOf(w.t, v), ""), "},{")...)
	}
	for p, more := (Page{Limit: 100, Number: 1}), true; more; p.Number++ {
		vouchers, err := w.Vouchers(ctx, c, VoucherQuery{Page: p})
		add(vouchers, err)
		redemptions, err := w.Redemptions(ctx, c, RedemptionQuery{Page: p})
		add(redemptions, err)
		orders, err := w.Orders(ctx, c, OrderQuery{Page: p})
		add(orders, err)
		add(w.Customers(ctx, c, CustomerQuery{Page: p}))
		add(w.Publications(ctx, c, PublicationQuery{Page: p}))
		add(w.AsyncActions(ctx, c, p))
		more = vouchers.HasMore || redemptions.HasMore || orders.HasMore
	}
	campaigns, err := w.Campaigns(ctx, c, CampaignQuery{})
	add(campaigns, err)
	for _, one := range campaigns.Data {
		add(w.CampaignTotals(ctx, c, one.ID))
	}
	for cursor, more := "", true; more; {
		events, err := w.Events(ctx, c, cursor, 100)
		w.ok(err)
		for i := range events.Data {
			add(&events.Data[i], nil)
		}
		cursor, more = events.NextCursor, events.HasMore
	}
	return lines
}

func (w *world) tellsAs(want []string) {
	w.t.Helper()
	got := w.audit()
	for i := range min(len(got), len(want)) {
		if got[i] != want[i] {
			w.t.Fatalf("line %d:\n got %s\nwant %s", i, got[i], want[i])
		}
	}
	if len(got) != len(want) {
		w.t.Fatalf("%d lines, want %d", len(got), len(want))
	}
}

// Without this a shop that began with several logs keeps their restrictions for ever; or loses with them what it had: a
// code is given out twice, goods are refunded again, a message of a queue redeems once more.
func TestRestoreMergesLogs(t *testing.T) {
	t.Parallel()
	old := newTwoDays(t)
	old.node.PurgeErased(t.Context()) // the backup then starts from a truncated log
	ctx := t.Context()
	var answered []string
	for i := range ofEachLog {
		answered = append(answered, old.asksAgain("TUE", i))
	}
	if !old.shop().Validate("TUE-1-CARD", `,"order":{"amount":5000},"session":{"type":"LOCK","key":"cart"}`).Valid {
		t.Fatal("nothing is reserved")
	}
	_, err := old.tryStack("", "MON-40 MON-41 MON-42 MON-43 MON-44 MON-45 MON-46 MON-47 TUE-40 TUE-41", `,"order":{"amount":1000}`)
	if err == nil {
		t.Fatal("codes of several logs are redeemed together")
	}
	cursor, err := old.EventsNow(ctx, old.c)
	old.ok(err)
	want := old.audit()
	_, err = old.Backup(ctx, "backup")
	old.ok(err)
	old.keepIn(old.place("kept")).round()

	var w *twoDays
	for _, from := range []string{"backup", "kept"} {
		one, info := old.opened(RestoreConfig{From: from, Dir: "of-" + from})
		if info.Joined != 4 || len(one.core.Shards) != 1 || one.archivedRecords() < old.archivedRecords() || one.archivedRecords() == 0 {
			t.Fatalf("%s: %+v, %d records archived", from, info, one.archivedRecords())
		}
		one.tellsAs(want)
		_, err = one.Events(ctx, one.c, cursor, 1)
		one.wants(err, wire.KeyInvalidQueryParams)
		w = &twoDays{one, old.card, old.friends, old.stacks, old.returned}
		w.knows(answered)
		one.tellsAs(want)
	}
	w.goesOn()
	if backup, info := old.opened(RestoreConfig{From: "backup", Dir: "as-it-was", KeepLogs: true}); info.Joined != 0 || len(backup.core.Shards) != 4 {
		t.Errorf("the logs were to stay: %+v", info)
	}
}

// knows asks again what was answered before the restore.
func (w *twoDays) knows(answered []string) {
	for i, want := range answered {
		if got := w.asksAgain("TUE", i); got != want {
			w.t.Errorf("asked again: %s, want %s", got, want)
		}
		own := fmt.Sprint("TUE-", i)
		_, err := w.shop().Try(own, own, `,"customer":{"source_id":"TUE-customer-`+fmt.Sprint(i)+`"},"order":{"amount":1000}`)
		w.ok(err)
		w.publish(fmt.Sprintf(`{"customer":{"source_id":"MON-customer-%d"},"campaign":"News","source_id":"MON-%d"}`, i, i))
		if known, err := w.domain.FindMessage(&w.c, w.core.MessageOf(w.c.Caller.Project, fmt.Sprint("MON-", i), nil), new(shard.Record)); !known {
			w.t.Errorf("a message in the archive is not known: %v", err)
		}
	}
	found, err := w.Customers(w.t.Context(), w.c, CustomerQuery{Email: "MON-customer-3@example.com"})
	if w.ok(err); len(found.Data) != 1 {
		w.t.Errorf("%d customers with her address", len(found.Data))
	}
	w.shop().Declined("TUE-1-CARD", `,"order":{"amount":5000}`, wire.KeyLockedBySession)
}

// goesOn changes what is from before the restore, and does what several logs refuse.
func (w *twoDays) goesOn() {
	for _, id := range w.returned {
		back, err := w.sendsBack("third", id, `{"items":[{"product_id":"shirt","quantity":1}]}`)
		if w.ok(err); back.Amount != 1600 {
			w.t.Errorf("%d for the third shirt", back.Amount)
		}
	}
	w.sell("WED", `,"amount":1000,"status":"PAID"`)
	w.points(w.card, 30)
	w.shop().Redeem(w.friends, `,"customer":{"source_id":"WED-friend"},"order":{"amount":1000}`)
	w.rewards(3, "WED-friend", 500)
	w.redeemStack("MON-0-OFTEN MON-1-OFTEN MON-2-OFTEN MON-3-OFTEN MON-4-OFTEN", `,"order":{"amount":1000}`)
	if next := w.publish(`{"customer":{"source_id":"ann"},"campaign":"Spring"}`).Voucher; next.Redemption.RedeemedQuantity != 0 {
		w.t.Errorf("%s is given out", next.Code)
	}
	w.limited("Scarce", `{"scope":"per_campaign","redemptions":1}`, "")
	_, err := w.MergeCustomers(w.t.Context(), w.c, "MON-customer-0", &wire.CustomerMerge{From: "TUE-customer-1"})
	w.ok(err)
	w.advance(day + 1)
	w.archiveAll()
	w.ok(domain.CheckHistory(w.core.Shards[0]))
}

// Without this an import that each log was half through with is never finished, or makes its codes twice.
func TestLogsAreNotMergedWhileJobRuns(t *testing.T) {
	suite.Parallel(t)
	w, fs := newHeldWorld(t, 4)
	w.shop().TenPercent("Many", "", "")
	w.shop().Add("Many", "TAKEN", `{}`)
	file := "code\nTAKEN\n"
	for i := range 5000 {
		file += fmt.Sprintf("M-%d\n", i)
	}
	job, err := w.bulk.Import(t.Context(), w.c, "Many", FormatCSV, strings.NewReader(file))
	w.ok(err)
	<-fs.reached
	_, err = w.Backup(t.Context(), "backup")
	w.ok(err)
	fs.release()
	again, info := w.opened(RestoreConfig{From: "backup", Dir: "restored"})
	if len(again.core.Shards) != 4 || !strings.Contains(info.NotJoined, job.AsyncActionID) {
		t.Fatalf("%+v", info)
	}
	again.awaitJobs()
	_, err = again.Backup(t.Context(), "later")
	w.ok(err)
	one, info := w.opened(RestoreConfig{From: "later", Dir: "one"})
	if done, err := one.AsyncAction(t.Context(), one.c, job.AsyncActionID); err != nil || info.Joined != 4 || done.Result.DoneCount != 5000 || done.Result.FailedCount != 1 {
		t.Errorf("%+v, %+v, %v", info, done, err)
	}
}
