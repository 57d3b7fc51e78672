package tables

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

func TestUsesKeepARowAfterARollback(t *testing.T) {
	s := newSet(t)
	code, ann, bob := journal.CodePlace{Slot: 3, Ordinal: 1}, coupon.ID{Seq: 1}, coupon.ID{Seq: 2}

	s.Uses.Add(code, ann, 1)
	s.Uses.Add(journal.CodePlace{Slot: 3}, bob, 9)
	s.Uses.Add(code, bob, 2)
	s.Uses.Add(code, ann, -1)

	for _, s := range andRestored(t, s) {
		uses, hasRow := s.Uses.Count(code, ann)
		equal(t, "uses", uses, 0)
		equal(t, "has a row", hasRow, true)

		var users []CustomerUses
		collect := func(u CustomerUses) { users = append(users, u) }

		equal(t, "more after two rows", s.Uses.Scan(code, 0, 2, collect), true)
		equal(t, "more after four rows", s.Uses.Scan(code, 2, 2, collect), false)
		equal(t, "users", fmt.Sprint(users), fmt.Sprint([]CustomerUses{{bob, 2}}))
	}
}
