package vouchers_test

import (
	"context"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) project() *catalog.Project { return domain.ProjectOf(&w.Call, w.Core.Catalog.View()) }

func (w *world) creationKey(c core.Call) coupon.Hash {
	return w.Core.Identify(&c, core.OpCreate, 0).Key
}

// drawnBy lists the first texts that a key draws with the default pattern.
func (w *world) drawnBy(c core.Call, n int) (texts []string) {
	w.Helper()

	pattern, err := coupon.CodeConfig{}.Compile(domain.RulesOf(w.project()))
	w.OK(err)

	random := vouchers.NewCodeRand(w.Core.Secret, w.creationKey(c), true)

	for range n {
		text, err := pattern.Draw(random, nil)
		w.OK(err)

		texts = append(texts, string(text))
	}

	return texts
}

// The text that a key draws must not depend on what is taken at the moment: one
// that becomes free again would become a second code (P3).
func TestKeyGeneratesOneCode(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		camp := w.TenPercent("Drawn", "", "").ID
		key := w.Keyed("k")
		for _, text := range w.drawnBy(key, 2) { // taken once, used, and dead
			w.Add(camp, text, `{}`)
			w.Redeem(text, "")
			w.OK(w.Vouchers.DeleteVoucher(ctx, w.Call, text))
		}
		w.Advance((coupon.KeyMemoryMillis - 1000) * time.Millisecond)
		code, err := w.issued(key, camp, "", `{}`)
		w.OK(err)
		w.Advance(2 * time.Second) // both would be free now
		again, err := w.issued(key, camp, "", `{}`)
		if err != nil || again != code {
			t.Errorf("drawn again: %q %v, first %q", again, err, code)
		}
		// One that looked before the first was answered, and draws only now.
		v, err := w.Vouchers.NewCreation(&key, w.project(), camp, &wire.VoucherCreate{}, []byte(`{}`)).Generate(ctx)
		if err != nil || v.Code != code {
			t.Errorf("drawn late: %+v %v, first %q", v, err, code)
		}
		w.OK(w.Vouchers.DeleteVoucher(ctx, w.Call, code))
		if again, err := w.issued(key, camp, "", `{}`); err != nil || again != code {
			t.Errorf("after it was deleted: %q %v, first %q", again, err, code)
		}
		for _, other := range []string{`{"code_config":{"pattern":"P-########"}}`, `{"code_config":{"length":12}}`, `{"metadata":{"a":1}}`} {
			_, err := w.issued(key, camp, "", other)
			w.Wants(err, wire.KeyIdempotencyKeyConflict)
		}
		_, err = w.Vouchers.CreateVoucher(ctx, key, "", bootstraptest.Decode[wire.VoucherCreate](t, `{"discount":{"type":"AMOUNT","amount_off":1}}`))
		w.Wants(err, wire.KeyIdempotencyKeyConflict)
		if n := w.Domain.CountCodes(w.Core.Catalog.View().Campaign(1)); n != 0 {
			t.Errorf("%d codes more than were asked for", n)
		}
	})
}

// A node that dies between the claim and the code: the request finishes it, and no
// other one does.
func TestACrashBetweenClaimAndCode(t *testing.T) {
	w := &world{bootstraptest.New(t, 1)}
	ctx := context.Background()
	camp := w.TenPercent("Crash", "", "").ID
	c := w.Keyed("k")
	creation := w.Vouchers.NewCreation(&c, w.project(), camp, &wire.VoucherCreate{}, []byte(`{}`))
	w.OK(creation.Prepare(ctx))
	w.OK(creation.Claim(ctx))
	w.Close()
	w.Open()
	_, err := w.issued(w.Keyed("k"), camp, "", `{"code_config":{"pattern":"X-########"}}`)
	w.Wants(err, wire.KeyIdempotencyKeyConflict)
	code, err := w.issued(w.Keyed("k"), camp, "", `{}`)
	if err != nil || code != w.drawnBy(w.Keyed("k"), 1)[0] {
		t.Errorf("%q %v", code, err)
	}
	var rec journal.Record
	slot := creation.ClaimSlot()
	if !w.Core.ShardOf(slot).State.Claimed(slot, w.creationKey(c), &rec) || rec.Campaign != w.Core.Catalog.View().Campaign(1).Ordinal {
		t.Errorf("claim: %+v", rec)
	}
}

func (w *world) issued(c core.Call, campaign, code, body string) (string, error) {
	v, err := w.Vouchers.AddVoucher(context.Background(), c, campaign, code, bootstraptest.Decode[wire.VoucherCreate](w, body))
	if err != nil {
		return "", err
	}
	return v.Code, nil
}

// Without this the retry of a creation is refused whose word has been reserved since.
func TestReservedWordCodeIsReplayed(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		camp := w.TenPercent("Older", "", "").ID
		for _, word := range []string{"publish", "Enable"} {
			c := w.Keyed("made-" + word)
			creation := w.Vouchers.NewCreation(&c, w.project(), camp, &wire.VoucherCreate{}, []byte(`{}`))
			w.OK(creation.Prepare(t.Context()))

			// An earlier release created the code without checking for reserved words.
			code, err := domain.RulesOf(w.project()).Parse(word)
			w.OK(err)
			made, err := creation.Create(t.Context(), new(creation.Text(code)))
			w.OK(err)

			again, err := creation.IssueNamed(t.Context(), word)
			if err != nil || again.ID != made.ID {
				t.Errorf("the retry of %s: %v", word, err)
			}
		}
	})
}
