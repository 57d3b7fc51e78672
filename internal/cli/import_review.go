package cli

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

// dryRunFunc is a dry run with the command's current flags.
type dryRunFunc func() (*wire.ImportReport, error)

// from rewinds the file before and after the dry run.
func (try dryRunFunc) from(file io.Seeker) dryRunFunc {
	return func() (*wire.ImportReport, error) {
		if _, err := file.Seek(0, io.SeekStart); err != nil {
			return nil, err
		}
		r, err := try()
		_, seekErr := file.Seek(0, io.SeekStart)
		return r, errors.Join(err, seekErr)
	}
}

var errUnanswered = errors.New("a question has no answer; nothing was imported")

func (a *app) interactive() bool { return a.stdin != nil && !a.json }

// review lets a terminal user edit the mapping and correct rows until they confirm the import. It
// updates the flags that try sends. codes is nil for other file types.
func (a *app) review(try dryRunFunc, m *mappingFlags, codes *importCmd) error {
	if !a.interactive() && m.SaveMap != "" {
		_, err := try()
		return err
	}
	if !a.interactive() {
		return nil
	}
	fixes := new([]string)
	if codes != nil {
		fixes = &codes.Fix
	}
	validMap, validFixes, shown := len(m.Map), len(*fixes), map[string]bool{}
	confirm := m.flags() != "" || codes != nil && (codes.KeepFreeShipping || codes.KeepSaleExclusion || len(codes.Fix)+len(codes.Drop)+len(codes.Skip) > 0)
	for ; ; confirm = true {
		r, err := try()
		switch {
		case err != nil:
			return err
		case len(r.MappingErrors) > 0 && len(m.Map) > validMap:
			a.notef("\n%s", server.OneLine(strings.Join(r.MappingErrors, ". ")))
			m.Map = m.Map[:validMap]
			continue
		case len(r.Refused) > 0 && unresolved(r) == nil && len(*fixes) > validFixes:
			a.notef("\n%s. The last correction was discarded. Earlier corrections still apply.", server.OneLine(strings.Join(r.Refused, ". ")))
			*fixes = (*fixes)[:validFixes]
			continue
		case len(r.MappingErrors) > 0, !confirm && !needsReview(r):
			return nil // the import reports any errors
		}
		validMap, validFixes = len(m.Map), len(*fixes)
		if rerun, err := a.reviewOnce(r, m, codes, shown); !rerun || err != nil {
			return err
		}
	}
}

var errNotConfirmed = errors.New("nothing was imported")

// needsReview reports whether a file has anything that the importer does not fully recognize.
func needsReview(r *wire.ImportReport) bool {
	return len(r.Questions)+len(r.Answered)+len(r.MetadataColumns)+len(r.Refused) > 0 ||
		slices.ContainsFunc(r.Mapping, func(row wire.ImportMapping) bool { return row.State != "detected" }) ||
		slices.ContainsFunc(r.Review, func(row wire.ImportRow) bool {
			return (row.Remark+row.Doubt != "" || row.Loses != nil) && row.As != nil
		})
}

// reviewOnce shows a report and reads one edit or the confirmation. rerun reports an edit.
func (a *app) reviewOnce(r *wire.ImportReport, m *mappingFlags, codes *importCmd, shown map[string]bool) (rerun bool, err error) {
	if r.Mapping == nil && r.Questions != nil {
		a.printQuestions(r.Questions)
		return false, errUnanswered
	}
	open := unresolved(r)
	if open == nil {
		reasons := slices.Clone(r.Refused)
		for _, no := range r.Rejects {
			reasons = append(reasons, no.Details)
		}
		rerun, err = a.promptLosses(reasons, r.Losses, codes)
		if rerun || err != nil || r.Mapping == nil && len(r.Refused) > 0 {
			return rerun, err
		}
	}
	if err := a.show(r, func(t *table) { showMapping(t, r) }); err != nil {
		return false, err
	}
	ready, prompt := open == nil && len(r.Refused) == 0, "Enter NAME=MEANING, NAME=? for options, accept for the suggestions, or no: "
	if ready {
		a.printChanges(summaryOf(r), r.Review, shown)
		choices := "yes, no, NAME=MEANING or NAME=?"
		if codes != nil {
			choices += "; fix, fix CODE or fix line 7 corrects rows"
		}
		prompt = fmt.Sprintf("Import %d of %d rows? (%s): ", importedRows(r), r.Rows, choices)
	} else if open == nil {
		a.notef("%s", server.OneLine(strings.Join(r.Refused, ". ")))
	}
	for {
		var fixes []string
		typed, ok := a.promptAsTyped(prompt)
		switch line := strings.ToLower(typed); {
		case !ok, line == "no", line == "n":
			return false, errNotConfirmed
		case ready && (line == "yes" || line == "y"):
			return false, nil
		case line == "rows":
			a.printChanges(summaryOf(r), r.Review, map[string]bool{})
			continue
		case codes != nil && len(r.Review) > 0 && (line == "fix" || line == "f"):
			fixes, err = a.correct(r.Review)
		case codes != nil && strings.HasPrefix(line, "fix "):
			fixes, err = a.correctOne(strings.Join(strings.Fields(line)[1:], " "))
		case m.edit(a, r, typed):
			return true, nil
		default:
			continue
		}
		codes.Fix = append(codes.Fix, fixes...)
		invalidateShown(shown, fixes)
		return true, err
	}
}

// importedRows includes orders that are imported without an unknown code or their lines.
func importedRows(r *wire.ImportReport) int64 {
	n := r.Rows - r.Rejected
	for _, no := range r.Rejects {
		if strings.HasPrefix(no.Details, "The order was imported without") {
			n += no.Count
		}
	}
	return n
}

func summaryOf(r *wire.ImportReport) []string {
	lines := slices.Clone(r.Notes)
	if at := slices.IndexFunc(r.Columns, func(c wire.ImportColumn) bool { return c.Field == "expiration_date" && c.Form != "" }); at >= 0 {
		lines = append(lines, r.Columns[at].Name+": "+r.Columns[at].Form)
		if strings.HasSuffix(r.Columns[at].Form, " in UTC") {
			lines = append(lines, "If your shop uses another time zone, answer no and set it first in the console settings or with PUT /v1/project")
		}
	}
	for _, no := range r.Rejects {
		if no.Reason == wire.KeyDuplicateFound {
			lines = append(lines, fmt.Sprintf("%d already present, such as %s", no.Count, no.Code))
		} else {
			lines = append(lines, fmt.Sprintf("%d %s, as %s", no.Count, rejectLabel(no.Reason), exampleOf(&no)))
		}
	}
	return lines
}

// printResumeCommand prints a command that keeps the edits of a canceled or rejected import.
func (a *app) printResumeCommand(reason error, command string) {
	stopped := errors.Is(reason, errNotConfirmed) || errors.Is(reason, errUnanswered) || a.interactive() && isRejectedFile(reason)
	if stopped && (strings.Contains(command, " --map") || strings.Contains(command, " --fix ")) {
		a.notef("\nTo continue with your mapping and corrections, run:\n  %s", command+a.connectionFlags())
	}
}

// connectionFlags returns the explicit connection flags. A token is included only as @FILE.
func (a *app) connectionFlags() (text string) {
	if a.parsed == nil {
		return ""
	}
	for _, flag := range a.parsed.Flags() {
		if !slices.Contains([]string{"config", "data", "server", "app-id", "app-token"}, flag.Name) || !onCommandLine(a.parsed, flag.Name) {
			continue
		}
		if value := flag.Target.String(); flag.Name != "app-token" || strings.HasPrefix(value, "@") {
			text += " --" + flag.Name + "=" + quoted(value)
		}
	}
	return text
}

// isRejectedFile reports whether the file's content was rejected, directly or by its job.
func isRejectedFile(err error) bool {
	var resp *wire.Error
	var failed *client.JobFailedError
	if errors.As(err, &failed) {
		return failed.Action.Result != nil && strings.HasPrefix(failed.Action.Result.Message, wire.KeyInvalidPayload)
	}
	return errors.As(err, &resp) && resp.Key == wire.KeyInvalidPayload
}
