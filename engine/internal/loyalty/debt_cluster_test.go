package loyalty

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
)

func TestDebtIsRecordedOnlyInAFinalizedCluster(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		followerFormat uint32
		debt           int64
	}{"mixed versions": {3, 0}, "finalized": {4, 70}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := bootstraptest.NewCluster(t, 2, func(cfg *bootstrap.Config) {
				if cfg.Membership.Node == "a" {
					cfg.Supports = tc.followerFormat
				}
			})
			leader, follower := begin(c.Lead(1)), begin(c.Nodes[0])
			card := leader.club(pointForEuro)
			leader.sell("one", `,"status":"PAID","amount":10000`)
			leader.points(100)
			leader.Redeem(card, spends(70))
			var reported int64
			for _, debt := range follower.cancel("one") {
				reported += debt.Amount
			}
			if reported != tc.debt {
				t.Errorf("the response reports a debt of %d, want %d", reported, tc.debt)
			}
			leader.settleAll()
			follower.wantCard(card, 0, tc.debt)
		})
	}
}
