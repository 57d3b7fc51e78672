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

// Rows are the rows below the header of a file, of whatever kind the file is.
type Rows interface {
	// Read returns the next row, valid until the next call. At the end the error is io.EOF; a
	// *csvrows.Error concerns this row alone; any other error is the file's.
	Read() ([]string, error)
	// Line returns the line on which the row that was read last begins.
	Line() int
	// Key names the column that tells the rows apart.
	Key(column int)
}

// VoucherCSV reads codes from a CSV file. Its first row names the columns (package vocabulary),
// whatever the case and whatever stands between the words. Another column becomes a
// metadata key where its name begins with metadata., or where it is text and no word of its name
// says that it restricts a code.
type VoucherCSV struct {
	rows      Rows
	columns   []csvColumn
	code      int // the column of codes
	balance   int // that of what cards have left, in a file that is studied; -1 for none
	spare     []VoucherImport
	gifts     []Gift
	codeText  string // what stands there in the row that was read last
	export    bool   // the file is an export of ours
	guarded   bool   // and text that a spreadsheet would change may have an apostrophe before it
	paths     bool   // it has a column that only an export with chosen columns has
	unlimited bool   // an empty cell is no limit of uses
	alone     bool   // the file has codes and nothing else
	line      int    // of the header
	zone      *time.Location
	how       *understanding // nil where every cell means what it says alone, as in jobs that an earlier version began
	above     rowsAbove
	cards     bool // the file has columns for what cards have left, and none for discounts
	unseen    bool // nobody looks at the metadata of the rows
	// unseenNames is the length of the names of what is left out then, and cellBytes that of the cells of the row.
	unseenNames, cellBytes int
	row                    csvRow        // the one that was read last
	made                   Discount      // its discount, where columns say it
	studied                VoucherImport // what it became, where nobody keeps it
	alike                  *alikeRows    // nil where rows are not remembered
	bare                   bool          // it has a code and nothing else
	fixes                  fixes
	strange                []strangeSeen
	says                   verdict // of the row that was read last
	odd                    string  // what sets it apart from the rows above, for Unread
	freed                  bool    // the row that was read last is as Freed says
}

type csvColumn struct {
	header     string
	plain      string                            // the header without a unit
	unit       string                            // what the header says of money, or %
	cents      bool                              // it says that money is in the smallest unit
	utc        bool                              // and that its moments are in UTC
	key        string                            // in the metadata
	name       string                            // in vocabulary.Codes; "" for one that is not there
	first      bool                              // the first release had the name
	set        func(*csvRow, string) *FieldError // nil: metadata
	twin       int                               // an earlier column for the same; -1 for none
	limits     bool                              // it says of every code who may use it
	pays       string                            // the currency of its first amount of money; "" while it has none
	needed     bool                              // without it money or uses would be back, or nothing taken off
	figures    figures                           // what was counted of one that nobody knows
	somebody   bool                              // it is no metadata, since it names persons
	misspelt   bool                              // its name is nearly one that weighs
	fixed      bool                              // it reads the cell of a correction
	meant      bool                              // somebody has said what it is
	spends     bool                              // it counts uses, and its name fits the money that a card has spent, too
	callsKinds bool                              // a cell of it is a word for a gift card, or for a type of discount
	state      *ColumnMeaning                    // under which of its cells a code works, where somebody has said so
}

// csvRow is a row while its cells come in: the discount and the gift are put
// together once all are known.
type csvRow struct {
	out                   *VoucherImport
	zone                  *time.Location
	how                   *understanding
	column                *csvColumn // of the cell that is being read
	line                  int
	money                 []csvMoney // in the order of the columns
	off                   bool       // its status says that it does not work
	notYet                bool       // and that it will from its start on
	usedUp                string     // the status that says that nothing is left
	usedPart              string     // and one that says that something is
	spent                 string     // what was used of it, in a list of cards
	spentIn               *csvColumn // of spent
	usedMoney             csvAside   // money in the column of uses
	usedAt                string     // the day on which the code was used
	value                 string
	valued                *csvColumn // of value
	settled               int64      // what value means
	discount              *Discount  // whole
	discountSaid          bool       // by a correction
	discountType          string
	dashed                bool   // its balance is a dash for 0, which a spreadsheet writes beside discounts, too
	supposed              bool   // it is money off for its currency alone
	inWords               bool   // discountType is told in words that no program writes
	unit                  string // the currency that stands beside them
	applicableTo          []string
	collections           []string
	offOnce               bool       // its money is off all of these together
	given                 *Discount  // a thing that it gives, by an answer or a correction
	balances              bool       // it has a minus, in a file with a column for what cards have left
	negative              string     // value with its minus
	zero                  *csvColumn // whose limit is 0
	amountLimit           Opt[int64]
	unitType              string
	effect                string
	gift                  Gift
	made                  *Discount // room for that of the columns
	card                  LoyaltyCard
	metadata              []csvMember
	limitUnknown          bool // see setUnlimited
	usesLeft              Opt[int64]
	usable                csvAside   // a number that may be of all uses, or a 1 that may be yes
	most                  Opt[int64] // the limit that stands beside the uses: 3/100
	single, once          Opt[bool]  // one use, in all or for each customer
	forEach               bool       // a correction limits it for each customer
	byNobody              bool       // somebody has accepted that its uses so far count for no customer
	rests                 string     // the kind of the question by whose answer it is worth more or less
	began                 bool       // it says what the card began with
	kind                  string     // what somebody has said that it is
	leftOut               string     // or why it is left out
	strange               strange
	unread                bool // something stands for its balance that is no amount
	exclusive, combinable Opt[bool]
	addressed             string   // whom it is for, if it is a discount
	named                 csvAside // or what else that column says
	leastItems            Opt[int64]
	lasts                 lasting
	inPhrase              bool // its value or its end is read from several words
	asides                []csvAside
	unseen                bool // as in VoucherCSV
	cards                 bool
	text                  []byte // room for its metadata
}

type csvMember struct{ key, value string }

// NewVoucherCSV reads the header. The error is a *CSVError, or the input's. It knows the columns of the first
// release, and those of an export.
func NewVoucherCSV(rows *CSVReader) (*VoucherCSV, error) {
	header, err := rows.Header()
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(header, func(name string) bool { return foldName(name) == "campaignterms" }) { // no other file has it
		return ReadVouchers(header, rows.rows, ImportReading{ImportHints: ImportHints{Amounts: AmountsMinor}, Decimal: "."}, false)
	}
	return newVoucherCSV(header, rows.rows, rows.Line(), nil)
}

// Zone sets the time zone in which a date without a time is a day; without it, UTC.
func (v *VoucherCSV) Zone(zone *time.Location) { v.zone = zone }

// AsFirst reports that each column means what it meant to the first release.
func (v *VoucherCSV) AsFirst() bool {
	return !slices.ContainsFunc(v.columns, func(c csvColumn) bool {
		return c.key != c.header || c.set != nil && !hasWord(vocabulary.FirstColumns, foldName(c.header))
	})
}

// Line returns the line on which the row that was read last begins.
func (v *VoucherCSV) Line() int { return v.rows.Line() }

// Read returns the next row. At the end the error is io.EOF; a *CSVError
// concerns this row alone, and reading goes on after it. While a file is studied, the row is
// good until the next call; so is one that is bare. Nobody writes to what a row points to: others share it.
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

// understand finds out what the cells of a row say.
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
	if bad := cmp.Or(row.settleUsedMoney(), row.settleWithGap(says.gap)); bad != nil && failed == "" { // in any case: what stands in a bad row tells the unit, too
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
	case refused != nil: // all of them, so that one look at the list is enough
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

// Bare reports that the row which was read last has a code that isPlainCode, and nothing else. A list
// of codes may have millions of such rows, and all of them mean the same.
func (v *VoucherCSV) Bare() bool { return v.bare }

// fill reads the cells of a row. failed is the first that cannot be read; refused are the columns
// that say something which is not carried out.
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
			if v.how != nil && column.key != column.header { // as an export names metadata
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
		v.fixes.of(bad.Code, bad.Line) // they name a row, though they cannot mend it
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
