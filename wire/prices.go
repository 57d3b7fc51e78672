package wire

// PricesMax is the maximum number of lines in a PricesRequest.
const PricesMax = 200

// PricesRequest is the body of POST /v1/prices. It has the order and customer of a validation, and
// no redeemables. Decode it with DecodeCart.
type PricesRequest = ValidateRequest

// Prices is the response of POST /v1/prices.
type Prices struct {
	Object  string  `json:"object"`
	DataRef string  `json:"data_ref"`
	Data    []Price `json:"data"` // in the order of the request's lines
	Total   int64   `json:"total"`
}

// Price is the price of one unit of a line, in minor units.
type Price struct {
	Price int64 `json:"price"`
	// SalePrice equals Price if no sale applies.
	SalePrice int64 `json:"sale_price"`
}
