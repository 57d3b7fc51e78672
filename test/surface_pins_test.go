//go:build e2e

package test

import (
	"encoding/csv"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// tellPINs is cards that are printed with their PINs, and one of them that waits until support ends that.
func tellPINs(s *surface) {
	_, err := s.c.CreateCampaign(s.ctx, &wire.CampaignCreate{Name: "printed", CampaignTerms: wire.CampaignTerms{AskPIN: wire.AskPINAlways},
		Voucher: &wire.CampaignVoucher{Type: wire.VoucherGift, Gift: &wire.Gift{Amount: wire.Some[int64](5000)}}})
	s.ok(err)
	job, err := s.c.Generate(s.ctx, "printed", 2, &wire.GenerateRequest{DrawPIN: true})
	s.ok(err)
	eventually(s.T, "the PINs", func() bool {
		now, err := s.c.AsyncAction(s.ctx, job.AsyncActionID)
		s.ok(err)
		return now.PINsUntil != 0
	})
	var list strings.Builder
	s.ok(s.c.PINsCSV(s.ctx, job.AsyncActionID, &list))
	rows, err := csv.NewReader(strings.NewReader(list.String())).ReadAll()
	if s.ok(err); len(rows) != 3 {
		s.Fatalf("the list is %s", &list)
	}
	pay := func(pin, key string) {
		s.Helper()
		req := client.ForCode(rows[1][0], "", &wire.Order{Amount: wire.Some[int64](1000)})
		req.Redeemables[0].PIN = pin
		if _, err := s.c.Redeem(s.ctx, req); keyOf(err) != key {
			s.Errorf("%v, want %q", err, key)
		}
	}
	for i := range 3 {
		pay(strconv.Itoa(1000+i), wire.KeyWrongPIN)
	}
	pay(rows[1][1], wire.KeyPINAttemptsExceeded)
	_, err = s.c.EndPINWait(s.ctx, rows[1][0])
	s.ok(err)
	pay(rows[1][1], "")
}
