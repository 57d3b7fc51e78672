package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	files "github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// The --reconcile file is the shop's own record, or an export of redemptions or card ledgers.

// Reasons for skipping valid rows.
const (
	skipDeclined     = "were originally declined"
	skipZeroAmount   = "have an amount of 0"
	skipLedgerEntry  = "are redemptions and refunds in a card ledger: restore them from the redemptions file"
	skipPromotion    = "are promotions, which have no code: resend their orders to count them"
	skipDuplicate    = "are duplicates"
	skipHistorical   = "predate the migration and consumed nothing: record them again with past once the server is running"
	reconcileRowsMax = 1 << 24 // the whole file is held in memory
)

// read reads every row of the file.
func (r *reconciliation) read(path, project string) (err error) {
	f, err := os.Open(path)
	if err != nil {
		return usage(fmt.Errorf("--reconcile: %w", err))
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	rows, err := files.Open(f, info.Size(), files.Options{IsHeader: func(cells []string) bool {
		for _, cell := range cells {
			if column := columnOf(cell); column != nil && column.key == "code" {
				return true
			}
		}
		return false
	}})
	if err != nil {
		return usage(fmt.Errorf("--reconcile %s: %w", path, err))
	}
	r.header, r.Columns = rows.Header(), newColumns(rows.Header())
	if err := r.Columns.missing(); err != nil {
		return usage(fmt.Errorf("--reconcile %s: %w", path, err))
	}
	l := &rowParser{columns: &r.Columns, project: project, rows: map[rowKey]*reconcileRow{}, orders: map[reference]*reconcileRow{}}
	for {
		cells, err := rows.Read()
		if errors.Is(err, io.EOF) {
			r.sortRows()
			return nil
		}
		var bad *files.RowError
		if errors.As(err, &bad) {
			r.all = append(r.all, &reconcileRow{Line: bad.Line, Code: bad.Code, Kind: kindRedemption, State: stateFailed, Reason: bad.Message, cells: cells})
			continue
		}
		if err != nil {
			return err
		}
		if len(r.all) == reconcileRowsMax {
			return usage(fmt.Errorf("--reconcile %s: the file has more than %d rows: split it, keeping all rows of a code together", path, reconcileRowsMax))
		}
		l.cells = append([]string(nil), cells...)
		if row, reason := l.row(rows.Line()); reason == "" {
			r.all = append(r.all, row)
		} else {
			r.skip(reason)
		}
	}
}

type rowParser struct {
	columns *columnMapping
	cells   []string
	project string
	rows    map[rowKey]*reconcileRow
	orders  map[reference]*reconcileRow // first redemption per code and order
}

// rowKey identifies a row for deduplication.
type rowKey struct{ kind, code, id, order string }

func (l *rowParser) cell(column string) string { return l.columns.cell(l.cells, column) }

// row parses the current row, or returns a reason to skip it.
func (l *rowParser) row(line int) (row *reconcileRow, reason string) {
	state, kind := strings.ToUpper(l.cell("state")), strings.ToUpper(l.cell("object")+" "+l.cell("kind"))
	row = &reconcileRow{Line: line, Code: l.cell("code"), Order: l.cell("order"), Kind: kindRedemption, cells: l.cells}
	for _, column := range [...]string{"order", "customer"} {
		if problem := fieldnames.CheckIdentifier("source_id", l.cell(column)); problem != "" {
			row.fail(l.cell(column) + " " + problem)
		}
	}
	is := func(words ...string) bool {
		for _, word := range words {
			if strings.Contains(kind, word) {
				return true
			}
		}
		return false
	}
	switch {
	case state == wire.ResultFailure || state == "FAILED":
		return nil, skipDeclined
	case is(wire.CreditsRedemption, wire.PointsRedemption, wire.CreditsRefund, wire.PointsRefund, wire.PointsExpired):
		return nil, skipLedgerEntry // ledger rows lack the order and customer
	case l.isPromotion():
		return nil, skipPromotion
	case is("RETURN"):
		row.Kind = kindRefund
		row.fail("items were returned: submit the return once the server is running, so that discounts are recalculated")
	case is("REFUND", "ROLLBACK"):
		row.Kind = kindRefund
		reason = l.fillRefund(row)
	case is("CREDITS", "POINTS", "TOPUP", "TOP_UP", "TOP-UP", "TOP UP"):
		row.Kind = kindCredits
		reason = l.fillCredits(row)
	case kind == " " || is("REDEMPTION", "REDEEM", "VOUCHER", "GIFT", "LOYALTY", "DISCOUNT", "PROMOTION", "COUPON", "CODE", "CARD", "ORDER", "SALE", "PAYMENT"):
		l.fillUse(row)
		row.use.Stack, row.use.RolledBack = l.cell("of"), state == wire.StatusRolledBack
		row.use.GivenBack, _ = l.amount(row, "back")
		switch {
		case l.cell("past") != "true":
		case row.use.GivenBack == 0 && !row.use.RolledBack:
			return nil, skipHistorical
		default:
			row.fail("predates the migration: record it again with past once the server is running, then roll it back")
		}
	default:
		row.fail(fmt.Sprintf("%q is not a known type: leave it empty for a redemption, or use refund or topup", strings.TrimSpace(l.cell("object")+" "+l.cell("kind"))))
	}
	if state = l.cell("state"); !isRedeemed(state) {
		row.fail(fmt.Sprintf("its status is %q: clear the cell if the code or card was used and not refunded; otherwise remove the row or add the refund", state))
	}
	if reason == "" && row.State != stateFailed {
		reason = l.checkDuplicate(row)
	}
	return row, reason
}

// isPromotion reports whether the row is an exported redemption of a promotion. In a shop's own file, an
// empty code is a mistake.
func (l *rowParser) isPromotion() bool {
	isExport := slices.ContainsFunc(l.columns.Read, func(c readColumn) bool { return c.Name == "voucher_code" || c.Name == "voucher_id" })

	return isExport && l.cell("code") == "" && strings.HasPrefix(l.cell("id"), coupon.PrefixRedemption)
}

// isRedeemed reports whether status implies a redemption. For a canceled order, only the shop can
// tell whether the card was refunded.
func isRedeemed(status string) bool {
	switch strings.ToUpper(status) {
	case "", wire.ResultSuccess, wire.StatusSucceeded, wire.StatusRolledBack, "PAID", "FULFILLED", "COMPLETED", "COMPLETE", "DONE", "REDEEMED", "USED", "CREATED", "PROCESSING", "SHIPPED", "DELIVERED",
		"BEZAHLT", "ABGESCHLOSSEN", "VERSENDET", "FIZETVE", "TELJESÍTVE", "PAYÉE", "PAYÉ", "PAGADO", "PAGADA", "PAGATO":
		return true
	}
	return false
}

// checkDuplicate detects duplicates. A second redemption for the same code and order fails without
// distinct IDs: treating it as a replay would leave its funds spendable.
func (l *rowParser) checkDuplicate(row *reconcileRow) (reason string) {
	name := row.name()
	if name == (rowKey{}) {
		return ""
	}
	first := l.rows[name]
	switch {
	case first == nil:
		l.rows[name] = row
	case name.id == "":
	case first.use == row.use && first.credits == row.credits && first.refundAmount == row.refundAmount:
		return skipDuplicate
	default:
		row.fail(fmt.Sprintf("line %d has the same ID with different data: correct one of them", first.Line))
	}
	if on := (reference{code: row.Code, order: row.Order}); row.Kind == kindRedemption && row.Order != "" {
		if first := l.orders[on]; first == nil {
			l.orders[on] = row
		} else if first.use.ID == "" || row.use.ID == "" {
			row.fail(fmt.Sprintf("line %d has the same order and code: if the customer paid twice, both rows need a redemption_id", first.Line))
		}
	}
	return ""
}

// name is zero for a refund without an ID, since identical refunds can be legitimate.
func (r *reconcileRow) name() rowKey {
	name := rowKey{kind: r.Kind, code: r.Code}
	switch r.Kind {
	case kindCredits:
		name.id = cmp.Or(r.credits.Source, r.credits.ID, r.credits.Key)
	case kindRefund:
		name.id = r.refund
	default:
		if name.id = r.use.ID; name.id == "" {
			name.order = r.Order
		}
	}
	if name.id == "" && name.order == "" {
		return rowKey{}
	}
	return name
}

func (r *reconcileRow) fail(reason string) {
	if r.Reason == "" {
		r.State, r.Reason = stateFailed, reason
	}
}

// amount parses a non-negative amount and reports whether the cell was set.
func (l *rowParser) amount(row *reconcileRow, column string) (n int64, present bool) {
	if n, present = l.signed(row, column); n < 0 {
		row.fail(notAnAmount(l.cell(column)))
	}
	return n, present
}

func (l *rowParser) signed(row *reconcileRow, column string) (n int64, present bool) {
	text := l.cell(column)
	if text == "" {
		return 0, false
	}
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		row.fail(notAnAmount(text))
	}
	return n, true
}

func notAnAmount(text string) string {
	return fmt.Sprintf("%q is not an amount in minor units, such as 1250 for 12.50", text)
}

func (l *rowParser) fillUse(row *reconcileRow) {
	row.use = engine.KnownRedemption{Key: l.cell("key"), ID: l.cell("id"), Code: row.Code, Order: row.Order, Customer: l.cell("customer"),
		Currency: strings.ToUpper(l.cell("currency")), Project: l.project}
	present := false
	if row.use.OrderAmount, present = l.amount(row, "total"); present {
		row.use.FreeOrder = row.use.OrderAmount == 0
	}
	if row.use.Credits, present = l.amount(row, "amount"); present {
		row.use.PaidNothing = row.use.Credits == 0
	}
	if row.use.Key == "" && row.use.ID == "" && row.use.Order == "" {
		row.fail("has no order, key or ID")
	}
}

// fillRefund parses a refund. An empty amount means a full refund.
func (l *rowParser) fillRefund(row *reconcileRow) (reason string) {
	row.use = engine.KnownRedemption{Key: l.cell("key"), ID: l.cell("id"), Code: row.Code, Order: row.Order, Project: l.project, BackOnly: true}
	if parentID := l.cell("of"); parentID != "" || strings.HasPrefix(row.use.ID, coupon.PrefixRollback) {
		row.use.ID, row.refund = parentID, row.use.ID // the id column identifies the refund
	}
	refunded, present := l.amount(row, "amount")
	if present && refunded == 0 && row.State != stateFailed {
		return skipZeroAmount
	}
	if row.refundAmount = refunded; row.use.ID == "" && row.use.Order == "" {
		row.fail("has no order or ID that identifies the refunded redemption")
	}
	return ""
}

// fillCredits parses a balance adjustment.
func (l *rowParser) fillCredits(row *reconcileRow) (reason string) {
	row.credits = engine.KnownCredits{ID: l.cell("id"), Source: row.Order, Key: l.cell("key"), Code: row.Code, Currency: strings.ToUpper(l.cell("currency")),
		Reason: l.cell("reason"), Project: l.project}
	if !strings.HasPrefix(row.credits.ID, coupon.PrefixTransaction) && row.credits.Source == "" {
		row.credits.Source = row.credits.ID
	}
	amount, present := l.signed(row, "amount")
	switch row.credits.Amount = amount; {
	case !present:
		row.fail("has no amount")
	case amount == 0 && row.State != stateFailed:
		return skipZeroAmount
	}
	return ""
}
