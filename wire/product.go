package wire

import "encoding/json"

// Product is a catalog item. Its variants are SKUs.
type Product struct {
	ID         string     `json:"id"`
	SourceID   Nullable   `json:"source_id"`
	Name       Nullable   `json:"name"`
	Price      Opt[int64] `json:"price"` // of one unit, minor units
	Attributes []string   `json:"attributes"`
	Metadata   Raw        `json:"metadata"`
	ImageURL   Nullable   `json:"image_url"`
	CreatedAt  Time       `json:"created_at"`
	UpdatedAt  Time       `json:"updated_at,omitzero"`
	Object     string     `json:"object"` // product
	// MinPrice is the price of a unit below which no discount takes it. Scrip extension.
	MinPrice Opt[int64] `json:"min_price,omitzero"`
	// GiftCard makes a paid order of this product issue a gift card. Scrip extension.
	GiftCard *ProductGiftCard `json:"gift_card,omitempty"`
	// SKUs are its variants. A collection's list of products leaves them out.
	SKUs *SKUsOfProduct `json:"skus,omitempty"`

	// Barcodes are derived from Metadata. Scrip extension.
	Barcodes []string `json:"barcodes,omitempty"`
	// VariantOf is the handle or parent ID that the imported variants of one product share. It is
	// derived from Metadata. Scrip extension.
	VariantOf string `json:"variant_of,omitempty"`
}

// SKUsOfProduct is the list of variants embedded in a Product.
type SKUsOfProduct struct {
	Object  string `json:"object"`
	DataRef string `json:"data_ref"`
	Data    []SKU  `json:"data"`
	Total   int64  `json:"total"`
}

// SKU is a variant of a product.
type SKU struct {
	ID         string     `json:"id"`
	SourceID   Nullable   `json:"source_id"`
	ProductID  string     `json:"product_id"`
	SKU        Nullable   `json:"sku"`
	Price      Opt[int64] `json:"price"` // of one unit, minor units of Currency
	Currency   Nullable   `json:"currency"`
	Attributes Raw        `json:"attributes"`
	ImageURL   Nullable   `json:"image_url"`
	Metadata   Raw        `json:"metadata"`
	CreatedAt  Time       `json:"created_at"`
	UpdatedAt  Time       `json:"updated_at,omitzero"`
	Object     string     `json:"object"` // sku
	// MinPrice replaces that of the product, and is in Currency. Scrip extension.
	MinPrice Opt[int64] `json:"min_price,omitzero"`
	// Product is in the list of a collection only.
	Product *Product `json:"product,omitempty"`

	// Barcodes are derived from Metadata. Scrip extension.
	Barcodes []string `json:"barcodes,omitempty"`
}

// ProductPut creates or updates a product. Metadata is merged by key, and null clears a field.
type ProductPut struct {
	ID         string               `json:"id,omitempty" max:"255"`
	SourceID   string               `json:"source_id,omitempty" max:"255"`
	Name       Opt[string]          `json:"name,omitzero" null:"keep"`
	Price      Opt[int64]           `json:"price,omitzero" null:"keep"`
	MinPrice   Opt[int64]           `json:"min_price,omitzero" null:"keep"`
	Currency   string               `json:"currency,omitempty"` // must be the project's currency
	Attributes Opt[[]string]        `json:"attributes,omitzero" null:"keep" max:"255"`
	Metadata   Opt[Raw]             `json:"metadata,omitzero" null:"keep"`
	ImageURL   Opt[string]          `json:"image_url,omitzero" null:"keep"`
	GiftCard   Opt[ProductGiftCard] `json:"gift_card,omitzero" null:"keep"`
}

// SKUPut is ProductPut for a SKU.
type SKUPut struct {
	ID         string      `json:"id,omitempty" max:"255"`
	SourceID   string      `json:"source_id,omitempty" max:"255"`
	SKU        Opt[string] `json:"sku,omitzero" null:"keep"`
	Price      Opt[int64]  `json:"price,omitzero" null:"keep"`
	MinPrice   Opt[int64]  `json:"min_price,omitzero" null:"keep"`
	Currency   Opt[string] `json:"currency,omitzero" null:"keep" check:"currency"`
	Attributes Opt[Raw]    `json:"attributes,omitzero" null:"keep"`
	ImageURL   Opt[string] `json:"image_url,omitzero" null:"keep"`
	Metadata   Opt[Raw]    `json:"metadata,omitzero" null:"keep"`
}

// Object types of order lines.
const (
	ObjectProduct = "product"
	ObjectSKU     = "sku"
)

// Values of data_ref for products and SKUs.
const (
	ListProducts = "products"
	ListSKUs     = "skus"
)

// Kinds of product collections.
const (
	CollectionStatic     = "STATIC"
	CollectionAutoUpdate = "AUTO_UPDATE"
)

// ProductCollection is a set of products and SKUs that discounts and rules name.
type ProductCollection struct {
	ID   string `json:"id"`
	Name string `json:"name"`
	Type string `json:"type"`
	// Products defines a static collection, and Filter a dynamic one.
	Products  []CollectionItem `json:"products,omitempty"`
	Filter    Raw              `json:"filter,omitempty"`
	CreatedAt Time             `json:"created_at"`
	UpdatedAt Time             `json:"updated_at,omitzero"`
	Object    string           `json:"object"` // products_collection
	// Notices warn about the request that produced this response. They are not stored.
	Notices []string `json:"notices,omitempty"`
}

// ProductCollectionUpdate is the body of PUT /v1/product-collections/{id}. Absent fields are
// unchanged.
type ProductCollectionUpdate struct {
	Name   string `json:"name,omitempty" max:"255"`
	Filter Raw    `json:"filter,omitempty"`
	// Type cannot change, and may be sent back as it was read. Products replaces the members of a
	// static collection, unless it is nil.
	Type     string           `json:"type,omitempty" enum:"STATIC,AUTO_UPDATE"`
	Products []CollectionItem `json:"products,omitzero" most:"20000" empty:"keep"`
}

// CollectionItem is a product or SKU of a static collection.
type CollectionItem struct {
	ID        string `json:"id" max:"255"`
	ProductID string `json:"product_id,omitempty" max:"255"` // of a SKU
	Object    string `json:"object" enum:"product,sku"`
}

// ProductCollectionCreate is the body of POST /v1/product-collections.
type ProductCollectionCreate struct {
	Name     string           `json:"name,omitempty" max:"255"`
	Type     string           `json:"type,omitempty" enum:"STATIC,AUTO_UPDATE"`
	Products []CollectionItem `json:"products,omitempty" most:"20000"`
	Filter   Raw              `json:"filter,omitempty"`
}

// CollectionProduct is a collection member: either a product or a SKU.
type CollectionProduct struct {
	Product *Product
	SKU     *SKU
}

// MarshalJSON encodes whichever field is set.
func (p CollectionProduct) MarshalJSON() ([]byte, error) {
	if p.SKU != nil {
		return marshalPlain(p.SKU)
	}
	return marshalPlain(p.Product)
}

// UnmarshalJSON selects the type by the "object" field.
func (p *CollectionProduct) UnmarshalJSON(b []byte) error {
	var kind struct {
		Object string `json:"object"`
	}
	if err := json.Unmarshal(b, &kind); err != nil {
		return err
	}
	if kind.Object == ObjectSKU {
		return json.Unmarshal(b, &p.SKU)
	}
	return json.Unmarshal(b, &p.Product)
}
