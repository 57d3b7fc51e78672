package cli

import (
	"cmp"
	"io"
	"net/http"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// showFileMapping prints how the server reads the order file, and fails if a backtest would reject it.
func (c *backtestCmd) showFileMapping(a *app, cl *client.Client, req *wire.BacktestRequest, file io.ReadSeeker) error {
	_, seekErr := file.Seek(0, io.SeekCurrent)
	isPipe := seekErr != nil
	if a.json || c.Results == "-" || isPipe {
		return nil // the job reports an unreadable file
	}

	preview := dryRunFunc(func() (*wire.ImportReport, error) { return cl.PreviewBacktestFile(a.ctx, c.Campaign, req, file) })
	report, err := preview.from(file)()
	switch {
	case client.Is(err, wire.KeyNotFound), client.Is(err, wire.KeyNotSupported):
		return nil // a server without previews; the upload reports an unknown campaign
	case err != nil:
		return err
	case len(report.Refused) == 0:
		return a.show(report, func(t *table) { showUsedMapping(t, report) })
	}

	if err := a.show(report, func(t *table) { showMapping(t, report) }); err != nil {
		return err
	}
	a.suggestMapFlags(unresolved(report))

	return &client.Error{Answer: wire.Error{Code: http.StatusBadRequest, Key: wire.KeyInvalidPayload, Outcome: wire.NotDone,
		Message: "The order file cannot be replayed", Details: strings.Join(report.Refused, ". ")}}
}

// showUsedMapping lists ignored columns in one line, since exports have dozens.
func showUsedMapping(t *table, report *wire.ImportReport) {
	var ignored []string
	used := slices.DeleteFunc(slices.Clone(report.Mapping), func(row wire.ImportMapping) bool {
		isIgnored := row.Means == "ignore" && row.State == "detected"
		if isIgnored {
			ignored = append(ignored, row.Key)
		}

		return isIgnored
	})

	showMapping(t, &wire.ImportReport{Mapping: used})
	if ignored != nil {
		t.field("Ignored", strings.Join(ignored, ", "))
		t.blank()
	}
}

func (a *app) suggestMapFlags(open []wire.ImportMapping) {
	var flags []string
	for _, row := range open {
		flags = append(flags, "--map="+quoted(row.Key+"="+cmp.Or(row.Means, "?")))
	}

	if flags != nil {
		a.notef("Map the open rows that apply and run the command again. A ? lists the options:\n  %s", strings.Join(flags, " "))
	}
}
