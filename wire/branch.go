package wire

import (
	"encoding/csv"
	"io"
	"strconv"

	"github.com/scrip-engine/scrip/coupon"
)

// HeaderBranch is how a server says for which branch it asks: by its id or source id. That of a till is known.
const HeaderBranch = "X-Scrip-Branch"

// Branch is a store of the shop. Ours.
type Branch struct {
	ID       string `json:"id"`
	Object   string `json:"object"` // branch
	SourceID string `json:"source_id,omitempty"`
	Name     string `json:"name"`
	// Active is false for one that is closed: nothing is redeemed or sold there.
	Active    bool `json:"active"`
	CreatedAt Time `json:"created_at"`
}

// BranchPut is the body of POST /v1/branches and of PUT /v1/branches/{id}. What is absent stays.
type BranchPut struct {
	SourceID string    `json:"source_id,omitempty" max:"255"`
	Name     string    `json:"name,omitempty" max:"100"`
	Active   Opt[bool] `json:"active,omitzero"`
}

// Till is a checkout of a branch. Whoever asks with one of its keys, or is one of its cashiers, is at it. Ours.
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

// TillPut is the body of POST /v1/tills and of PUT /v1/tills/{id}. What is absent stays; a list is replaced as a whole.
type TillPut struct {
	SourceID  string        `json:"source_id,omitempty" max:"255"`
	Name      string        `json:"name,omitempty" max:"100"`
	BranchID  string        `json:"branch_id,omitempty" max:"255"`
	KeyIDs    Opt[[]string] `json:"key_ids,omitzero" max:"255"`
	MemberIDs Opt[[]string] `json:"member_ids,omitzero" max:"255"`
	Active    Opt[bool]     `json:"active,omitzero"`
}

// BranchBudget is what a branch has taken of a campaign's limits with ScopePerBranch. Without BranchID it is of all that
// was redeemed in no branch.
type BranchBudget struct {
	BranchID string       `json:"branch_id,omitempty"`
	Branch   string       `json:"branch,omitempty"`
	Limits   []LimitUsage `json:"limits"`
}

// DaySums is the answer of GET /v1/day-sums: what was redeemed, sold and undone on a day of the project's time zone.
// In each currency the tills sum up to their branch, and the branches to the total.
type DaySums struct {
	Object string `json:"object"` // day_sums
	Date   string `json:"date"`
	From   Time   `json:"from"`
	To     Time   `json:"to"`
	// AsOf is the instant up to which nothing is missing. Once it has reached To, the numbers never change.
	AsOf Time `json:"as_of"`
	// Till and Branch name where the caller is, in the answer of GET /v1/till/day. That has this till alone.
	Till   string `json:"till,omitempty"`
	Branch string `json:"branch,omitempty"`

	Total    []DayRow `json:"total"`
	Branches []DayRow `json:"branches"`
	Tills    []DayRow `json:"tills"`
}

// DayRow are sums in minor units of one currency. Among branches a row without BranchID is of no branch; among tills one
// without TillID is of no till. Names are those of today.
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
	// What was undone here on this day, wherever and whenever it was done.
	Rollbacks          int64 `json:"rollbacks"`
	DiscountAmountBack int64 `json:"discount_back_amount"`
	GiftAmountBack     int64 `json:"gift_back_amount"`
	CardsCanceled      int64 `json:"cards_canceled"`
	CanceledAmount     int64 `json:"canceled_amount"`
}

// dayFigure is a number of a row.
type dayFigure struct {
	column  string
	isMoney bool
	of      *int64
}

func (r *DayRow) figures() [10]dayFigure {
	return [...]dayFigure{{"Redemptions", false, &r.Redemptions}, {"Discounts", true, &r.DiscountAmount}, {"Paid By Cards", true, &r.GiftAmount},
		{"Cards Sold", false, &r.CardsSold}, {"Sold For", true, &r.SoldAmount}, {"Rollbacks", false, &r.Rollbacks},
		{"Discounts Undone", true, &r.DiscountAmountBack}, {"Back On Cards", true, &r.GiftAmountBack},
		{"Cards Canceled", false, &r.CardsCanceled}, {"Canceled For", true, &r.CanceledAmount}}
}

// Add adds the numbers of another row.
func (r *DayRow) Add(o *DayRow) {
	from := o.figures()
	for i, f := range r.figures() {
		*f.of += *from[i].of
	}
}

// WriteCSV writes all rows, with amounts in the units of their currency. The first column says of what a row is the sum.
func (d *DaySums) WriteCSV(w io.Writer) error {
	rows := [][]string{{"Sum Of", "Date", "Branch Id", "Branch", "Till Id", "Till", "Currency"}}
	for _, f := range new(DayRow).figures() {
		rows[0] = append(rows[0], f.column)
	}
	for level, list := range [...][]DayRow{d.Tills, d.Branches, d.Total} {
		for _, r := range list {
			in, err := coupon.ParseCurrency(r.Currency)
			if err != nil {
				return err
			}
			row := []string{[...]string{"till", "branch", "project"}[level], d.Date, r.BranchID, GuardedText(r.Branch), r.TillID, GuardedText(r.Till), r.Currency}
			for _, f := range r.figures() {
				if row = append(row, strconv.FormatInt(*f.of, 10)); f.isMoney {
					row[len(row)-1] = in.Decimal(*f.of)
				}
			}
			rows = append(rows, row)
		}
	}
	return csv.NewWriter(w).WriteAll(rows)
}
