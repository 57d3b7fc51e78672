package rehearsal

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

const (
	unlimited = -1
	pageSize  = 100
)

// code is what a shopper names in their cart: a code, or a tier of a promotion that is not automatic.
type code struct {
	text       string
	redeemable string // as JSON
	holder     string // the ID of its customer, if any

	// What it has left, or unlimited.
	uses, usesPerCustomer, balance int64
}

func newCode(object, text string) (code, error) {
	redeemable, err := json.Marshal(map[string]string{"object": object, "id": text})

	return code{text: text, redeemable: string(redeemable), uses: unlimited, usesPerCustomer: unlimited, balance: unlimited}, err
}

func (c *Crowd) readCodes(ctx context.Context, api *client.Client, cfg Config) error {
	first := &c.campaigns[0]

	switch {
	case first.Automatic.Value: // as are all promotions of a plan
		return nil
	case first.isPromotion():
		return c.nameTiers(first)
	case first.VouchersCount == 0:
		return c.generateCodes(ctx, api, cfg)
	case cfg.Codes > 0:
		c.note("--codes was ignored, since %s has codes", first.Name)
	}

	return c.listCodes(ctx, api, cfg.People)
}

func (c *Crowd) nameTiers(promotion *campaign) error {
	for _, tier := range promotion.tiers {
		named, err := newCode(wire.ObjectPromotionTier, tier.ID)
		if err != nil {
			return err
		}

		c.codes = append(c.codes, named)
	}

	return nil
}

// generateCodes supplies the codes of a draft, which the console creates only at its launch.
func (c *Crowd) generateCodes(ctx context.Context, api *client.Client, cfg Config) error {
	campaign := c.campaigns[0]

	isSingleUse := campaign.Voucher != nil && campaign.Voucher.Redemption.Quantity.Value == 1
	if isSingleUse && cfg.Codes == 0 {
		return fmt.Errorf("%s has no codes yet. Pass --codes with the number that it will have", campaign.Name)
	}

	count := max(cfg.Codes, 1)

	if err := generate(ctx, api, campaign.ID, count); err != nil {
		return fmt.Errorf("generate the codes of %s: %w", campaign.Name, err)
	}

	if err := cfg.AwaitCodes(campaign.ID, count); err != nil {
		return err
	}

	c.note("%s has no codes yet, so the copy got %d", campaign.Name, count)

	return c.listCodes(ctx, api, cfg.People)
}

func generate(ctx context.Context, api *client.Client, campaign string, count int64) error {
	if count == 1 {
		_, err := api.AddVoucher(ctx, campaign, "", new(wire.GenerateRequest))
		return err
	}

	job, err := api.Generate(ctx, campaign, count, new(wire.GenerateRequest))
	if err != nil {
		return err
	}

	_, err = api.Wait(ctx, job.AsyncActionID, nil)

	return err
}

// listCodes reads the codes that can still be used, up to one for each shopper.
func (c *Crowd) listCodes(ctx context.Context, api *client.Client, people int64) error {
	campaign := c.campaigns[0]

	read := func(page client.Page) (*wire.List[wire.Voucher], error) {
		return api.Vouchers(ctx, client.VoucherQuery{Page: page, Campaign: campaign.ID})
	}

	for voucher, err := range client.Each(client.Page{Limit: pageSize}, read) {
		if err != nil {
			return fmt.Errorf("list the codes of %s: %w", campaign.Name, err)
		}

		found, err := codeOf(&voucher)
		if err != nil {
			return err
		}

		if voucher.Active && found.uses != 0 && found.balance != 0 {
			c.codes = append(c.codes, found)
		}

		if int64(len(c.codes)) == people {
			break
		}
	}

	if len(c.codes) == 0 {
		return fmt.Errorf("all codes of %s are disabled or used up", campaign.Name)
	}

	return nil
}

func codeOf(voucher *wire.Voucher) (code, error) {
	found, err := newCode(wire.ObjectVoucher, voucher.Code)
	found.holder = voucher.HolderID

	if r := voucher.Redemption; r != nil {
		if quantity, isLimited := r.Quantity.Get(); isLimited {
			found.uses = max(quantity-r.RedeemedQuantity, 0)
		}

		found.usesPerCustomer = r.PerCustomer.Or(unlimited)
	}

	if voucher.Gift != nil {
		found.balance = voucher.Gift.Balance.Value
	}

	return found, err
}
