package wire

// Values of ImportQuestion.Kind.
const (
	QuestionColumn  = "column"  // which column holds the code, customer number or price
	QuestionWorth   = "worth"   // which column holds the value
	QuestionSecret  = "secret"  // a PIN
	QuestionState   = "state"   // which values mean active
	QuestionFilled  = "filled"  // text that may restrict or invalidate a code
	QuestionPerson  = "person"  // a person next to a code
	QuestionDay     = "day"     // possible expiration dates
	QuestionNumber  = "number"  // possible limits or amounts
	QuestionLimit   = "limit"   // whether an empty cell is one use, or no limit
	QuestionZero    = "zero"    // whether a limit of 0 is unlimited or used up
	QuestionMinus   = "minus"   // the meaning of a negative balance
	QuestionBalance = "balance" // the meaning of an empty balance
	QuestionGives   = "gives"   // whether a value is a balance, amount off or percentage
	QuestionLimited = "limited" // whether an amount with a usage limit is a balance or amount off
	QuestionTwice   = "twice"   // which duplicate row wins
	QuestionType    = "type"    // words that may identify gift cards
	QuestionKind    = "kind"    // the type that one such word denotes
	QuestionRemarks = "remarks" // free text in some rows
	QuestionCommon  = "common"  // whether one of the remaining columns matters
	QuestionAmounts = "amounts" // the unit of money
	QuestionDates   = "dates"   // which number is the month
)

// Values of ColumnMeaning.Means and ImportChoice.Means, in addition to documented column names.
const (
	MeansNote       = "note"          // import as metadata
	MeansNothing    = "nothing"       // ignore the column
	MeansPIN        = "pin"           // the code's PIN
	MeansValues     = "values"        // some values enable the code and others disable it
	MeansFilled     = "filled"        // active if non-empty
	MeansEmpty      = "empty"         // active if empty
	MeansSkip       = "skip"          // skip rows where it is non-empty
	MeansOwed       = "owed"          // negative balance: owed by the shop
	MeansAddressed  = "addressed"     // restrict a discount to this email address; ignore other cells
	MeansPercent    = "percent_off"   // percentage discount
	MeansAmount     = "amount_off"    // amount discount
	MeansUnlimited  = "unlimited"     // empty limit: unlimited
	MeansOnce       = "once"          // empty limit: one use
	MeansOnceEach   = "once_each"     // empty limit: one use per customer
	MeansUsedUp     = "used_up"       // limit of 0: no uses left
	MeansFull       = "full"          // empty balance: initial value less spend
	MeansSpent      = "spent"         // empty balance: zero
	MeansCard       = "card"          // value: gift card balance
	MeansDiscount   = "discount"      // value: amount off
	MeansShipping   = "free_shipping" // type name: free shipping
	MeansFixedPrice = "fixed_price"   // type FIXED: the value is the order total
	MeansFirst      = "first"         // duplicate rows: the first wins
	MeansLast       = "last"
	MeansAsk        = "ask" // common question: raise a question for this column
)

// ImportQuestion describes an ambiguity in a file that could affect the value of its codes.
type ImportQuestion struct {
	// ID is four digits derived from the column and choices, independent of row counts.
	ID     string `json:"id"`
	Kind   string `json:"kind" enum:"column,worth,secret,state,filled,person,day,number,limit,type,remarks,common,amounts,dates,balance,twice,gives,kind,zero,limited"`
	Column string `json:"column,omitempty"`
	Text   string `json:"text"`
	// Values lists or samples the column's values. Secrets are never included.
	Values  []ImportValue  `json:"values,omitempty"`
	Answers []ImportChoice `json:"answers"`
	// Stops reports whether the question blocks the import until it is answered.
	Stops bool `json:"stops,omitempty"`
	// Answer is the chosen answer in ImportHints.Answers form. Remembered reports that it came from
	// an earlier import.
	Answer     string `json:"answer,omitempty"`
	Remembered bool   `json:"remembered,omitempty"`
	// Rows counts the affected codes when Values is a sample.
	Rows int64 `json:"rows,omitempty"`
	// More lists further mappings for the column. A chosen one appears in Answers.
	More []ImportChoice `json:"more,omitempty"`
	// Digits is the length of a secret column's values, if all are numbers of equal length.
	Digits int64 `json:"digits,omitempty"`
	// Supposes is the file's first amount, if the totals in Answers assume it is a card balance.
	Supposes string `json:"supposes,omitempty"`
}

// ImportValue is a distinct cell value and its row count.
type ImportValue struct {
	Value string `json:"value"`
	Rows  int64  `json:"rows"`
	Line  int    `json:"line,omitempty"` // first occurrence
	Code  string `json:"code,omitempty"` // that row's code, when listing single rows
	// New reports that the saved answer does not cover this value.
	New bool `json:"new,omitempty"`
}

// ImportChoice is a possible answer to an ImportQuestion.
type ImportChoice struct {
	ID    string `json:"id"` // a letter
	Text  string `json:"text"`
	Means string `json:"means"`
	// Column is the selected column, and Value the selected value, unit or order.
	Column  string   `json:"column,omitempty"`
	Value   string   `json:"value,omitempty"`
	Samples []string `json:"samples,omitempty"`
	// Several marks choices that can be combined.
	Several bool `json:"several,omitempty"`
	// Rows counts the codes active under this choice. Money is their gift balance, if known.
	Rows  int64  `json:"rows,omitempty"`
	Money string `json:"money,omitempty"`
	// Spendable is the total spendable gift balance under this choice and earlier answers, with one
	// entry per unit while the unit is unresolved. It is set in dry runs of short files, if the
	// choices differ.
	Spendable []string `json:"spendable,omitempty"`
	// Units holds, for each of two totals, the unit answer and the resulting first amount.
	Units []ImportUnit `json:"units,omitempty"`
}

// ImportUnit is an answer to a follow-up question about the unit.
type ImportUnit struct {
	Answer string `json:"answer"` // in ImportHints.Answers form
	Value  string `json:"value"`
}

// ColumnMeaning is a user's column mapping. It overrides inference from the header.
type ColumnMeaning struct {
	Column string `json:"column"`
	Means  string `json:"means"`
	// Works and Off list the enabling and disabling values for MeansValues, normalized by
	// CellValue.
	Works []string `json:"works,omitempty"`
	Off   []string `json:"off,omitempty"`
}

// ImportAnswer is an answer saved in the project for later imports.
type ImportAnswer struct {
	ID   string `json:"id,omitempty"`
	List string `json:"list"` // codes, customers, products, skus or orders
	Kind string `json:"kind"` // of the question
	ColumnMeaning
	CreatedAt Time   `json:"created_at,omitzero"`
	UpdatedAt Time   `json:"updated_at,omitzero"`
	Object    string `json:"object,omitempty"` // import_answer
}
