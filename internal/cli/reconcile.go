package cli

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

// reconcileRow is an input row and its reconciliation state.
type reconcileRow struct {
	Line   int    `json:"line"`
	Code   string `json:"code"`
	Order  string `json:"order,omitempty"`
	Kind   string `json:"kind"`  // redemption, refund, credits
	State  string `json:"state"` // missing, redeemed, refunded, credited, failed, there
	Reason string `json:"reason,omitempty"`
	// Warning explains why a missing row may be a duplicate.
	Warning string `json:"warning,omitempty"`

	use          engine.KnownRedemption // for redemptions and refunds
	credits      engine.KnownCredits
	refundAmount int64           // refunded amount; 0 means all
	refund       string          // the refund's own ID
	parent       *reconcileRow   // the refunded redemption, if in the file
	refunds      []*reconcileRow // of a redemption
	at           wire.Time
	retryable    bool // may succeed once other rows are restored
	noCode       bool // failed because the code does not exist
	cells        []string
}

type reconciliation struct {
	Columns columnMapping   `json:"columns"`
	Order   string          `json:"order"` // describes the replay order
	There   int             `json:"there"`
	Skipped int             `json:"skipped"` // neither present nor missing
	LeftOut []leftOut       `json:"left_out,omitempty"`
	Rows    []*reconcileRow `json:"rows"`
	Rest    string          `json:"rest,omitempty"` // the file with the rows that failed

	header []string
	all    []*reconcileRow // chronological
}

type leftOut struct {
	Count  int    `json:"count"`
	Reason string `json:"reason"`
}

const (
	kindRedemption = "redemption"
	kindRefund     = "refund"
	kindCredits    = "credits"

	stateMissing = "missing"
	stateFailed  = "failed"
	statePresent = "there"
)

const noRedemption = "its redemption could not be restored"

// doneStates maps a row's kind to its state once restored.
var doneStates = map[string]string{kindRedemption: "redeemed", kindRefund: "refunded", kindCredits: "credited"}

// reconcile replays rows that are missing from a restored directory.
func (c *restoreCmd) reconcile(a *app, out *reconciliation) (err error) {
	if _, err := os.Stat(c.Data); errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("there is no data directory %s: restore it first, with --from", c.Data)
	}
	log := slog.New(slog.NewTextHandler(a.err, &slog.HandlerOptions{Level: slog.LevelError}))
	e, err := engine.Open(engine.Config{Dir: c.Data, Reconcile: true, Restoring: c.From != "", DiskLowBytes: uint64(c.DiskLow), Logger: log, Version: a.version})
	if err != nil {
		return server.WithPermissionHint(err, c.Data)
	}
	defer func() { err = errors.Join(err, e.Close(), server.RestoreOwner(c.Data, c.Data)) }()
	if err := out.findMissing(a.ctx, e); err != nil {
		return err
	}
	if missing := out.count(stateMissing); missing > 0 {
		if !c.Yes {
			if err := a.show(out, out.text); err != nil {
				return err
			}
		}
		if s := e.Services().Status(); s.DiskFreeBytes < s.DiskLowBytes {
			return c.diskIsLow(s.DiskFreeBytes, 0)
		}
		if !c.Yes && !a.confirm(fmt.Sprintf("Restore the %d missing entries?", missing)) {
			a.notef("Nothing was changed. Use --yes to restore the %d missing entries.", missing)
			return errPartialFailure
		}
		if c.Yes && !a.json {
			out.printColumns(a)
		}
	}
	if err := out.replay(a.ctx, e); err != nil {
		return err
	}
	if out.count(stateFailed) == 0 {
		return a.show(out, out.text)
	}
	return errors.Join(out.writeFailedRows(c.Reconcile), a.show(out, out.text), errPartialFailure)
}

func (r *reconciliation) findMissing(ctx context.Context, e *engine.Engine) error {
	given, gains := refundTotals{}, map[string]bool{} // codes with a pending refund or credit
	for _, row := range r.all {
		if row.State == stateFailed {
			continue
		}
		if row.parent != nil && row.parent.State == stateFailed {
			row.State, row.Reason, row.retryable = stateFailed, noRedemption, true
			continue
		}
		// a missing redemption implies a missing refund
		if row.parent != nil && row.parent.State == stateMissing {
			if err := given.check(row); err != nil {
				row.State, row.Reason = stateFailed, err.Error()
				continue
			}
			row.State = stateMissing
			given.add(row)
			continue
		}
		if err := row.classifyRefund(ctx, e); err != nil {
			return err
		}
		there, err := row.apply(ctx, e, given, false)
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case errors.Is(err, engine.ErrPaidNothing):
			row.State = statePresent
			r.skip(skipZeroAmount)
			continue
		case there:
			row.State = statePresent
			r.There++
		case err == nil, row.Kind == kindRedemption && gains[row.Code]:
			row.State = stateMissing
		default:
			row.failRetryable(err)
			continue
		}
		given.add(row)
		gains[row.Code] = gains[row.Code] || !there && row.Kind != kindRedemption
	}
	r.list()
	return r.warnOfDuplicates(ctx, e)
}

func (r *reconcileRow) failRetryable(err error) {
	r.State, r.Reason, r.retryable, r.noCode = stateFailed, err.Error(), true, errors.Is(err, engine.ErrNoCode)
}

// list selects the rows to report.
func (r *reconciliation) list() {
	r.Rows = []*reconcileRow{}
	for _, row := range r.all {
		if row.State != statePresent || row.Reason != "" {
			r.Rows = append(r.Rows, row)
		}
	}
}

// classifyRefund reclassifies a redemption if only its refund is missing.
func (r *reconcileRow) classifyRefund(ctx context.Context, e *engine.Engine) error {
	if r.Kind != kindRedemption || !r.use.RolledBack && r.use.GivenBack == 0 {
		return nil
	}
	refund := r.use
	refund.BackOnly = true
	there, err := e.Services().Bulk.Reconcile(ctx, &refund, false)
	if err == nil && !there {
		r.Kind = kindRefund
	}
	return ctx.Err() // other errors recur and are reported later
}

// refundTotals sums refunds per redemption. Invalid rows are excluded so that they do not fail others.
type refundTotals map[reference]int64

func (g refundTotals) name(row *reconcileRow) reference {
	if row.parent != nil {
		return row.parent.reference()
	}
	return row.reference()
}

func (g refundTotals) add(row *reconcileRow) {
	if row.use.BackOnly {
		g[g.name(row)] += row.refundAmount
	}
}

// check rejects refunds that exceed a redemption known only from the file.
func (g refundTotals) check(row *reconcileRow) error {
	if charged, sum := row.parent.use.Credits, g[g.name(row)]+row.refundAmount; charged > 0 && sum > charged {
		return fmt.Errorf("%d was refunded from a redemption of %d", sum, charged)
	}
	return nil
}

func (r *reconcileRow) apply(ctx context.Context, e *engine.Engine, given refundTotals, change bool) (there bool, err error) {
	if r.Kind == kindCredits {
		return e.Services().Bulk.ReconcileCredits(ctx, &r.credits, change)
	}
	use := r.use
	if use.BackOnly {
		if use.RolledBack = r.refundAmount == 0; !use.RolledBack {
			use.GivenBack = given[given.name(r)] + r.refundAmount
		}
	}
	return e.Services().Bulk.Reconcile(ctx, &use, change)
}

// replay replays rows in rounds, since a redemption may need funds from another's refund.
func (r *reconciliation) replay(ctx context.Context, e *engine.Engine) error {
	given := refundTotals{}
	for _, row := range r.all {
		if row.State == statePresent {
			given.add(row)
		}
	}
	for again := true; again; {
		again = false
		for _, row := range r.all {
			switch {
			case row.State != stateMissing && !row.retryable:
				continue
			case row.parent != nil && row.parent.State == stateFailed:
				row.State, row.Reason, row.retryable = stateFailed, noRedemption, true
				continue
			}
			there, err := row.apply(ctx, e, given, true)
			if ctx.Err() != nil {
				return ctx.Err()
			}
			if err != nil {
				row.failRetryable(err)
				continue
			}
			given.add(row)
			row.State, row.Reason, row.retryable, again = doneStates[row.Kind], "", false, true
			if there {
				row.State, row.Reason = statePresent, "already restored by another row"
			}
		}
		again = again && slices.ContainsFunc(r.all, func(row *reconcileRow) bool { return row.retryable })
	}
	r.list()
	return nil
}

// writeFailedRows writes failed rows and their reasons to a .rest.csv file that can be reconciled again.
func (r *reconciliation) writeFailedRows(list string) error {
	var text bytes.Buffer
	w := csvout.NewWriter(codefile.NewCellWriter(&text), r.header...) // the input's cells may be escaped already
	rows := [][]string{append(slices.Clone(r.header), "reason")}
	add := func(row *reconcileRow, reason string) {
		cells := make([]string, len(r.header)+1)
		copy(cells[:len(r.header)], row.cells)
		cells[len(r.header)] = reason
		rows = append(rows, cells)
	}
	failed := map[reference]bool{}
	for _, row := range r.all {
		if row.State == stateFailed {
			add(row, row.Reason)
			failed[row.reference()] = true
			if row.Order != "" {
				failed[reference{code: row.Code, order: row.Order}] = true
			}
		}
	}
	for _, row := range r.all {
		if row.State != stateFailed && row.Kind != kindCredits && (failed[row.reference()] || failed[reference{code: row.Code, order: row.Order}]) {
			add(row, "done; keep this row in the file, because all rows for an order and code are compared together")
		}
	}
	if err := w.WriteAll(rows); err != nil {
		return err
	}
	rest := strings.TrimSuffix(list, filepath.Ext(list)) + ".rest.csv"
	if err := server.WriteFileAtomic(rest, text.Bytes(), os.Rename); err != nil {
		return fmt.Errorf("write the rows that failed: %w", err)
	}
	r.Rest = rest
	return nil
}

func (r *reconciliation) skip(reason string) {
	r.Skipped++
	for i := range r.LeftOut {
		if r.LeftOut[i].Reason == reason {
			r.LeftOut[i].Count++
			return
		}
	}
	r.LeftOut = append(r.LeftOut, leftOut{1, reason})
}

func (r *reconciliation) count(state string) (n int) {
	for _, row := range r.Rows {
		if row.State == state {
			n++
		}
	}
	return n
}

// printColumns prints the column mapping before any write.
func (r *reconciliation) printColumns(a *app) {
	read, not := r.Columns.lines()
	a.notef("read: %s", read)
	if not != "" {
		a.notef("not read: %s", not)
	}
}

func (r *reconciliation) text(t *table) {
	read, not := r.Columns.lines()
	t.field("Columns read", read)
	if not != "" {
		t.field("Not read", not)
	}
	t.field("Order", r.Order)
	t.field("Existing", r.There)
	for _, left := range r.LeftOut {
		t.field("Skipped", fmt.Sprintf("%d that %s", left.Count, left.Reason))
	}
	for _, state := range []string{stateMissing, doneStates[kindRedemption], doneStates[kindRefund], doneStates[kindCredits], stateFailed} {
		if n := r.count(state); n > 0 {
			t.field(strings.ToUpper(state[:1])+state[1:], n)
		}
	}
	if r.Rest != "" {
		t.field("Not restored", r.Rest+" lists the failed rows and the reasons")
		if slices.ContainsFunc(r.Rows, func(row *reconcileRow) bool { return row.State == stateFailed && row.noCode }) {
			t.field("Missing codes", "reissue them after leaving recovery mode, stop the server, and reconcile "+r.Rest+" before accepting traffic; see docs/operations/backup.md, Missing codes")
		}
	}
	if len(r.Rows) == 0 {
		return
	}
	t.blank()
	t.row("LINE", "CODE", "ORDER", "KIND", "STATE", "REASON")
	for _, row := range r.Rows {
		t.row(row.Line, row.Code, row.Order, row.Kind, row.State, cmp.Or(row.Reason, row.Warning))
	}
}
