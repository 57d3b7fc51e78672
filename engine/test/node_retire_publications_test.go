package test

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// recipients fill a page of issues.
const recipients = 300

func joinOnce(campaign string, member int) string {
	return fmt.Sprintf(`{"customer":{"source_id":"m%d"},"campaign":%q,"join_once":true}`, member, campaign)
}

func letter(campaign string, member, number int) string {
	return fmt.Sprintf(`{"customer":{"source_id":"m%d"},"campaign":%q,"source_id":"letter-%d"}`, member, campaign, number)
}

// assignNewCodes creates a campaign, and assigns a new code to each member.
func (w *world) assignNewCodes(campaign string, members int) (sent []*wire.Publication) {
	w.t.Helper()
	w.shop().TenPercent(campaign, `,"type":"AUTO_UPDATE"`, `,"redemption":{"quantity":1}`)

	for member := range members {
		sent = append(sent, w.publish(letter(campaign, member, member)))
		w.advance(int64(member % 7))
	}

	return sent
}

// mail is assignNewCodes for a campaign that then expires.
func (w *world) mail(campaign string, members int) []*wire.Publication {
	w.t.Helper()

	sent := w.assignNewCodes(campaign, members)
	w.endIn(campaign, time.Hour)
	w.advance(time.Hour.Milliseconds())

	return sent
}

func (w *world) residentPublications() (n int) {
	for slot := range uint16(coupon.Slots) {
		n += len(w.core.Shards[0].State.FindDeadPublications(slot))
	}

	return n
}

// wantReplays repeats every tenth publication of an open campaign in each way.
func (w *world) wantReplays(campaign string, sent []*wire.Publication) {
	w.t.Helper()

	issued := w.Status().Shards[0].Codes

	for member := 0; member < len(sent); member += 10 {
		want := sent[member]
		named := fmt.Sprintf(`{"customer":{"source_id":"m%d"},"voucher":%q}`, member, want.Voucher.Code)

		for _, body := range []string{joinOnce(campaign, member), letter(campaign, member, member), named} {
			got := w.publish(body)
			if got.ID != want.ID || got.Voucher.Code != want.Voucher.Code || got.Voucher.CreatedAt != want.Voucher.CreatedAt {
				w.t.Errorf("%s = %s with %s of %v, want %s with %s of %v", body,
					got.ID, got.Voucher.Code, got.Voucher.CreatedAt, want.ID, want.Voucher.Code, want.Voucher.CreatedAt)
			}
		}

		_, err := w.publishAs(w.c, letter(campaign, member, member+1))
		w.wants(err, wire.KeyDuplicateFound)

		_, err = w.publishAs(w.c, fmt.Sprintf(`{"customer":{"source_id":"m%d"},"voucher":%q}`, member+1, want.Voucher.Code))
		w.wants(err, wire.KeyNoVoucherSuitableForPublishing)
	}

	if got := w.Status().Shards[0].Codes; got != issued {
		w.t.Errorf("codes = %d, want %d", got, issued)
	}
}

func TestRetiredPublicationsAreRepeated(t *testing.T) {
	for name, reopen := range map[string]func(*world) *world{
		"running":   func(w *world) *world { return w },
		"from log":  func(w *world) *world { w.reopen(); return w },
		"restarted": func(w *world) *world { w.restartFromSnapshot(); return w },
		"without the views": func(w *world) *world {
			w.restartFromSnapshot()
			w.ok(w.Close())
			w.ok(w.fs.RemoveAll("data/views"))

			return w.openDir("data")
		},
		"restored": func(w *world) *world {
			w.keepIn(w.place("kept")).round()

			_, err := RestoreTo(w.t.Context(), RestoreConfig{FS: w.fs, From: "kept", Dir: "restored"})
			w.ok(err)

			restored := w.openDir("restored")
			restored.ok(restored.node.EndRecovery())

			return restored
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			sent := w.mail("Week", recipients)

			if retired := w.retireDead(0); retired != recipients || w.residentPublications() != 0 {
				t.Fatalf("retired %d codes and kept %d publications, want %d and 0", retired, w.residentPublications(), recipients)
			}

			w = reopen(w)
			w.endIn("Week", time.Hour)
			w.wantReplays("Week", sent)
			w.ok(w.customers.AwaitViews(t.Context()))

			wallet, err := w.publications.Redeemables(t.Context(), w.c, "m1", WalletQuery{})
			if err != nil || len(wallet.Data) != 1 {
				t.Errorf("wallet = %v, %v; want one code", wallet, err)
			}

			w.shop().Redeem(sent[1].Voucher.Code, `,"customer":{"source_id":"m1"}`+tenDollars)
		})
	}
}

func TestRetiredMailingLeavesTheBudget(t *testing.T) {
	const bytesMax = 4

	w := newWorld(t, 1)
	permanentAfter := func(campaign string) int64 {
		w.mail(campaign, 1024) // whole pages
		w.retireDead(0)

		return w.core.Shards[0].State.Pressure().Permanent
	}

	first := permanentAfter("First")
	if each := float64(permanentAfter("Second")-first) / 1024; each > bytesMax {
		t.Errorf("a retired code keeps %.1f bytes, want at most %d", each, bytesMax)
	}
}

func TestPublicationWithoutTheIndexAssignsNothing(t *testing.T) {
	w := newWorld(t, 1)
	sent := w.mail("Week", 2)
	w.retireDead(0)
	w.endIn("Week", time.Hour)

	index := w.core.Shards[0].Retired
	w.ok(index.Close())

	for _, body := range []string{joinOnce("Week", 0), letter("Week", 0, 0)} {
		_, err := w.publishAs(w.c, body)
		w.wants(err, wire.KeyUnavailable)
	}

	w.ok(index.Open())
	w.wantReplays("Week", sent)
}

func TestMergedCustomerKeepsARetiredPublication(t *testing.T) {
	w := newWorld(t, 1)
	sent := w.mail("Week", 1)
	w.mail("Other", 2)
	w.retireDead(0)
	w.endIn("Week", time.Hour)

	_, err := w.customers.MergeCustomers(t.Context(), w.c, "m1", bootstraptest.Decode[wire.CustomerMerge](t, `{"from":"m0"}`))
	w.ok(err)

	if got := w.publish(joinOnce("Week", 1)); got.ID != sent[0].ID {
		t.Errorf("publication = %s, want %s", got.ID, sent[0].ID)
	}
}

func TestConcurrentPublicationsFollowARetiredOne(t *testing.T) {
	const requests = 30

	w := newWorld(t, 1)
	sent := w.mail("Week", 1)
	w.retireDead(0)
	w.endIn("Week", time.Hour)

	var clients sync.WaitGroup

	for i := range 2 * requests {
		clients.Go(func() {
			if _, err := w.publishAs(w.c, letter("Week", 0, 1+i/2)); err != nil {
				t.Errorf("letter %d: %v", 1+i/2, err)
			}
		})
	}

	clients.Wait()

	if got := w.Status().Shards[0].Codes; got != 1+requests {
		t.Errorf("codes = %d, want %d", got, 1+requests)
	}

	if got := w.publish(joinOnce("Week", 0)); got.ID != sent[0].ID {
		t.Errorf("publication = %s, want the first, %s", got.ID, sent[0].ID)
	}
}

func TestPublicationsStayUntilTheUpgradeIsFinalized(t *testing.T) {
	format := feature.RetiredPublications.Format()

	supports := format - 1
	c := newCluster(t, 3, func(cfg *Config) { nodeConfig(cfg).Supports = supports })
	supports = format

	upgrade := func(i int) {
		c.stop(i)
		c.start(i)
	}

	upgrade(0)
	leader := c.lead(0)
	sent := leader.assignNewCodes("Week", recipients)

	retireAll := func() {
		leader.archiveEarly()
		_, err := leader.node.RetireAll(c.ctx, leader.core.Shards[0])
		leader.ok(err)
		leader.archiveRetired()
	}

	retireAll()

	if page, _ := leader.core.Shards[0].State.UnpackedIssuePages(); page != 0 || leader.residentPublications() == 0 {
		t.Fatalf("%d packed pages and %d resident publications, want none and all", page, leader.residentPublications())
	}

	upgrade(1)
	upgrade(2)
	leader = c.lead(0)

	for _, g := range leader.core.Groups() {
		leader.ok(g.RaiseVersion(c.ctx, format))
	}

	retireAll()

	for _, w := range c.nodes {
		await.Until(t, "the node to free the mailing", func() bool {
			page, _ := w.core.Shards[0].State.UnpackedIssuePages()
			return page == 1 && w.residentPublications() == 0
		})

		w.wantReplays("Week", sent)
	}
}
