package tables

import (
	"bytes"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// shop has rows in every table.
type shop struct {
	*Set
	plain, card, deleted Code
	ann, bob             CustomerRef
}

func newShop(t *testing.T) *shop {
	s := &shop{Set: newSet(t)}
	s.Campaigns.Put(Campaign{Ordinal: 1, Project: 1, Limit: 1}, start)

	s.plain, s.deleted = addCode(s.Set, "PLAIN", 1, Spec{}), addCode(s.Set, "DELETED", 1, Spec{})
	s.card = addCode(s.Set, "CARD", 0, Spec{Mask: SpecGift, Gift: 100, PIN: coupon.PIN{Hash: 1, Salt: 1}})
	s.card.SetLots(journal.Lots(nil).With(start+10, 30))
	s.deleted.Delete()

	s.ann, s.bob = addCustomer(s.Set, "ann"), addCustomer(s.Set, "bob")
	s.Uses.Add(s.plain.Place(), s.ann.ID(), 1)
	s.Jobs.Put(Job{ID: 1, Chunk: 1})
	reserve(s.Set, "cart", start+10, ReservedPart{Code: s.plain.Place()})

	s.Meters.Charge(hashOf("used"), 5, AlwaysUntil)
	s.Meters.Charge(hashOf("freed"), 1, AlwaysUntil)
	s.Meters.Charge(hashOf("freed"), -1, 0)

	return s
}

// Each write locks every slot that it changes, stays out of an open snapshot, is in the next one, and costs what a restore
// counts for it.
func TestEveryWriteIsLockedUndoneAndCounted(t *testing.T) {
	t.Parallel()

	writes := map[string]func(s *shop){
		"add code":       func(s *shop) { addCode(s.Set, "NEW", 1, Spec{}) },
		"reuse text":     func(s *shop) { addCode(s.Set, "DELETED", 1, Spec{}) },
		"allocate extra": func(s *shop) { s.plain.AllocateExtra() },
		"version":        func(s *shop) { s.plain.IncrementVersion() },
		"disable":        func(s *shop) { s.plain.SetEnabled(false) },
		"withdraw":       func(s *shop) { s.plain.SetWithdrawn(true) },
		"delete":         func(s *shop) { s.plain.Delete() },
		"spec":           func(s *shop) { s.plain.SetSpec(&Spec{Mask: SpecInfo, Info: []byte("info")}) },
		"debt":           func(s *shop) { s.plain.SetDebt(5) },
		"redeem":         func(s *shop) { redeem(s.Set, s.plain, "key") },
		"roll back":      func(s *shop) { s.card.StoreRollback(&journal.Record{Balance: 70}) },
		"updated":        func(s *shop) { s.card.SetUpdated(start) },
		"holder":         func(s *shop) { s.card.SetHolder(s.ann.ID()) },
		"expiration":     func(s *shop) { s.card.ExpireBy(start + 1) },
		"PIN tries":      func(s *shop) { s.card.SetPINTries(PINTries{Failures: 1}) },
		"balance":        func(s *shop) { s.card.SetBalance(50, 50, start) },
		"lots in place":  func(s *shop) { s.card.SetLots(journal.Lots(nil).With(start+10, 20)) },
		"no lots":        func(s *shop) { s.card.SetLots(nil) },

		"first use":   func(s *shop) { s.Uses.Add(s.plain.Place(), s.bob.ID(), 1) },
		"further use": func(s *shop) { s.Uses.Add(s.plain.Place(), s.ann.ID(), 1) },

		"add customer": func(s *shop) { addCustomer(s.Set, "cy") },
		"profile":      func(s *shop) { s.Customers.Update(s.ann, []byte("changed to ann"), &[DataKeyBytes]byte{2}) },
		"name":         func(s *shop) { s.Customers.AddNames(s.ann, []Name{{Hash: hashOf("id"), Kind: NameSource}}) },
		"merge":        func(s *shop) { s.Customers.Merge(s.bob, s.ann) },
		"erase":        func(s *shop) { s.Customers.Erase(s.ann.ID()) },

		"charge":      func(s *shop) { s.Meters.Charge(hashOf("used"), 1, 0) },
		"free meter":  func(s *shop) { s.Meters.Charge(hashOf("used"), -5, 0) },
		"reuse meter": func(s *shop) { s.Meters.Charge(hashOf("freed"), 1, 0) },
		"publication": func(s *shop) { s.Meters.SetPublication(hashOf("used"), 1, Publication{ID: s.ann.ID()}) },

		"add campaign":   func(s *shop) { s.Campaigns.Put(Campaign{Ordinal: 5, Project: 3}, start) },
		"end campaign":   func(s *shop) { s.Campaigns.Put(Campaign{Ordinal: 1, Project: 1, Ended: true}, start) },
		"terms":          func(s *shop) { s.Campaigns.SetTerms(1, 2, 1, 0, 4) },
		"redeemed":       func(s *shop) { s.Campaigns.CountRedeemed(1, 1, 2, 3) },
		"refunded":       func(s *shop) { s.Campaigns.CountRefunded(1, 1, 2, 3) },
		"adjusted":       func(s *shop) { s.Campaigns.CountAdjustment(1, -1) },
		"campaign fence": func(s *shop) { s.Campaigns.RaiseCampaignFence(1, 9) },
		"project fence":  func(s *shop) { s.Campaigns.RaiseProjectFence(1, 9) },
		"soft fence":     func(s *shop) { s.Campaigns.RaiseSoftFence(1, 9) },

		"job":          func(s *shop) { s.Jobs.Put(Job{ID: 1, Chunk: 2}) },
		"reserve":      func(s *shop) { reserve(s.Set, "cart", start+20, ReservedPart{Code: s.card.Place(), Gift: 5}) },
		"cancel order": func(s *shop) { s.Journal.Append(7, &journal.Record{Kind: journal.KindSale, Balance: 1}) },
	}

	for name, change := range writes {
		t.Run(name, func(t *testing.T) {
			s := newShop(t)
			before := imageOf(t, s.Set)

			slotsBefore := slotImages(s.Set)

			open := s.Snapshot()
			change(s)
			equal(t, "holds a lock", len(s.locks.held) > 0 || s.locks.holdsShared, true)
			wasHeld := s.locks.isHeld
			s.Tx.Commit()
			equal(t, "the open snapshot is unchanged", bytes.Equal(write(t, open), before), true)

			after := imageOf(t, s.Set)
			equal(t, "the next snapshot is unchanged", bytes.Equal(after, before), false)
			equal(t, "blobs that wait to be freed", len(s.memory.freed), 0)

			for slot, image := range slotImages(s.Set) {
				if !bytes.Equal(image, slotsBefore[slot]) && !wasHeld[slot%Stripes] {
					t.Errorf("slot %d changed without its lock", slot)
				}
			}

			restored := restore(t, after)
			equal(t, "the restored state is the same", bytes.Equal(imageOf(t, restored), after), true)
			equal(t, "size", s.Budget.logical(), restored.Budget.logical())
		})
	}
}

// slotImages returns each slot's section of a snapshot.
func slotImages(s *Set) (slots [][]byte) {
	snap := s.Snapshot()
	defer snap.Release()

	for slot := range uint16(coupon.Slots) {
		w := &snapshotWriter{locks: &s.locks, batchRows: batchRows}
		snap.writeSlot(w, slot)
		slots = append(slots, w.b)
	}

	return slots
}

func TestAbandonedSnapshotLeavesNoUndo(t *testing.T) {
	s := newShop(t)
	s.Tx.Commit()

	abandoned := s.Snapshot()
	s.card.SetBalance(50, 50, start)
	s.Meters.Charge(hashOf("used"), 1, 0)
	abandoned.Release()

	restored := restore(t, imageOf(t, s.Set))
	equal(t, "balance", findCode(restored, 1, "CARD").Funds().Balance, 50)
	equal(t, "meter", restored.Meters.Used(hashOf("used")), 6)
}
