package queues

import (
	"context"
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"time"
)

// A database sink receives the current state as tables, for SQL reporting.

// Tables is an open connection to the tables of one sink.
type Tables interface {
	// Place returns the position up to which the tables are complete, or "" if they are new or were
	// migrated.
	Place() string
	// Put atomically writes a batch and its position, and returns the permanently rejected rows.
	// After ErrMoved nothing was written.
	Put(ctx context.Context, batch *Batch) ([]RefusedRow, error)
	Close()
}

// ErrMoved means that another writer has advanced the tables since they were opened.
var ErrMoved = errors.New("another node has written to the tables")

// RefusedRow is a row that the database rejected, in whole or in the columns that Reason lists.
type RefusedRow struct{ Table, ID, Reason string }

// Batch holds the changes between two positions.
type Batch struct {
	Place string
	Until time.Time // time of the latest change
	// Anew truncates the tables first, since they may reflect a divergent history.
	Anew bool

	Campaigns   []Campaign
	Codes       []Code
	Customers   []Customer
	Orders      []Order
	Redemptions []Redemption
	Ledger      []Entry

	// Ended lists campaigns deleted with their codes, and Erased lists erased customers.
	Ended, Erased []string
}

// Rows returns the number of rows in the batch.
func (b *Batch) Rows() (n int) {
	for _, t := range tables {
		n += reflect.ValueOf(t.rows(b)).Len()
	}
	return n
}

// The json and sql tags give each column's name and type. Increment tablesVersion when adding a
// column. Never remove one: reports depend on them.

// Campaign is a row of the table campaigns.
type Campaign struct {
	ID        string          `json:"id" sql:"text"`
	Name      string          `json:"name" sql:"text"`
	Type      string          `json:"type" sql:"text"`
	Active    bool            `json:"active" sql:"boolean"`
	StartsAt  time.Time       `json:"starts_at,omitzero" sql:"timestamptz"`
	EndsAt    time.Time       `json:"ends_at,omitzero" sql:"timestamptz"`
	Gives     json.RawMessage `json:"gives,omitempty" sql:"jsonb"`
	Metadata  json.RawMessage `json:"metadata,omitempty" sql:"jsonb"`
	CreatedAt time.Time       `json:"created_at" sql:"timestamptz"`
	Deleted   bool            `json:"deleted" sql:"boolean"`
}

// Code is a row of the table codes.
type Code struct {
	ID         string          `json:"id" sql:"text"`
	Code       string          `json:"code" sql:"text"`
	Type       string          `json:"type" sql:"text"`
	CampaignID string          `json:"campaign_id,omitempty" sql:"text"`
	CustomerID string          `json:"customer_id,omitempty" sql:"text"`
	Active     bool            `json:"active" sql:"boolean"`
	StartsAt   time.Time       `json:"starts_at,omitzero" sql:"timestamptz"`
	EndsAt     time.Time       `json:"ends_at,omitzero" sql:"timestamptz"`
	Uses       int64           `json:"uses" sql:"bigint"`
	Balance    *int64          `json:"balance,omitempty" sql:"bigint"`
	Currency   string          `json:"currency,omitempty" sql:"text"`
	Metadata   json.RawMessage `json:"metadata,omitempty" sql:"jsonb"`
	CreatedAt  time.Time       `json:"created_at" sql:"timestamptz"`
	Deleted    bool            `json:"deleted" sql:"boolean"`
}

// Customer is a row of the table customers.
type Customer struct {
	ID         string          `json:"id" sql:"text"`
	MergedInto string          `json:"merged_into,omitempty" sql:"text"`
	SourceID   string          `json:"source_id,omitempty" sql:"text"`
	Name       string          `json:"name,omitempty" sql:"text"`
	Email      string          `json:"email,omitempty" sql:"text"`
	Phone      string          `json:"phone,omitempty" sql:"text"`
	City       string          `json:"city,omitempty" sql:"text"`
	Country    string          `json:"country,omitempty" sql:"text"`
	Metadata   json.RawMessage `json:"metadata,omitempty" sql:"jsonb"`
	CreatedAt  time.Time       `json:"created_at,omitzero" sql:"timestamptz"`
}

// Order is a row of the table orders.
type Order struct {
	ID             string          `json:"id" sql:"text"`
	SourceID       string          `json:"source_id,omitempty" sql:"text"`
	CustomerID     string          `json:"customer_id,omitempty" sql:"text"`
	Status         string          `json:"status,omitempty" sql:"text"`
	Currency       string          `json:"currency,omitempty" sql:"text"`
	Amount         int64           `json:"amount" sql:"bigint"`
	DiscountAmount int64           `json:"discount_amount" sql:"bigint"`
	TotalAmount    int64           `json:"total_amount" sql:"bigint"`
	ReturnedAmount int64           `json:"returned_amount" sql:"bigint"`
	Past           bool            `json:"past" sql:"boolean"`
	Metadata       json.RawMessage `json:"metadata,omitempty" sql:"jsonb"`
	CreatedAt      time.Time       `json:"created_at,omitzero" sql:"timestamptz"`
}

// Redemption is a row of the table redemptions: of one code, or of one offer without a code.
type Redemption struct {
	ID              string    `json:"id" sql:"text"`
	OrderID         string    `json:"order_id,omitempty" sql:"text"`
	CodeID          string    `json:"code_id,omitempty" sql:"text"`
	PromotionTierID string    `json:"promotion_tier_id,omitempty" sql:"text"`
	CampaignID      string    `json:"campaign_id,omitempty" sql:"text"`
	CustomerID      string    `json:"customer_id,omitempty" sql:"text"`
	RolledBack      bool      `json:"rolled_back" sql:"boolean"`
	DiscountAmount  int64     `json:"discount_amount" sql:"bigint"`
	GiftAmount      int64     `json:"gift_amount" sql:"bigint"`
	Points          int64     `json:"points" sql:"bigint"`
	GivenBack       int64     `json:"given_back" sql:"bigint"`
	Currency        string    `json:"currency,omitempty" sql:"text"`
	Past            bool      `json:"past" sql:"boolean"`
	RedeemedAt      time.Time `json:"redeemed_at" sql:"timestamptz"`
}

// Entry is a row of the table ledger: a credit or debit of a card.
type Entry struct {
	ID           string    `json:"id" sql:"text"`
	CodeID       string    `json:"code_id" sql:"text"`
	CampaignID   string    `json:"campaign_id,omitempty" sql:"text"`
	RedemptionID string    `json:"redemption_id,omitempty" sql:"text"`
	Type         string    `json:"type" sql:"text"`
	Amount       int64     `json:"amount" sql:"bigint"`
	Balance      int64     `json:"balance" sql:"bigint"`
	Currency     string    `json:"currency,omitempty" sql:"text"`
	SourceID     string    `json:"source_id,omitempty" sql:"text"`
	Reason       string    `json:"reason,omitempty" sql:"text"`
	HappenedAt   time.Time `json:"happened_at" sql:"timestamptz"`
}

// tablesVersion is the schema version. Older tables are migrated and refilled.
const tablesVersion = 2

type table struct {
	name    string
	columns []column // the first is the key
	indexed []string
	rows    func(b *Batch) any // a slice of the struct
}

type column struct{ name, kind string }

var tables = []table{
	{"campaigns", columnsOf[Campaign](), nil, func(b *Batch) any { return b.Campaigns }},
	{"codes", columnsOf[Code](), []string{"campaign_id", "customer_id"}, func(b *Batch) any { return b.Codes }},
	{"customers", columnsOf[Customer](), []string{"source_id"}, func(b *Batch) any { return b.Customers }},
	{"orders", columnsOf[Order](), []string{"source_id", "customer_id", "created_at"}, func(b *Batch) any { return b.Orders }},
	{"redemptions", columnsOf[Redemption](), []string{"order_id", "code_id", "customer_id", "redeemed_at"}, func(b *Batch) any { return b.Redemptions }},
	{"ledger", columnsOf[Entry](), []string{"code_id", "redemption_id", "happened_at"}, func(b *Batch) any { return b.Ledger }},
}

func columnsOf[T any]() (out []column) {
	for _, f := range reflect.VisibleFields(reflect.TypeFor[T]()) {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		out = append(out, column{name, f.Tag.Get("sql")})
	}
	return out
}

// IsTables reports whether the address is a database.
func (s *Settings) IsTables() bool {
	name, _, _ := strings.Cut(s.Address, "://")
	return name == "postgres" || name == "postgresql"
}

// OpenTables connects to a sink's tables, creating them if needed.
func (o Opener) OpenTables(ctx context.Context, s *Settings, sink string) (Tables, error) {
	return openPostgres(ctx, s, sink, o.Dial)
}
