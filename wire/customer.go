package wire

import (
	"cmp"
	"strings"

	"github.com/go-faster/jx"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/text/datetext"
)

// Customer is the customer in a request, and the body for creating one. Lookup is by ID, then
// SourceID, then Email or Phone; a missing customer is created. Profile fields that are present
// replace stored ones. Within a request, a JSON string is shorthand for the source ID.
type Customer struct {
	ID          string  `json:"id,omitempty" max:"255"`
	SourceID    string  `json:"source_id,omitempty" max:"255" loose:"true"`
	Name        string  `json:"name,omitempty"`
	Description string  `json:"description,omitempty"`
	Email       string  `json:"email,omitempty"`
	Phone       string  `json:"phone,omitempty"`
	Birthdate   string  `json:"birthdate,omitempty"`
	Birthday    string  `json:"birthday,omitempty"`
	Address     Address `json:"address,omitzero"`
	Metadata    Raw     `json:"metadata,omitempty"`
}

// Address is a postal address. Its fields are in canonical (alphabetical) order.
type Address struct {
	City       string `json:"city,omitempty"`
	Country    string `json:"country,omitempty"`
	Line1      string `json:"line_1,omitempty"`
	Line2      string `json:"line_2,omitempty"`
	PostalCode string `json:"postal_code,omitempty"`
	State      string `json:"state,omitempty"`
}

var (
	customerFields = fieldNames{"id", "source_id", "name", "description", "email", "phone",
		"birthdate", "birthday", "address", "metadata"}
	addressFields = fieldNames{"city", "country", "line_1", "line_2", "postal_code", "state"}
)

func (c *Customer) decode(r *reader, space *[]byte) *FieldError {
	if r.d.Next() == jx.String {
		return r.text(&c.SourceID, IDBytesMax)
	}
	f := r.object(customerFields)
	f.object = "Customer"
	for f.next() {
		switch f.index {
		case 0:
			f.done(r.text(&c.ID, IDBytesMax))
		case 1:
			f.done(r.textOrInteger(&c.SourceID, IDBytesMax))
		case 2:
			f.done(r.text(&c.Name, TextBytesMax))
		case 3:
			f.done(r.text(&c.Description, TextBytesMax))
		case 4:
			f.done(r.text(&c.Email, TextBytesMax))
		case 5:
			f.done(r.text(&c.Phone, TextBytesMax))
		case 6:
			f.done(r.text(&c.Birthdate, TextBytesMax))
		case 7:
			f.done(r.text(&c.Birthday, TextBytesMax))
		case 8:
			f.done(c.Address.decode(r))
		case 9:
			f.done(r.raw(&c.Metadata, space))
		}
	}
	return f.err
}

// anyID reads a string or numeric ID and skips other values.
func (r *reader) anyID(dst *string) *FieldError {
	switch r.d.Next() {
	case jx.String:
		return r.text(dst, IDBytesMax)
	case jx.Number:
		v, err := r.d.Raw()
		if err != nil {
			return syntaxErr()
		}
		*dst = string(v)
		return nil
	}
	if r.d.Skip() != nil {
		return syntaxErr()
	}
	return nil
}

// adoptID applies a sibling customer_id as the ID or source ID. It returns false if c is already
// identified.
func (c *Customer) adoptID(id string) bool {
	switch {
	case id == "" || c.ID != "" || c.SourceID != "" || c.Email != "" || c.Phone != "":
		return false
	case strings.HasPrefix(id, coupon.PrefixCustomer):
		c.ID = id
	default:
		c.SourceID = id
	}
	return true
}

func (a *Address) decode(r *reader) *FieldError {
	into := [...]*string{&a.City, &a.Country, &a.Line1, &a.Line2, &a.PostalCode, &a.State}
	f := r.object(addressFields)
	for f.next() {
		f.done(r.text(into[f.index], TextBytesMax))
	}
	return f.err
}

// HasProfile reports whether c has fields other than ID and SourceID.
func (c *Customer) HasProfile() bool {
	return c.Name != "" || c.Description != "" || c.Email != "" || c.Phone != "" || c.Birthdate != "" ||
		c.Birthday != "" || c.Address != (Address{}) || len(c.Metadata) > 0
}

// AppendProfile appends everything but ID and SourceID as one canonical object
// (W7): the bytes that are encrypted and stored. DecodeProfile reads them back.
func (c *Customer) AppendProfile(dst []byte) []byte {
	w := writer{buf: dst}
	w.open()
	if c.Address != (Address{}) {
		w.name("address")
		c.Address.append(&w)
	}
	w.optStr("birthdate", c.Birthdate)
	w.optStr("birthday", c.Birthday)
	w.optStr("description", c.Description)
	w.optStr("email", c.Email)
	w.optRaw("metadata", c.Metadata)
	w.optStr("name", c.Name)
	w.optStr("phone", c.Phone)
	w.close()
	return w.buf
}

// DecodeProfile sets the profile fields of c from what AppendProfile wrote. The
// strings alias profile.
func (c *Customer) DecodeProfile(profile []byte) error {
	var r reader
	if err := r.start(profile); err != nil {
		return err
	}
	next := Customer{ID: c.ID, SourceID: c.SourceID}
	var space []byte
	if err := r.finish(next.decode(&r, &space)); err != nil {
		return err
	}
	next.ID, next.SourceID = c.ID, c.SourceID
	*c = next
	return nil
}

// CustomerAnswer is a customer in a response.
type CustomerAnswer struct {
	ID          string   `json:"id"`
	MergedIDs   []string `json:"merged_ids,omitempty"` // aliases of ID; Scrip extension
	SourceID    string   `json:"source_id,omitempty"`
	Name        string   `json:"name,omitempty"`
	Description string   `json:"description,omitempty"`
	Email       string   `json:"email,omitempty"`
	Phone       string   `json:"phone,omitempty"`
	Birthdate   string   `json:"birthdate,omitempty"`
	Birthday    string   `json:"birthday,omitempty"`
	Address     *Address `json:"address"` // never nil, since clients do not check
	Metadata    Raw      `json:"metadata"`
	// Summary is omitted from write responses until it is available after startup.
	Summary CustomerSummary `json:"summary,omitzero"`
	Loyalty CustomerLoyalty `json:"loyalty"`
	// Referrals, Assets and SystemMetadata are required by clients, and empty.
	Referrals      CustomerReferrals `json:"referrals"`
	Assets         CustomerAssets    `json:"assets"`
	SystemMetadata struct{}          `json:"system_metadata"`
	// Deleted is set in a replayed response if the customer has since been deleted. Scrip
	// extension.
	Deleted   bool   `json:"deleted,omitempty"`
	CreatedAt Time   `json:"created_at"`
	UpdatedAt Time   `json:"updated_at,omitzero"`
	Object    string `json:"object"` // customer
}

// CustomerSummary aggregates a customer's activity.
type CustomerSummary struct {
	// Unknown reports that the summary is not yet computed, which omits it from JSON.
	Unknown bool `json:"-"`
	// AsOf is the time up to which the counts are complete. Scrip extension.
	AsOf        Time                `json:"as_of,omitzero"`
	Redemptions CustomerRedemptions `json:"redemptions"`
	Orders      CustomerOrders      `json:"orders"`
}

// IsZero reports whether the summary is unknown.
func (s CustomerSummary) IsZero() bool { return s.Unknown }

// CustomerRedemptions counts a customer's redemptions. Declines leave no record, so failure counts
// are 0.
type CustomerRedemptions struct {
	TotalRedeemed          int64               `json:"total_redeemed"`
	TotalFailed            int64               `json:"total_failed"`
	TotalSucceeded         int64               `json:"total_succeeded"`
	TotalRolledBack        int64               `json:"total_rolled_back"`
	TotalRollbackFailed    int64               `json:"total_rollback_failed"`
	TotalRollbackSucceeded int64               `json:"total_rollback_succeeded"`
	Gift                   CustomerGift        `json:"gift"`
	LoyaltyCard            CustomerLoyaltyCard `json:"loyalty_card"`
}

// CustomerLoyaltyCard sums the points of a customer's cards.
type CustomerLoyaltyCard struct {
	RedeemedPoints int64 `json:"redeemed_points"`
	PointsToGo     int64 `json:"points_to_go"`
}

// CustomerReferrals lists the campaigns in which the customer was referred.
type CustomerReferrals struct {
	Total     int64      `json:"total"`
	Campaigns []struct{} `json:"campaigns"`
}

// CustomerAssets is always empty. It exists because clients read it without checking.
type CustomerAssets struct {
	CockpitURL string `json:"cockpit_url"`
}

// CustomerGift sums a customer's gift cards, in minor units of the project's currency.
type CustomerGift struct {
	RedeemedAmount int64 `json:"redeemed_amount"`
	AmountToGo     int64 `json:"amount_to_go"`
	// Others holds spend in other currencies. Scrip extension.
	Others *[]CurrencyAmount `json:"other_currencies,omitempty"`
}

// CurrencyAmount is a sum in one currency, in minor units.
type CurrencyAmount struct {
	Currency       string `json:"currency"`
	RedeemedAmount int64  `json:"redeemed_amount"`
}

// EarlierOrders is the body of PUT /v1/customers/{customerId}/earlier-orders: order totals from
// before the migration to Scrip.
type EarlierOrders struct {
	Count  int64 `json:"count"`
	Amount int64 `json:"amount,omitempty"` // total in minor units
	// Currency must be the project's currency.
	Currency string `json:"currency,omitempty" check:"currency"`
}

// CustomerOrders aggregates a customer's orders with redemptions. Each counts once, until fully
// rolled back. Amounts and the average cover only the project's currency.
type CustomerOrders struct {
	TotalAmount     int64 `json:"total_amount"`
	TotalCount      int64 `json:"total_count"`
	AverageAmount   int64 `json:"average_amount"`
	LastOrderAmount int64 `json:"last_order_amount"`
	LastOrderDate   Time  `json:"last_order_date,omitzero"`
	// Others is the part of TotalCount in other currencies. Scrip extension.
	Others int64 `json:"other_currencies_count,omitempty"`
}

// CustomerLoyalty holds the balance of all of a customer's loyalty cards.
type CustomerLoyalty struct {
	Points            int64 `json:"points"`
	ReferredCustomers int64 `json:"referred_customers"` // required by clients, and 0
	// Programs maps program names to points. The pointer keeps the type comparable.
	Programs *map[string]ProgramPoints `json:"campaigns"`
}

// ProgramPoints is a customer's balance and tier in a loyalty program.
type ProgramPoints struct {
	Points      int64  `json:"points"`
	LoyaltyTier string `json:"loyalty_tier,omitempty"` // id
}

// CustomerMerge is the body of POST /v1/customers/{id}/merge. Scrip extension.
type CustomerMerge struct {
	From string `json:"from" max:"255"` // ID or source ID of the customer to absorb
}

// CustomerUpdate is the body of PUT /v1/customers/{id}. null clears a field.
type CustomerUpdate struct {
	ID          string       `json:"id,omitempty"`
	SourceID    string       `json:"source_id,omitempty"`
	Name        Opt[string]  `json:"name,omitzero" null:"keep"`
	Description Opt[string]  `json:"description,omitzero" null:"keep"`
	Email       Opt[string]  `json:"email,omitzero" null:"keep"`
	Phone       Opt[string]  `json:"phone,omitzero" null:"keep"`
	Birthdate   Opt[string]  `json:"birthdate,omitzero" null:"keep"`
	Birthday    Opt[string]  `json:"birthday,omitzero" null:"keep"`
	Address     Opt[Address] `json:"address,omitzero" null:"keep"`
	Metadata    Opt[Raw]     `json:"metadata,omitzero" null:"keep"`
}

// PermanentDeletion is the response to POST /v1/customers/{customerId}/permanent-deletion.
type PermanentDeletion struct {
	ID              string      `json:"id"`
	CreatedAt       Time        `json:"created_at"`
	RelatedObjectID string      `json:"related_object_id"` // the id that the customer had
	RelatedObject   string      `json:"related_object"`    // customer
	Status          string      `json:"status"`            // DONE
	Data            DeletedData `json:"data_json"`
	Object          string      `json:"object"` // pernament_deletion (sic), as clients expect
}

// DeletedData counts deleted records. Orders and events remain, under an anonymous ID.
type DeletedData struct {
	Events         int64 `json:"events"`
	CustomerEvents int64 `json:"customer_events"`
	DailyEvents    int64 `json:"daily_events"`
	Segments       int64 `json:"segments"`
	Orders         int64 `json:"orders"`
	OrderEvents    int64 `json:"order_events"`
	Customer       int64 `json:"customer"`
}

// Born returns Birthdate or Birthday, normalized for rules and segments.
func (c *Customer) Born() string {
	text := cmp.Or(c.Birthdate, c.Birthday)
	if len(text) > 4 && text[4] == '-' {
		return text // a date, or a timestamp to read in the project's time zone
	}
	if day, problem := datetext.Birthdate(text, ""); problem == "" {
		return day
	}
	return text
}
