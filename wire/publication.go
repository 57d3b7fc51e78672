package wire

// ListPublications is the data_ref of publication lists.
const ListPublications = "publications"

// PublicationCreate is the body of POST /v1/publications, which assigns codes to a customer.
type PublicationCreate struct {
	Customer *Customer `json:"customer,omitempty"`
	// Set Voucher or Campaign. Each may be a string or an echoed object.
	Voucher  *PublishedVoucher  `json:"voucher,omitempty"`
	Campaign *PublishedCampaign `json:"campaign,omitempty"`
	// SourceID deduplicates the publication: a repeat returns the first response.
	SourceID string `json:"source_id,omitempty" max:"255"`
	// JoinOnce returns the customer's existing code of the campaign, if any. The campaign can also
	// enable this.
	JoinOnce bool   `json:"join_once,omitempty"`
	Channel  string `json:"channel,omitempty" max:"255"`
	Metadata Raw    `json:"metadata,omitempty"`
}

// PublishedVoucher names a code.
type PublishedVoucher struct {
	Code string `json:"code,omitempty" max:"1024"`
}

// PublishedCampaign selects a campaign and the number of codes to assign.
type PublishedCampaign struct {
	Name  string     `json:"name,omitempty"` // or the id
	ID    string     `json:"id,omitempty" max:"255"`
	Count Opt[int64] `json:"count,omitzero"` // absent: 1
}

// byName is an object that can be abbreviated to a JSON string.
type byName interface{ shorthand() *string }

func (v *PublishedVoucher) shorthand() *string  { return &v.Code }
func (c *PublishedCampaign) shorthand() *string { return &c.Name }

// Publication records an assignment of codes to a customer.
type Publication struct {
	ID         string       `json:"id"`
	Object     string       `json:"object"` // publication
	CreatedAt  Time         `json:"created_at"`
	CustomerID string       `json:"customer_id"`
	TrackingID string       `json:"tracking_id,omitempty"` // the customer's source id
	SourceID   Nullable     `json:"source_id"`
	Channel    string       `json:"channel"`
	Metadata   Raw          `json:"metadata"`
	Result     string       `json:"result"` // SUCCESS
	Customer   *PublishedTo `json:"customer"`
	VouchersID []string     `json:"vouchers_id"`
	// Voucher is set for one code, and Vouchers for several.
	Voucher  *Voucher `json:"voucher,omitempty"`
	Vouchers []string `json:"vouchers,omitempty"`
	// Replayed reports that the assignment already existed; nothing changed. Scrip extension.
	Replayed bool `json:"replayed,omitempty"`
}

// PublishedTo is the customer of a publication. The last three fields are always null, but strict
// clients require them.
type PublishedTo struct {
	SimpleCustomer
	Summary   *struct{} `json:"summary"`
	Loyalty   *struct{} `json:"loyalty"`
	Referrals *struct{} `json:"referrals"`
}

// Values of HeldRedeemable.HolderRole.
const (
	HolderOwner    = "OWNER"
	HolderReferrer = "REFERRER"
	HolderReferee  = "REFEREE"
)

// Values of RedeemableDetails.Status.
const (
	HeldActive       = "ACTIVE"
	HeldUsed         = "USED"
	HeldDisabled     = "DISABLED"
	HeldNotActiveYet = "NOT_ACTIVE_YET"
	HeldExpired      = "EXPIRED"
	HeldNoBalance    = "NO_BALANCE"
)

// HeldRedeemable is a code in the wallet of a customer.
type HeldRedeemable struct {
	ID               string            `json:"id"`
	CreatedAt        Time              `json:"created_at"` // time of assignment
	RedeemableID     string            `json:"redeemable_id"`
	RedeemableObject string            `json:"redeemable_object"` // voucher
	CustomerID       string            `json:"customer_id"`
	HolderRole       string            `json:"holder_role"`
	CampaignID       string            `json:"campaign_id,omitempty"`
	CampaignType     string            `json:"campaign_type,omitempty"`
	VoucherType      string            `json:"voucher_type"`
	Redeemable       RedeemableDetails `json:"redeemable"`
	Object           string            `json:"object"` // redeemable_holder
}

// RedeemableDetails holds a code and its current status.
type RedeemableDetails struct {
	Type    string   `json:"type"` // voucher
	Voucher *Voucher `json:"voucher"`
	Status  string   `json:"status"`
}
