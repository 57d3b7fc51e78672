package wire

// PublicKeys holds a project's policy for public (browser) keys. Scrip extension.
type PublicKeys struct {
	// Origins lists allowed origins, such as https://shop.example.
	Origins []string `json:"origins"`
	// Allow lists operations allowed besides validation: redeem, reserve.
	Allow []string `json:"allow"`
}

// PublicKeysUpdate replaces the lists present.
type PublicKeysUpdate struct {
	Origins Opt[[]string] `json:"origins,omitzero" null:"keep" max:"255"`
	Allow   Opt[[]string] `json:"allow,omitzero" null:"keep" max:"64"`
}

// CustomerTokenCreate is the body of POST /v1/customers/{customerId}/token.
type CustomerTokenCreate struct {
	// TTL is the token's lifetime in seconds. It defaults to 15 minutes.
	TTL Opt[int64] `json:"ttl,omitzero"`
}

// CustomerToken authenticates a customer in public key requests. Scrip extension.
type CustomerToken struct {
	Token      string `json:"token"`
	CustomerID string `json:"customer_id"`
	ExpiresAt  Time   `json:"expires_at"`
	Object     string `json:"object"` // customer_token
}

// Guesser is a network, customer or public key tracked by brute-force protection for codes declined
// without a reason. Scrip extension.
type Guesser struct {
	ID string `json:"id"` // used to clear the entry
	// One of these identifies the source.
	Network    string `json:"network,omitempty"`
	CustomerID string `json:"customer_id,omitempty"`
	KeyID      string `json:"key_id,omitempty"`

	WrongGuesses int64 `json:"wrong_guesses"`
	Since        Time  `json:"since"`
	// StoppedUntil is the end of the block, if blocked.
	StoppedUntil Time   `json:"stopped_until,omitzero"`
	Object       string `json:"object"` // guesser
}
