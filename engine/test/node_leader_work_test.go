package test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without it: jobs, exports, points, rewards and what cancelled orders give back wait for a node that
// has ended, or are done by two.
func TestClusterWorkRunsOnceAcrossLeaderChanges(t *testing.T) {
	c := newCluster(t, 3)
	a, b := c.lead(0), c.nodes[1]
	many := a.shop().TenPercent("Many", "", "")
	back := a.shop().TenPercent("Back", "", `,"redemption":{"quantity":null}`)
	a.shop().Add(back.ID, "BACK", `{}`)
	card := a.club(pointForEuro)
	friend := a.referral("")
	c.advance(1) // the club's rules did so on one node
	b.ok(a.core.CatLog.Transfer(c.ctx, b.core.Host.NodeID()))
	b.ok(b.core.CatLog.WaitReady(c.ctx))
	_, err := b.bulk.Generate(c.ctx, b.c, many.ID, 3000, &wire.GenerateRequest{})
	b.ok(err)
	export, err := b.bulk.CreateExport(c.ctx, b.c, bootstraptest.Decode[wire.ExportCreate](t, `{"exported_object":"voucher","parameters":{"fields":["code"]}}`))
	b.ok(err)
	b.ok(b.core.Gate.Close(c.ctx)) // the leader's own work stands still; requests come through another node
	for i := range 20 {
		a.sell(fmt.Sprint("paid-", i), `,"status":"PAID","amount":1000`)
	}
	a.shop().Redeem("BACK", `,"customer":{"source_id":"ann"},"order":{"source_id":"off","amount":1000,"status":"PAID"}`)
	a.sell("off", `,"status":"CANCELED","amount":1000`)
	a.shop().Redeem(friend, `,"customer":{"source_id":"bob"},"order":{"amount":4000}`)
	if a.shop().Voucher(card).LoyaltyCard.Balance.Value != 0 {
		t.Fatal("the work is done already: the test has lost its subject")
	}

	done := func(w *world, points int64) bool {
		campaign, _ := w.core.Catalog.View().CampaignByRef(w.c.Caller.Project, many.ID)
		written, err1 := w.bulk.Export(c.ctx, w.c, export.ID)
		held, err2 := w.publications.Redeemables(c.ctx, w.c, "ann", WalletQuery{Campaign: "Thanks"})
		club, err3 := w.vouchers.Voucher(c.ctx, w.c, card)
		used, err4 := w.vouchers.Voucher(c.ctx, w.c, "BACK")
		return errors.Join(err1, err2, err3, err4) == nil && // leaders move: asked again
			len(w.core.Catalog.View().ActiveJobs()) == 0 && w.domain.CountCodes(campaign) == 3000 && written.Status == wire.ExportDone &&
			club.LoyaltyCard.Balance.Value == points && len(held.Data) == 1 && used.Redemption.RedeemedQuantity == 0
	}
	next := c.lead(2)
	c.until("all is done", func() bool { return done(next, 200) })
	b.core.Gate.Open()
	for n, i := range []int{1, 0, 2} { // and nobody does it again
		w := c.lead(i)
		w.sell(fmt.Sprint("late-", i), `,"status":"PAID","amount":1000`) // comes after all that was settled
		c.until("nothing was done twice", func() bool { return done(w, 200+10*int64(n+1)) })
	}
}
