package wire

// Values of ImportQuestion.Kind.
const (
	QuestionColumn  = "column"  // which of some columns has the code, the number of a customer, a price
	QuestionWorth   = "worth"   // which says what a code is worth
	QuestionSecret  = "secret"  // a PIN
	QuestionState   = "state"   // a few values: under which of them a code works
	QuestionFilled  = "filled"  // texts that may say what a code is for, or that it is gone
	QuestionPerson  = "person"  // somebody beside a code
	QuestionDay     = "day"     // days that may be its end
	QuestionNumber  = "number"  // numbers that may be a limit or money
	QuestionLimit   = "limit"   // whether an empty cell is one use, or no limit
	QuestionZero    = "zero"    // whether a limit of 0 is none, or no use is left
	QuestionMinus   = "minus"   // what a card has whose balance is below zero
	QuestionBalance = "balance" // what cards have left whose cell is empty
	QuestionGives   = "gives"   // whether a value is on a card, money off or per cent
	QuestionLimited = "limited" // whether money beside a limit of uses is on a card, or off each order
	QuestionTwice   = "twice"   // which row holds of a code that has several
	QuestionType    = "type"    // words that may say which codes are gift cards
	QuestionKind    = "kind"    // what the codes are that have one word there
	QuestionRemarks = "remarks" // free text beside some codes
	QuestionCommon  = "common"  // whether one of the remaining columns matters
	QuestionAmounts = "amounts" // the unit of money
	QuestionDates   = "dates"   // which number is the month
)

// Values of ColumnMeaning.Means and ImportChoice.Means, beside the names that columns have in the docs.
const (
	MeansNote       = "note"          // it is metadata
	MeansNothing    = "nothing"       // it is left out
	MeansPIN        = "pin"           // whoever types the code types it, too
	MeansValues     = "values"        // codes work under some of its values, and are switched off under others
	MeansFilled     = "filled"        // codes work where something stands in it
	MeansEmpty      = "empty"         // and where nothing does
	MeansSkip       = "skip"          // rows in which something stands there are left out
	MeansOwed       = "owed"          // of a balance below zero: the shop owes it
	MeansAddressed  = "addressed"     // a discount with an e-mail address there is for this address alone; other cells are left out
	MeansPercent    = "percent_off"   // it is the discount, in per cent
	MeansAmount     = "amount_off"    // or in money
	MeansUnlimited  = "unlimited"     // of the limit of uses: an empty cell is none
	MeansOnce       = "once"          // or one use
	MeansOnceEach   = "once_each"     // or one for each customer
	MeansUsedUp     = "used_up"       // or, of a 0, that no use is left
	MeansFull       = "full"          // of a balance: an empty cell is what the card had at first, less what was spent
	MeansSpent      = "spent"         // or nothing
	MeansCard       = "card"          // of a value: it is on a gift card
	MeansDiscount   = "discount"      // or money off an order
	MeansShipping   = "free_shipping" // of a word for a kind of code
	MeansFixedPrice = "fixed_price"   // of the type FIXED: the value is the price of the whole order
	MeansFirst      = "first"         // of the rows of one code
	MeansLast       = "last"
	MeansAsk        = "ask" // of the common question: the column gets a question of its own
)

// ImportQuestion asks what a list does not tell, and what could change what its codes are worth.
type ImportQuestion struct {
	// ID has four digits. They follow from the column and the answers, and stay when the counts change.
	ID     string `json:"id"`
	Kind   string `json:"kind" enum:"column,worth,secret,state,filled,person,day,number,limit,type,remarks,common,amounts,dates,balance,twice,gives,kind,zero,limited"`
	Column string `json:"column,omitempty"`
	Text   string `json:"text"`
	// Values are all that the column has, or some samples. Those of a secret are never told.
	Values  []ImportValue  `json:"values,omitempty"`
	Answers []ImportChoice `json:"answers"`
	// Stops says that it stops an import while it is open, in a project whose questions do.
	Stops bool `json:"stops,omitempty"`
	// Answer is the one that was given, as ImportHints.Answers takes it; Remembered says that it was with an earlier list.
	Answer     string `json:"answer,omitempty"`
	Remembered bool   `json:"remembered,omitempty"`
	// Rows is how many codes it concerns, where Values has the first of them.
	Rows int64 `json:"rows,omitempty"`
	// More are the other meanings that a column can be given. One that is chosen stands in Answers.
	More []ImportChoice `json:"more,omitempty"`
	// Digits is how many the cells of a secret have, if they are numbers of one length.
	Digits int64 `json:"digits,omitempty"`
	// Supposes is the first amount of the list, where the sums of the answers suppose that it is on a gift card.
	Supposes string `json:"supposes,omitempty"`
}

// ImportValue is what stands in some rows of a column; "" is nothing.
type ImportValue struct {
	Value string `json:"value"`
	Rows  int64  `json:"rows"`
	Line  int    `json:"line,omitempty"` // of the first of them
	Code  string `json:"code,omitempty"` // of that row, where single rows are shown
	// New says that the answer which is remembered does not cover it.
	New bool `json:"new,omitempty"`
}

// ImportChoice is an answer that can be given.
type ImportChoice struct {
	ID    string `json:"id"` // a letter
	Text  string `json:"text"`
	Means string `json:"means"`
	// Column is the one that it chooses, Value the value, unit or order.
	Column  string   `json:"column,omitempty"`
	Value   string   `json:"value,omitempty"`
	Samples []string `json:"samples,omitempty"`
	// Several says that it can be given together with others that say so.
	Several bool `json:"several,omitempty"`
	// Rows are those whose codes work by it, and Money is what is left on their gift cards, where that is known.
	Rows  int64  `json:"rows,omitempty"`
	Money string `json:"money,omitempty"`
	// Spendable is what all gift cards of the list could pay by it and the answers so far. While the unit of money is open it has
	// one sum for each. A dry run of a short list tells it, where the answers differ in that.
	Spendable []string `json:"spendable,omitempty"`
	// Units has, for each of two sums, the answer about the unit of money, and what the first amount is by it.
	Units []ImportUnit `json:"units,omitempty"`
}

// ImportUnit is an answer to a question that another answer would bring.
type ImportUnit struct {
	Answer string `json:"answer"` // as ImportHints.Answers takes it
	Value  string `json:"value"`
}

// ColumnMeaning is what somebody has said of a column. It holds whatever the column is called.
type ColumnMeaning struct {
	Column string `json:"column"`
	Means  string `json:"means"`
	// Works and Off are the values of MeansValues, as CellValue has them.
	Works []string `json:"works,omitempty"`
	Off   []string `json:"off,omitempty"`
}

// ImportAnswer is an answer that a project remembers, so that the next list is not asked again.
type ImportAnswer struct {
	ID   string `json:"id,omitempty"`
	List string `json:"list"` // codes, customers, products, skus or orders
	Kind string `json:"kind"` // of the question
	ColumnMeaning
	CreatedAt Time   `json:"created_at,omitzero"`
	UpdatedAt Time   `json:"updated_at,omitzero"`
	Object    string `json:"object,omitempty"` // import_answer
}
