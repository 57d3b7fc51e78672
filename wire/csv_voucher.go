package wire

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/csvrows"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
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
	rows      Rows
	columns   []csvColumn
	code      int // index of the code column
	balance   int // index of the balance column in an analyzed file, or -1
	spare     []VoucherImport
	gifts     []Gift
	codeText  string // raw code cell of the last row
	export    bool   // the file is a Scrip export
	guarded   bool   // the export may have apostrophe escapes
	paths     bool   // some header is a field path of a custom export
	unlimited bool   // an empty limit means unlimited
	alone     bool
	line      int // of the header
	zone      *time.Location
	how       *understanding // nil for strict parsing, as in jobs started by earlier versions
	above     rowsAbove
	cards     bool // has balance columns but no discount columns
	unseen    bool
	// unseenNames and cellBytes are the sizes of the omitted metadata keys and the row's cells.
	unseenNames, cellBytes int
	row                    csvRow        // last row read
	made                   Discount      // backs its discount
	studied                VoucherImport // reused result when the caller does not retain it
	alike                  *alikeRows    // nil if caching is disabled
	bare                   bool          // the last row has only a code
	fixes                  fixes
	strange                []strangeSeen
	says                   verdict // of the last row
	odd                    string  // outlier warning, for Unread
	freed                  bool    // see Freed
}

type csvColumn struct {
	header string
	plain  string                            // the header without a unit
	unit   string                            // currency or % from the header
	cents  bool                              // the header specifies minor units
	utc    bool                              // the header specifies UTC
	key    string                            // metadata key
	name   string                            // name in vocabulary.Codes, or ""
	first  bool                              // the first release recognized the header
	set    func(*csvRow, string) *FieldError // nil: metadata
	twin   int                               // earlier column for the same field, or -1
	limits bool                              // restricts the users of any voucher type
	pays   string                            // currency of its first amount, or ""
	// dropping it would restore value or uses, or remove the discount
	needed     bool
	figures    figures // statistics for an unrecognized column
	somebody   bool    // personal data, omitted from metadata
	misspelt   bool    // the header nearly matches a significant column
	fixed      bool
	meant      bool           // mapped by the user
	spends     bool           // a usage count whose header could also mean spend
	callsKinds bool           // some cell names a voucher or discount type
	state      *ColumnMeaning // the user's status mapping, if any
}

// csvRow accumulates a row's cells. The discount and gift are built once all are read.
type csvRow struct {
	out                   *VoucherImport
	zone                  *time.Location
	how                   *understanding
	column                *csvColumn // current column
	line                  int
	money                 []csvMoney // in the order of the columns
	off                   bool       // disabled by its status
	notYet                bool       // inactive until its start date
	usedUp                string     // status meaning fully used
	usedPart              string     // status meaning partly used
	spent                 string     // spend cell in a file of cards
	spentIn               *csvColumn
	usedMoney             csvAside // money in the column of uses
	usedAt                string   // the day on which the code was used
	value                 string
	valued                *csvColumn
	settled               int64     // parsed value
	discount              *Discount // complete discount
	discountSaid          bool
	discountType          string
	dashed                bool   // the balance is an accounting dash, which discount rows also have
	supposed              bool   // amount off inferred from the currency alone
	inWords               bool   // discountType came from a handwritten phrase
	unit                  string // currency from that phrase
	applicableTo          []string
	collections           []string
	offOnce               bool       // the amount applies once across all targets
	given                 *Discount  // free item from an answer or correction
	balances              bool       // negative value in a file with a balance column
	negative              string     // value with its minus
	zero                  *csvColumn // column with a limit of 0
	amountLimit           Opt[int64]
	unitType              string
	effect                string
	gift                  Gift
	made                  *Discount // storage for a discount built from columns
	card                  LoyaltyCard
	metadata              []csvMember
	limitUnknown          bool // see setUnlimited
	usesLeft              Opt[int64]
	usable                csvAside   // ambiguous count; see settleUsable
	most                  Opt[int64] // the limit in 3/100
	single, once          Opt[bool]  // single use, overall or per customer
	forEach               bool       // a correction limits it for each customer
	byNobody              bool       // the user accepted that past uses count toward no customer
	rests                 string     // kind of question whose answer affects the value
	began                 bool
	kind                  string // type chosen by the user
	leftOut               string
	strange               strange
	unread                bool // the balance cell is not an amount
	exclusive, combinable Opt[bool]
	addressed             string   // owner's email, for a discount
	named                 csvAside // other text in that column
	leastItems            Opt[int64]
	lasts                 lasting
	inPhrase              bool // value or expiration parsed from a phrase
	asides                []csvAside
	unseen                bool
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
	if slices.ContainsFunc(header, func(name string) bool { return foldName(name) == "campaignterms" }) {
		return ReadVouchers(header, rows.rows, ImportReading{ImportHints: ImportHints{Amounts: AmountsMinor}, Decimal: "."}, false)
	}
	return newVoucherCSV(header, rows.rows, rows.Line(), nil)
}

// Zone sets the time zone for bare dates. The default is UTC.
func (v *VoucherCSV) Zone(zone *time.Location) { v.zone = zone }

// AsFirst reports whether every column is mapped as in the first release.
func (v *VoucherCSV) AsFirst() bool {
	return !slices.ContainsFunc(v.columns, func(c csvColumn) bool {
		return c.key != c.header || c.set != nil && !hasWord(vocabulary.FirstColumns, foldName(c.header))
	})
}

// Line returns the starting line of the last row read.
func (v *VoucherCSV) Line() int { return v.rows.Line() }

// Read returns the next row, or io.EOF. A *CSVError affects only that row. During analysis, or if
// Bare is true, the row is valid only until the next call. Values it points to are shared and must
// not be modified.
func (v *VoucherCSV) Read() (*VoucherImport, error) {
	cells, err := v.read()
	if err != nil {
		return nil, err
	}
	cells = v.corrected(cells)
	if no := v.leftOutByHand(); no != "" {
		return nil, v.onPurpose(no)
	}
	v.above.read++
	cells = v.withoutDebts(cells)
	if v.bare = v.alone && !v.Corrected() && len(cells) == 1 && len(cells[0]) <= CodeBytesMax && isPlainCode(cells[0]); v.bare {
		v.studied = VoucherImport{Code: cells[0]}
		v.above.add(&v.studied, true)
		return &v.studied, nil
	}
	if v.how != nil && v.how.studying {
		v.weigh(cells)
	}
	if v.unseen {
		v.cellBytes = 0
		for _, cell := range cells {
			v.cellBytes += len(cell)
		}
	}
	if len(cells) > len(v.columns) {
		return nil, v.bad("has more cells than the header row")
	}
	out := v.blank()
	says, no, known := v.like(out, cells)
	if !known {
		says, no = v.understand(out, cells)
	}
	if v.isSum(cells, out, no != "" || says.no != "") {
		return nil, v.onPurpose(sumOfRows)
	}
	v.says = says
	v.noteGap(says.gap)
	if says.zero {
		v.how.zeroLimit.add(v)
	}
	if !v.Corrected() {
		v.noteStrange(says.strange)
	}
	if says.leftOut {
		return nil, v.onPurpose(no)
	}
	v.freed = says.supposed || (says.gap == gapOfLimit || says.zero) && out.Redemption.Quantity.Null && out.Redemption.RedeemedQuantity.Or(0) > 0
	if v.isHeading(cells, no+says.no != "") {
		no = heading
	} else if no == "" {
		no = cmp.Or(v.besideTable(out, says.bare), says.no)
	}
	switch no {
	case "":
		return out, nil
	case sumOfRows, countOfRows, heading:
		return nil, v.onPurpose(no)
	}
	return nil, v.bad(no)
}

func (v *VoucherCSV) understand(out *VoucherImport, cells []string) (says verdict, no string) {
	row := &v.row
	*row = csvRow{out: out, made: &v.made, zone: v.zone, how: v.how, line: v.rows.Line(), unseen: v.unseen, cards: v.cards,
		metadata: row.metadata[:0], money: row.money[:0], asides: row.asides[:0], text: row.text[:0]}
	failed, refused, filled := v.fill(row, cells)
	if no = cmp.Or(row.leftOut, v.skipped(cells)); no != "" && !v.Corrected() {
		return verdict{leftOut: true}, no
	}
	row.off = row.off || v.switchedOff(cells)
	failed, says.strange = cmp.Or(v.applyFixes(row), failed, v.settleLasting(row, cells)), row.strange
	row.balances = row.negative != "" && v.has(" gift_balance ")
	v.asAnswered(row)
	if says.gap = v.lacksMoney(row); says.gap == noGap {
		says.gap = v.fillKind(row)
	}
	// invalid rows also provide evidence of the unit
	if bad := cmp.Or(row.settleUsedMoney(), row.settleWithGap(says.gap)); bad != nil && failed == "" {
		failed = bad.Error()
	}
	var zero *FieldError
	if says.zero, zero = row.fillZero(); zero != nil && failed == "" {
		failed = zero.Error()
	}
	says.supposed = row.inPhrase || row.negative != "" && row.supposed && !row.valued.isDiscount() && !row.valued.meant
	if bad := row.losePersons(); bad != nil && failed == "" {
		failed = bad.Error()
	}
	switch {
	case failed != "":
		return says, failed
	case len(refused) == 1:
		return says, refused[0]
	case refused != nil: // report all at once
		return says, refused[0] + ". The same applies to " + listed(refused[1:])
	}
	if no = v.settleCode(out); no != "" {
		return says, no
	}
	if v.paths {
		row.asExported()
	}
	card := v.mayBeCard(row, cells)
	if v.unlimited && !out.Redemption.Quantity.Set {
		out.Redemption.Quantity = Cleared[int64]()
	}
	if bad := row.settleSpent(); bad != nil {
		return says, cmp.Or(card, bad.Error())
	}
	if says.gap == noGap {
		says.gap = row.fillLimit()
	} else if row.out.Type == VoucherDiscount { // by an answer
		row.fillLimit()
	}
	if bad := row.finish(); bad != nil {
		return says, cmp.Or(card, v.emptyValue(row, bad), bad.Error())
	}
	if bad := cmp.Or(row.finishTargets(), row.finishOffer()); bad != nil {
		return says, bad.Error()
	}
	says.bare, says.no = filled == 1 && !v.Corrected(), cmp.Or(card, v.noBalance(row, cells), v.overfull(row))
	says.rests, says.spent, says.named = row.rests, row.spentInWords(), row.named
	says.targeted = row.isTargeted()
	v.remember(row, says)
	if out != &v.studied {
		v.keep(row)
	}
	return says, ""
}

// Bare reports whether the last row holds only a plain alphanumeric code. A file may have millions
// of these, all with the same terms.
func (v *VoucherCSV) Bare() bool { return v.bare }

// fill parses a row's cells. It returns the first error, the unsupported columns and the number of
// non-empty cells.
func (v *VoucherCSV) fill(row *csvRow, cells []string) (failed string, refused []string, filled int) {
	for i, cell := range cells {
		if cell == "" || v.how != nil && cell[0] == ' ' && strings.TrimLeft(cell, " ") == "" {
			continue // an empty cell is absent, as null is in JSON
		}
		filled++
		column := &v.columns[i]
		if v.takesKind(row, column, cell, cells) {
			continue
		}
		if column.set == nil {
			if v.how != nil && column.key != column.header { // "metadata." prefix, as in exports
				cell = FromSheet(cell)
			}
			if !v.omits(column) {
				row.metadata = append(row.metadata, csvMember{column.key, cell})
			}
			row.began = row.began || column.name == "began"
			if column.name == "used_at" && !saysNothing(cell, true) && !isPlaceholder(cell) {
				row.usedAt = cell
			}
			if isAside(column.name) && !isPlaceholder(cell) && !saysNothing(cell, true) && !limitsNothing(cell) {
				row.asides = append(row.asides, csvAside{column, cell})
			}
			continue
		}
		if t := column.twin; t >= 0 && cells[t] != "" && !v.agree(cells[t], cell) {
			failed = cmp.Or(failed, fmt.Sprintf("%s and %s are the same field, but contain %q and %q", v.columns[t].header, column.header, shown(cells[t]), shown(cell)))
		}
		if v.how != nil || v.guarded {
			cell = FromSheet(cell)
		}
		row.column = column
		if bad := column.set(row, cell); bad != nil && bad.Key != KeyNotSupported {
			row.misses(column, cell)
			failed = cmp.Or(failed, under(column.header, bad).Error())
		} else if bad != nil && (refused == nil || row.how != nil && row.how.studying) {
			if column.name == "" && !column.needed {
				bad.Message += ", with " + metadataPrefix + " before the column's name"
			}
			refused = append(refused, under(column.header, bad).Error())
			if row.how != nil && row.how.studying {
				row.how.lose(column, cell, row.line, bad.Error())
			}
		} else if bad != nil {
			refused = append(refused, column.header)
		}
	}
	return failed, refused, filled
}

// read returns the cells of the next row.
func (v *VoucherCSV) read() (cells []string, err error) {
	v.codeText, v.odd, v.bare, v.freed, v.fixes.now, v.says = "", "", false, false, nil, verdict{}
	cells, err = v.rows.Read()
	var bad *csvrows.Error
	if errors.As(err, &bad) {
		v.fixes.of(bad.Code, bad.Line) // mark the row's corrections as matched
		return nil, &CSVError{Line: bad.Line, Message: bad.Message, Code: bad.Code}
	}
	if v.code < len(cells) {
		v.codeText = cells[v.code]
	}
	return cells, err
}

func (v *VoucherCSV) bad(message string) error {
	return &CSVError{Line: v.rows.Line(), Message: message, Code: v.codeText}
}

func (v *VoucherCSV) onPurpose(message string) error {
	return &CSVError{Line: v.rows.Line(), Message: message, Code: v.codeText, LeftOut: true}
}
