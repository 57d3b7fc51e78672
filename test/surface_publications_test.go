//go:build e2e

package test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

func tellPublications(s *surface) {
	campaign, err := s.c.CreateCampaign(s.ctx, &wire.CampaignCreate{Name: "newsletter", Type: wire.CampaignAutoUpdate, JoinOnce: true,
		ActivityDurationAfterPublishing: "P7D",
		Voucher:                         &wire.CampaignVoucher{Type: wire.VoucherDiscount, Discount: &wire.Discount{Type: "AMOUNT", AmountOff: wire.Some[int64](500)}}})
	s.ok(err)
	req := &wire.PublicationCreate{Customer: &wire.Customer{SourceID: "paula"}, Campaign: &wire.PublishedCampaign{Name: "newsletter"}, SourceID: "mail-1"}
	first, err := s.c.Publish(s.ctx, req)
	s.ok(err)
	again, err := s.c.Publish(s.ctx, req)
	s.ok(err)
	if again.ID != first.ID || again.Voucher.Code != first.Voucher.Code || first.Voucher.CampaignID != campaign.ID || first.Voucher.ExpirationDate == 0 {
		s.Errorf("first %+v, then %+v", first, again)
	}
	_, err = s.redeem(first.Voucher.Code, "somebody", 1000)
	s.refused(err, wire.KeyCustomerRulesViolated)

	// As shops send it: whole objects as they were read, the older path, and a GET.
	customer, err := s.c.Customer(s.ctx, "paula")
	s.ok(err)
	body, err := json.Marshal(map[string]any{"customer": customer, "campaign": campaign})
	s.ok(err)
	paths := map[string]string{"/v1/publications?join_once=true": string(body), "/v1/vouchers/publish": `{"customer":{"source_id":"paula"},"campaign":"newsletter"}`}
	for path, body := range paths {
		if status, answer := s.send(http.MethodPost, path, "application/json", body); status != 200 || !strings.Contains(answer, first.Voucher.Code) {
			s.Errorf("%s: %d %s", path, status, answer)
		}
	}
	status, answer := s.send(http.MethodGet, "/v1/publications/create?customer%5Bsource_id%5D=peter&campaign%5Bname%5D=newsletter", "", "")
	var byGet wire.Publication
	if s.ok(json.Unmarshal([]byte(answer), &byGet)); status != 200 || byGet.Voucher == nil || byGet.Voucher.Code == first.Voucher.Code {
		s.Errorf("by GET: %d %s", status, answer)
	}

	eventually(s, "the publications", func() bool {
		list, err := s.c.Publications(s.ctx, client.PublicationQuery{Campaign: "newsletter"})
		s.ok(err)
		return list.Total == 2
	})
	of := func(path string) string {
		status, answer := s.send(http.MethodGet, path, "", "")
		if status != 200 {
			s.Errorf("%s: %d %s", path, status, answer)
		}
		return answer
	}
	for _, path := range []string{"/v1/publications?source_id=mail-1", first.Voucher.Publish.URL, "/v1/customers/paula/activities"} {
		if answer := of(path); !strings.Contains(answer, first.ID) || strings.Contains(answer, byGet.ID) {
			s.Errorf("%s: %s", path, answer)
		}
	}
	did, err := s.c.Activity(s.ctx, "paula", client.Page{})
	s.ok(err)
	if got := fmt.Sprint(len(did.Data), did.Data[0].Type, did.Data[0].Data.Code); got != "2voucher.published"+first.Voucher.Code {
		s.Errorf("activity: %s", got)
	}
	wallet, err := s.c.Redeemables(s.ctx, "paula", client.Page{})
	s.ok(err)
	if len(wallet.Data) != 1 || wallet.Data[0].RedeemableID != first.Voucher.ID || wallet.Data[0].Redeemable.Status != wire.HeldActive {
		s.Errorf("wallet: %+v", wallet.Data)
	}
}
