package codefile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/csvrows"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Rows iterates over the data rows of a file in any format.
type Rows interface {
	// Read returns the next row, valid until the next call, or io.EOF. A *csvrows.Error affects
	// only that row; other errors affect the file.
	Read() ([]string, error)
	// Line returns the starting line of the last row read.
	Line() int
	// Key sets the column that identifies a row.
	Key(column int)
}

// VoucherCSV reads codes from a CSV file. Headers are matched against package vocabulary, ignoring
// case and separators. Other columns become metadata if prefixed with "metadata.", or if they hold
// text and their name suggests no restriction.
type VoucherCSV struct {
	rows         Rows
	columns      []csvColumn
	code         int // index of the code column
	balance      int // index of the balance column in an analyzed file, or -1
	spare        []wire.VoucherImport
	gifts        []wire.Gift
	codeText     string // raw code cell of the last row
	export       bool   // the file is a Scrip export
	guarded      bool   // the export may have apostrophe escapes
	paths        bool   // some header is a field path of a custom export
	unlimited    bool   // an empty limit means unlimited
	codesOnly    bool
	line         int // of the header
	zone         *time.Location
	analyzer     *analyzer // nil for strict parsing, as in jobs started by earlier versions
	above        rowStats
	cards        bool // has balance columns but no discount columns
	skipMetadata bool
	// skippedKeyBytes and cellBytes are the sizes of the omitted metadata keys and the row's cells.
	skippedKeyBytes, cellBytes int
	row                        csvRow             // last row read
	discountBuf                wire.Discount      // backs its discount
	scratch                    wire.VoucherImport // reused result when the caller does not retain it
	cache                      *rowCache          // nil if caching is disabled
	bare                       bool               // the last row has only a code
	fixes                      fixes
	unknownTypes               []unknownTypeStats
	result                     rowResult // of the last row
	outlier                    string    // outlier warning, for Unread
	needsReview                bool      // see Freed
}

type csvColumn struct {
	header      string
	plain       string                                 // the header without a unit
	unit        string                                 // currency or % from the header
	cents       bool                                   // the header specifies minor units
	utc         bool                                   // the header specifies UTC
	key         string                                 // metadata key
	name        string                                 // name in vocabulary.Codes, or ""
	legacyName  bool                                   // the first release recognized the header
	set         func(*csvRow, string) *wire.FieldError // nil: metadata
	duplicateOf int                                    // earlier column for the same field, or -1
	limits      bool                                   // restricts the users of any voucher type
	currency    string                                 // currency of its first amount, or ""
	// dropping it would restore value or uses, or remove the discount
	needed       bool
	stats        columnStats // statistics for an unrecognized column
	personal     bool        // personal data, omitted from metadata
	misspelt     bool        // the header nearly matches a significant column
	fromFix      bool
	mapped       bool                // mapped by the user
	spends       bool                // a usage count whose header could also mean spend
	hasTypeNames bool                // some cell names a voucher or discount type
	state        *wire.ColumnMeaning // the user's status mapping, if any

	unknown, notApplicable cellRef // see observePlaceholders
}

// csvRow accumulates a row's cells. The discount and gift are built once all are read.
type csvRow struct {
	out                   *wire.VoucherImport
	zone                  *time.Location
	analyzer              *analyzer
	column                *csvColumn // current column
	line                  int
	money                 []csvMoney // in the order of the columns
	disabled              bool       // disabled by its status
	notYet                bool       // inactive until its start date
	usedUp                string     // status meaning fully used
	usedPart              string     // status meaning partly used
	spent                 string     // spend cell in a file of cards
	spentColumn           *csvColumn
	usedMoney             deferredCell // money in the column of uses
	usedAt                string       // the day on which the code was used
	value                 string
	valueColumn           *csvColumn
	parsedValue           int64          // parsed value
	discount              *wire.Discount // complete discount
	discountFromFix       bool
	discountType          string
	dashed                bool   // the balance is an accounting dash, which discount rows also have
	inferred              bool   // amount off inferred from the currency alone
	inWords               bool   // discountType came from a handwritten phrase
	unit                  string // currency from that phrase
	applicableTo          []string
	collections           []string
	offOnce               bool           // the amount applies once across all targets
	freeItem              *wire.Discount // free item from an answer or correction
	balances              bool           // negative value in a file with a balance column
	negative              string         // value with its minus
	zero                  *csvColumn     // column with a limit of 0
	amountLimit           wire.Opt[int64]
	unitType              string
	effect                string
	gift                  wire.Gift
	discountBuf           *wire.Discount // storage for a discount built from columns
	card                  wire.LoyaltyCard
	metadata              []csvMember
	unknownLimit          string // the cell; see setUnlimited
	usesLeft              wire.Opt[int64]
	usable                deferredCell    // ambiguous count; see checkUsable
	maxUses               wire.Opt[int64] // the limit in 3/100
	single, once          wire.Opt[bool]  // single use, overall or per customer
	forEach               bool            // a correction limits it for each customer
	anonymousUses         bool            // the user accepted that past uses count toward no customer
	dependsOn             string          // kind of question whose answer affects the value
	hasInitialBalance     bool
	kind                  string // type chosen by the user
	skipReason            string
	unknownType           unknownType
	invalidBalance        bool // the balance cell is not an amount
	exclusive, combinable wire.Opt[bool]
	excludeSaleItems      wire.Opt[bool]
	recipient             string       // owner's email, for a discount
	named                 deferredCell // other text in that column
	minItems              wire.Opt[int64]
	expiry                relativeExpiry
	inPhrase              bool // value or expiration parsed from a phrase
	deferred              []deferredCell
	skipMetadata          bool
	cards                 bool
	text                  []byte // metadata buffer
}

type csvMember struct{ key, value string }

// NewVoucherCSV reads the header, recognizing the columns of the first release and of exports. An
// error is a *CSVError or comes from the underlying reader.
func NewVoucherCSV(rows *CSVReader) (*VoucherCSV, error) {
	header, err := rows.Header()
	if err != nil {
		return nil, err
	}
	// only exports have it
	if slices.ContainsFunc(header, func(name string) bool { return spelling.Fold(name) == "campaignterms" }) {
		return ReadVouchers(header, rows.rows, wire.ImportReading{ImportHints: wire.ImportHints{Amounts: wire.AmountsMinor}, Decimal: "."}, false)
	}
	return newVoucherCSV(header, rows.rows, rows.Line(), nil)
}

// Zone sets the time zone for bare dates. The default is UTC.
func (v *VoucherCSV) Zone(zone *time.Location) { v.zone = zone }

// AsFirst reports whether every column is mapped as in the first release.
func (v *VoucherCSV) AsFirst() bool {
	return !slices.ContainsFunc(v.columns, func(c csvColumn) bool {
		return c.key != c.header || c.set != nil && !vocabulary.Has(vocabulary.FirstColumns, spelling.Fold(c.header))
	})
}

// Line returns the starting line of the last row read.
func (v *VoucherCSV) Line() int { return v.rows.Line() }

// Read returns the next row, or io.EOF. A *CSVError affects only that row. During analysis, or if
// Bare is true, the row is valid only until the next call. Values it points to are shared and must
// not be modified.
func (v *VoucherCSV) Read() (*wire.VoucherImport, error) {
	cells, err := v.read()
	if err != nil {
		return nil, err
	}
	cells = v.corrected(cells)
	if reason := v.userSkipReason(); reason != "" {
		return nil, v.skipError(reason)
	}
	v.above.read++
	cells = v.resolveNegativeBalance(cells)
	if v.bare = v.codesOnly && !v.Corrected() && len(cells) == 1 && len(cells[0]) <= wire.CodeBytesMax && isPlainCode(cells[0]); v.bare {
		v.scratch = wire.VoucherImport{Code: cells[0]}
		v.above.add(&v.scratch, true)
		return &v.scratch, nil
	}
	if v.analyzer != nil && v.analyzer.analyzing {
		v.observeColumns(cells)
	}
	if v.skipMetadata {
		v.cellBytes = 0
		for _, cell := range cells {
			v.cellBytes += len(cell)
		}
	}
	if len(cells) > len(v.columns) {
		return nil, v.rowError("has more cells than the header row")
	}
	out := v.allocRow()
	result, reason, known := v.loadCached(out, cells)
	if !known {
		result, reason = v.parseRow(out, cells)
	}
	if v.isSum(cells, out, reason != "" || result.reason != "") {
		return nil, v.skipError(sumOfRows)
	}
	v.result = result
	v.recordGap(result.gap)
	if result.unknownLimit != "" && result.gap != gapOfLimit {
		v.analyzer.noLimit.placeholder = cmp.Or(v.analyzer.noLimit.placeholder, strings.Clone(spelling.Truncate(result.unknownLimit)))
		v.recordGap(gapOfUnknownLimit)
	}
	if result.zeroLimit {
		v.analyzer.zeroLimit.add(v)
	}
	if !v.Corrected() {
		v.recordUnknownType(result.unknownType)
	}
	if result.skipped {
		return nil, v.skipError(reason)
	}
	v.observePlaceholders(cells, out)
	v.needsReview = result.inferred || (result.gap == gapOfLimit || result.zeroLimit) && out.Redemption.Quantity.Null && out.Redemption.RedeemedQuantity.Or(0) > 0
	if v.isHeading(cells, reason+result.reason != "") {
		reason = heading
	} else if reason == "" {
		reason = cmp.Or(v.checkFooter(out, result.bare), result.reason)
	}
	switch reason {
	case "":
		return out, nil
	case sumOfRows, countOfRows, heading:
		return nil, v.skipError(reason)
	}
	return nil, v.rowError(reason)
}

func (v *VoucherCSV) parseRow(out *wire.VoucherImport, cells []string) (result rowResult, reason string) {
	row := &v.row
	*row = csvRow{out: out, discountBuf: &v.discountBuf, zone: v.zone, analyzer: v.analyzer, line: v.rows.Line(), skipMetadata: v.skipMetadata, cards: v.cards,
		metadata: row.metadata[:0], money: row.money[:0], deferred: row.deferred[:0], text: row.text[:0]}
	failed, rejected, filled := v.fill(row, cells)
	if reason = cmp.Or(row.skipReason, v.skipped(cells)); reason != "" && !v.Corrected() {
		return rowResult{skipped: true}, reason
	}
	row.disabled = row.disabled || v.disabledByMapping(cells)
	failed, result.unknownType = cmp.Or(v.applyFixes(row), failed, v.resolveRelativeExpiry(row, cells)), row.unknownType
	row.balances = row.negative != "" && v.has(" gift_balance ")
	v.applyAnswers(row)
	if result.gap = v.balanceGap(row); result.gap == noGap {
		result.gap = v.fillKind(row)
	}
	// invalid rows also provide evidence of the unit
	if bad := cmp.Or(row.resolveUsedMoney(), row.resolveWithGap(result.gap)); bad != nil && failed == "" {
		failed = bad.Error()
	}
	var zero *wire.FieldError
	if result.zeroLimit, zero = row.fillZero(); zero != nil && failed == "" {
		failed = zero.Error()
	}
	result.inferred = row.inPhrase || row.negative != "" && row.inferred && !row.valueColumn.isDiscount() && !row.valueColumn.mapped
	if bad := row.checkPersons(); bad != nil && failed == "" {
		failed = bad.Error()
	}
	switch {
	case failed != "":
		return result, failed
	case len(rejected) == 1:
		return result, rejected[0]
	case rejected != nil: // report all at once
		return result, rejected[0] + ". The same applies to " + formatHeaders(rejected[1:])
	}
	if reason = v.normalizeCode(out); reason != "" {
		return result, reason
	}
	if v.paths {
		row.asExported()
	}
	card := v.checkAssumedDiscount(row, cells)
	if v.unlimited && !out.Redemption.Quantity.Set {
		out.Redemption.Quantity = wire.Cleared[int64]()
	}
	if bad := row.resolveSpent(); bad != nil {
		return result, cmp.Or(card, bad.Error())
	}
	if result.gap == noGap {
		result.gap = row.fillLimit()
	} else if row.out.Type == wire.VoucherDiscount { // by an answer
		row.fillLimit()
	}
	if bad := row.finish(); bad != nil {
		return result, cmp.Or(card, v.emptyValue(row, bad), bad.Error())
	}
	if row.resolveUnknownLimit() {
		result.unknownLimit = row.unknownLimit
	}
	if bad := cmp.Or(row.finishTargets(), row.finishOffer()); bad != nil {
		return result, bad.Error()
	}
	result.bare, result.reason = filled == 1 && !v.Corrected(), cmp.Or(card, v.checkBalance(row, cells), v.checkExcessBalance(row))
	result.dependsOn, result.spent, result.named = row.dependsOn, row.spentInWords(), row.named
	result.targeted = row.isTargeted()
	v.cacheRow(row, result)
	if out != &v.scratch {
		v.detach(row)
	}
	return result, ""
}

// Bare reports whether the last row holds only a plain alphanumeric code. A file may have millions
// of these, all with the same terms.
func (v *VoucherCSV) Bare() bool { return v.bare }

// fill parses a row's cells. It returns the first error, the unsupported columns and the number of
// non-empty cells.
func (v *VoucherCSV) fill(row *csvRow, cells []string) (failed string, rejected []string, filled int) {
	for i, cell := range cells {
		if cell == "" || v.analyzer != nil && cell[0] == ' ' && strings.TrimLeft(cell, " ") == "" {
			continue // an empty cell is absent, as null is in JSON
		}
		filled++
		column := &v.columns[i]
		if v.applyKind(row, column, cell, cells) {
			continue
		}
		if column.set == nil {
			if v.analyzer != nil && column.key != column.header { // "metadata." prefix, as in exports
				cell = FromSheet(cell)
			}
			if !column.personal {
				row.metadata = append(row.metadata, csvMember{column.key, cell})
			}
			row.hasInitialBalance = row.hasInitialBalance || column.name == "began"
			if column.name == "used_at" && !spelling.IsNeutral(cell, true) && !spelling.IsPlaceholder(cell) {
				row.usedAt = cell
			}
			if isDeferredColumn(column.name) && !spelling.IsPlaceholder(cell) && !spelling.IsNeutral(cell, true) && !isUnrestricted(cell) {
				row.deferred = append(row.deferred, deferredCell{column, cell})
			}
			continue
		}
		if t := column.duplicateOf; t >= 0 && cells[t] != "" && !v.agree(cells[t], cell) {
			failed = cmp.Or(failed, fmt.Sprintf("%s and %s are the same field, but contain %q and %q", v.columns[t].header, column.header, spelling.Truncate(cells[t]), spelling.Truncate(cell)))
		}
		if v.analyzer != nil || v.guarded {
			cell = FromSheet(cell)
		}
		row.column = column
		if bad := column.set(row, cell); bad != nil && bad.Key != wire.KeyNotSupported {
			row.recordUnparsed(column, cell)
			failed = cmp.Or(failed, wire.PrefixField(column.header, bad).Error())
		} else if bad != nil && (rejected == nil || row.analyzer != nil && row.analyzer.analyzing) {
			if column.name == "" && !column.needed {
				bad.Message += ", with " + metadataPrefix + " before the column's name"
			}
			rejected = append(rejected, wire.PrefixField(column.header, bad).Error())
			if row.analyzer != nil && row.analyzer.analyzing {
				row.analyzer.recordLoss(column, cell, row.line, bad.Error())
			}
		} else if bad != nil {
			rejected = append(rejected, column.header)
		}
	}
	return failed, rejected, filled
}

// read returns the cells of the next row.
func (v *VoucherCSV) read() (cells []string, err error) {
	v.codeText, v.outlier, v.bare, v.needsReview, v.fixes.current, v.result = "", "", false, false, nil, rowResult{}
	cells, err = v.rows.Read()
	var bad *csvrows.Error
	if errors.As(err, &bad) {
		v.fixes.lookup(bad.Code, bad.Line) // mark the row's corrections as matched
		return nil, &CSVError{Line: bad.Line, Message: bad.Message, Code: bad.Code}
	}
	if v.code < len(cells) {
		v.codeText = cells[v.code]
	}
	return cells, err
}

func (v *VoucherCSV) rowError(message string) error {
	return &CSVError{Line: v.rows.Line(), Message: message, Code: v.codeText}
}

func (v *VoucherCSV) skipError(message string) error {
	return &CSVError{Line: v.rows.Line(), Message: message, Code: v.codeText, LeftOut: true}
}
