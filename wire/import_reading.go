package wire

import "slices"

// Values of ImportReading.Amounts.
const (
	AmountsMajor = "major" // 12.50 is twelve and a half
	AmountsMinor = "minor" // and so is 1250
)

// ImportHints are what a request may say of the file that it brings, where the file does not tell.
type ImportHints struct {
	// From is the program that wrote the file; "" where its header tells.
	From string `json:"from,omitempty"`
	// Amounts is the unit of all money in the file: AmountsMajor or AmountsMinor.
	Amounts string `json:"amounts,omitempty"`
	// Dates is the order of the numbers in all dates: DatesDMY, DatesMDY or DatesYMD.
	Dates string `json:"dates,omitempty"`
	// Drop names the columns that the codes may lose.
	Drop []string `json:"drop,omitempty"`
	// Skip names the columns of which the codes may lose nothing: those that would are left out.
	Skip []string `json:"skip,omitempty"`
	// Answers are those to the questions about the file, with a hyphen between them: 4821b-0937a. Each is the id of a
	// question and the letters of its answers.
	Answers string `json:"answers,omitempty"`
	// Fix corrects single rows of a table of codes: FIVER:minimum_order_amount=20, line 7:skip. Before the colon stands the code or
	// the line, and behind it FixOn, FixOff, FixSkip, FixShipping, FixUndo, or a column of the file or of the docs with its cell.
	Fix []string `json:"fix,omitempty"`
	// Map overrides rows of ImportReport.Mapping. Each entry is KEY=MEANING. In a job's ImportReading
	// it holds only the entries that rewrite cells, which need format 4.
	Map []string `json:"map,omitempty"`
}

// Skips reports a column whose codes are left out where they would lose what it says.
func (h *ImportHints) Skips(name string) bool {
	return slices.ContainsFunc(h.Skip, func(skip string) bool { return foldName(skip) == foldName(name) })
}

// Drops reports a column, or a field of a list in JSON, that the codes may lose.
func (h *ImportHints) Drops(name string) bool {
	return slices.ContainsFunc(h.Drop, func(drop string) bool { return foldName(drop) == foldName(name) })
}

// ImportReading says how the cells of a file are meant, where a cell alone does not tell. What a
// request leaves open is found from all rows of the file, once; the job keeps it, so that
// it reads the file in the same way after a restart.
type ImportReading struct {
	ImportHints
	// Decimal is "," or ".", with which fractions begin where 1,250 may be two numbers.
	Decimal string `json:"decimal,omitempty"`
	// Forms are what the rows tell of the order of dates.
	Forms []DateForm `json:"forms,omitempty"`
	// Meanings are what the answers, of this request and of earlier ones, say of columns.
	Meanings []ColumnMeaning `json:"meanings,omitempty"`
	// Zone, Currency, Type, Discount and Quantity are those of the campaign and the project: a row
	// that says none has them.
	Zone     string     `json:"zone,omitempty"`
	Currency string     `json:"currency,omitempty"`
	Type     string     `json:"type,omitempty"`
	Discount string     `json:"discount,omitempty"`
	Quantity Opt[int64] `json:"quantity,omitzero"`
	// NoLimit, NoBalance and NoKind are what was answered about rows that leave these open, ZeroLimit about a limit of 0. Outdated are
	// the lines that are left out, since another row has their code.
	NoLimit   string `json:"no_limit,omitempty"`
	NoBalance string `json:"no_balance,omitempty"`
	NoKind    string `json:"no_kind,omitempty"`
	ZeroLimit string `json:"zero_limit,omitempty"`
	Outdated  []int  `json:"outdated,omitempty"`
	// Limited is NoKind for money that has a limit of uses beside it.
	Limited string `json:"limited,omitempty"`
	// Minus is what was answered about balances below zero.
	Minus string `json:"minus,omitempty"`
	// Kinds are what was answered about words for kinds of codes, each of which stands in Works.
	Kinds []ColumnMeaning `json:"kinds,omitempty"`
	// Legacy keeps names and addresses as metadata and ignores the JSON field pin, as v1.1.0 did.
	// It follows the project's compatibility setting and is not stored with a job.
	Legacy bool `json:"-"`
}

// Answered reports that somebody has said more of the file than the first releases could be told.
func (r *ImportReading) Answered() bool {
	return len(r.Meanings)+len(r.Kinds)+len(r.Fix)+len(r.Outdated) > 0 || r.NoLimit+r.NoBalance+r.NoKind+r.ZeroLimit+r.Limited+r.Minus != ""
}

// DateForm is the order of dates in one column, where their numbers have this sign between them.
type DateForm struct {
	Column string `json:"column"`
	Sign   string `json:"sign"`
	Order  string `json:"order"`
}

// ImportReport is the answer of an import with dry=true: how the file was understood, and what would
// come of it. Nothing was created.
type ImportReport struct {
	Object string `json:"object"` // import_report
	Format string `json:"format"` // csv or json
	From   string `json:"from,omitempty"`
	// Notes say how the file was read: its encoding, what was left out, the unit of its money.
	Notes   []string       `json:"notes"`
	Columns []ImportColumn `json:"columns"`
	// MetadataColumns are those that are kept as metadata.
	MetadataColumns []string `json:"metadata_columns"`
	// Rows is what stands in the file; Codes is how many of them would be created.
	Rows  int64 `json:"rows_count"`
	Codes int64 `json:"codes_count"`
	// UsesLeft is how often all codes together could be redeemed, apart from the Unlimited ones.
	UsesLeft  int64         `json:"uses_left"`
	Unlimited int64         `json:"unlimited_count"`
	Points    int64         `json:"points"` // on all loyalty cards
	Money     []ImportMoney `json:"money"`
	// Campaigns are those that the rows name, or the one that all codes go to; absent for codes that
	// stand alone.
	Campaigns []ImportCampaign `json:"campaigns,omitempty"`
	// First are the first rows as they will be. Objects are those of a file of customers, products or orders.
	First    []VoucherImport `json:"first"`
	Objects  []Raw           `json:"objects,omitempty"`
	Rejected int64           `json:"rejected_count"`
	// Rejects has each kind of row that would not be created, the most frequent first.
	Rejects []ImportReject `json:"rejects"`
	// Refused says why nothing of the file would be imported, and what to say or to change; empty
	// for a file that would be.
	Refused []string `json:"refused"`
	// Questions are open; Answered are those that the request, or an earlier one, has answered.
	Questions []ImportQuestion `json:"questions,omitempty"`
	Answered  []ImportQuestion `json:"answered,omitempty"`
	// Inactive is how many of the codes are switched off.
	Inactive int64 `json:"inactive_count,omitempty"`
	// Review has the first rows of a table of codes that have a remark or a correction, or would be rejected.
	Review []ImportRow `json:"review,omitempty"`
	// Differing is absent where each row whose code is there says the same as that code.
	Differing *ImportDiffering `json:"differing,omitempty"`
	// Losses has each column that codes of a table would come without, unless the request leaves these codes out.
	Losses []ImportLoss `json:"losses,omitempty"`
	// Mapping is the editable interpretation of a CSV or spreadsheet file.
	Mapping []ImportMapping `json:"mapping,omitempty"`
	// MappingErrors describes invalid entries of ImportHints.Map. They also appear in Refused.
	MappingErrors []string `json:"mapping_errors,omitempty"`
	// Preview shows the monetary value of a few codes, products or orders.
	Preview []ImportRow `json:"preview,omitempty"`
}

// ImportMapping is a row of the mapping table. To change it, add Key=OPTION to ImportHints.Map.
type ImportMapping struct {
	Key     string `json:"key"` // COLUMN, COLUMN[VALUE] or @SETTING
	Kind    string `json:"kind" enum:"column,value,setting"`
	Column  string `json:"column,omitempty"`
	Example string `json:"example,omitempty"`
	Rows    int64  `json:"rows,omitempty"` // affected by a value or setting
	// Means is the meaning in effect. In an open row it is a suggestion, and may be empty.
	Means string `json:"means,omitempty"`
	State string `json:"state" enum:"detected,mapped,saved,open"`
	// Options is empty for a column that belongs to a known export format.
	Options []string `json:"options,omitempty"`
}

// ImportLost is what a code cannot bring along.
type ImportLost struct {
	Column string `json:"column"` // as ImportHints.Drop takes it
	Reason string `json:"reason"`
}

// ImportLoss has the codes that one answer is about. A code stands in each loss that it has.
type ImportLoss struct {
	ImportLost
	// Accepted says that the request drops the column.
	Accepted bool `json:"accepted,omitempty"`
	// Codes is how many come without it once all losses are accepted. Rows has the first of them, and rows that are rejected anyway.
	Codes int64       `json:"codes_count"`
	Rows  []ImportRow `json:"rows"`
}

// ImportDiffering are the rows that say something else than their code, which an import does not change.
type ImportDiffering struct {
	Rows int64 `json:"rows_count"`
	// First has all differences of the first of these rows.
	First []ImportDifference `json:"first"`
}

// What a row and its code can differ in.
const (
	DiffersBalance = "balance"
	DiffersActive  = "active"
	DiffersLastDay = "last_day"
	DiffersLimit   = "limit"
	DiffersUsed    = "used"
	DiffersGives   = "gives"
	// DiffersConditions has the names of validation rules.
	DiffersConditions = "conditions"

	DiffersFirstDay    = "first_day"
	DiffersPerCustomer = "per_customer"
	DiffersCampaign    = "campaign"
	DiffersHolderOnly  = "holder_only"
	// DiffersHolder and DiffersSchedule say only whether the code has another one, or none.
	DiffersHolder   = "holder"
	DiffersSchedule = "schedule"
)

// ImportDifference is one thing in which a row is not as its code.
type ImportDifference struct {
	Code string `json:"code"`
	What string `json:"what"`
	// Row is what the row says, and Stays what the code has, as people write it: 12.50 EUR, 10%, 2027-01-31.
	Row   string `json:"row"`
	Stays string `json:"stays"`
	// VoucherID is absent for a code that is not there yet: it stays as an earlier row of the file has it.
	VoucherID string `json:"voucher_id,omitempty"`
}

// ImportRow is a row that somebody may want to correct.
type ImportRow struct {
	Line   int    `json:"line"`
	Code   string `json:"code,omitempty"`
	Remark string `json:"remark,omitempty"`
	// Rejected is why it would not become a code. Else As is that code.
	Rejected string         `json:"rejected,omitempty"`
	As       *VoucherImport `json:"as,omitempty"`
	// Money is what its card has left or its discount takes off, Least what an order must cost, and Most what it takes off at most, all
	// written as people do.
	Money      string `json:"money,omitempty"`
	Least      string `json:"least,omitempty"`
	Most       string `json:"most,omitempty"`
	FirstOrder bool   `json:"first_order,omitempty"`
	// With are products of which an order must have one, Without the products and collections that it must not have, and Only those
	// that must have each of its items. Except are those that the discount is not for.
	With    []string `json:"with,omitempty"`
	Only    []string `json:"only,omitempty"`
	Without []string `json:"without,omitempty"`
	Except  []string `json:"except,omitempty"`
	// Segments are those of which a customer must be in one.
	Segments []string `json:"segments,omitempty"`
	// FirstDay and LastDay are those on which it works, in the time zone of its campaign or project: 2027-01-31.
	FirstDay string `json:"first_day,omitempty"`
	LastDay  string `json:"last_day,omitempty"`
	// Doubt says why the code may be worth something else than the list means.
	Doubt string `json:"doubt,omitempty"`
	// Loses is all that its code would come without.
	Loses []ImportLost `json:"loses,omitempty"`
	// OrderBefore and OrderAfter are the totals of a sample order without and with the code.
	OrderBefore string `json:"order_before,omitempty"`
	OrderAfter  string `json:"order_after,omitempty"`
}

// ImportCampaign is a campaign that codes of a file go to.
type ImportCampaign struct {
	Name  string `json:"name"`
	ID    string `json:"id,omitempty"` // of one that is there
	Codes int64  `json:"codes_count,omitempty"`
	// Create is the campaign that is made with the codes; absent for one that is there.
	Create *CampaignCreate `json:"create,omitempty"`
}

// ImportColumn is how a column was understood.
type ImportColumn struct {
	Name string `json:"name"`
	// Field is what it says of a code; "" for one that says nothing.
	Field string `json:"field,omitempty"`
	// Form is how its cells were read, where they could be read in several ways.
	Form string `json:"form,omitempty"`
	// Example is one of its first cells, in a dry run of a table of codes. Secrets, and columns that are left out, have none.
	Example string `json:"example,omitempty"`
}

// ImportMoney sums up amounts of one kind in one currency. They are written as people write
// money: 12.50 EUR.
type ImportMoney struct {
	Of       string `json:"of"` // gift_cards or discounts
	Count    int64  `json:"count"`
	Smallest string `json:"smallest"`
	Largest  string `json:"largest"`
	Sum      string `json:"sum,omitempty"` // of gift cards
	// Inactive is the part of the sum on cards that are switched off.
	Inactive string `json:"inactive,omitempty"`
	// Spendable is the part on cards that are neither switched off nor ended; absent where that is all.
	Spendable string `json:"spendable,omitempty"`
}

// Kind says in words what is counted. Discounts in per cent are not.
func (m *ImportMoney) Kind() string {
	if m.Of == "discounts" {
		return "amount discounts"
	}
	return "gift cards"
}

// ReasonLeftOut stands in place of an error key for a row that is left out by an answer or a correction, or is a sum.
const ReasonLeftOut = "left_out"

// ImportReject is one kind of row that is not created, with an example.
type ImportReject struct {
	Count   int64  `json:"count"`
	Row     int64  `json:"row"`
	Line    int    `json:"line,omitempty"` // of that row, in a table of codes
	Code    string `json:"code,omitempty"`
	Reason  string `json:"reason"` // an error key, or ReasonLeftOut
	Details string `json:"details"`
}

// Compact is a value in one line of JSON, with text as it is.
func Compact(v any) (string, error) {
	text, err := marshalPlain(v)
	return string(text), err
}
