package tables

import (
	"bytes"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

func TestCustomersAreErasedWithTheirMergedIDs(t *testing.T) {
	s := newSet(t)
	ann, bob, cy := addCustomer(s, "ann").ID(), addCustomer(s, "bob").ID(), addCustomer(s, "cy").ID()
	s.Customers.Merge(s.Customers.ByID(bob), s.Customers.ByID(ann))

	for _, s := range andRestored(t, s) {
		names := []string{"ann", "ann@shop", "bob", "bob@shop"}
		for _, name := range names {
			equal(t, "owner of "+name, s.Customers.Owner(hashOf(name)), ann)
		}

		s.Customers.Erase(ann)

		for _, name := range names {
			equal(t, "owner of "+name, s.Customers.Owner(hashOf(name)), coupon.ID{})
		}

		equal(t, "owner of another name", s.Customers.Owner(hashOf("cy@shop")), cy)
		equal(t, "second erasure", s.Customers.Erasure(1), Forgotten{ID: bob, Stamp: start})
		equal(t, "profiles in a snapshot", bytes.Count(imageOf(t, s), []byte("profile of")), 1)
	}
}
