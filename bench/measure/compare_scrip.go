package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/wire"
)

const (
	noIOUring    = "--no-io-uring"
	campaignName = "Sale"
	discountJSON = `"discount":{"type":"PERCENT","percent_off":10}`
	ruleJSON     = `{"name":"Three conditions","rules":{
		"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[100]}},
		"2":{"name":"order.items.any","conditions":{"$is":["p9","p3"]}},
		"3":{"name":"order.items.count","conditions":{"$less_than":[10]}},"logic":"1 and 2 and 3"}}`
)

// scripSystem runs a binary with the given flags. In a cluster, the leader gets the requests.
func scripSystem(name, binary string, flags ...string) system {
	return system{name, func(ctx context.Context, t *target, w *workload, dir string) error {
		if err := t.startNodes(ctx, binary, dir, 1+w.followers, slices.Concat(flags, w.serverFlags)); err != nil {
			return err
		}
		if err := t.nodes[0].await(ctx, startWait, t.findLeader); err != nil {
			return err
		}
		if w.retailer != nil {
			return t.buildRetailer(ctx, w.retailer)
		}

		s := t.nodes[0]
		t.stored = func(ctx context.Context) (int64, error) {
			if w.unique {
				return s.admin.Count(ctx, campaignName)
			}
			return s.redeemed(ctx, hotCode)
		}
		if w.shop != nil {
			if err := w.shop.CreatePromotions(ctx, s.admin.CreateCampaign); err != nil {
				return err
			}
		}
		return s.createCatalog(ctx, w)
	}}
}

// buildRetailer builds a retailer, and makes visits and the audit use its shared code.
func (t *target) buildRetailer(ctx context.Context, r *retailer.Retailer) error {
	s := t.nodes[0]
	t.code = r.SharedCode()
	t.stored = func(ctx context.Context) (int64, error) { return s.redeemed(ctx, t.code) }

	api, err := client.New(client.Config{URL: s.url, AppID: appID, AppToken: appToken})
	if err != nil {
		return err
	}
	defer api.Close()

	_, err = r.Build(ctx, api, logf)

	return err
}

// startNodes starts the nodes concurrently, since none is ready without a quorum.
func (t *target) startNodes(ctx context.Context, binary, dir string, n int, common []string) (err error) {
	addrs, nodes, errs := make([]string, n), make([]*scrip, n), make([]error, n)
	for i := range n {
		if addrs[i], err = freeAddress(); err != nil {
			return err
		}
	}
	var started sync.WaitGroup
	for i := range n {
		id := fmt.Sprintf("n%d", i+1)
		var flags []string
		if n > 1 {
			flags = []string{"--node-id", id, "--cluster-addr", addrs[i], "--join", strings.Join(addrs, ",")}
		}
		flags = append(flags, common...)
		started.Go(func() { nodes[i], errs[i] = startScrip(ctx, binary, filepath.Join(dir, id), flags...) })
	}
	started.Wait()
	for _, s := range nodes {
		if s != nil {
			t.nodes = append(t.nodes, s)
			t.pids = append(t.pids, s.pids()...)
			t.closers = append(t.closers, func() error {
				s.release()
				return s.kill()
			})
		}
	}
	return errors.Join(errs...)
}

func (t *target) findLeader(ctx context.Context) error {
	for _, s := range t.nodes {
		text, err := s.ops(ctx, "/metrics")
		if err != nil {
			return err
		}
		for line := range strings.Lines(text) {
			if strings.HasPrefix(line, "scrip_raftstore_leaders{") && strings.HasSuffix(line, `"shard-0"} 1`+"\n") {
				t.addr = strings.TrimPrefix(s.url, "http://")
				return nil
			}
		}
	}
	return errors.New("no leader")
}

// createCatalog creates the codes, rule and promotions that a workload uses.
func (s *scrip) createCatalog(ctx context.Context, w *workload) error {
	cl, err := client.New(client.Config{URL: s.url, AppID: appID, AppToken: appToken})
	if err != nil {
		return err
	}
	defer cl.Close()
	voucher := `{"type":"DISCOUNT_VOUCHER",` + discountJSON + `,"redemption":{"quantity":null,"per_customer":` + strconv.Itoa(w.usesPerCustomer()) + `}}`
	if w.soldOut || w.unique {
		voucher = strings.Replace(voucher, "null", "1", 1)
	}
	switch {
	case w.unique:
		if err := s.createCampaign(ctx, `"voucher":`+voucher); err != nil {
			return err
		}
		_, err := s.admin.Import(ctx, campaignName, bench.CSV(bench.NewCodes(codeSeed), 0, w.codes))
		return err
	case w.ruled:
		var req wire.ValidationRuleCreate
		if err := wire.Decode([]byte(ruleJSON), &req); err != nil {
			return err
		}
		rule, err := cl.CreateValidationRule(ctx, &req)
		if err != nil {
			return err
		}
		const budget = `"limits":[{"scope":"per_campaign","discount_amount":100000000000}]`
		if err := s.createCampaign(ctx, budget+`,"validation_rules":["`+rule.ID+`"],"voucher":`+voucher); err != nil {
			return err
		}
		voucher = `{"campaign":"` + campaignName + `"}`
	case w.kind == bench.Qualify:
		var tiers []string
		for i := range 5 {
			tiers = append(tiers, fmt.Sprintf(`{"name":"Offer %d","action":{%s}}`, i+1, discountJSON))
		}
		if err := s.createCampaign(ctx, `"campaign_type":"PROMOTION","promotion":{"tiers":[`+strings.Join(tiers, ",")+`]}`); err != nil {
			return err
		}
	}
	for _, code := range append([]string{hotCode}, w.extraCodes...) {
		var req wire.VoucherCreate
		if err := wire.Decode([]byte(voucher), &req); err != nil {
			return err
		}
		if _, err := cl.CreateVoucher(ctx, code, &req); err != nil {
			return err
		}
	}
	return nil
}

func (s *scrip) createCampaign(ctx context.Context, members string) error {
	var req wire.CampaignCreate
	if err := wire.Decode([]byte(`{"name":"`+campaignName+`",`+members+`}`), &req); err != nil {
		return err
	}
	return s.admin.CreateCampaign(ctx, &req)
}
