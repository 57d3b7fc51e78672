package shard

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

func (w *retiringWorld) retirePublications(slot uint16, rows ...uint32) (isRetired bool) {
	return w.apply(AppendRetire(w.header(journal.KindRetirePublications, slot, ""), &Retire{Ordinals: rows})).Seq != 0
}

func (w *retiringWorld) newCustomer(slot uint16) coupon.ID {
	source := w.hash("customer").In(slot)
	return w.apply(AppendCustomer(w.header(journal.KindCustomer, slot, ""), &Customer{Project: 1, Source: source, Minted: true})).ID
}

// publication returns a command that assigns a new code of campaign 1.
func (w *retiringWorld) publication(code string, q Publish) []byte {
	q.Project, q.Campaign, q.Rules = 1, 1, testRules
	q.New = []tables.NewCode{{Hash: w.hash(code), Issued: []byte(code)}}

	return AppendPublish(lateHeader(journal.KindPublish, 0), &q)
}

// A proposer finds no earlier publication. Before its command arrives, another is made and retired.
func TestOutdatedSearchAssignsNoSecondCode(t *testing.T) {
	t.Parallel()

	const slot = 9

	source := coupon.Hash{Hi: 1, Lo: 2}.In(slot)

	for name, q := range map[string]Publish{"once": {Once: true}, "source": {Source: source}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			w := newRetiringWorld(t)
			q.Customer = w.newCustomer(slot)

			w.create("other", 1, tables.Spec{})
			w.retireForGood("other")

			late := w.publication("second", q)
			outdated := w.withRetired(late)

			first := w.apply(w.withRetired(w.publication("first", q)))
			w.wantOutcome(first, coupon.OK)
			w.retireForGood("first")

			if !w.retirePublications(slot, w.s.FindDeadPublications(slot)...) {
				t.Fatal("the publication was not retired")
			}

			// The batch is in memory, so the shard asks only for the code.
			asked := w.apply(outdated)
			if !asked.NeedsRetired || len(asked.Retired) == 0 {
				t.Fatalf("outcome = %v for %d codes, want a request for the first", asked.Outcome, len(asked.Retired))
			}

			w.archive()
			w.wantOutcome(w.apply(outdated), coupon.LookAgain)

			if again := w.apply(w.withRetired(late, asked.Retired...)); !again.Replayed || again.ID != first.ID {
				t.Errorf("outcome = %v with %v, want a replay of %v", again.Outcome, again.ID, first.ID)
			}
		})
	}
}

func TestOnlyPublicationsOfRetiredCodesAreRetired(t *testing.T) {
	t.Parallel()

	const slot = 9

	w := newRetiringWorld(t)
	w.wantOutcome(w.apply(w.publication("live", Publish{Customer: w.newCustomer(slot)})), coupon.OK)

	meters := &w.s.tables.Meters
	meters.Charge(coupon.Hash{Lo: 1}.In(slot), 1, tables.CampaignLifetime(1))
	meters.Charge(coupon.Hash{Lo: 2}.In(slot), 1, tables.AlwaysUntil)
	meters.Charge(coupon.Hash{Lo: 3}.In(slot), 1, tables.StampMax)
	w.s.tables.Tx.Commit()

	if w.retirePublications(slot, 0, 1, 2, 3, 4) {
		t.Error("a counter, or the publication of a resident code, was retired")
	}

	w.retireForGood("live")

	if !w.retirePublications(slot, 0, 1, 2, 3, 4) || meters.Len() != 3 {
		t.Errorf("meters = %d, want the 3 counters", meters.Len())
	}
}
