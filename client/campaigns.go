package client

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strconv"

	"github.com/scrip-engine/scrip/wire"
)

// CreateCampaign creates a campaign. With more than one voucher its codes come
// from a job, whose id is in AsyncActionID. Options: Key.
func (c *Client) CreateCampaign(ctx context.Context, req *wire.CampaignCreate, opts ...Option) (*wire.Campaign, error) {
	return send[wire.Campaign](ctx, c, writeCall(http.MethodPost, opts, "campaigns"), req)
}

// Campaign reads a campaign by its name or id.
func (c *Client) Campaign(ctx context.Context, nameOrID string) (*wire.Campaign, error) {
	return get[wire.Campaign](ctx, c, readCall("campaigns", nameOrID))
}

// UpdateCampaign changes the fields that are set; wire.Cleared clears one.
func (c *Client) UpdateCampaign(ctx context.Context, nameOrID string, req *wire.CampaignUpdate) (*wire.Campaign, error) {
	return send[wire.Campaign](ctx, c, writeCall(http.MethodPut, nil, "campaigns", nameOrID), req)
}

// DeleteCampaign deletes a campaign and its vouchers. They are unredeemable on return, and a job
// finishes the cleanup. Options: Force.
func (c *Client) DeleteCampaign(ctx context.Context, nameOrID string, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, writeCall(http.MethodDelete, opts, "campaigns", nameOrID), nil)
}

// Campaigns lists campaigns.
func (c *Client) Campaigns(ctx context.Context, q CampaignQuery) (*wire.List[wire.Campaign], error) {
	return get[wire.List[wire.Campaign]](ctx, c, readCall("campaigns").withQuery(q.values()))
}

// EnableCampaign lets the codes of a campaign be redeemed again (P7).
// Options: Key.
func (c *Client) EnableCampaign(ctx context.Context, nameOrID string, opts ...Option) (*wire.Campaign, error) {
	return send[wire.Campaign](ctx, c, writeCall(http.MethodPost, opts, "campaigns", nameOrID, "enable"), nil)
}

// DisableCampaign stops a campaign with all its codes (P7). Options: Key.
func (c *Client) DisableCampaign(ctx context.Context, nameOrID string, opts ...Option) (*wire.Campaign, error) {
	return send[wire.Campaign](ctx, c, writeCall(http.MethodPost, opts, "campaigns", nameOrID, "disable"), nil)
}

// CampaignSummary returns a campaign's totals.
func (c *Client) CampaignSummary(ctx context.Context, nameOrID string) (*wire.CampaignSummary, error) {
	return get[wire.CampaignSummary](ctx, c, readCall("campaigns", nameOrID, "summary").withQuery(url.Values{"defaults": {wire.DefaultsScrip}}))
}

// CampaignLive returns live campaign statistics, per second for the last few minutes.
func (c *Client) CampaignLive(ctx context.Context, nameOrID string) (*wire.CampaignLive, error) {
	return get[wire.CampaignLive](ctx, c, readCall("campaigns", nameOrID, "live"))
}

// OverviewQuery selects a page of the campaign overview. Empty fields match everything.
type OverviewQuery struct {
	State         string // for example wire.StateRunning
	CampaignType  string
	Search        string // an id; a part of the name, the description or the category; a whole code
	Limit, Number int    // page size and 1-based page number
}

// CampaignOverview summarizes campaigns: running ones first, led by those needing attention.
func (c *Client) CampaignOverview(ctx context.Context, q OverviewQuery) (*wire.CampaignOverview, error) {
	v := Page{Limit: q.Limit, Search: q.Search}.values()
	if q.Number != 0 {
		v.Set("page", strconv.Itoa(q.Number))
	}
	set(v, "state", q.State)
	set(v, "campaign_type", q.CampaignType)
	return get[wire.CampaignOverview](ctx, c, readCall("overview", "campaigns").withQuery(v))
}

// WeekOverview compares this week with the same period of the previous one.
func (c *Client) WeekOverview(ctx context.Context) (*wire.WeekOverview, error) {
	return get[wire.WeekOverview](ctx, c, readCall("overview", "week"))
}

// CampaignReport returns a campaign's daily totals. Dates are YYYY-MM-DD and default to the last 30
// days.
func (c *Client) CampaignReport(ctx context.Context, nameOrID, from, to string) (*wire.CampaignReport, error) {
	days := url.Values{}
	for name, day := range map[string]string{"from": from, "to": to} {
		if day != "" {
			days.Set(name, day)
		}
	}
	return get[wire.CampaignReport](ctx, c, readCall("campaigns", nameOrID, "report").withQuery(days))
}

// Preflight previews the effects of a campaign or a change to it.
func (c *Client) Preflight(ctx context.Context, nameOrID string, req *wire.PreflightRequest) (*wire.Preflight, error) {
	return send[wire.Preflight](ctx, c, queryCall(nil, "campaigns", nameOrID, "preflight"), req)
}

// AddVoucher adds a code to a campaign. An empty code is generated from the campaign's code
// configuration. Options: Key.
func (c *Client) AddVoucher(ctx context.Context, campaign, code string, req *wire.GenerateRequest, opts ...Option) (*wire.Voucher, error) {
	parts := []string{"campaigns", campaign, "vouchers"}
	if code != "" {
		parts = append(parts, code)
	}
	if req == nil {
		req = new(wire.GenerateRequest)
	}
	return send[wire.Voucher](ctx, c, writeCall(http.MethodPost, opts, parts...), req)
}

// Generate starts a job that adds count codes, at least two, to a campaign; see Wait. A nil req
// uses the campaign's settings. Options: Key.
func (c *Client) Generate(ctx context.Context, campaign string, count int64, req *wire.GenerateRequest, opts ...Option) (*wire.Accepted, error) {
	if count < 2 {
		return nil, fmt.Errorf("client: generate %d codes: the minimum is two; use AddVoucher for a single code", count)
	}
	if req == nil {
		req = new(wire.GenerateRequest)
	}
	q := writeCall(http.MethodPost, opts, "campaigns", campaign, "vouchers").
		withQuery(url.Values{"vouchers_count": {strconv.FormatInt(count, 10)}})
	return send[wire.Accepted](ctx, c, q, req)
}
