package test

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

const tenPercentForAll = `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`

// An embedding program has no route policy. Each method is called with empty arguments, apart from a code
// that exists.
func TestEveryMethodWaitsForTheBarrier(t *testing.T) {
	c := newCluster(t, 3)
	leader, follower := c.lead(0), c.nodes[2]
	embedded := reflect.ValueOf(follower.Engine.Engine)

	follower.core.Shards[0].State.BetweenEntries(func() {
		leader.shop().Create("NEW", tenPercentForAll)

		for i := range embedded.NumMethod() {
			name := embedded.Type().Method(i).Name
			if name == "Close" || name == "Default" || name == "Services" {
				continue
			}

			ctx, cancel := context.WithTimeout(c.ctx, 50*time.Millisecond)
			err := callWithDefaults(ctx, embedded.Method(i), follower.c, bootstraptest.Request(t, "NEW", ""))
			cancel()

			if bootstraptest.KeyOf(err) != wire.KeyUnavailable {
				t.Errorf("%s: error on a lagging node = %v, want a timeout", name, err)
			}
		}
	})

	follower.ok(follower.Redeem(c.ctx, follower.c, bootstraptest.Request(t, "NEW", ""), new(wire.RedeemResponse)))
}

// callWithDefaults calls a method of Engine with req if it takes one, and with empty values otherwise.
func callWithDefaults(ctx context.Context, method reflect.Value, c Call, req *wire.RedeemRequest) error {
	args := []reflect.Value{reflect.ValueOf(ctx), reflect.ValueOf(c)}

	for i := len(args); i < method.Type().NumIn(); i++ {
		switch param := method.Type().In(i); {
		case param == reflect.TypeOf(req):
			args = append(args, reflect.ValueOf(req))
		case param.Kind() == reflect.Pointer:
			args = append(args, reflect.New(param.Elem()))
		default:
			args = append(args, reflect.Zero(param))
		}
	}

	results := method.Call(args)
	err, _ := reflect.TypeAssert[error](results[len(results)-1])

	return err
}

func TestRequestWaitsForTheBarrierOnce(t *testing.T) {
	c := newCluster(t, 3)
	leader, follower := c.lead(0), c.nodes[2]
	leader.shop().Create("NEW", tenPercentForAll)

	ctx, err := follower.core.BeginRequest(c.ctx, &follower.c)
	follower.ok(err)

	c.net.Isolate("c", "a", "b")
	defer c.net.Heal()

	_, err = afterBarrier(follower.core, follower.vouchers.Voucher)(ctx, follower.c, "NEW")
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
			_, err := afterBarrier(w.core, w.campaigns.Campaign)(c.ctx, w.c, "Sale")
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

	_, err := afterBarrier(leader.core, leader.bulk.ImportRows)(c.ctx, leader.c, wire.AsyncProductsImport, jobs.FormatCSV, strings.NewReader(strings.Join(rows, "\n")))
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

	key, err := afterBarrier(leader.core, leader.access.CreateKey)(c.ctx, leader.c, &wire.APIKeyCreate{Name: "shop"})
	leader.ok(err)

	token, err := leader.access.OAuthToken([]byte(key.AppID), []byte(key.Secret), "")
	leader.ok(err)
	follower.ok(follower.core.Barrier(c.ctx, &follower.c))

	caller, ok := follower.access.AuthenticateBearer([]byte(token.AccessToken))
	if !ok {
		t.Fatal("the token is not accepted")
	}

	call := Call{Caller: caller}
	r := follower.redemption.NewRedemption(&call, bootstraptest.Request(t, "TEN", ""))
	defer r.Release()

	follower.ok(r.Begin(c.ctx))
	_, _, err = r.Decide(c.ctx)
	follower.ok(err)

	leader.ok(afterBarrier(leader.core, leader.access.RevokeToken)(c.ctx, call, token.AccessToken))

	reply, err := r.Propose(c.ctx)
	follower.ok(err)

	if done, _ := r.Settle(c.ctx, &reply); done {
		t.Fatalf("outcome = %v, want another attempt", reply.Outcome)
	}

	_, err = r.Run(c.ctx)
	follower.wants(err, wire.KeyUnauthorized)
}
