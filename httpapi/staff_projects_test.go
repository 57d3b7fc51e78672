package httpapi

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
)

// startTwoProjects keeps the IDs of two projects as FIRST and OUTLET.
func startTwoProjects(t *testing.T) *team {
	t.Helper()

	n := startTeam(t, "null")
	n.keep("FIRST", "olga", get, "/v1/project", "")
	n.keep("OUTLET", "olga", post, "/management/v1/projects", `{"name":"outlet"}`)

	return n
}

// inviteAdmin invites an admin to one project, and signs them in.
func (n *team) inviteAdmin(name, project string) {
	n.t.Helper()

	n.want(204, "first", post, "/management/v1/projects/users/invite", `{"email":"`+name+`@shop.example","projects":{"`+project+`":"ADMIN"}}`)
	n.signInAdmin(name)
}

func (n *team) signInAdmin(name string) {
	n.t.Helper()

	entry, err := n.e.Access.EnterStaff(n.t.Context(), engine.Call{}, auth.Visitor{}, &auth.Identity{Email: name + "@shop.example", Role: staff.Admin})
	if err != nil {
		n.t.Fatal(err)
	}

	n.sessions[name], n.ids[name] = entry.Token, entry.Session.Member.ID
}

func (n *team) lacks(response string, parts ...string) {
	n.t.Helper()

	for _, part := range parts {
		if strings.Contains(response, part) {
			n.t.Errorf("%s is in %s", part, response)
		}
	}
}

func TestInvitationOpensOnlyItsProject(t *testing.T) {
	n := startTwoProjects(t)
	n.inviteAdmin("mia", "{OUTLET}")
	n.keep("LATER", "olga", post, "/management/v1/projects", `{"name":"later"}`)

	if got := n.field(n.want(200, "mia", get, "/v1/project", ""), "id"); got != n.ids["OUTLET"] {
		t.Errorf("default project = %s, want the outlet", got)
	}
	n.want(200, "mia", post, "/v1/vouchers/HERS", `{"gift":{"amount":100}}`)
	n.lacks(n.want(200, "mia", get, "/management/v1/projects", ""), n.ids["FIRST"], n.ids["LATER"])
	n.want(404, "mia", get, "/v1/vouchers", "", headerProject, n.ids["LATER"])
	n.want(404, "mia", get, "/staff/v1/filters?project={FIRST}", "")

	for _, r := range allRoutes() {
		if r.access != accessRead && r.access != accessChange && r.access != accessAdmin {
			continue
		}

		path, header := strings.Replace(r.path, "{projectId}", n.ids["FIRST"], 1), []string(nil)
		if path == r.path {
			header = []string{headerProject, n.ids["FIRST"]}
		}

		status, response := n.send("mia", r.method, pathParameter.ReplaceAllString(path, "missing"), "", header...)
		if status != 404 || n.field(response, "resource_type") != "project" {
			t.Errorf("%s in the first project = %d %.100s, want 404 for the project", r.name, status, response)
		}
	}
}

func TestLimitedMemberKeepsOwnSettings(t *testing.T) {
	n := startTwoProjects(t)
	n.inviteAdmin("mia", "{OUTLET}")

	n.want(200, "mia", put, "/staff/v1/language", `{"language":"de"}`)
	n.keep("FILTER", "mia", put, "/staff/v1/filters", `{"name":"Mine","list":"codes"}`)
	n.has(n.want(200, "mia", get, "/staff/v1/filters", ""), "Mine")
	n.want(200, "mia", del, "/staff/v1/filters/{FILTER}", "")
	n.want(200, "mia", del, "/staff/v1/session", "")
	n.want(401, "mia", get, "/v1/project", "")
}

// The first project stores the team, and its ADMIN keys reach every project.
func TestLimitedAdminCannotWidenTheirAccess(t *testing.T) {
	n := startTwoProjects(t)
	n.inviteAdmin("mia", "{FIRST}")
	n.inviteAdmin("nora", "{OUTLET}")
	n.makeKey("GLOBAL", "olga")

	for _, request := range []struct{ method, path, body string }{
		{put, "/staff/v1/members/{mia}", `{"projects":null}`},
		{post, "/staff/v1/members", `{"email":"friend@shop.example","role":"admin"}`},
		{post, "/staff/v1/members/{ravi}/link", `{}`},
		{del, "/staff/v1/members/{nora}", ""},
		{post, "/management/v1/projects/users/invite", `{"email":"friend@shop.example","projects":{"{OUTLET}":"ADMIN"}}`},
		{post, "/management/v1/projects", `{"name":"hers"}`},
		{post, "/v1/keys", `{"role":"ADMIN"}`},
		{post, "/v1/keys", `{"role":"ADMIN","networks":["127.0.0.1"]}`},
		{post, "/v1/keys", `{"role":"MANAGEMENT"}`},
		{post, "/v1/keys", `{"role":"MANAGEMENT_RESTRICTED"}`},
		{post, "/v1/keys/{GLOBAL}/rotate", `{}`},
		{del, "/v1/keys/{GLOBAL}", ""},
	} {
		n.want(403, "mia", request.method, request.path, request.body)
	}

	n.want(200, "mia", post, "/v1/keys", `{"role":"SHOP"}`)
	n.want(200, "nora", post, "/v1/keys", `{"role":"ADMIN"}`)

	n.has(n.want(200, "olga", get, "/staff/v1/audit?limit=100", ""), n.ids["nora"])
	for _, path := range []string{"/staff/v1/members", "/staff/v1/audit?limit=100", "/v1/requests", "/management/v1/projects/{FIRST}/users"} {
		n.lacks(n.want(200, "mia", get, path, ""), n.ids["nora"])
	}
}

func TestChangingAMembersProjects(t *testing.T) {
	n := startTwoProjects(t)

	n.has(n.want(200, "olga", put, "/staff/v1/members/{ravi}", `{"projects":["outlet"]}`), `"projects":["`+n.ids["OUTLET"]+`"]`)
	n.want(401, "ravi", get, "/v1/project", "")
	n.signInAdmin("ravi")
	n.want(404, "ravi", get, "/v1/vouchers", "", headerProject, n.ids["FIRST"])

	n.want(200, "olga", put, "/staff/v1/members/{ravi}", `{"projects":null}`)
	n.signInAdmin("ravi")
	n.want(200, "ravi", get, "/v1/vouchers", "", headerProject, n.ids["FIRST"])

	n.want(400, "olga", put, "/staff/v1/members/{ravi}", `{"projects":[]}`)
	n.want(400, "olga", put, "/staff/v1/members/{olga}", `{"projects":["outlet"]}`)
	n.want(400, "olga", post, "/staff/v1/members", `{"email":"mia@shop.example","role":"admin","projects":[]}`)
}

func TestRoleInOneProjectAddsNothingInOthers(t *testing.T) {
	n := startTwoProjects(t)
	n.inviteAdmin("mia", "{OUTLET}")

	const users = "/management/v1/projects/{OUTLET}/users/"

	n.has(n.want(400, "first", put, users+"{ivo}", `{"role":"ADMIN"}`), "not_supported")
	n.want(200, "first", put, users+"{ravi}", `{"role":"VIEWER"}`)
	n.want(200, "first", put, users+"{mia}", `{"role":"VIEWER"}`)
	n.lacks(n.want(200, "first", put, users+"{mia}", `{"role":"ADMIN"}`), n.ids["FIRST"])
	n.want(404, "first", put, "/management/v1/projects/{FIRST}/users/{mia}", `{"role":"ADMIN"}`)
}
