package cli

import (
	"os"
	"slices"
	"strings"
	"testing"
)

// Without this a list that was refused as a whole says "Rejected 4", and people have to open a file to
// learn that they have imported it before.
func TestKindsOfRejects(t *testing.T) {
	got := summarizeRejects(strings.NewReader("row,code,reason,details\n1,A-1,invalid_voucher,\"line 2: a, b\"\n2,A-2,duplicate_found,It exists.\n3,A-3,duplicate_found,It exists.\n4,,invalid_code,\n"))
	want := []string{"2 rejected: duplicate_found (It exists.), such as row 2, A-2", "1 rejected: invalid_voucher (line 2: a, b), A-1", "1 rejected: invalid_code, such as row 4"}
	if !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
	if got := summarizeRejects(strings.NewReader("")); got != nil {
		t.Errorf("%q of nothing", got)
	}
}

// Without this all that can be wrong with a customer is one kind, and people learn of the first row alone.
func TestKindsOfRejectsWithOneKey(t *testing.T) {
	list := "row,code,reason,details\n"
	for _, row := range []string{
		`1,,invalid_payload,"email is ""a"", which is no e-mail address"`,
		`2,ann,invalid_payload,"email is ""b \"" 7"", which is no e-mail address"`,
		`3,,invalid_payload,"line 4: a quote is not closed"`,
		`4,,invalid_payload,"line 5: a quote is not closed"`,
		`5,,invalid_payload,"email is ""c"", which is no e-mail address"`,
	} {
		list += row + "\n"
	}
	got := summarizeRejects(strings.NewReader(list))
	want := []string{`3 rejected: invalid_payload (email is "a", which is no e-mail address), such as row 1`, "2 rejected: invalid_payload (line 4: a quote is not closed)"}
	if !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
	for i := range rejectKindsMax + 2 {
		list += "9,,invalid_code,reason " + strings.Repeat("x", i) + "\n"
	}
	if got = summarizeRejects(strings.NewReader(list)); len(got) != rejectKindsMax+1 || got[rejectKindsMax] != "4 rejected for other reasons; see the rejects file" {
		t.Errorf("%q", got)
	}
}

// Without this an export runs to its end before it says that it has no place, and names a file that nobody knows.
func TestInvalidOutputPath(t *testing.T) {
	server, folder := newFake(t, nil), t.TempDir()
	for path, want := range map[string]string{
		folder + "/missing/x.csv": "write " + folder + "/missing/x.csv: no such file or directory",
		folder:                    folder + " is a directory: specify a file",
	} {
		for _, args := range [][]string{{"customers", "export", path}, {"export", "voucher", "-f", path}, {"export", "codes", "-f", path}, {"generate", "--campaign", "x", "--count", "2", "--csv", path},
			{"publish", "ann", "--campaign", "x", "--csv", path}} {
			if r := call(t, server.connected(t, args...)...); r.code != exitUsage || !strings.Contains(r.err, want) {
				t.Errorf("%v: %+v", args, r)
			}
		}
		if r := call(t, "bench", "--html", path); r.code != exitUsage || !strings.Contains(r.err, want) {
			t.Errorf("bench: %+v", r)
		}
	}
	if r := call(t, "bench", "--dir", folder+"/missing"); r.code != exitUsage || !strings.Contains(r.err, "--dir") {
		t.Errorf("bench: %+v", r)
	}
	if r := call(t, "bench", "-c", "0"); r.code != exitUsage || strings.Contains(r.err, "threads") {
		t.Errorf("bench: %+v", r)
	}
}

// Without this codes are made of which nobody gets the file, or an import from a disk that cannot be written
// does not say what it has made.
func TestFilesThatCannotBeWritten(t *testing.T) {
	server := newFake(t, map[string]reply{
		"POST /v1/vouchers/importCSV":            {202, `{"async_action_id":"aa_1"}`},
		"POST /v1/customers/importCSV":           {202, `{"async_action_id":"aa_1"}`},
		"GET /v1/async-actions/aa_1":             done(job),
		"GET /v1/async-actions/aa_1/rejects.csv": done(rejectsCSV),
	})
	nowhere := t.TempDir() + "/missing/codes.csv"
	if r := call(t, server.connected(t, "generate", "--campaign", "summer", "--count", "5", "--csv", nowhere)...); r.code != exitUsage || len(server.requests) > 0 {
		t.Errorf("%+v after %d requests", r, len(server.requests))
	}
	file := write(t, "codes.csv", "Code\nA-1\n")
	r := call(t, server.connected(t, "import", file, "--rejects", nowhere)...)
	if r.code == exitOK || !strings.Contains(r.out, "Created") || strings.Contains(r.out, nowhere) || !strings.Contains(r.err, "--rejects FILE") {
		t.Errorf("%+v", r)
	}
	if err := os.Mkdir(file+".rejects.csv", 0o700); err != nil {
		t.Fatal(err)
	}
	if r := call(t, server.connected(t, "customers", "import", file)...); r.code == exitOK || r.out == "" || !strings.Contains(r.err, "write the rejects") {
		t.Errorf("%+v", r)
	}
}

// Without this who undoes an import reads "voucher_in_use" beside each code that stays, and not whether it was redeemed
// or belongs to somebody.
func TestImportUndoListsRemainingCodes(t *testing.T) {
	server := newFake(t, map[string]reply{
		"POST /v1/async-actions/aa_0/undo": {202, `{"async_action_id":"aa_1"}`},
		"GET /v1/async-actions/aa_1": done(`{"id":"aa_1","status":"DONE","progress":100,"result":{"requested_count":3,"done_count":1,"failed_count":2,
			"failed":[{"code":"A-1","row":1,"reason":"voucher_in_use"},{"code":"A-2","row":2,"reason":"voucher_in_use"}]}}`),
		"GET /v1/async-actions/aa_1/rejects.csv": done("row,code,reason,details\n1,A-1,voucher_in_use,It was redeemed\n2,A-2,voucher_in_use,\n"),
	})
	r := call(t, server.connected(t, "import", "undo", "aa_0")...)
	if r.code != exitOK || !strings.Contains(r.out, "It was redeemed") || !strings.Contains(r.out, "voucher_in_use") {
		t.Errorf("%+v", r)
	}
}
