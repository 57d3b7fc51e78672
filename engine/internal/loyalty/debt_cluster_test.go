package loyalty

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
)

func TestFollowerReportsDebt(t *testing.T) {
	t.Parallel()

	c := bootstraptest.NewCluster(t, 2)
	leader, follower := begin(c.Lead(1)), begin(c.Nodes[0])
	card := leader.club(pointForEuro)

	leader.sell("one", `,"status":"PAID","amount":10000`)
	leader.points(100)
	leader.Redeem(card, spends(70))

	var reported int64
	for _, debt := range follower.cancel("one") {
		reported += debt.Amount
	}

	if reported != 70 {
		t.Errorf("the response reports a debt of %d, want 70", reported)
	}

	leader.settleAll()
	follower.wantCard(card, 0, 70)
}
