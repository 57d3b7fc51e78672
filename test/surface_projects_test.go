//go:build e2e

package test

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/internal/dev/oidctest"
	"github.com/scrip-engine/scrip/wire"
)

// tellProjects is somebody who sets up a second project as clients of Voucherify do.
func tellProjects(s *surface) {
	ask := func(want int, method, path, body string, into any) {
		s.Helper()
		status, answer := s.send(method, path, "application/json", body)
		if status != want || into != nil && json.Unmarshal([]byte(answer), into) != nil {
			s.Fatalf("%s %s: %d %s", method, path, status, answer)
		}
	}
	made, err := s.c.CreateProject(s.ctx, &wire.ManagedProjectPut{Name: "outlet", Currency: "EUR"})
	s.ok(err)
	all, err := s.c.Projects(s.ctx)
	s.ok(err)
	if made.ServerSideKey == nil || len(all.Data) != 2 || all.Data[1].ID != made.ID || all.Data[1].ServerSideKey != nil {
		s.Fatalf("%+v of %+v", made, all.Data)
	}
	of := "/management/v1/projects/" + made.ID
	ask(200, "GET", of, "", nil)
	var changed wire.ManagedProject
	if ask(200, "PUT", of, `{"timezone":"Europe/Berlin"}`, &changed); changed.Timezone != "Europe/Berlin" || changed.Name != "outlet" {
		s.Errorf("%+v", changed)
	}

	ask(204, "POST", "/management/v1/projects/users/invite", `{"email":"nora@shop.example","first_name":"Nora","projects":{"`+made.ID+`":"support"}}`, nil)
	var users struct{ Data []wire.ManagedUser }
	ask(200, "GET", of+"/users", "", &users)
	if len(users.Data) == 0 {
		s.Fatal("the team is empty")
	}
	var nora wire.ManagedUser
	ask(200, "PUT", of+"/users/nora@shop.example", `{"role":"analyst"}`, nil)
	if ask(200, "GET", of+"/users/nora@shop.example", "", &nora); nora.Projects[made.ID] != "analyst" {
		s.Errorf("%+v", nora)
	}

	var rules struct{ Data []wire.ManagedStacking }
	ask(200, "POST", of+"/stacking-rules", `{"redeemables_limit":3}`, nil)
	if ask(200, "GET", of+"/stacking-rules", "", &rules); len(rules.Data) != 1 || rules.Data[0].RedeemablesLimit != 3 {
		s.Fatalf("%+v", rules)
	}
	one := of + "/stacking-rules/" + rules.Data[0].ID
	limit := func(want int64) {
		s.Helper()
		var shown wire.ManagedStacking
		ask(200, "GET", one, "", &shown)
		if ask(200, "GET", of+"/stacking-rules", "", &rules); rules.Data[0].RedeemablesLimit != want || shown.RedeemablesLimit != want {
			s.Errorf("%d, and in the list %d, want %d", shown.RedeemablesLimit, rules.Data[0].RedeemablesLimit, want)
		}
	}
	limit(3)
	ask(200, "PUT", one, `{"redeemables_limit":4}`, nil)
	limit(4)
	ask(204, "DELETE", one, "", nil)
	limit(wire.RedeemablesMax)
}

// tellProvider is somebody whom the company's identity provider lets in, with the role of her group.
func tellProvider(company *oidctest.Provider) func(*surface) {
	return func(s *surface) {
		company.SetClaims(map[string]any{"email": "pia@shop.example", "name": "Pia", "groups": []string{"office"}})
		pia := &person{s, map[string]string{}}
		var at wire.StaffProvider
		pia.ask(200, "POST", "/staff/v1/provider", struct{}{}, &at)
		back := company.Authorize(at.URL).Query()
		var in, again wire.StaffSession
		pia.ask(200, "POST", "/staff/v1/provider/session", wire.StaffProviderEnter{Code: back.Get("code"), State: back.Get("state")}, &in)
		if pia.ask(200, "GET", "/staff/v1/session", nil, &again); again.ID != in.ID || again.Member.Email != "pia@shop.example" || again.Member.Role != "support" || again.Member.State != wire.StaffActive {
			s.Errorf("%+v", again)
		}
	}
}

func providerFlags(company *oidctest.Provider) []string {
	return []string{"--oidc-issuer", company.URL, "--oidc-client-id", oidctest.ClientID, "--oidc-roles", "office=support"}
}
