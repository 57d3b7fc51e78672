package test

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const tenPercentForAll = `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`

// OwnProject has no code for freshness, as a new feature would have none.
func TestEveryMethodWaitsForTheBarrier(t *testing.T) {
	c := newCluster(t, 3)
	leader, follower := c.lead(0), c.nodes[2]
	project := leader.core.Catalog.View().Project(leader.c.Caller.Project).ID

	follower.core.Shards[0].State.BetweenEntries(func() {
		leader.shop().Create("NEW", tenPercentForAll)

		ctx, cancel := context.WithTimeout(c.ctx, 50*time.Millisecond)
		defer cancel()

		if err := follower.OwnProject(ctx, follower.c, project); bootstraptest.KeyOf(err) != wire.KeyUnavailable {
			t.Errorf("error on a lagging node = %v, want a timeout", err)
		}
	})

	follower.ok(follower.OwnProject(c.ctx, follower.c, project))
}

func TestRequestWaitsForTheBarrierOnce(t *testing.T) {
	c := newCluster(t, 3)
	leader, follower := c.lead(0), c.nodes[2]
	leader.shop().Create("NEW", tenPercentForAll)

	ctx, err := follower.core.BeginRequest(c.ctx, &follower.c)
	follower.ok(err)

	c.net.Isolate("c", "a", "b")
	defer c.net.Heal()

	_, err = follower.Voucher(ctx, follower.c, "NEW")
	follower.ok(err)
}

// The node that made the change fails before it can raise the fence.
func TestResponseShowsOnlyFencedChanges(t *testing.T) {
	changes := map[string]func(*cluster, *world){
		"product": func(c *cluster, w *world) {
			put := &catalog.PutDocument{Project: w.c.Caller.Project, Kind: catalog.DocumentProduct, Body: json.RawMessage("{}")}
			_, err := w.core.Change(c.ctx, catalog.Header{NotAfter: w.core.NotAfter()}, put)
			w.ok(err)
		},
		"campaign": func(c *cluster, w *world) { c.switchOffUnfenced(w, "Sale") },
	}

	reads := map[string]func(*cluster, *world){
		"read": func(c *cluster, w *world) {
			_, err := w.Campaign(c.ctx, w.c, "Sale")
			w.ok(err)
		},
		"validation": func(_ *cluster, w *world) { w.shop().Validate("UNKNOWN", "") },
	}

	for changeName, change := range changes {
		for readName, read := range reads {
			t.Run(changeName+"/"+readName, func(t *testing.T) {
				c := newCluster(t, 2)
				leader, follower := c.lead(0), c.nodes[1]

				leader.shop().TenPercent("Sale", "", "")
				before := leader.core.Catalog.View().Index()

				change(c, leader)
				read(c, follower)

				if fence := follower.core.Shards[0].State.SoftFence(follower.c.Caller.Project); fence <= before {
					t.Errorf("fence = %d, want more than %d", fence, before)
				}
			})
		}
	}
}

func TestCheckoutsWaitForTheBarrierDuringAnImport(t *testing.T) {
	const products = 200

	c := newCluster(t, 2)
	leader, follower := c.lead(0), c.nodes[1]
	project := leader.c.Caller.Project

	leader.shop().Create("TEN", tenPercentForAll)
	follower.core.Freshness.ConfirmedAt.Store(math.MaxInt64)

	rows := []string{"source_id"}
	for i := range products {
		rows = append(rows, fmt.Sprint("product-", i))
	}

	_, err := leader.ImportRows(c.ctx, leader.c, wire.AsyncProductsImport, engine.FormatCSV, strings.NewReader(strings.Join(rows, "\n")))
	leader.ok(err)

	fences := map[uint64]bool{}

	for running := true; running; {
		follower.shop().Redeem("TEN", "")

		v := leader.core.Catalog.View()
		running = len(v.ActiveJobs()) > 0

		index, importing := v.SoftFence(project)
		if index != 0 {
			fences[index] = true
		}
		if importing && leader.core.IsFenced(v, project) {
			t.Fatal("a checkout may skip the barrier while rows raise no fence")
		}
	}

	if len(fences) != 1 {
		t.Errorf("fences = %v, want one", fences)
	}
	if !leader.core.IsFenced(leader.core.Catalog.View(), project) {
		t.Error("checkouts still need the barrier after the import")
	}
}

func TestLaggingNodeRejectsARevokedBearerToken(t *testing.T) {
	c := newCluster(t, 2)
	leader, follower := c.lead(0), c.nodes[1]
	leader.shop().Create("TEN", tenPercentForAll)

	key, err := leader.CreateKey(c.ctx, leader.c, &wire.APIKeyCreate{Name: "shop"})
	leader.ok(err)

	token, err := leader.OAuthToken([]byte(key.AppID), []byte(key.Secret), "")
	leader.ok(err)
	follower.ok(follower.core.Barrier(c.ctx, &follower.c))

	caller, ok := follower.AuthenticateBearer([]byte(token.AccessToken))
	if !ok {
		t.Fatal("the token is not accepted")
	}

	call := Call{Caller: caller}
	r := follower.redemption.NewRedemption(&call, bootstraptest.Request(t, "TEN", ""))
	defer r.Release()

	follower.ok(r.Begin(c.ctx))
	_, _, err = r.Decide(c.ctx)
	follower.ok(err)

	leader.ok(leader.RevokeToken(c.ctx, call, token.AccessToken))

	reply, err := r.Propose(c.ctx)
	follower.ok(err)

	if done, _ := r.Settle(c.ctx, &reply); done {
		t.Fatalf("outcome = %v, want another attempt", reply.Outcome)
	}

	_, err = r.Run(c.ctx)
	follower.wants(err, wire.KeyUnauthorized)
}
