package cli

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

// The exit codes (K1). Scripts branch on them, so they never change.
const (
	exitOK           = 0
	exitFailure      = 1
	exitUsage        = 2
	exitDeclined     = 3
	exitNotFound     = 4
	exitUnauthorized = 5
	exitUnknown      = 6
	exitUnavailable  = 7
)

const exitCodesHelp = "Exit codes: 0 done, 1 not done (failed), 2 wrong usage, 3 refused by the rules, 4 not found, " +
	"5 not allowed (unauthorized), 6 unknown (retry with the same idempotency key), 7 unavailable."

// usage marks err for exitUsage.
func usage(err error) error { return server.Usage(err) }

// errPartialFailure indicates a partial failure that has already been reported.
var errPartialFailure = errors.New("some rows failed")

// exitCode maps an error to its exit code. Order matters: an unknown outcome outranks other server
// errors, and not found outranks a decline.
func exitCode(err error) int {
	var misused *server.UsageError
	switch {
	case err == nil:
		return exitOK
	case errors.As(err, &misused):
		return exitUsage
	case client.IsUnknown(err):
		return exitUnknown
	case client.IsDenied(err):
		return exitUnauthorized
	case client.IsNotFound(err):
		return exitNotFound
	case client.IsRefusal(err):
		return exitDeclined
	case errors.Is(err, context.Canceled):
		return exitFailure
	case client.IsUnavailable(err):
		return exitUnavailable
	}
	return exitFailure
}

// errorLine is the JSON form of server and local errors on stderr.
type errorLine struct {
	wire.Error
	IdempotencyKey string `json:"idempotency_key,omitempty"`
	ExitCode       int    `json:"exit_code"`
}

func describe(err error) errorLine {
	line := errorLine{ExitCode: exitCode(err), IdempotencyKey: client.KeyOf(err)}
	var resp *wire.Error
	if errors.As(err, &resp) {
		line.Error = *resp
		if client.IsUnknown(err) {
			line.Outcome = wire.Unknown
		}
		if err.Error() != resp.Error() {
			line.Details = err.Error()
		}
		return line
	}
	line.Error = wire.Error{Key: "local", Message: err.Error(), Outcome: wire.NotDone}
	return line
}
