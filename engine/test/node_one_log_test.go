package test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/dev/answers"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/wire"
)

// twoDays is the shop of testdata/logs/two-days.tar.gz.
type twoDays struct {
	*world `json:"-"`

	Now, Keys     int64
	Archived      uint64
	Card, Friends string
	Stacks        []string
	Returned      []string // redemptions of which goods came back twice
	Answered      []string // by asksAgain
	Cursor        string   // of the events
	Audit         []string
}

// loadLogs returns a disk with an archive of testdata/logs, and decodes its shop.json.
func loadLogs(t *testing.T, name string, shop any) *vfs.MemFS {
	t.Helper()

	disk := vfs.NewCrashableMem()
	if err := unpackInto(disk, "", "testdata/logs/"+name+".tar.gz"); err != nil {
		t.Fatal(err)
	}

	text, err := durable.ReadFile(disk, "shop.json")
	if err == nil {
		err = json.Unmarshal(text, shop)
	}
	if err != nil {
		t.Fatal(err)
	}

	// The clone has everything synced, as the disk of a stopped server does.
	return disk.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: 100, RNG: rand.New(rand.NewPCG(1, 2))})
}

// loadTwoDays returns the shop before it is opened.
func loadTwoDays(t *testing.T) *twoDays {
	t.Helper()

	w := new(twoDays)
	w.world = &world{t: t, fs: loadLogs(t, "two-days", w)}
	w.clock = clock.NewFakeMilli(w.Now)

	return w
}

// asksAgain does what is known by a name or a key on a slot of its own log, and returns the ids that it is answered with.
func (w *twoDays) asksAgain(name string, i int) string {
	ctx, own := w.t.Context(), fmt.Sprint(name, "-", i)
	identity := fmt.Sprintf(`{"customer":{"source_id":"%s-customer-%d"},"campaign":"News"`, name, i)
	named := w.publish(identity + `,"source_id":"` + own + `"}`)
	keyed, err := w.publishAs(w.shop().Keyed(own), identity+`}`)
	w.ok(err)
	stacked, err := w.together(own, `,"order":{"amount":500}`, w.Stacks[i])
	w.ok(err)
	changed, err := w.reorder(own, own+"-later", `{"order":{"amount":400}}`)
	w.ok(err)
	m, rec := w.core.MessageOf(w.c.Caller.Project, own, nil), new(journal.Record)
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
		vouchers, err := w.vouchers.Vouchers(ctx, c, VoucherQuery{Page: p})
		add(vouchers, err)
		redemptions, err := w.reports.Redemptions(ctx, c, RedemptionQuery{Page: p})
		add(redemptions, err)
		orders, err := w.orders.Orders(ctx, c, OrderQuery{Page: p})
		add(orders, err)
		add(w.customers.Customers(ctx, c, CustomerQuery{Page: p}))
		add(w.publications.Publications(ctx, c, PublicationQuery{Page: p}))
		add(w.bulk.AsyncActions(ctx, c, p))
		more = vouchers.HasMore || redemptions.HasMore || orders.HasMore
	}
	campaigns, err := w.campaigns.Campaigns(ctx, c, CampaignQuery{})
	add(campaigns, err)
	for _, one := range campaigns.Data {
		add(w.reports.CampaignTotals(ctx, c, one.ID))
	}
	for cursor, more := "", true; more; {
		events, err := w.events.Events(ctx, c, cursor, 100)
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

var recordedFact = regexp.MustCompile(`"(id|code|amount|total_amount|balance|redeemed_quantity)":("[^"]*"|\d+)`)

// hasRecordedFacts checks that the audit has the IDs and amounts of the recorded one, in their order.
func (w *twoDays) hasRecordedFacts(audit []string) {
	w.t.Helper()

	got := recordedFact.FindAllString(answers.WithReleasedTotals(strings.Join(audit, "\n")), -1)

	for n, want := range recordedFact.FindAllString(strings.Join(w.Audit, "\n"), -1) {
		i := slices.Index(got, want)
		if i < 0 {
			w.t.Fatalf("fact %d is missing: %s", n, want)
		}

		got = got[i+1:]
	}
}

// checkMerged checks that no code is given out twice, no goods are refunded again, and no message redeems once more.
func (w *twoDays) checkMerged() {
	w.keys.Store(w.Keys)

	if got := w.archivedRecords(); len(w.core.Shards) != 1 || got < w.Archived {
		w.t.Fatalf("%d logs, %d of %d records archived", len(w.core.Shards), got, w.Archived)
	}

	audit := w.audit()
	w.hasRecordedFacts(audit)

	_, err := w.events.Events(w.t.Context(), w.c, w.Cursor, 1)
	w.wants(err, wire.KeyInvalidQueryParams)

	w.knows(w.Answered)
	w.tellsAs(audit)
	w.goesOn()
}

func TestStartupMergesLogs(t *testing.T) {
	t.Parallel()

	w := loadTwoDays(t)
	w.ok(w.openDir("data").Close())

	w.world = w.openDir("data")
	if w.node.Recovery != nil {
		t.Error("the merged directory is in recovery mode")
	}

	w.checkMerged()
}

func TestRestoreMergesLogs(t *testing.T) {
	t.Parallel()

	for _, from := range []string{"backup", "kept"} {
		t.Run(from, func(t *testing.T) {
			w := loadTwoDays(t)

			var info BackupInfo
			if w.world, info = w.opened(RestoreConfig{From: from, Dir: "restored"}); info.Joined != 4 {
				t.Fatalf("merged logs = %d, want 4", info.Joined)
			}

			w.checkMerged()
		})
	}
}

// knows asks again what was answered before the merge.
func (w *twoDays) knows(answered []string) {
	for i, want := range answered {
		if got := w.asksAgain("TUE", i); got != want {
			w.t.Errorf("asked again: %s, want %s", got, want)
		}
		own := fmt.Sprint("TUE-", i)
		_, err := w.shop().Try(own, own, `,"customer":{"source_id":"TUE-customer-`+fmt.Sprint(i)+`"},"order":{"amount":1000}`)
		w.ok(err)
		w.publish(fmt.Sprintf(`{"customer":{"source_id":"MON-customer-%d"},"campaign":"News","source_id":"MON-%d"}`, i, i))
		if known, err := w.domain.FindMessage(&w.c, w.core.MessageOf(w.c.Caller.Project, fmt.Sprint("MON-", i), nil), new(journal.Record)); !known {
			w.t.Errorf("a message in the archive is not known: %v", err)
		}
	}
	found, err := w.customers.Customers(w.t.Context(), w.c, CustomerQuery{Email: "MON-customer-3@example.com"})
	if w.ok(err); len(found.Data) != 1 {
		w.t.Errorf("%d customers with her address", len(found.Data))
	}
	w.shop().Declined("TUE-1-CARD", `,"order":{"amount":5000}`, wire.KeyLockedBySession)
}

// goesOn changes what is from before the merge, and does what several logs refused.
func (w *twoDays) goesOn() {
	for _, id := range w.Returned {
		back, err := w.sendsBack("third", id, `{"items":[{"product_id":"shirt","quantity":1}]}`)
		if w.ok(err); back.Amount != 1600 {
			w.t.Errorf("%d for the third shirt", back.Amount)
		}
	}
	w.sell("WED", `,"amount":1000,"status":"PAID"`)
	w.points(w.Card, 30)
	w.shop().Redeem(w.Friends, `,"customer":{"source_id":"WED-friend"},"order":{"amount":1000}`)
	w.rewards(3, "WED-friend", 500)
	w.redeemStack("MON-0-OFTEN MON-1-OFTEN MON-2-OFTEN MON-3-OFTEN MON-4-OFTEN", `,"order":{"amount":1000}`)
	if next := w.publish(`{"customer":{"source_id":"ann"},"campaign":"Spring"}`).Voucher; next.Redemption.RedeemedQuantity != 0 {
		w.t.Errorf("%s is given out", next.Code)
	}
	w.limited("Scarce", `{"scope":"per_campaign","redemptions":1}`, "")
	_, err := w.customers.MergeCustomers(w.t.Context(), w.c, "MON-customer-0", &wire.CustomerMerge{From: "TUE-customer-1"})
	w.ok(err)
	w.advance(day + 1)
	w.archiveAll()
	w.ok(domain.CheckHistory(w.core.Shards[0]))
}
