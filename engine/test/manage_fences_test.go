package test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// P7: when a switch was acknowledged, no later redemption passes it, and when it
// was switched back, no later answer says that it is off. Three clients redeem
// meanwhile; each notes what it saw before it asked.
func TestEnableAndDisableApplyWhenAcknowledged(t *testing.T) {
	for _, what := range []string{"campaign", "code"} {
		eachShards(t, func(t *testing.T, w *world) {
			ctx := context.Background()
			camp := w.shop().TenPercent("Switch", "", `,"redemption":{"quantity":null}`).ID
			codes := make([]string, 3)
			for i := range codes {
				codes[i] = fmt.Sprint("SW-", i)
				w.shop().Add(camp, codes[i], `{}`)
			}
			// An even generation is on. It is odd or even from before the call until
			// after the next one began.
			var asked, acked atomic.Int64
			stop := make(chan struct{})
			var wg sync.WaitGroup
			for i, code := range codes {
				if what == "code" {
					code = codes[0]
				}
				wg.Go(func() {
					for n := 0; ; n++ {
						select {
						case <-stop:
							return
						default:
						}
						before := acked.Load()
						var out wire.RedeemResponse
						err := w.Redeem(ctx, w.shop().Keyed(fmt.Sprint(i, "-", n)), bootstraptest.Request(t, code, ""), &out)
						after := asked.Load()
						if k := bootstraptest.KeyOf(err); err != nil && k != wire.KeyVoucherDisabled {
							t.Errorf("%v", err)
							return
						}
						if before != after {
							continue // a switch was under way
						}
						if off := before%2 == 1; off != (err != nil) {
							t.Errorf("generation %d, off is %v, redemption says %v", before, off, err)
							return
						}
					}
				})
			}
			for gen := int64(1); gen <= 12; gen++ {
				asked.Store(gen)
				var err error
				if what == "campaign" {
					_, err = w.campaigns.SetCampaignEnabled(ctx, w.c, camp, gen%2 == 0)
				} else {
					_, err = w.vouchers.SetVoucherEnabled(ctx, w.c, codes[0], gen%2 == 0)
				}
				if err != nil {
					t.Error(err)
					break
				}
				acked.Store(gen)
				for range 4 { // and from here
					_, err := w.shop().Try(fmt.Sprint("here", gen), codes[0], "")
					if off := gen%2 == 1; off != (err != nil) {
						t.Errorf("generation %d: %v", gen, err)
					}
				}
			}
			close(stop)
			wg.Wait()
			if len(w.core.Catalog.View().PendingFences()) != 0 {
				t.Error("a fence is still owed after its acknowledgement")
			}
		})
	}
}

// What was evaluated before a switch must not be decided after it: the shard sends
// it back, and it waits for the catalog instead of trying at once again.
func TestEvaluatedBeforeDisable(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		camp := w.shop().TenPercent("Old", "", `,"redemption":{"quantity":null}`).ID
		w.shop().Add(camp, "OLD", `{}`)
		c := w.shop().Keyed("old")
		r := w.redemption.NewRedemption(&c, bootstraptest.Request(t, "OLD", ""))
		defer r.Release()
		w.ok(r.Begin(ctx))
		if v, err := r.Attempt(ctx); err != nil || v != redemption.ActionCommit {
			t.Fatalf("verdict %d, %v", v, err)
		}
		_, err := w.campaigns.SetCampaignEnabled(ctx, w.c, camp, false)
		w.ok(err)
		reply, err := r.Propose(ctx)
		w.ok(err)
		if done, _ := r.Settle(ctx, &reply); done {
			t.Fatalf("decided: %+v", reply)
		}
		_, err = r.Run(ctx)
		w.wants(err, wire.KeyVoucherDisabled)
	})
}

// A look-up below the code's fence looks again instead of refusing: a refusal must
// not be older than an enable (P7).
func TestDeclineIsNotOlderThanTheFence(t *testing.T) {
	w := newWorld(t, 1)
	ctx, cancel := context.WithCancel(context.Background())
	camp := w.shop().TenPercent("F", "", "")
	w.shop().Add(camp.ID, "F", `{}`)
	_, err := w.campaigns.SetCampaignEnabled(ctx, w.c, camp.ID, false)
	w.ok(err)
	// The shard knows of a change that this node's catalog has not applied yet.
	ahead := w.core.Catalog.View().Index() + 1000
	w.ok(w.core.RaiseShards(ctx, &w.c, catalog.Fence{Scope: catalog.CampaignFence, Ordinal: w.core.Catalog.View().Campaign(1).Ordinal, Index: ahead}))
	cancel()
	c := w.c
	r := w.redemption.NewRedemption(&c, bootstraptest.Request(t, "F", ""))
	defer r.Release()
	w.ok(r.Begin(context.Background()))
	if _, err := r.Attempt(ctx); err == nil || bootstraptest.KeyOf(err) == wire.KeyVoucherDisabled {
		t.Fatalf("answered from an older catalog: %v", err)
	}
}

// A key that was revoked opens nothing any more, also for what was on its way; and
// the project's fence stands before the shard.
func TestRevokedKeys(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		w.shop().Add(w.shop().TenPercent("Rev", "", `,"redemption":{"quantity":null}`).ID, "REV", `{}`)
		k, err := w.access.CreateKey(ctx, w.c, &wire.APIKeyCreate{Name: "till"})
		w.ok(err)
		caller, ok := w.access.Authenticate([]byte(k.AppID), []byte(k.Secret))
		if !ok || caller.Role != RoleUser {
			t.Fatalf("a new key opens nothing: %+v", caller)
		}
		c := Call{Caller: caller, Key: "one"}
		first, err := w.shop().TryAs(c, "REV", "")
		w.ok(err)
		late := Call{Caller: caller, Key: "late"}
		r := w.redemption.NewRedemption(&late, bootstraptest.Request(t, "REV", ""))
		defer r.Release()
		w.ok(r.Begin(ctx))
		if v, err := r.Attempt(ctx); err != nil || v != redemption.ActionCommit {
			t.Fatalf("verdict %d, %v", v, err)
		}
		token, err := w.access.OAuthToken([]byte(k.AppID), []byte(k.Secret), "")
		w.ok(err)

		w.ok(w.access.RevokeKey(ctx, w.c, k.ID))
		if _, ok := w.access.Authenticate([]byte(k.AppID), []byte(k.Secret)); ok {
			t.Error("a revoked key authenticates")
		}
		if _, ok := w.access.AuthenticateBearer([]byte(token.AccessToken)); ok {
			t.Error("a token of a revoked key authenticates")
		}
		reply, err := r.Propose(ctx) // on its way when the key was revoked
		w.ok(err)
		if done, _ := r.Settle(ctx, &reply); done {
			t.Fatalf("decided: %+v", reply)
		}
		_, err = r.Run(ctx)
		w.wants(err, wire.KeyUnauthorized)
		for name, ask := range map[string]func() error{
			"redeem": func() error { _, err := w.shop().TryAs(c, "REV", ""); return err },
			"validate": func() error {
				return w.redemption.Validate(ctx, c, bootstraptest.Request(t, "REV", ""), new(wire.ValidationResponse))
			},
			"rollback": func() error { _, err := w.orders.Rollback(ctx, c, first.ID, &wire.RollbackRequest{}); return err },
			"voucher":  func() error { _, err := w.vouchers.Voucher(ctx, c, "REV"); return err },
			"create":   func() error { _, err := w.vouchers.CreateVoucher(ctx, c, "NEW", &wire.VoucherCreate{}); return err },
			"list":     func() error { _, err := w.vouchers.Vouchers(ctx, c, VoucherQuery{}); return err },
			"customer": func() error { _, err := w.customers.PutCustomer(ctx, c, &wire.Customer{SourceID: "x"}); return err },
		} {
			if k := bootstraptest.KeyOf(ask()); k != wire.KeyUnauthorized {
				t.Errorf("%s with a revoked key: %q", name, k)
			}
		}
	})
}

// P8: what was acknowledged is there for every later request, whoever asks and
// through which shard.
func TestFreshCodesAndCampaignsAreEverywhere(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		type fresh struct{ campaign, code string }
		made := make(chan fresh, 64)
		var wg sync.WaitGroup
		for g := range 2 {
			wg.Go(func() {
				for i := range 12 {
					camp, err := w.campaigns.CreateCampaign(ctx, w.c, bootstraptest.Decode[wire.CampaignCreate](t, fmt.Sprintf(
						`{"name":"F-%d-%d","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":5}}}`, g, i)))
					if err != nil {
						t.Errorf("campaign: %v", err)
						return
					}
					v, err := w.vouchers.AddVoucher(ctx, w.c, camp.ID, "", &wire.VoucherCreate{})
					if err != nil {
						t.Errorf("code: %v", err)
						return
					}
					made <- fresh{camp.Name, v.Code}
				}
			})
		}
		var readers sync.WaitGroup
		for range 2 {
			readers.Go(func() {
				for f := range made {
					var out wire.RedeemResponse
					if err := w.Redeem(ctx, w.c, bootstraptest.Request(t, f.code, ""), &out); err != nil {
						t.Errorf("%s of %s: %v", f.code, f.campaign, err)
					}
					if v, err := w.vouchers.Voucher(ctx, w.c, f.code); err != nil || v.Campaign != f.campaign {
						t.Errorf("%s: %v", f.code, err)
					}
					if _, err := w.campaigns.Campaign(ctx, w.c, f.campaign); err != nil {
						t.Errorf("%s: %v", f.campaign, err)
					}
				}
			})
		}
		wg.Wait()
		close(made)
		readers.Wait()
	})
}

// A campaign that was deleted takes its codes with it for good; its redemptions
// stay, and a code of it that is being redeemed meanwhile is either used or gone.
func TestDeletedCampaigns(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		camp := w.shop().TenPercent("Gone", "", "").ID
		for i := range 16 {
			w.shop().Add(camp, fmt.Sprint("G-", i), `{}`)
		}
		done := make(chan struct{})
		var wg sync.WaitGroup
		var redeemed sync.Map
		for i := range 16 {
			wg.Go(func() {
				var out wire.RedeemResponse
				switch err := w.Redeem(ctx, w.shop().Keyed(fmt.Sprint("d", i)), bootstraptest.Request(t, fmt.Sprint("G-", i), ""), &out); {
				case err == nil:
					redeemed.Store(i, out.Redemptions[0].ID)
				case bootstraptest.KeyOf(err) != wire.KeyNotFound:
					t.Errorf("%v", err)
				}
			})
		}
		var accepted *wire.Accepted
		wg.Go(func() {
			defer close(done)
			var err error
			if accepted, err = w.campaigns.DeleteCampaign(ctx, w.shop().Keyed("del"), camp); err != nil {
				t.Errorf("delete: %v", err)
			}
		})
		wg.Wait()
		<-done
		if t.Failed() {
			return
		}
		again, err := w.campaigns.DeleteCampaign(ctx, w.shop().Keyed("del"), camp)
		if err != nil || again.AsyncActionID != accepted.AsyncActionID {
			t.Errorf("the retry of the delete: %+v %v", again, err)
		}
		for i := range 16 {
			code := fmt.Sprint("G-", i)
			w.shop().Declined(code, "", wire.KeyNotFound)
			_, err := w.vouchers.Voucher(ctx, w.c, code)
			w.wants(err, wire.KeyNotFound)
			id, ok := redeemed.Load(i)
			if !ok {
				continue
			}
			r, err := w.shop().Try(fmt.Sprint("d", i), code, "")
			if err != nil || r.ID != id {
				t.Errorf("%s: the retry of a success says %v", code, err)
			}
			if _, err := w.orders.Redemption(ctx, w.c, id.(string)); err != nil {
				t.Errorf("%s: %v", code, err)
			}
		}
		_, err = w.vouchers.AddVoucher(ctx, w.c, camp, "G-NEW", &wire.VoucherCreate{})
		w.wants(err, wire.KeyNotFound)
		job, err := w.bulk.AsyncAction(ctx, w.c, accepted.AsyncActionID)
		if err != nil || job.Status != string(catalog.JobDone) {
			t.Errorf("job: %+v %v", job, err)
		}
	})
}

// A change whose caller died before its fence was raised owes the raise: the driver
// and the caller's retry each see to it, and the retry is not acknowledged without.
func TestPendingFencesAreDriven(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	camp := w.shop().TenPercent("Owed", "", `,"redemption":{"quantity":null}`).ID
	w.shop().Add(camp, "OWED", `{}`)
	found := w.core.Catalog.View().Campaign(1)
	body := &catalog.SetCampaignEnabled{Project: found.Project, Campaign: found.Ordinal, Enabled: false}
	c := w.shop().Keyed("off")
	reply, err := w.core.ChangeCatalog(ctx, &c, core.OpEnable, struct{ Switch string }{camp}, body) // and here the node dies
	w.ok(err)
	_, err = w.campaigns.SetCampaignEnabled(ctx, c, camp, false)
	w.ok(err)
	for _, g := range w.core.Shards {
		if f := g.State.Fence(found.Project, found.Ordinal); f < reply.Fence.Index {
			t.Errorf("%s: acknowledged at fence %d, needs %d", g.Name(), f, reply.Fence.Index)
		}
	}
	w.shop().Declined("OWED", "", wire.KeyVoucherDisabled)
	var unknown *wire.Error
	if err := w.access.RevokeKey(ctx, w.c, "key_none"); !errors.As(err, &unknown) || unknown.Key != wire.KeyNotFound {
		t.Errorf("%v", err)
	}
}

// P7. Without it: after a shard that failed for a moment, what was evaluated before a switch goes on
// being redeemed, though the same node leads all the time.
func TestPendingFenceIsRaised(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	camp := w.shop().TenPercent("Old", "", `,"redemption":{"quantity":null}`)
	w.shop().Add(camp.ID, "OLD", `{}`)
	call := w.shop().Keyed("old")
	r := w.redemption.NewRedemption(&call, bootstraptest.Request(t, "OLD", ""))
	defer r.Release()
	w.ok(r.Begin(ctx))
	if v, err := r.Attempt(ctx); err != nil || v != redemption.ActionCommit {
		t.Fatalf("verdict %d, %v", v, err)
	}
	campaign, _ := w.core.Catalog.View().CampaignByRef(w.c.Caller.Project, camp.ID)
	off, err := catalog.Encode(catalog.Header{NotAfter: w.core.NotAfter()},
		&catalog.SetCampaignEnabled{Project: campaign.Project, Campaign: campaign.Ordinal, Enabled: false})
	w.ok(err)
	_, _, err = w.core.CatLog.Propose(ctx, off) // and nobody raises what it owes
	w.ok(err)
	for len(w.core.Catalog.View().PendingFences()) > 0 {
		w.core.KickFences()
		runtime.Gosched()
	}
	reply, err := r.Propose(ctx)
	w.ok(err)
	if done, _ := r.Settle(ctx, &reply); done {
		t.Fatalf("redeemed after the switch: %+v", reply)
	}
}
