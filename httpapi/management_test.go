package httpapi

import (
	"net/http"
	"testing"
)

// Without it a management key reads the codes of all projects, or a key of one project changes another.
func TestProjectManagementPermissions(t *testing.T) {
	n := start(t, Limits{})
	f := func(path, id, token string, status int, saw string) {
		t.Helper()
		n.engine.took()
		if a := n.as("", "GET", path, "", "X-Management-Id", id, "X-Management-Token", token); a.status != status || n.engine.took() != saw {
			t.Errorf("%s as %q: %d %s", path, id, a.status, a.body)
		}
	}
	f("/management/v1/projects/proj_2", "management", goodToken, 200, "ManagedProject 2")
	f("/management/v1/projects/proj_nobody", "management", goodToken, 404, "")
	f("/management/v1/projects", "management", "wrong", 401, "")
	f("/management/v1/projects", "user", goodToken, 401, "")
	f("/management/v1/projects", "", "", 401, "")
	f("/v1/vouchers", "management", goodToken, 401, "")
	if a := n.as("user", "GET", "/management/v1/projects", ""); a.status != 403 {
		t.Errorf("a USER key lists projects: %d", a.status)
	}
}

// Without it the console shows one project, whatever was chosen.
func TestUserProjectSelection(t *testing.T) {
	n := start(t, Limits{})
	f := func(project string, status int, want uint32) {
		t.Helper()
		got, response, _ := n.asStaff("support", http.MethodGet, "/v1/campaigns", "", headerProject, project)
		if got != status || status == 200 && n.engine.lastCall().Caller.Project != want {
			t.Errorf("in %q: %d %s, project %d", project, got, response, n.engine.lastCall().Caller.Project)
		}
	}
	f("", 200, 1)
	f("proj_2", 200, 2)
	f("proj_nobody", 404, 0)
	if a := n.as("admin", "GET", "/v1/campaigns", "", headerProject, "proj_2"); a.status != 200 || n.engine.lastCall().Caller.Project != 1 {
		t.Errorf("a key leaves its project by a header: %d", a.status)
	}
}
