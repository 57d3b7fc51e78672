//go:build e2e

package test

import (
	"net/http"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// tellRequests is a program that asks, and an admin who answers with a key of hers.
func tellRequests(s *surface) {
	var hers *client.Client
	for _, email := range []string{"ravi@shop.example", "rita@shop.example"} {
		link, err := s.inviteByKey(email, "admin")
		s.ok(err)
		admin, key := &person{s, map[string]string{}}, wire.APIKey{}
		admin.ask(200, "POST", "/staff/v1/links", wire.StaffLinkUse{Token: link.Token, Password: "correct horse battery"}, nil)
		admin.ask(200, "POST", "/v1/keys", wire.APIKeyCreate{Role: "ADMIN"}, &key)
		hers, err = client.New(client.Config{URL: s.url, AppID: key.AppID, AppToken: key.Secret, HTTP: &http.Client{Transport: s.raw.Transport}})
		s.ok(err)
	}
	asked := func(err error) string {
		s.Helper()
		s.refused(err, wire.KeyReleaseRequested)
		return client.Requested(err)
	}
	_, err := s.c.UpdateProject(s.ctx, &wire.ProjectUpdate{Releases: wire.Some(wire.ReleasesUpdate{CardAbove: wire.Some[int64](25000)})})
	s.ok(err)
	card, asking := &wire.VoucherCreate{Type: wire.VoucherGift, Gift: &wire.Gift{Amount: wire.Some[int64](50000)}}, client.Asking(s.ctx, "für die Schule")
	_, err = s.c.CreateVoucher(s.ctx, "SCHOOL", card)
	s.refused(err, wire.KeyReleaseRequired)
	_, err = s.c.CreateVoucher(asking, "SCHOOL", card)
	s.ok(s.c.WithdrawRequest(s.ctx, asked(err)))
	_, err = s.c.CreateVoucher(asking, "SCHOOL", card)
	_, err = hers.DeclineRequest(s.ctx, asked(err), "not yet")
	s.ok(err)
	_, err = s.c.CreateVoucher(asking, "SCHOOL", card)
	id := asked(err)
	_, err = hers.ReleaseRequest(s.ctx, id)
	s.ok(err)
	done, err := s.c.Request(s.ctx, id)
	s.ok(err)
	made, err := s.c.Voucher(s.ctx, "SCHOOL")
	if s.ok(err); made.ID != done.ResultID || made.Gift.Balance.Value != 50000 || done.Reason != "für die Schule" {
		s.Errorf("%+v has led to %+v", done, made)
	}
	_, err = s.c.UpdateProject(asking, &wire.ProjectUpdate{Releases: wire.Cleared[wire.ReleasesUpdate]()})
	_, err = hers.ReleaseRequest(s.ctx, asked(err))
	s.ok(err)
	tellRequestedFile(s, hers)
}

func tellRequestedFile(s *surface, hers *client.Client) {
	_, err := s.c.CreateCampaign(s.ctx, &wire.CampaignCreate{Name: "posters", Voucher: &wire.CampaignVoucher{Type: wire.VoucherDiscount,
		Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](300)}}})
	s.ok(err)
	_, err = s.c.AddVoucher(s.ctx, "posters", "POSTER-1", &wire.GenerateRequest{})
	s.ok(err)
	request, err := s.c.AskForFile(s.ctx, &wire.FileRequest{CampaignID: "posters", KeepCodes: true})
	s.ok(err)
	list, err := hers.Requests(s.ctx)
	if s.ok(err); list.Data[0].ID != request.ID || !list.Data[0].MayDecide {
		s.Errorf("%+v", list.Data[0])
	}
	_, err = hers.ReleaseRequest(s.ctx, request.ID)
	s.ok(err)
	var file strings.Builder
	eventually(s.T, "the file", func() bool { return s.c.RequestedFile(s.ctx, request.ID, &file) == nil })
	kept, err := s.c.KeptCodes(s.ctx, "posters")
	if s.ok(err); kept.Kept != 1 || !strings.Contains(file.String(), "POSTER-1") {
		s.Fatalf("%+v, and the file is %s", kept, file.String())
	}
	s.ok(s.c.FreeKeptCodes(s.ctx, "posters", kept.Files[0].ID))
	kept, err = s.c.KeptCodes(s.ctx, "posters")
	if s.ok(err); kept.Free != 1 {
		s.Errorf("%+v", kept)
	}
	prospect, err := s.c.Prospect(s.ctx, "posters", "ann")
	if s.ok(err); !prospect.Valid || prospect.Terms.Campaign != "posters" {
		s.Errorf("%+v", prospect)
	}
}
