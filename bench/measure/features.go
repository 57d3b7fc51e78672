package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// goalFeature is the server's processor time of any request, to that of a redemption without any rule.
const goalFeature = 2

// feature is a request that is held against the first of them.
type feature struct {
	name string
	path string
	body string
	kind bench.Kind
	code string // redeemed by it; empty: nothing is
}

const (
	ruledOrder = `"order":{"amount":10000,"metadata":{"channel":"web"},"items":[{"product_id":"shoe","quantity":1,"price":10000}]}`
	ruleText   = `{"name":"Five","rules":{
		"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[100]}},
		"2":{"name":"order.items.any","conditions":{"$is":["shirt","shoe"]}},
		"3":{"name":"order.metadata","property":"channel","conditions":{"$is_not":["till"]}},
		"4":{"name":"order.items.count","conditions":{"$less_than":[10]}},
		"5":{"name":"order.amount","conditions":{"$less_than":[1000000]}},"logic":"1 and 2 and 3 and 4 and 5"}}`
	qualifyTiers = 5
)

// features are asked in turn. The first has nothing but a code without a limit.
var features = []feature{
	{"redeem a code", "/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"PLAIN"}],"order":{"amount":10000}}`, bench.Redeem, "PLAIN"},
	{"validate it", "/v1/validations", `{"redeemables":[{"object":"voucher","id":"PLAIN"}],"order":{"amount":10000}}`, bench.Validate, ""},
	{"qualify a cart against 5 promotions", "/v1/qualifications", `{"order":{"amount":10000}}`, bench.Qualify, ""},
	{"redeem a code with a rule of 5 conditions", "/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"RULED"}],` + ruledOrder + `}`, bench.Redeem, "RULED"},
	{"redeem 3 codes together", "/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"FIRST"},{"object":"voucher","id":"SECOND"},{"object":"voucher","id":"THIRD"}],"order":{"amount":10000}}`,
		bench.Redeem, "SECOND"},
}

func featuresCommand(ctx context.Context, args []string) error {
	var c common
	f := flag.NewFlagSet("measure features", flag.ContinueOnError)
	c.add(f, "features")
	if err := f.Parse(args); err != nil {
		return err
	}
	if err := c.settle(f); err != nil {
		return err
	}
	s := peersSettings{Binary: c.binary, Dir: c.dir, Rounds: 5, Duration: 2 * time.Second, WarmUp: 500 * time.Millisecond, Connections: []int{64}, Quick: c.quick}
	if c.quick {
		s.Rounds, s.Duration = 1, 500*time.Millisecond
	}
	p, err := newPeersRun(ctx, s, commandLine("make bench-features", args))
	if err != nil {
		return err
	}
	p.round = 1
	if err := p.inDirectory(ctx, "features in turn", p.features); err != nil {
		return err
	}
	r := p.report
	text := r.featuresMarkdown()
	return c.publish(r, partFeatures, text, r.Goals, r.Failures)
}

// features has each request take its turn at one server.
func (p *peersRun) features(ctx context.Context, dir string) (err error) {
	s, err := startScrip(ctx, p.Binary, filepath.Join(dir, "data"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.stop()) }()
	if err := s.prepareFeatures(ctx); err != nil {
		return err
	}
	var all []*contestant
	for i := range features {
		all = append(all, &contestant{features[i].name, func(ctx context.Context, connections int) (*bench.Result, error, error) {
			return p.ask(ctx, s, &features[i], connections)
		}, s.pids, nil})
	}
	return p.takeTurns(ctx, all)
}

// prepareFeatures makes what the requests are about.
func (s *scrip) prepareFeatures(ctx context.Context) error {
	cl, err := client.New(client.Config{URL: s.url, AppID: s.key.AppID, AppToken: s.key.AppToken})
	if err != nil {
		return err
	}
	defer cl.Close()
	var rule wire.ValidationRuleCreate
	if err := wire.Decode([]byte(ruleText), &rule); err != nil {
		return err
	}
	five, err := cl.CreateValidationRule(ctx, &rule)
	if err != nil {
		return err
	}
	for _, code := range []string{"PLAIN", "RULED", "FIRST", "SECOND", "THIRD"} {
		rules := ""
		if code == "RULED" {
			rules = `,"validation_rules":["` + five.ID + `"]`
		}
		var v wire.VoucherCreate
		if err := wire.Decode([]byte(`{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}`+rules+`}`), &v); err != nil {
			return err
		}
		if _, err := cl.CreateVoucher(ctx, code, &v); err != nil {
			return err
		}
	}
	var tiers []string
	for i := range qualifyTiers {
		tiers = append(tiers, fmt.Sprintf(`{"name":"Offer %d","action":{"discount":{"type":"AMOUNT","amount_off":%d}}}`, i+1, 100+i))
	}
	var campaign wire.CampaignCreate
	if err := wire.Decode([]byte(`{"name":"Offers","campaign_type":"PROMOTION","promotion":{"tiers":[`+strings.Join(tiers, ",")+`]}}`), &campaign); err != nil {
		return err
	}
	_, err = cl.CreateCampaign(ctx, &campaign)
	return err
}

// ask carries one request again and again, and counts what it redeemed.
func (p *peersRun) ask(ctx context.Context, s *scrip, f *feature, connections int) (*bench.Result, error, error) {
	used := func() (n int64, err error) {
		if f.code != "" {
			v, err := s.admin.Voucher(ctx, f.code)
			if err != nil {
				return 0, err
			}
			n = v.Redemption.RedeemedQuantity
		}
		return n, nil
	}
	had, err := used()
	if err != nil {
		return nil, nil, err
	}
	peer, err := s.peer()
	if err != nil {
		return nil, nil, err
	}
	plain := peer.Protocol
	peer.Protocol = func(shape *bench.Shape) bench.Protocol {
		return &featureProtocol{Protocol: plain(shape), shape: shape, feature: f, head: "POST " + f.path + " HTTP/1.1\r\nHost: " + peer.Address +
			"\r\nX-App-Id: " + s.key.AppID + "\r\nX-App-Token: " + s.key.AppToken + "\r\nContent-Type: application/json\r\nPrefer: return=minimal\r\nContent-Length: " +
			strconv.Itoa(len(f.body)) + "\r\nIdempotency-Key: "}
	}
	r, told, err := bench.DrivePeer(ctx, peer, p.peerLoad(f.name, connections, 0))
	if err != nil {
		return nil, nil, err
	}
	if len(r.Failures) > 0 {
		return r, fmt.Errorf("%v", r.Failures), nil
	}
	if f.code == "" {
		return r, nil, nil
	}
	has, err := used()
	return r, balance(told, has-had), err
}

// featureProtocol is Scrip's API with one request in the place of the usual ones.
type featureProtocol struct {
	bench.Protocol
	shape   *bench.Shape
	feature *feature
	head    string
}

// AppendRequest renders the request with the key of op.
func (a *featureProtocol) AppendRequest(dst []byte, op *bench.Op) []byte {
	dst = a.shape.AppendKey(append(dst, a.head...), op.Key)
	return append(append(dst, "\r\n\r\n"...), a.feature.body...)
}

// Judge reads the answer as one to what was really asked.
func (a *featureProtocol) Judge(op *bench.Op, r *bench.Reply, v *bench.Verdict) {
	is := *op
	is.Kind = a.feature.kind
	a.Protocol.Judge(&is, r, v)
}

// featuresMarkdown compares all with the first, round by round.
func (r *peersReport) featuresMarkdown() string {
	r.Goals = nil
	var b strings.Builder
	line := func(format string, args ...any) { _, _ = fmt.Fprintf(&b, format+"\n", args...) } // into memory: cannot fail
	writeHead(line, r.Began.Format("2006-01-02 15:04 MST"), &r.Machine, r.Commit, r.Command)
	line("- %d interleaved rounds: %v measured after %v of warm-up%s", r.Settings.Rounds, r.Settings.Duration, r.Settings.WarmUp, quickText(r.Settings.Quick))
	line("\n| 64 connections | requests/s | server CPU µs/request | relative CPU | min–max |\n| --- | ---: | ---: | ---: | ---: |")
	first := r.byRound(serverOf, r.Cells[0])
	for _, c := range r.Cells {
		g := newGoal("S9", c.System+": processor time, to a redemption without any rule", goalFeature, true, "", ratios(r.byRound(serverOf, c), first))
		line("| %s | %s | %s | %s | %s–%s |", c.System, thousands(c.over(answeredOf).Median),
			r.middle(serverOf, func(v float64) string { return fmt.Sprintf("%.1f", v) }, c), short(g.Value), short(g.Low), short(g.High))
		r.Goals = append(r.Goals, g)
	}
	writeList(line, "Failed runs", r.Failures)
	return b.String()
}
