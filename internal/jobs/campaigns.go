package jobs

import (
	"bytes"
	"cmp"
	"reflect"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Rows may name their own campaigns. Analysis infers the terms, and the engine creates the
// campaigns with the job.

func campaignIn(row *wire.VoucherImport) string { return cmp.Or(row.Campaign, row.CampaignID) }

// campaignOf fails the job if the campaign was deleted.
func (w *jobRun) campaignOf(name string) (*catalog.Campaign, error) {
	if name == "" {
		return w.campaign()
	}
	c := w.r.cfg.Host.CampaignOf(w.job, name)
	if c == nil {
		return nil, failf(wire.KeyResourceNotFound, "the campaign %s was deleted", name)
	}
	return c, nil
}

func (w *jobRun) headOf(c *chunk) (*shard.Import, error) {
	campaign, err := w.campaignOf(c.campaign)
	if err != nil {
		return nil, err
	}
	q := w.head(c.number)
	if campaign != nil {
		q.Campaign = campaign.Ordinal
	}
	return q, nil
}

// CampaignFound is a campaign referenced by a file's rows.
type CampaignFound struct {
	Name  string
	Codes int64
	// Text is the exported campaign definition, if the file has one.
	Text string
	// Alike holds the terms that the codes share.
	Alike wire.CampaignCreate
	// Rules and Conditions are the rule IDs and order conditions shared by all codes, or nil.
	Rules      []string
	Conditions *wire.Conditions
	// Silent is the first code without a value, if any.
	Silent string
	// Wrong explains why the codes cannot share a campaign. It is empty if they can.
	Wrong string

	encodedValue []byte // encoded value of Alike.Voucher
	votes        int64
}

// CampaignsNamedMax limits the campaigns referenced by a file. At most catalog.JobCampaignsMax may
// be new.
const CampaignsNamedMax = 10_000

// campaignsFound collects campaigns in file order.
type campaignsFound struct {
	all    []*CampaignFound
	byName map[string]*CampaignFound
	many   bool // CampaignsNamedMax was exceeded
	buf    []byte
}

func (f *campaignsFound) add(row *wire.VoucherImport) {
	name := campaignIn(row)
	if name == "" {
		return
	}
	c := f.byName[name]
	if c == nil {
		if len(f.all) == CampaignsNamedMax {
			f.many = true
			return
		}
		c = &CampaignFound{Name: name}
		if f.byName == nil {
			f.byName = make(map[string]*CampaignFound)
		}
		f.byName[name], f.all = c, append(f.all, c)
	}
	f.buf = c.add(row, f.buf)
}

// add merges a row into the shared terms. buf is scratch space.
func (c *CampaignFound) add(row *wire.VoucherImport, buf []byte) []byte {
	if row.CampaignText != "" && c.Text != "" && row.CampaignText != c.Text {
		c.Wrong = "its terms are defined twice, and differ at the code " + row.Code
	}
	c.Text = cmp.Or(c.Text, row.CampaignText)
	if c.Codes++; c.Codes == 1 {
		c.Alike = wire.CampaignCreate{Name: c.Name, StartDate: row.StartDate, ExpirationDate: row.ExpirationDate,
			Category: row.Category, CategoryID: row.CategoryID, Schedule: row.Schedule,
			Voucher: &wire.CampaignVoucher{HolderOnly: row.HolderOnly, Redemption: wire.RedemptionLimit{Quantity: row.Redemption.Quantity, PerCustomer: row.Redemption.PerCustomer}}}
		c.Rules, c.Conditions = row.ValidationRules, row.Conditions
	}
	all := &c.Alike
	clearIfDifferent(&all.StartDate, row.StartDate)
	clearIfDifferent(&all.ExpirationDate, row.ExpirationDate)
	clearIfDifferent(&all.Voucher.Redemption.Quantity, row.Redemption.Quantity)
	clearIfDifferent(&all.Voucher.Redemption.PerCustomer, row.Redemption.PerCustomer)
	clearIfDifferent(&all.Voucher.HolderOnly, row.HolderOnly)
	clearIfDifferent(&all.Category, row.Category)
	clearIfDifferent(&all.CategoryID, row.CategoryID)
	if !slices.Equal(c.Rules, row.ValidationRules) {
		c.Rules = nil
	}
	if !all.Schedule.Empty() && !reflect.DeepEqual(all.Schedule, row.Schedule) {
		all.Schedule = wire.Schedule{}
	}
	if c.Conditions != nil && !reflect.DeepEqual(c.Conditions, row.Conditions) {
		c.Conditions = nil
	}

	isExclusive := c.Name == wire.ExclusiveCampaign || c.Name == wire.ExclusiveFreeShippingCampaign
	if isExclusive || c.Name == wire.FreeShippingCampaign { // later imports share none of the codes' terms
		all.StartDate, all.ExpirationDate, all.Category, all.CategoryID, all.Schedule = 0, 0, "", "", wire.Schedule{}
		all.Exclusive, all.Voucher.HolderOnly, all.Voucher.Redemption, c.Rules, c.Conditions = wire.Some(isExclusive), wire.Opt[bool]{}, wire.RedemptionLimit{}, nil, nil
	}

	entry := wire.CampaignVoucher{Type: row.Type}
	switch {
	case row.Gift != nil:
		entry.Type, entry.Gift = wire.VoucherGift, &wire.Gift{Amount: wire.Some(row.Gift.Amount.Or(row.Gift.Balance.Or(0))), Currency: row.Gift.Currency}
	case row.LoyaltyCard != nil:
		entry.Type, entry.LoyaltyCard = wire.VoucherLoyalty, &wire.LoyaltyCard{Points: wire.Some(row.LoyaltyCard.Points.Or(row.LoyaltyCard.Balance.Or(0)))}
	case row.Discount != nil:
		entry.Type, entry.Discount = wire.VoucherDiscount, row.Discount
	default:
		c.Silent = cmp.Or(c.Silent, row.Code)
	}
	switch kind := &all.Voucher.Type; {
	case *kind == "":
		*kind = entry.Type
	case entry.Type != "" && entry.Type != *kind:
		c.Wrong = "its codes are " + *kind + ", but " + row.Code + " is a " + entry.Type
	}
	return c.vote(&entry, buf)
}

func clearIfDifferent[T comparable](all *T, entry T) {
	if *all != entry {
		*all = *new(T)
	}
}

// vote runs one step of a Boyer-Moore majority vote on the codes' value.
func (c *CampaignFound) vote(entry *wire.CampaignVoucher, buf []byte) []byte {
	buf = buf[:0]
	switch {
	case entry.Discount != nil:
		buf = entry.Discount.AppendJSON(buf)
	case entry.Gift != nil:
		buf = append(strconv.AppendInt(buf, entry.Gift.Amount.Value, 10), entry.Gift.Currency...)
	case entry.LoyaltyCard != nil:
		buf = strconv.AppendInt(buf, entry.LoyaltyCard.Points.Value, 10)
	default:
		return buf
	}
	switch {
	case c.votes == 0:
		c.votes, c.encodedValue = 1, append(c.encodedValue[:0], buf...)
		if entry.Discount != nil {
			clone := *entry.Discount // the row's memory is reused
			entry.Discount = &clone
		}
		c.Alike.Voucher.Discount, c.Alike.Voucher.Gift, c.Alike.Voucher.LoyaltyCard = entry.Discount, entry.Gift, entry.LoyaltyCard
	case bytes.Equal(buf, c.encodedValue):
		c.votes++
	default:
		c.votes--
	}
	return buf
}
