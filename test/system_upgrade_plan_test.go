//go:build system

package test

import (
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// plan turns the shop's promotion into a sale, which leaves its totals as they are, and adds another.
func (s *upgradeShop) plan() *strings.Reader {
	old, err := s.clientAt(0).Campaign(s.t.Context(), "Half price")
	s.ok(err)

	return strings.NewReader("id,type,value,collections,sale\n" + old.ID + ",percent_off,50,Northpeak,yes\nP-1,percent_off,5,Northpeak,yes\n")
}

func (s *upgradeShop) applyPlan() {
	_, err := s.clientAt(1).ImportPromotions(s.t.Context(), s.plan(), wire.PlanImport{})
	s.ok(err)
}
