package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Without this a shop learns that rows of its customers failed, and not why.
func TestRejectedCustomers(t *testing.T) {
	server := newFake(t, map[string]reply{
		"POST /v1/customers/importCSV":           {202, `{"async_action_id":"aa_1"}`},
		"GET /v1/async-actions/aa_1":             done(job),
		"GET /v1/async-actions/aa_1/rejects.csv": done(rejectsCSV),
	})
	file := write(t, "customers.csv", "source_id\nann\n")
	r := call(t, server.connected(t, "customers", "import", file)...)
	if r.code != exitFailure || !strings.Contains(r.out, file+".rejects.csv") {
		t.Errorf("%v", r)
	}
	if rejects, err := os.ReadFile(file + ".rejects.csv"); err != nil || string(rejects) != rejectsCSV {
		t.Errorf("%q, %v", rejects, err)
	}
}

// Without this somebody who only wants to try a list changes all of her customers.
func TestCustomerImportDryRun(t *testing.T) {
	server := newFake(t, map[string]reply{"POST /v1/customers/importCSV?dry=true": {200, `{"object":"import_report","format":"csv","notes":[],"columns":[{"name":"Mail","field":"email"}],
		"metadata_columns":[],"rows_count":3,"codes_count":0,"uses_left":0,"unlimited_count":0,"points":0,"money":[],"first":[],"objects":[{"email":"ann@shop.example"}],
		"rejected_count":1,"rejects":[{"count":1,"row":2,"code":"bob","reason":"invalid_payload","details":"email is no address"}],"refused":[]}`}})
	r := callOn(false, t.Context(), server.connected(t, "customers", "import", "--dry-run", write(t, "customers.csv", "Mail\nann@shop.example\n"))...)
	for _, want := range []string{"→ email", "ann@shop.example", "email is no address"} {
		if r.code != 0 || !strings.Contains(r.out, want) {
			t.Errorf("%q is missing: %v", want, r)
		}
	}
}

// Without this a folder is sent again and again, and then nobody knows what came of it.
func TestRowImportRejectsDirectory(t *testing.T) {
	if _, err := openRows(t.TempDir()); err == nil || !strings.Contains(err.Error(), "is a directory: specify one file") {
		t.Error(err)
	}
}

// Without this a GiB is sent before the server says that the file is too large.
func TestAFileThatIsTooLargeIsNotSent(t *testing.T) {
	file := write(t, "codes.csv", "Code\n")
	if err := os.Truncate(file, coupon.UploadBytesMax+1); err != nil { // it has a hole, and takes no room
		t.Fatal(err)
	}
	if r := call(t, newFake(t, nil).connected(t, "import", file)...); r.code == 0 || !strings.Contains(r.err, "split it") {
		t.Error(r)
	}
}
