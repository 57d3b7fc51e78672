//go:build e2e

package test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/raftstore"
)

// exitCause is an injected fault that can make a node exit.
type exitCause int

const (
	causeTransfer exitCause = iota // a leadership transfer to an unresponsive node
	causeStall                     // a frozen disk or a paused process
	causeFullDisk
	causeRemoval
)

// exitStartFailed is the exit code of a server that could not open its data directory.
const exitStartFailed = 1

// permittedExits lists every exit that the nemesis tolerates. A node that receives a snapshot while
// serving is not listed, because it re-executes itself without exiting.
var permittedExits = []struct {
	cause  exitCause
	code   int
	reason string
}{
	{causeTransfer, raftstore.ExitFailStop, "a leadership transfer is stuck"},
	{causeStall, raftstore.ExitFailStop, "has not returned for"},
	{causeFullDisk, raftstore.ExitFailStop, "no space left on device"},
	{causeFullDisk, exitStartFailed, "no space left on device"},
	{causeRemoval, exitStartFailed, "this directory was removed from the cluster"},
}

// nodeExit describes a process that exited without being told to.
type nodeExit struct {
	code   int
	reason string
}

// parseExit finds the reason for an exit in the log of `scrip serve -o json`. It need not be on the
// last line, since other goroutines keep logging.
func parseExit(code int, log string) nodeExit {
	for _, line := range slices.Backward(strings.Split(log, "\n")) {
		var entry struct {
			Msg, Reason, Message, Details string
			ExitCode                      int `json:"exit_code"`
		}
		if json.Unmarshal([]byte(line), &entry) != nil {
			continue // a truncated line or a crash report
		}

		if entry.ExitCode != 0 {
			return nodeExit{code, strings.TrimSpace(entry.Message + " " + entry.Details)}
		}
		if strings.HasPrefix(entry.Msg, "fail-stop:") {
			return nodeExit{code, entry.Reason}
		}
	}

	return nodeExit{code: code}
}

// isPermitted reports whether one of the faults that the node was exposed to explains the exit.
func (e nodeExit) isPermitted(exposures []exitCause) bool {
	for _, permitted := range permittedExits {
		matches := e.code == permitted.code && strings.Contains(e.reason, permitted.reason)
		if matches && slices.Contains(exposures, permitted.cause) {
			return true
		}
	}

	return false
}

func TestPermittedNodeExits(t *testing.T) {
	t.Parallel()

	failStop := func(reason string) string {
		return fmt.Sprintf(`{"level":"ERROR","msg":"fail-stop: the process is exiting","reason":%q}`+"\n", reason)
	}
	failedStart := func(message string) string {
		return fmt.Sprintf(`{"key":"local","message":%q,"exit_code":1}`+"\n", message)
	}
	const (
		stuck   = "group 1: raft has rejected every entry for 5s because a leadership transfer is stuck"
		stalled = "group 16: a write of its log has not returned for 11s"
		full    = "storage: write 000012.log: no space left on device"
		removed = "this directory was removed from the cluster: to join again, start with an empty one"
		warning = `{"level":"WARN","msg":"the history was not written","reason":"no space left on device"}` + "\n"
	)
	all := []exitCause{causeTransfer, causeStall, causeFullDisk, causeRemoval}

	for _, tc := range []struct {
		name      string
		code      int
		log       string
		exposures []exitCause
		want      bool
	}{
		{"stuck transfer", 70, failStop(stuck), []exitCause{causeTransfer}, true},
		{"frozen disk", 70, failStop(stalled), []exitCause{causeStall}, true},
		{"full disk", 70, failStop(full), []exitCause{causeFullDisk}, true},
		{"start on a full disk", 1, failedStart(full), []exitCause{causeFullDisk}, true},
		{"start after removal", 1, failedStart(removed), []exitCause{causeRemoval}, true},
		{"later log lines", 70, failStop(stalled) + warning + `{"lev`, []exitCause{causeStall}, true},
		{"stall on a healthy disk", 70, failStop(stalled), []exitCause{causeFullDisk}, false},
		{"removal that was not requested", 1, failedStart(removed), []exitCause{causeStall}, false},
		{"state machine error", 70, failStop("group 16: apply entry 7 of term 2: invalid command") + warning, all, false},
		{"failed re-execution", 70, failStop(raftstore.StartAgain), all, false},
		{"foreign history after a permitted exit", 1, failStop(full) + failedStart("the history belongs to another journal"), all, false},
		{"panic", 2, failStop(full) + "panic: nil map\n", all, false},
		{"killed by the kernel", -1, failStop(full), all, false},
		{"clean exit", 0, "", all, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			exit := parseExit(tc.code, tc.log)
			if got := exit.isPermitted(tc.exposures); got != tc.want {
				t.Errorf("exit %d (%s): permitted = %t, want %t", exit.code, exit.reason, got, tc.want)
			}
		})
	}
}
