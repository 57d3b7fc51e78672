package cli

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

const redeemLine = "POST /v1/redemptions"

// Without this a script takes "used up" for "server down" and tries for ever, or
// takes an unknown outcome for a failure and redeems twice.
func TestExitCodes(t *testing.T) {
	f := func(resp reply, want int, wantErr ...string) {
		t.Helper()
		server := newFake(t, map[string]reply{redeemLine: resp})
		r := call(t, server.connected(t, "redeem", "SUMMER", "--key", "k-1")...)
		if r.code != want {
			t.Errorf("%s: %v, want exit %d", resp.body, r, want)
		}
		for _, text := range wantErr {
			if !strings.Contains(r.err, text) {
				t.Errorf("%s: %q does not say %q", resp.body, r.err, text)
			}
		}
		if (want == exitOK) != (r.err == "") || (want == exitOK) != (r.out != "") {
			t.Errorf("result and error are mixed: %v", r)
		}
	}
	f(done(`{"redemptions":[{"id":"r_1"}]}`), exitOK)
	for _, info := range wire.Keys() {
		want := map[wire.Family]int{
			wire.FamilyRefusal: exitDeclined, wire.FamilyRequest: exitFailure, wire.FamilyRetry: exitUnavailable,
			wire.FamilyUnknown: exitUnknown, wire.FamilyReserved: exitFailure,
		}[info.Family]
		switch {
		case info.Status == 404:
			want = exitNotFound
		case info.Status == 401 || info.Status == 403:
			want = exitUnauthorized
		case info.Key == wire.KeyMultipleRequests: // 429
			want = exitUnavailable
		}
		f(refusal(info.Key), want, info.Key)
	}
	f(refusal(wire.KeyOutcomeUnknown), exitUnknown, "retry with --key k-1")
	f(reply{502, "<html>"}, exitUnknown, "retry with --key k-1")
	f(reply{200, "<html>"}, exitUnknown, "retry with --key k-1")
}

// Without this nobody can ask again after an unknown outcome: the key was drawn
// and is forgotten.
func TestUnknownPrintsTheKeyThatWasSent(t *testing.T) {
	server := newFake(t, map[string]reply{redeemLine: refusal(wire.KeyOutcomeUnknown)})
	r := call(t, server.connected(t, "redeem", "SUMMER", "-o", "json")...)
	var line errorLine
	if err := json.Unmarshal([]byte(r.err), &line); err != nil || r.code != exitUnknown {
		t.Fatalf("%v: %v", err, r)
	}
	if sent := server.requests[0].key; sent == "" || line.IdempotencyKey != sent || line.Outcome != wire.Unknown || line.ExitCode != exitUnknown {
		t.Errorf("%+v, sent with %q", line, sent)
	}
}

// Without this a server that is down is not told from one that refuses.
func TestServerThatIsDown(t *testing.T) {
	for _, args := range [][]string{
		{"voucher", "X", "--server", "http://127.0.0.1:1", "--app-id", "a", "--app-token", "@" + write(t, "token", "t"), "--timeout", "50ms"},
		{"status", "--ops", "http://127.0.0.1:1"},
		{"backup", "--to", "x", "--ops", "http://127.0.0.1:1"},
	} {
		if r := call(t, args...); r.code != exitUnavailable || r.out != "" || !strings.Contains(r.err, "unavailable") {
			t.Errorf("%v: %v", args, r)
		}
	}
}

// Without this a wrong command line looks like a failed redemption.
func TestUsage(t *testing.T) {
	token := "--app-token=@" + write(t, "token", "t")
	f := func(want string, args ...string) {
		t.Helper()
		if r := call(t, args...); r.code != exitUsage || r.out != "" || !strings.Contains(r.err, want) {
			t.Errorf("%v: %v", args, r)
		}
	}
	f("expected one of")
	f("unexpected argument", "redem", "X")
	f("did you mean scrip keys create?", "create", "keys", "--name", "till")
	f("did you mean scrip import undo?", "undo", "import", "async_1")
	f("did you mean scrip customers export?", "export", "customers", "--data", t.TempDir())
	f("did you mean scrip customers import?", "import", "customers", "--data", t.TempDir())
	f("scrip export voucher", "voucher", "list", "--campaign", "a")
	f("POST /v1/campaigns", "campaign", "create", "a")
	f("expected", "redeem")
	f("unknown flag", "redeem", "X", "--custmer", "a")
	f("--output", "version", "-o", "xml")
	f(`--people: "200,000" is not an integer: use 200000`, "capacity", "--people", "200,000", "--codes", "1")
	f(`--codes: "10k" is not an integer such as 20000`, "capacity", "--people", "2", "--codes", "10k")
	f("--customer: a value is missing", "redeem", "X", "--customer")
	f("--customer: a value is missing; write --customer=--amount", "redeem", "X", "--customer", "--amount", "5")
	f("--limit: a value is missing; write --limit=-1", "voucher", "set", "X", "--limit", "-1")
	f("if -5 is a code, write -- before it", "voucher", "-5")
	f("no API key", "redeem", "X", "--data", t.TempDir())
	f("must be set together", "redeem", "X", "--app-id", "a")
	f("http://host:port", "redeem", "X", "--server", "localhost:8080", "--app-id", "a", token)
	f("no such file", "redeem", "X", "--app-id", "a", "--app-token", "@/does/not/exist")
	f("is empty", "redeem", "X", "--app-id", "a", "--app-token", "@"+write(t, "token", "\n"))
	f("--now", "explain", "X", "--now", "tomorrow")
	f("requires --follow", "events", "--from-beginning")
	f("--cursor", "events", "--follow", "--from-beginning", "--cursor", "c1")
	f("--since", "refusals", "--since", "yesterday")
	f("not counted by code", "refusals", "--counts", "--code", "X")
	f("requires --counts", "refusals", "--step", "day")
	f("--limit", "refusals", "--limit", "-1")
	f("--to", "liability", "--to", "yesterday")
	f("--count", "generate", "--campaign", "c", "--count", "0")
	f("--amounts", "import", "x.csv", "--amounts", "cents")
	f("--create needs --campaign", "import", "x.csv", "--create", "campaign.json")
	f("--people N", "capacity", "--codes", "1")
	f("no such file", "import", "/does/not/exist", "--campaign", "c", "--app-id", "a", token, "--server", "http://127.0.0.1:1")
	f("bash", "completion", "tcsh")
}

// Without this nobody learns what codes take that are only kept, as a script of the first release asks.
func TestCapacityWithoutRedemptions(t *testing.T) {
	if r := call(t, "capacity", "--rate", "0", "--codes", "1000000"); r.code != 0 || !strings.Contains(r.out, "Disk") {
		t.Errorf("%v", r)
	}
}

// Without this --help ends like an error, and packagers' scripts fail.
func TestHelpAndVersion(t *testing.T) {
	if r := call(t, "--help"); r.code != 0 || !strings.Contains(strings.Join(strings.Fields(r.out), " "), "6 unknown (retry with the same idempotency key)") {
		t.Errorf("%v", r)
	}
	if r := call(t, "import", "--help"); r.code != 0 || !strings.Contains(r.out, "--dry-run") || !strings.Contains(r.out, "scrip import undo --help") {
		t.Errorf("flags of a verb that has others below it: %v", r)
	}
	if r := call(t, "serve", "--help"); !strings.Contains(r.out, "127.0.0.1:8081") {
		t.Errorf("the default of a flag with a placeholder is left out: %v", r)
	}
	if r := call(t, "version"); r.code != 0 || !strings.HasPrefix(r.out, "scrip dev") {
		t.Errorf("%v", r)
	}
	for _, shell := range []string{"bash", "zsh", "fish"} {
		if r := call(t, "completion", shell); r.code != 0 || !strings.Contains(r.out, "complete ") {
			t.Errorf("%s: %v", shell, r)
		}
	}
	t.Setenv("COMP_LINE", "scrip ke")
	if r := call(t); r.code != 0 || r.out != "keys\n" {
		t.Errorf("completion of 'ke': %v", r)
	}
}

// Without this Ctrl-C while waiting for a job reads as a failed import.
func TestCtrlCWhileAJobRuns(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	server := newFake(t, map[string]reply{
		"POST /v1/campaigns/summer/importCSV": {202, `{"async_action_id":"aa_1"}`},
		"GET /v1/async-actions/aa_1":          done(`{"id":"aa_1","status":"IN_PROGRESS","progress":10}`),
	})
	server.seen = func(line string) {
		if strings.HasPrefix(line, "GET") {
			cancel() // the job has been looked at
		}
	}
	r := callUntil(t, ctx, server.connected(t, "import", write(t, "codes.csv", "Code\nA\n"), "--campaign", "summer")...)
	if r.code != exitFailure || !strings.Contains(r.err, "the job aa_1 continues on the server") {
		t.Errorf("%v", r)
	}
}

// Without this who asks for help in the way of other programs is told of an unexpected argument.
func TestHelpIsACommandToo(t *testing.T) {
	for _, args := range [][]string{{}, {"redeem"}} {
		want := call(t, append(args[:len(args):len(args)], "--help")...)
		if got := call(t, append([]string{"help"}, args...)...); got.code != exitOK || got.out != want.out || got.out == "" {
			t.Errorf("help %v: %v", args, got)
		}
	}
}
