package test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

const (
	retireDelay = 24 * time.Hour
	// mailingCodes fill two pages of the creation log.
	mailingCodes = 2100
)

// retireDead archives all records, retires the codes that have been dead for a delay, and archives those
// too. It returns their number.
func (w *world) retireDead(delay time.Duration) int64 {
	w.t.Helper()
	w.archiveEarly()

	retired, err := w.node.RetireDead(w.t.Context(), w.core.Shards[0], delay)
	w.ok(err)
	w.archiveRetired()

	return retired
}

// archiveRetired archives the batches of retired codes, so that only the index has them.
func (w *world) archiveRetired() {
	w.t.Helper()
	w.awaitRetiredIndex()
	w.archiveEarly()
}

// awaitRetiredIndex is needed before a request for an archived batch, which waits only briefly for the index.
func (w *world) awaitRetiredIndex() {
	w.t.Helper()
	w.ok(w.core.Shards[0].Retired.CatchUpAll(w.t.Context()))
}

func (w *world) endIn(campaign string, d time.Duration) {
	w.t.Helper()

	_, err := w.endAt(w.c, campaign, fmt.Sprintf("%q", w.clock.Now().Add(d).UTC().Format(time.RFC3339)))
	w.ok(err)
}

func mailingFile(prefix string, codes int) string {
	var file strings.Builder
	file.WriteString("Code\n")

	for i := range codes {
		fmt.Fprintf(&file, "%s-%05d\n", prefix, i)
	}

	return file.String()
}

// endedMailing is an expired campaign. Ann has used its first code and holds the second, and the third
// is deleted. The code LIVE is of another campaign.
type endedMailing struct {
	*world
	redemption string
}

func newEndedMailing(t *testing.T, change ...func(*Config)) *endedMailing {
	w := newWorld(t, 1, change...)
	w.shop().Create("LIVE", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	w.shop().TenPercent("Mailing", "", `,"redemption":{"quantity":1,"per_customer":1}`)
	w.imported("Mailing", FormatCSV, mailingFile("OLD", mailingCodes))

	m := &endedMailing{world: w, redemption: w.shop().Redeem("OLD-00000", `,"customer":{"source_id":"ann"}`+tenDollars).ID}
	w.publish(`{"customer":{"source_id":"ann"},"voucher":"OLD-00001"}`)
	w.ok(w.vouchers.DeleteVoucher(t.Context(), w.c, "OLD-00002"))

	w.endIn("Mailing", time.Hour)
	w.advance((time.Hour + retireDelay).Milliseconds())

	return m
}

// reads returns requests that read retired codes, each in another way.
func (m *endedMailing) reads() map[string]func() (any, error) {
	ctx := m.t.Context()

	return map[string]func() (any, error){
		"by text":    func() (any, error) { return m.vouchers.Voucher(ctx, m.c, "OLD-00000") },
		"deleted":    func() (any, error) { return m.vouchers.Voucher(ctx, m.c, "OLD-00002") },
		"lookalike":  func() (any, error) { return m.vouchers.Voucher(ctx, m.c, " OLD-00003 ") },
		"redemption": func() (any, error) { return m.orders.Redemption(ctx, m.c, m.redemption) },
		"list":       func() (any, error) { return m.vouchers.Vouchers(ctx, m.c, VoucherQuery{Campaign: "Mailing"}) },
		"filter":     func() (any, error) { return m.vouchers.Vouchers(ctx, m.c, VoucherQuery{Code: "OLD-00004"}) },
		"wallet":     func() (any, error) { return m.publications.Redeemables(ctx, m.c, "ann", WalletQuery{}) },
		"free codes": func() (any, error) { return m.vouchers.KeptCodes(ctx, m.c, "Mailing") },
		"decline": func() (any, error) {
			return m.shop().Try("", "OLD-00005", `,"customer":{"source_id":"ann"}`+tenDollars)
		},
		"duplicate": func() (any, error) {
			return m.CreateVoucher(ctx, m.c, "OLD-00006", bootstraptest.Decode[wire.VoucherCreate](m.t, singleUseCode))
		},
		"events": func() (any, error) {
			events, err := m.events.Events(ctx, m.c, "", 100)
			if err != nil {
				return nil, err
			}

			var codes []string
			for _, event := range events.Data {
				codes = append(codes, event.Data.Code)
			}

			return slices.DeleteFunc(codes, func(code string) bool { return !strings.HasPrefix(code, "OLD-") }), nil
		},
		"export": func() (any, error) {
			var file strings.Builder
			err := m.bulk.ExportCSV(ctx, m.c, "Mailing", &file)

			return file.String(), err
		},
	}
}

// responses returns the body or error key of each read, once it is available.
func (m *endedMailing) responses() map[string]string {
	m.t.Helper()
	m.ok(m.customers.AwaitViews(m.t.Context()))

	all := map[string]string{}

	for name, read := range m.reads() {
		await.Until(m.t, name, func() bool {
			response, err := read()
			if all[name] = bootstraptest.KeyOf(err); err == nil {
				all[name] = withoutTimeOfRead(m.t, response)
			}

			return all[name] != wire.KeyUnavailable
		})
	}

	return all
}

func withoutTimeOfRead(t testing.TB, response any) string {
	encoded, err := json.Marshal(response)
	if err != nil {
		t.Fatal(err)
	}

	var fields map[string]any
	if json.Unmarshal(encoded, &fields) != nil {
		return string(encoded)
	}

	delete(fields, "as_of")

	return fmt.Sprint(fields)
}

func (m *endedMailing) wantResponses(when string, want map[string]string) {
	m.t.Helper()

	for name, got := range m.responses() {
		if got != want[name] {
			m.t.Errorf("%s, %s = %.600s, want %.600s", when, name, got, want[name])
		}
	}
}

func (w *world) retiredCodes() uint32 { return w.Status().Shards[0].RetiredCodes }

func TestRetirementChangesNoResponse(t *testing.T) {
	m := newEndedMailing(t)
	want := m.responses()

	if retired := m.retireDead(retireDelay); retired != mailingCodes || m.retiredCodes() != mailingCodes {
		t.Fatalf("retired %d codes, and the status has %d; want %d", retired, m.retiredCodes(), mailingCodes)
	}

	m.wantResponses("after retirement", want)

	m.restartFromSnapshot()
	m.wantResponses("after a restart", want)

	m.ok(m.Close())
	m.ok(m.fs.RemoveAll("data/views"))
	m.world = m.openDir("data")
	m.wantResponses("without the views", want)
}

func TestUndecidedLookupIsUnavailable(t *testing.T) {
	m := newEndedMailing(t)
	want := m.responses()
	m.retireDead(0)

	index := m.core.Shards[0].Retired
	m.ok(index.Close())

	for name, read := range m.reads() {
		if _, err := read(); bootstraptest.KeyOf(err) != wire.KeyUnavailable {
			t.Errorf("%s: error = %v, want %s", name, err, wire.KeyUnavailable)
		}
	}

	m.shop().Redeem("LIVE", tenDollars)

	m.ok(index.Open())
	m.wantResponses("with the index", want)
}

func TestFloodOfGuessesHidesNoRetiredCode(t *testing.T) {
	m := newEndedMailing(t)
	m.retireDead(0)
	m.restartFromSnapshot() // so that the filter of resident codes lacks them

	for i := range 600 {
		_ = m.shop().Declined(fmt.Sprint("GUESS-", i), tenDollars, wire.KeyNotFound)
	}

	_ = m.shop().Declined("OLD-00005", `,"customer":{"source_id":"ann"}`+tenDollars, "voucher_expired")
}

func TestExtendedCampaignRevivesEachCodeForOneUse(t *testing.T) {
	m := newEndedMailing(t)
	m.retireDead(0)
	m.endIn("Mailing", time.Hour)

	if got := m.retiredCodes(); got != mailingCodes {
		t.Errorf("%d codes are retired after the extension, want all %d", got, mailingCodes)
	}

	var buyers sync.WaitGroup
	var successes atomic.Int64

	for i := range 8 {
		buyers.Go(func() {
			switch _, err := m.shop().Try("", "OLD-00005", fmt.Sprintf(`,"customer":{"source_id":"c%d"}`, i)+tenDollars); {
			case err == nil:
				successes.Add(1)
			case bootstraptest.KeyOf(err) != "quantity_exceeded":
				t.Errorf("buyer %d: %v", i, err)
			}
		})
	}

	buyers.Wait()

	if successes.Load() != 1 {
		t.Errorf("%d redemptions of one code, want 1", successes.Load())
	}

	if next := m.publish(`{"customer":{"source_id":"bo"},"campaign":"Mailing"}`).Voucher.Code; next != "OLD-00003" {
		t.Errorf("published %s, want the first free code, OLD-00003", next)
	}

	_ = m.shop().Declined("OLD-00000", `,"customer":{"source_id":"ann"}`+tenDollars, "quantity_exceeded")
	m.rollBack(m.redemption)
	m.shop().Redeem("OLD-00000", `,"customer":{"source_id":"ann"}`+tenDollars)
}

func TestBatchKeepsItsOrderWithARetiredCode(t *testing.T) {
	w := newWorld(t, 1)
	w.limited("Once", `{"scope":"per_customer_per_campaign","redemptions":1}`, "")
	w.imported("Once", FormatCSV, "Code\nRETIRED\n")
	w.archiveEarly()

	_, err := w.node.RetireAll(t.Context(), w.core.Shards[0])
	w.ok(err)
	w.archiveRetired()
	w.imported("Once", FormatCSV, "Code\nRESIDENT\n")

	var batch wire.BatchRequest

	for _, code := range []string{"RETIRED", "RESIDENT"} {
		request := bootstraptest.Request(t, code, `,"customer":{"source_id":"ann"}`+tenDollars)
		batch.Redemptions = append(batch.Redemptions, wire.BatchItem{RedeemRequest: *request})
	}

	w.ok(w.redemption.RedeemBatch(t.Context(), w.c, &batch, new(wire.BatchResponse)))
	w.usedTimes(map[string]int64{"RETIRED": 1, "RESIDENT": 0})
}

func TestTextOfARetiredDeletedCodeIsFree(t *testing.T) {
	m := newEndedMailing(t)
	m.retireDead(0)

	for range 2 {
		created := m.shop().Create("OLD-00002", singleUseCode)
		m.shop().Redeem("OLD-00002", tenDollars)
		m.retireDead(0)

		if got := m.shop().Voucher("OLD-00002"); got.ID != created.ID {
			t.Fatalf("the text finds %s, want the newest code, %s", got.ID, created.ID)
		}

		m.ok(m.vouchers.DeleteVoucher(t.Context(), m.c, "OLD-00002"))
		m.advance(coupon.KeyMemoryMillis)
		m.retireDead(0)
	}
}

func TestOnlyDeadCodesAreRetired(t *testing.T) {
	w := newWorld(t, 1)

	for _, code := range []string{"UNUSED", "DISABLED", "USED", "DELETED"} {
		w.shop().Create(code, `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":1}}`)
	}

	w.shop().Create("SPENT", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	w.shop().Create("DELETED-CARD", largeGiftCard)
	w.shop().Redeem("USED", tenDollars)
	w.shop().Redeem("SPENT", tenDollars)
	w.ok(w.vouchers.DeleteVoucher(t.Context(), w.c, "DELETED"))
	w.ok(w.vouchers.DeleteVoucher(t.Context(), w.forced(), "DELETED-CARD"))

	_, err := w.vouchers.SetVoucherEnabled(t.Context(), w.c, "DISABLED", false)
	w.ok(err)

	if retired := w.retireDead(retireDelay); retired != 0 {
		t.Errorf("retired %d codes before the delay, want none", retired)
	}

	w.advance(retireDelay.Milliseconds())

	if retired := w.retireDead(retireDelay); retired != 3 {
		t.Errorf("retired %d codes, want USED, SPENT and DELETED", retired)
	}
}

func TestErasureUnassignsARetiredCard(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	w.publish(`{"customer":{"source_id":"ann"},"voucher":"CARD"}`)
	w.shop().Redeem("CARD", `,"customer":{"source_id":"ann"}`+tenDollars)

	if retired := w.retireDead(0); retired != 1 {
		t.Fatalf("retired %d codes, want the spent card", retired)
	}

	w.ok(w.customers.DeleteCustomer(t.Context(), w.c, "ann"))
	await.Until(t, "the card to lose its holder", func() bool { return w.shop().Voucher("CARD").HolderID == "" })
}

func TestJobGetsTheRoomOfDeadCodes(t *testing.T) {
	const codes, weeks = 20_000, 6

	w := newWorld(t, 1, func(c *Config) { c.MemoryBudgetBytes = 3 << 20 })

	generate := func(week int) error {
		name := fmt.Sprint("Week ", week)
		w.shop().TenPercent(name, "", "")

		_, err := w.bulk.Generate(t.Context(), w.c, name, codes, new(wire.GenerateRequest))
		w.awaitJobs()

		return err
	}

	for week := range weeks {
		w.ok(generate(week))
		w.endIn(fmt.Sprint("Week ", week), time.Second)
		w.advance(time.Second.Milliseconds())
	}

	if issued := w.Status().Shards[0].Codes; issued != weeks*codes {
		t.Errorf("%d codes were issued, want %d", issued, weeks*codes)
	}

	// Live codes free nothing.
	w.ok(generate(weeks))
	w.ok(generate(weeks + 1))
	w.wants(generate(weeks+2), wire.KeyCapacity)
}

func TestBulkDeleteOfRetiredCodesLeavesRoomForCheckouts(t *testing.T) {
	const codes = 50_000 // two such campaigns exceed the budget

	w := newWorld(t, 1, func(c *Config) { c.MemoryBudgetBytes = 3 << 20 })

	for _, name := range []string{"Old", "New"} {
		w.shop().TenPercent(name, "", "")
		_, err := w.bulk.Generate(t.Context(), w.c, name, codes, new(wire.GenerateRequest))
		w.ok(err)
		w.awaitJobs()

		if name == "Old" {
			w.endIn(name, time.Second)
			w.advance(time.Second.Milliseconds())
			w.retireDead(0)
		}
	}

	job, err := w.bulk.ChangeMatching(t.Context(), w.c, &wire.MatchingChange{CampaignID: "Old", Delete: true})
	w.ok(err)

	if pressure := w.core.Shards[0].State.Pressure(); pressure.PermanentFull {
		t.Errorf("the withdrawal filled the memory: %+v", pressure)
	}

	_, err = w.bulk.CancelJob(t.Context(), w.c, job.AsyncActionID)
	w.ok(err)
	w.awaitJobs()

	if pressure := w.core.Shards[0].State.Pressure(); pressure.PermanentFull {
		t.Errorf("the reinstatement filled the memory: %+v", pressure)
	}
}

func TestBulkDeleteContinuesInTheRoomOfItsDeletedCodes(t *testing.T) {
	const codes = 4000

	w := newWorld(t, 1)
	w.shop().TenPercent("Live", "", "")
	_, err := w.bulk.Generate(t.Context(), w.c, "Live", 10*codes, new(wire.GenerateRequest))
	w.ok(err)

	w.shop().TenPercent("Leaked", "", "")
	w.imported("Leaked", FormatCSV, mailingFile("LEAK", codes))
	w.awaitJobs()

	// Codes take the 7/8 that bulk operations may use. The deletions then reach their allowance long before
	// their records would be archived early.
	budget := w.core.Shards[0].State.Memory().Logical * 8 / 7
	w.ok(w.Close())
	w = w.openDir("data", func(c *Config) { c.MemoryBudgetBytes = budget })

	accepted, err := w.bulk.ChangeMatching(t.Context(), w.c, &wire.MatchingChange{CampaignID: "Leaked", Delete: true})
	w.ok(err)

	await.Until(t, "the deletion ends", func() bool {
		job, err := w.bulk.AsyncAction(t.Context(), w.c, accepted.AsyncActionID)
		w.ok(err)

		if job.WaitsFor != "" {
			t.Fatalf("the job waits: %s", job.WaitsFor)
		}

		return job.Status == wire.AsyncDone && job.Result.DoneCount == codes
	})
}

func TestReconcileRevivesARetiredCode(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("ONCE", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":1}}`)
	w.archiveEarly()

	_, err := w.node.RetireAll(t.Context(), w.core.Shards[0])
	w.ok(err)
	w.archiveRetired()
	w.keepIn(w.place("kept")).round()

	_, err = RestoreTo(t.Context(), RestoreConfig{FS: w.fs, From: "kept", Dir: "restored"})
	w.ok(err)

	r := w.openDir("restored", func(c *Config) { c.Reconcile = true })
	if r.retiredCodes() != 1 {
		t.Fatalf("%d codes are retired after the restore, want 1", r.retiredCodes())
	}

	r.awaitRetiredIndex()

	for _, wantKnown := range []bool{false, true} {
		row := KnownRedemption{Key: "key", Code: "ONCE", Order: "order", OrderAmount: 900}
		if known, err := r.bulk.Reconcile(t.Context(), &row, true); err != nil || known != wantKnown {
			t.Fatalf("known = %t, %v; want %t", known, err, wantKnown)
		}
	}

	r.usedTimes(map[string]int64{"ONCE": 1})
}
