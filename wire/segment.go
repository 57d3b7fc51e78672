package wire

// Segment types. The last two are equivalent in Scrip: membership is evaluated on demand.
const (
	SegmentStatic     = "static"
	SegmentAutoUpdate = "auto-update"
	SegmentPassive    = "passive"
)

// MembersMax limits the size of static segments and collections.
const MembersMax = 20_000

// Segment is a set of customers.
type Segment struct {
	ID   string `json:"id"`
	Name string `json:"name"`
	Type string `json:"type"`
	// Filter defines membership. Static segments have none.
	Filter Raw `json:"filter,omitempty"`
	// CustomersCount is the size of a static segment. Scrip extension.
	CustomersCount Opt[int64] `json:"customers_count,omitzero"`
	CreatedAt      Time       `json:"created_at"`
	UpdatedAt      Time       `json:"updated_at,omitzero"`
	Object         string     `json:"object"` // segment
}

// SegmentCreate is the body of POST /v1/segments.
type SegmentCreate struct {
	Name      string   `json:"name,omitempty" max:"255"`
	Type      string   `json:"type,omitempty" enum:"static,auto-update,passive"`
	Customers []string `json:"customers,omitempty" max:"255" most:"20000"` // ids or source ids
	Filter    Raw      `json:"filter,omitempty"`
}

// SegmentName identifies one of a customer's segments.
type SegmentName struct {
	ID     string `json:"id"`
	Name   string `json:"name"`
	Object string `json:"object"` // segment
}

// Category groups campaigns and promotion tiers for the stacking rules.
type Category struct {
	ID   string `json:"id"`
	Name string `json:"name"`
	// Hierarchy orders redeemables: the lowest comes first.
	Hierarchy int64  `json:"hierarchy"`
	CreatedAt Time   `json:"created_at"`
	UpdatedAt Time   `json:"updated_at,omitzero"`
	Object    string `json:"object"` // category
}

// CategoryPut is the body of POST and PUT of a category.
type CategoryPut struct {
	Name      Opt[string] `json:"name,omitzero" max:"255"`
	Hierarchy Opt[int64]  `json:"hierarchy,omitzero"`
}

// ListSchemas is the data_ref of metadata schema lists.
const ListSchemas = "schemas"

// MetadataSchema constrains the metadata of an object type.
type MetadataSchema struct {
	ID            string `json:"id"`
	RelatedObject string `json:"related_object"`
	// Properties has the definition of each member by its name.
	Properties       Raw    `json:"properties"`
	AllowDefinedOnly bool   `json:"allow_defined_only"`
	CreatedAt        Time   `json:"created_at"`
	UpdatedAt        Time   `json:"updated_at,omitzero"`
	Object           string `json:"object"` // metadata_schema
}

// MetadataSchemaPut creates or updates a schema. Properties is merged by key, and null removes one.
type MetadataSchemaPut struct {
	RelatedObject    string    `json:"related_object,omitempty" max:"255"`
	AllowDefinedOnly Opt[bool] `json:"allow_defined_only,omitzero"`
	Properties       Raw       `json:"properties,omitempty"`
}
