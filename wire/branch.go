package wire

import (
	"io"
	"strconv"

	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/money"
)

// HeaderBranch carries the ID or source ID of the caller's store. A register's store is implied.
const HeaderBranch = "X-Scrip-Branch"

// Branch is a store. Scrip extension.
type Branch struct {
	ID       string `json:"id"`
	Object   string `json:"object"` // branch
	SourceID string `json:"source_id,omitempty"`
	Name     string `json:"name"`
	// Active is false for a closed store, which cannot redeem or sell.
	Active    bool `json:"active"`
	CreatedAt Time `json:"created_at"`
}

// BranchPut is the body of POST /v1/branches and PUT /v1/branches/{id}. Absent fields are
// unchanged.
type BranchPut struct {
	SourceID string    `json:"source_id,omitempty" max:"255"`
	Name     string    `json:"name,omitempty" max:"100"`
	Active   Opt[bool] `json:"active,omitzero"`
}

// Till is a register in a store. Requests by its keys or cashiers are attributed to it. Scrip
// extension.
type Till struct {
	ID        string   `json:"id"`
	Object    string   `json:"object"` // till
	SourceID  string   `json:"source_id,omitempty"`
	Name      string   `json:"name"`
	BranchID  string   `json:"branch_id"`
	KeyIDs    []string `json:"key_ids"`
	MemberIDs []string `json:"member_ids"`
	Active    bool     `json:"active"`
	CreatedAt Time     `json:"created_at"`
}

// TillPut is the body of POST /v1/tills and PUT /v1/tills/{id}. Absent fields are unchanged; lists
// are replaced.
type TillPut struct {
	SourceID  string        `json:"source_id,omitempty" max:"255"`
	Name      string        `json:"name,omitempty" max:"100"`
	BranchID  string        `json:"branch_id,omitempty" max:"255"`
	KeyIDs    Opt[[]string] `json:"key_ids,omitzero" max:"255"`
	MemberIDs Opt[[]string] `json:"member_ids,omitzero" max:"255"`
	Active    Opt[bool]     `json:"active,omitzero"`
}

// BranchBudget is a store's usage of a campaign's ScopePerBranch limits. An empty BranchID covers
// redemptions outside any store.
type BranchBudget struct {
	BranchID string       `json:"branch_id,omitempty"`
	Branch   string       `json:"branch,omitempty"`
	Limits   []LimitUsage `json:"limits"`
}

// DaySums is the response to GET /v1/day-sums: redemptions, sales and reversals for one day in the
// project's time zone. Per currency, registers add up to their store, and stores to the total.
type DaySums struct {
	Object string `json:"object"` // day_sums
	Date   string `json:"date"`
	From   Time   `json:"from"`
	To     Time   `json:"to"`
	// AsOf is the time up to which the data is complete. The totals are final once it reaches To.
	AsOf Time `json:"as_of"`
	// Till and Branch name the caller's location in GET /v1/till/day, which covers only that register.
	Till   string `json:"till,omitempty"`
	Branch string `json:"branch,omitempty"`

	Total    []DayRow `json:"total"`
	Branches []DayRow `json:"branches"`
	Tills    []DayRow `json:"tills"`
}

// DayRow holds totals in minor units of one currency. An empty BranchID among branches, or TillID
// among tills, covers unattributed activity. Names are the current ones.
type DayRow struct {
	BranchID string `json:"branch_id,omitempty"`
	Branch   string `json:"branch,omitempty"`
	TillID   string `json:"till_id,omitempty"`
	Till     string `json:"till,omitempty"`
	Currency string `json:"currency"`

	Redemptions    int64 `json:"redemptions"`
	DiscountAmount int64 `json:"discount_amount"`
	GiftAmount     int64 `json:"gift_amount"` // paid by cards
	CardsSold      int64 `json:"cards_sold"`
	SoldAmount     int64 `json:"sold_amount"`
	// Reversals made here on this day, regardless of the original's place and date.
	Rollbacks          int64 `json:"rollbacks"`
	DiscountAmountBack int64 `json:"discount_back_amount"`
	GiftAmountBack     int64 `json:"gift_back_amount"`
	CardsCanceled      int64 `json:"cards_canceled"`
	CanceledAmount     int64 `json:"canceled_amount"`
	// Refunds without a return, fees kept from returns, and refunds of either kind that were paid as store credit.
	GoodwillAmount    int64 `json:"goodwill_amount"`
	ReturnFeeAmount   int64 `json:"return_fee_amount"`
	StoreCreditAmount int64 `json:"store_credit_amount"`
	// RefundAmount is the cash that returns, order changes and cancellations have refunded.
	RefundAmount int64 `json:"refund_amount"`
}

type dayMetric struct {
	column  string
	isMoney bool
	of      *int64
}

func (r *DayRow) metrics() [14]dayMetric {
	return [...]dayMetric{{"Redemptions", false, &r.Redemptions}, {"Discounts", true, &r.DiscountAmount}, {"Paid By Cards", true, &r.GiftAmount},
		{"Cards Sold", false, &r.CardsSold}, {"Sold For", true, &r.SoldAmount}, {"Rollbacks", false, &r.Rollbacks},
		{"Discounts Undone", true, &r.DiscountAmountBack}, {"Back On Cards", true, &r.GiftAmountBack},
		{"Cards Canceled", false, &r.CardsCanceled}, {"Canceled For", true, &r.CanceledAmount},
		{"Goodwill Refunds", true, &r.GoodwillAmount}, {"Return Fees", true, &r.ReturnFeeAmount}, {"Store Credit", true, &r.StoreCreditAmount},
		{"Cash Refunds", true, &r.RefundAmount}}
}

// Add adds the totals of o to r.
func (r *DayRow) Add(o *DayRow) {
	from := o.metrics()
	for i, f := range r.metrics() {
		*f.of += *from[i].of
	}
}

// WriteCSV writes all rows, with amounts in major units. The first column is the aggregation level.
func (d *DaySums) WriteCSV(w io.Writer) error {
	rows := [][]string{{"Sum Of", "Date", "Branch Id", "Branch", "Till Id", "Till", "Currency"}}
	for _, f := range new(DayRow).metrics() {
		rows[0] = append(rows[0], f.column)
	}
	for level, list := range [...][]DayRow{d.Tills, d.Branches, d.Total} {
		for _, r := range list {
			in, err := money.ParseCurrency(r.Currency)
			if err != nil {
				return err
			}
			row := []string{[...]string{"till", "branch", "project"}[level], d.Date, r.BranchID, r.Branch, r.TillID, r.Till, r.Currency}
			for _, f := range r.metrics() {
				if row = append(row, strconv.FormatInt(*f.of, 10)); f.isMoney {
					row[len(row)-1] = in.Decimal(*f.of)
				}
			}
			rows = append(rows, row)
		}
	}
	return csvout.NewWriter(w).WriteAll(rows)
}
