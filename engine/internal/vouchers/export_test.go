package vouchers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Drawing is a request for a drawn code that says nothing but its campaign.
type Drawing struct{ n *voucherCreation }

func (svc *Service) Drawing(c *core.Call, campaign string) Drawing {
	return Drawing{&voucherCreation{e: svc, c: c, p: domain.ProjectOf(c, svc.core.Catalog.View()), ref: campaign, req: &wire.VoucherCreate{},
		id: svc.core.Identify(c, core.OpCreate, svc.core.FingerprintOf(core.OpCreate, []byte(`{}`), []byte(campaign)))}}
}

// Draw makes the code, as who looked before a first attempt was answered.
func (d Drawing) Draw(ctx context.Context) (*wire.Voucher, error) { return d.n.generate(ctx) }

// Claim does the first half of Draw.
func (d Drawing) Claim(ctx context.Context) error {
	if err := d.n.prepare(ctx); err != nil {
		return err
	}
	return d.n.claim(ctx)
}

// Claimed reports the record of the claim.
func (d Drawing) Claimed(rec *shard.Record) bool {
	slot := d.n.claimSlot()
	return d.n.e.core.ShardOf(slot).State.Claimed(slot, d.n.id.Key, rec)
}

// Former makes a code under a word that is reserved since, as an earlier release did, and asks for it again.
func (d Drawing) Former(ctx context.Context, word string) (made, again *wire.Voucher, err error) {
	if err := d.n.prepare(ctx); err != nil {
		return nil, nil, err
	}
	code, err := domain.RulesOf(d.n.p).Parse(word)
	if err != nil {
		return nil, nil, err
	}
	text := d.n.text(code)
	if made, err = d.n.create(ctx, &text); err != nil {
		return nil, nil, err
	}
	again, err = d.n.issueNamed(ctx, word)
	return made, again, err
}

// DrawnBy lists the first texts that a key draws by the default pattern.
func (svc *Service) DrawnBy(c core.Call, n int) (texts []string, _ error) {
	pattern, err := coupon.CodeConfig{}.Compile(domain.RulesOf(domain.ProjectOf(&c, svc.core.Catalog.View())))
	if err != nil {
		return nil, err
	}
	random := NewCodeRand(svc.core.Secret, svc.callersKey(&c, core.OpCreate), true)
	for range n {
		text, err := pattern.Draw(random, nil)
		if err != nil {
			return nil, err
		}
		texts = append(texts, string(text))
	}
	return texts, nil
}
