//go:build e2e

package test

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"time"

	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// person is somebody with a browser.
type person struct {
	*surface
	cookies map[string]string
}

func (p *person) ask(status int, method, path string, body, into any) {
	p.Helper()
	text, err := json.Marshal(body)
	p.ok(err)
	req, err := http.NewRequestWithContext(p.ctx, method, p.url+path, bytes.NewReader(text))
	p.ok(err)
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("X-Scrip-Console", "1")
	for name, value := range p.cookies {
		req.AddCookie(&http.Cookie{Name: name, Value: value})
	}
	res, err := p.raw.Do(req)
	p.ok(err)
	defer res.Body.Close()
	answer, err := io.ReadAll(res.Body)
	p.ok(err)
	if res.StatusCode != status || into != nil && json.Unmarshal(answer, into) != nil {
		p.Fatalf("%s %s: %d %s", method, path, res.StatusCode, answer)
	}
	for _, c := range res.Cookies() {
		p.cookies[c.Name] = c.Value
	}
}

// tellPeople is a team: a key invites an admin, who invites a marketer. She makes a campaign,
// sees no code whole and no customer, and is out when the admin says so.
func tellPeople(s *surface) {
	root := &person{s, map[string]string{}}
	const password = "correct horse battery"
	invite := func(by *person, email, role string) (*person, wire.StaffSession) {
		s.Helper()
		var link wire.StaffLink
		by.ask(200, "POST", "/staff/v1/members", wire.StaffMemberCreate{Email: email, Name: "Somebody", Role: role}, &link)
		by.ask(200, "POST", "/staff/v1/members/"+link.Member.ID+"/link", nil, &link) // the first one got lost
		who, in := &person{s, map[string]string{}}, wire.StaffSession{}
		who.ask(200, "POST", "/staff/v1/links", wire.StaffLinkUse{Token: link.Token, Password: password}, &in)
		return who, in
	}
	first, err := s.inviteByKey("adam@shop.example", "admin")
	s.ok(err)
	var in wire.StaffSession
	root.ask(200, "POST", "/staff/v1/links", wire.StaffLinkUse{Token: first.Token, Password: password}, &in)
	mia, session := invite(root, "mia@shop.example", "marketer")
	if session.Rights["offers"] != "change" || session.Rights["customers"] != "none" || session.SeesCodes {
		s.Errorf("%+v", session)
	}
	mia.ask(200, "POST", "/v1/campaigns", map[string]any{"name": "people", "campaign_type": "DISCOUNT_COUPONS", "type": "AUTO_UPDATE",
		"voucher": map[string]any{"type": "DISCOUNT_VOUCHER", "discount": map[string]any{"type": "PERCENT", "percent_off": 10}}}, nil)
	var made wire.Voucher
	mia.ask(200, "POST", "/v1/campaigns/people/vouchers/PEOPLE-7KQ2", map[string]any{}, &made)
	if made.Code != "…7KQ2" {
		s.Errorf("a marketer sees the code %s", made.Code)
	}
	mia.ask(403, "GET", "/v1/customers", nil, nil)
	mia.ask(403, "GET", "/staff/v1/members", nil, nil)

	mia.ask(204, "PUT", "/staff/v1/language", wire.StaffLanguage{Language: "de"}, nil)

	var factor wire.StaffFactor
	mia.ask(200, "POST", "/staff/v1/second-factor", wire.StaffFactorBegin{Password: password}, &factor)
	var backup wire.StaffBackupCodes
	mia.ask(200, "PUT", "/staff/v1/second-factor", wire.StaffFactorConfirm{Secret: factor.Secret, Password: password,
		Code: staff.AuthenticatorCode(factor.Secret, time.Now().UnixMilli())}, &backup)
	mia.ask(204, "PUT", "/staff/v1/password", wire.StaffPassword{Current: password, Password: "another good one"}, nil)
	mia.ask(204, "DELETE", "/staff/v1/session", nil, nil)
	mia.ask(401, "GET", "/staff/v1/session", nil, nil)
	mia.ask(401, "POST", "/staff/v1/session", wire.StaffSignIn{Email: "mia@shop.example", Password: "another good one"}, nil)
	for i := range 2 {
		mia.ask(200, "POST", "/staff/v1/session", wire.StaffSignIn{Email: "mia@shop.example", Password: "another good one", Code: backup.Codes[i]}, nil)
	}
	var all wire.List[wire.StaffSession]
	mia.ask(200, "GET", "/staff/v1/sessions", nil, &all)
	if len(all.Data) != 2 || !all.Data[0].Current {
		s.Fatalf("%+v", all)
	}
	mia.ask(204, "DELETE", "/staff/v1/sessions/"+all.Data[1].ID, nil, nil)
	mia.ask(200, "GET", "/staff/v1/session", nil, &session)

	var saved wire.SavedFilter
	mia.ask(200, "PUT", "/staff/v1/filters", wire.SavedFilterPut{Name: "Off", List: "codes", Query: "?state=off", Shared: true}, &saved)
	var filters wire.List[wire.SavedFilter]
	root.ask(200, "GET", "/staff/v1/filters", nil, &filters)
	if len(filters.Data) != 1 || filters.Data[0].Query != "?state=off" || filters.Data[0].Mine {
		s.Errorf("%+v", filters)
	}
	mia.ask(204, "DELETE", "/staff/v1/filters/"+saved.ID, nil, nil)

	var team wire.List[wire.StaffMember]
	root.ask(200, "GET", "/staff/v1/members", nil, &team)
	if len(team.Data) < 2 {
		s.Errorf("%+v", team)
	}
	var member wire.StaffMember
	root.ask(200, "PUT", "/staff/v1/members/mia@shop.example", map[string]any{"disabled": true}, &member)
	if member.State != wire.StaffDisabled || !member.SecondFactor {
		s.Errorf("%+v", member)
	}
	mia.ask(401, "GET", "/v1/campaigns", nil, nil)
	root.ask(204, "DELETE", "/staff/v1/members/"+member.ID, nil, nil)
}

// inviteByKey invites somebody as a program does.
func (s *surface) inviteByKey(email, role string) (*wire.StaffLink, error) {
	return s.c.InviteStaff(s.ctx, &wire.StaffMemberCreate{Email: email, Name: "Adam", Role: role})
}
