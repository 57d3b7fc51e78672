//go:build system

package test

import (
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// plan turns the shop's promotion into a sale, which leaves its totals as they are, and adds another.
func (s *upgradeShop) plan() *strings.Reader {
	old, err := s.clientAt(0).Campaign(s.t.Context(), "Half price")
	s.ok(err)

	return strings.NewReader("id,type,value,collections,sale\n" + old.ID + ",percent_off,50,Northpeak,yes\nP-1,percent_off,5,Northpeak,yes\n")
}

// editList creates a static collection on a node, and returns the error of replacing its products.
func (s *upgradeShop) editList(node, name string) error {
	var create wire.ProductCollectionCreate
	s.ok(wire.Decode([]byte(`{"name":"`+name+`","type":"STATIC","products":[{"object":"product","id":"edited-0"}]}`), &create))
	_, err := s.clientAt(0).CreateProductCollection(s.t.Context(), &create)
	s.ok(err)

	var update wire.ProductCollectionUpdate
	s.ok(wire.Decode([]byte(`{"products":[{"object":"product","id":"edited-1"}]}`), &update))

	c := clientOf(s.t, s.cluster.client(node).URL(), s.transport, client.Retry{Attempts: 1})
	_, err = c.UpdateProductCollection(s.t.Context(), name, &update)

	return err
}

// expectOlderFormat checks that an upgraded node writes nothing that the others cannot read.
func (s *upgradeShop) expectOlderFormat(node string) {
	if err := s.editList(node, "Early"); err == nil || !strings.Contains(err.Error(), "finalize") {
		s.t.Errorf("a list edit before finalizing: error = %v, want one that says to finalize", err)
	}
}

func (s *upgradeShop) applyPlan() {
	_, err := s.clientAt(1).ImportPromotions(s.t.Context(), s.plan(), wire.PlanImport{})
	s.ok(err)
}
