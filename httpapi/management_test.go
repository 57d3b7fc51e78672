package httpapi

import (
	"net/http"
	"testing"

	"github.com/scrip-engine/scrip/internal/auth/staff"
)

// Without it a management key reads the codes of all projects, or a key of one project changes another.
func TestProjectManagementPermissions(t *testing.T) {
	n := start(t, Limits{})
	outlet := n.setUp(post, "/management/v1/projects", `{"name":"Outlet"}`)["id"]
	key := n.setUp(post, "/v1/keys", `{"role":"MANAGEMENT"}`)
	user := n.setUp(post, "/v1/keys", `{"role":"USER"}`)

	f := func(path, id, token string, status int, want ...string) {
		t.Helper()
		n.wantResponse(n.as("", "GET", path, "", "X-Management-Id", id, "X-Management-Token", token), status, want...)
	}
	f("/management/v1/projects/"+outlet, key["app_id"], key["app_token"], 200, `"name":"Outlet"`)
	f("/management/v1/projects/proj_nobody", key["app_id"], key["app_token"], 404)
	f("/management/v1/projects", key["app_id"], "wrong", 401)
	f("/management/v1/projects", user["app_id"], user["app_token"], 401)
	f("/management/v1/projects", "", "", 401)
	f("/v1/vouchers", key["app_id"], key["app_token"], 401)
	if a := n.as("user", "GET", "/management/v1/projects", ""); a.status != 403 {
		t.Errorf("a USER key lists projects: %d", a.status)
	}
}

// Without it the console shows one project, whatever was chosen.
func TestUserProjectSelection(t *testing.T) {
	n := start(t, Limits{})
	outlet := n.setUp(post, "/management/v1/projects", `{"name":"Outlet"}`)["id"]
	support := n.enter(staff.Support)

	f := func(project string, status int, want uint32) {
		t.Helper()
		got, response, _ := n.asStaff(support, http.MethodGet, "/v1/campaigns", "", headerProject, project)
		if got != status || status == 200 && n.engine.lastCall().Caller.Project != want {
			t.Errorf("in %q: %d %s, project %d", project, got, response, n.engine.lastCall().Caller.Project)
		}
	}
	f("", 200, 1)
	f(outlet, 200, 2)
	f("proj_nobody", 404, 0)
	if a := n.as("admin", "GET", "/v1/campaigns", "", headerProject, outlet); a.status != 200 || n.engine.lastCall().Caller.Project != 1 {
		t.Errorf("a key leaves its project by a header: %d", a.status)
	}
}
