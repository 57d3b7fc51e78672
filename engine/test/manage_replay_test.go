package test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// A shop whose connection broke asks again and is told that its codes cannot be
// made, though they were: what the first attempt did stands in its own way. Each of
// these asks with one key before and after what would refuse it now (P3).
func TestRetriesReplayDespiteChanges(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		const name, csv = "Retried", "Code\nI-1\nI-2\n"
		const body = `{"name":"Retried","start_date":"2027-01-01T00:00:00Z","vouchers_count":1,` +
			`"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}}`
		_, err := w.customers.PutCustomer(ctx, w.c, bootstraptest.Decode[wire.Customer](t, `{"source_id":"ann"}`))
		w.ok(err)
		steps := []struct {
			what  string
			ask   func(c Call) (string, error)
			other func(c Call) error // another request; nil: there is none
		}{
			{"create", func(c Call) (string, error) {
				v, err := w.campaigns.CreateCampaign(ctx, c, bootstraptest.Decode[wire.CampaignCreate](t, body))
				if err != nil {
					return "", err
				}
				return v.ID, nil
			}, nil},
			{"generate", func(c Call) (string, error) { return w.generateFull(c, name, 1) },
				func(c Call) error { _, err := w.generateFull(c, name, 2); return err }},
			{"import", func(c Call) (string, error) { return w.importFile(c, name, csv) },
				func(c Call) error { _, err := w.importFile(c, name, csv+"I-3\n"); return err }},
			{"update", func(c Call) (string, error) { return w.endAt(c, name, `"2027-06-01T00:00:00Z"`) },
				func(c Call) error { _, err := w.endAt(c, name, `"2027-06-02T00:00:00Z"`); return err }},
			{"disable", func(c Call) (string, error) {
				v, err := w.campaigns.SetCampaignEnabled(ctx, c, name, false)
				if err != nil {
					return "", err
				}
				return v.ID, nil
			}, nil},
			{"add", func(c Call) (string, error) { return w.issued(c, name, "NAMED", `{"holder_id":"ann"}`) },
				func(c Call) error { _, err := w.issued(c, name, "NAMED", `{}`); return err }},
			{"draw", func(c Call) (string, error) { return w.issued(c, name, "", `{"holder_id":"ann"}`) },
				func(c Call) error {
					_, err := w.issued(c, name, "", `{"code_config":{"pattern":"OTHER-####"}}`)
					return err
				}},
			{"hold", func(c Call) (string, error) { return w.held(c, "NAMED", "ann") },
				func(c Call) error { _, err := w.held(c, "NAMED", "bob"); return err }},
		}
		first := map[string]string{}
		for _, s := range steps {
			out, err := s.ask(w.shop().Keyed("k"))
			if err != nil {
				t.Fatalf("%s: %v", s.what, err)
			}
			first[s.what] = out
			w.awaitJobs()
		}
		check := func(when string) {
			t.Helper()
			codes := w.domain.CountCodes(w.core.Catalog.View().Campaign(1))
			for _, s := range steps {
				if out, err := s.ask(w.shop().Keyed("k")); err != nil || out != first[s.what] {
					t.Errorf("%s: %s again: %q %v, first %q", when, s.what, out, err, first[s.what])
				}
				if s.other != nil {
					if err := s.other(w.shop().Keyed("k")); bootstraptest.KeyOf(err) != wire.KeyIdempotencyKeyConflict {
						t.Errorf("%s: another request to %s: %v", when, s.what, err)
					}
				}
			}
			if now := w.domain.CountCodes(w.core.Catalog.View().Campaign(1)); now != codes {
				t.Errorf("%s: %d codes, then %d", when, codes, now)
			}
		}
		check("at once")
		_, err = w.campaigns.UpdateCampaign(ctx, w.c, name, bootstraptest.Decode[wire.CampaignUpdate](t,
			`{"start_date":"2028-01-01T00:00:00Z","expiration_date":null}`))
		w.ok(err)
		w.ok(w.customers.DeleteCustomer(ctx, w.c, "ann"))
		check("after the dates moved and the customer left")
		_, err = w.campaigns.DeleteCampaign(ctx, w.c, name)
		w.ok(err)
		w.awaitJobs()
		check("after the campaign was deleted")
		if _, ok := w.core.Catalog.View().CampaignByRef(w.c.Caller.Project, name); ok {
			t.Fatal("a retry made the campaign again")
		}
		for _, s := range steps[1:] {
			if _, err := s.ask(w.shop().Keyed("fresh")); bootstraptest.KeyOf(err) != wire.KeyNotFound {
				t.Errorf("%s of what is gone: %v", s.what, err)
			}
		}
	})
}

// generateFull fills a pattern up to less codes below what it may hold.
func (w *world) generateFull(c Call, campaign string, less int64) (string, error) {
	w.t.Helper()
	pattern, err := coupon.CodeConfig{Pattern: "G-###"}.Compile(domain.RulesOf(domain.ProjectOf(&c, w.core.Catalog.View())))
	w.ok(err)
	a, err := w.bulk.Generate(context.Background(), c, campaign, int64(pattern.SafeCount())-less,
		bootstraptest.Decode[wire.GenerateRequest](w.t, `{"code_config":{"pattern":"G-###"}}`))
	if err != nil {
		return "", err
	}
	return a.AsyncActionID, nil
}

func (w *world) importFile(c Call, campaign, csv string) (string, error) {
	a, err := w.bulk.Import(context.Background(), c, campaign, FormatCSV, strings.NewReader(csv))
	if err != nil {
		return "", err
	}
	return a.AsyncActionID, nil
}

func (w *world) endAt(c Call, campaign, date string) (string, error) {
	v, err := w.campaigns.UpdateCampaign(context.Background(), c, campaign, bootstraptest.Decode[wire.CampaignUpdate](w.t, `{"expiration_date":`+date+`}`))
	if err != nil {
		return "", err
	}
	return v.ID, nil
}

func (w *world) issued(c Call, campaign, code, body string) (string, error) {
	v, err := w.vouchers.AddVoucher(context.Background(), c, campaign, code, bootstraptest.Decode[wire.VoucherCreate](w.t, body))
	if err != nil {
		return "", err
	}
	return v.Code, nil
}

func (w *world) held(c Call, code, identity string) (string, error) {
	v, err := w.vouchers.UpdateVoucher(context.Background(), c, code, bootstraptest.Decode[wire.VoucherUpdate](w.t, `{"holder_id":"`+identity+`"}`))
	if err != nil {
		return "", err
	}
	return v.Code, nil
}

// A name may mean another campaign since: what is remembered in the name of a
// campaign is that of the one it was done to.
func TestRetryAfterNameIsReassigned(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	old := w.shop().TenPercent("Name", "", "").ID
	code, err := w.issued(w.shop().Keyed("draw"), "Name", "", `{}`)
	w.ok(err)
	_, err = w.issued(w.shop().Keyed("add"), "Name", "ADDED", `{}`)
	w.ok(err)
	_, err = w.campaigns.DeleteCampaign(ctx, w.shop().Keyed("del"), "Name")
	w.ok(err)
	fresh := w.shop().TenPercent("Name", "", "").ID
	again, err := w.issued(w.shop().Keyed("draw"), "Name", "", `{}`)
	if err != nil || again != code {
		t.Errorf("drawn: %q %v, want %q", again, err, code)
	}
	if again, err := w.issued(w.shop().Keyed("add"), "Name", "ADDED", `{}`); err != nil || again != "ADDED" {
		t.Errorf("added: %q %v", again, err)
	}
	_, err = w.campaigns.DeleteCampaign(ctx, w.shop().Keyed("del"), "Name")
	w.ok(err)
	c, err := w.campaigns.Campaign(ctx, w.c, "Name")
	if err != nil || c.ID != fresh || c.ID == old || c.VouchersCount != 0 {
		t.Errorf("the new campaign: %+v %v", c, err)
	}
	// A job's key belongs to the campaign: the new one has not been filled.
	if _, err := w.generateFull(w.shop().Keyed("gen"), "Name", 0); err != nil {
		t.Error(err)
	}
}

// Identical requests at once are one code, and requests that differ are one code
// and conflicts.
func TestConcurrentDrawsOfAKey(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		camp := w.shop().TenPercent("Race", "", "").ID
		codes := map[string]map[string]int{}
		var mu sync.Mutex
		var wg sync.WaitGroup
		for i := range 48 {
			key, body := fmt.Sprint("k", i%6), `{}`
			if i%4 == 3 {
				body = `{"code_config":{"pattern":"X-########"}}`
			}
			wg.Go(func() {
				code, err := w.issued(w.shop().Keyed(key), camp, "", body)
				mu.Lock()
				defer mu.Unlock()
				if codes[key] == nil {
					codes[key] = map[string]int{}
				}
				switch {
				case err == nil:
					codes[key][code]++
				case bootstraptest.KeyOf(err) != wire.KeyIdempotencyKeyConflict:
					t.Errorf("%s %s: %v", key, body, err)
				}
			})
		}
		wg.Wait()
		for key, made := range codes { // order: each is checked alone
			if len(made) != 1 {
				t.Errorf("%s drew %v", key, made)
			}
		}
		if n := w.domain.CountCodes(w.core.Catalog.View().Campaign(1)); n != 6 {
			t.Errorf("%d codes of 6 keys", n)
		}
	})
}

// A retry that finds no receipt is refused as everybody is.
func TestDeclineWithoutReceiptStaysDeclined(t *testing.T) {
	w := newWorld(t, 1)
	camp := w.shop().TenPercent("Full", "", "").ID
	_, err := w.generateFull(w.shop().Keyed("a"), camp, 0)
	w.ok(err)
	w.awaitJobs()
	_, err = w.generateFull(w.shop().Keyed("b"), camp, 0)
	w.wants(err, wire.KeyInvalidCodeConfig)
	_, err = w.core.ReplayOrReject(context.Background(), err, &w.c, core.OpJob, nil, &catalog.PutJob{})
	w.wants(err, wire.KeyInvalidCodeConfig)
}
