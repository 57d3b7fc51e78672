package cli

import (
	"path/filepath"
	"strings"
	"testing"
)

// Without this somebody who looks for one import sees ten lines that differ by their ids alone.
func TestJobsAreListedWithTheirCampaign(t *testing.T) {
	server := newFake(t, map[string]reply{"GET /v1/async-actions?limit=20": done(`{"object":"list","data_ref":"async_actions","total":1,"async_actions":[
		{"id":"aa_1","type":"VOUCHERS.IMPORT_CSV","status":"DONE","progress":100,"campaign":"Summer","created_at":"2026-06-01T00:00:00.000Z"}]}`)})
	if r := call(t, server.connected(t, "jobs", "ls")...); r.code != exitOK || !strings.Contains(r.out, "Summer") {
		t.Errorf("%+v", r)
	}
}

// Without this a job that stands still for a day looks like one that is slow.
func TestJobListShowsWaitReason(t *testing.T) {
	server := newFake(t, map[string]reply{"GET /v1/async-actions?limit=20": done(`{"object":"list","data_ref":"async_actions","total":2,"async_actions":[
		{"id":"aa_1","type":"VOUCHERS.DELETE","status":"IN_PROGRESS","progress":5,"created_at":"2026-06-01T00:00:00.000Z",
		 "waits_for":"capacity: A limit of the system is reached. (The memory is full. The rest is deleted later.)"},
		{"id":"aa_2","type":"VOUCHERS.DELETE","status":"IN_PROGRESS","progress":5,"created_at":"2026-06-01T00:00:00.000Z","waits_for":"disk_full: The disk is full."}]}`)})
	r := call(t, server.connected(t, "jobs", "ls")...)
	if r.code != exitOK || !strings.Contains(r.out, "  The memory is full\n") || !strings.Contains(r.out, "  disk_full: The disk is full\n") {
		t.Errorf("%+v", r)
	}
}

// Without this a script that says how long it has hangs for a day, since the job waits for room.
func TestTimeoutEndsTheWaitForAJob(t *testing.T) {
	running := done(`{"id":"aa_2","status":"IN_PROGRESS","progress":5}`)
	server := newFake(t, map[string]reply{
		"POST /v1/async-actions/aa_1/undo": {202, `{"async_action_id":"aa_2"}`}, "POST /v1/async-actions/aa_2/cancel": running,
		"GET /v1/async-actions/aa_2": running,
		"POST /v1/exports":           done(`{"id":"exp_1","status":"SCHEDULED"}`), "GET /v1/exports/exp_1": done(`{"id":"exp_1","status":"SCHEDULED"}`),
	})
	f := func(left string, args ...string) {
		t.Helper()
		r := call(t, server.connected(t, append(args, "--timeout", "300ms")...)...)
		if r.code != exitFailure || !strings.Contains(r.err, left+" continues on the server") {
			t.Errorf("%v: %+v", args, r)
		}
	}
	f("the job aa_2", "import", "undo", "aa_1")
	f("the job aa_2", "jobs", "cancel", "aa_2")
	f("the export exp_1", "export", "orders", "--file", filepath.Join(t.TempDir(), "orders.csv"))
}
