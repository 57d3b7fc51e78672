package offers

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// This file defines the filter fields of segments and collections. See CONTRIBUTING.md for adding a
// condition.

const (
	metadataField = "metadata."
	summaryField  = "summary."
)

// customerSegmentFields are the fields other than metadata and summary.
var customerSegmentFields = map[string]func(*profile) string{
	"source_id":           func(p *profile) string { return p.customer.SourceID },
	"name":                func(p *profile) string { return p.customer.Name },
	"description":         func(p *profile) string { return p.customer.Description },
	"email":               func(p *profile) string { return p.customer.Email },
	"phone":               func(p *profile) string { return p.customer.Phone },
	"birthdate":           func(p *profile) string { return p.customer.Born() },
	"birthday":            func(p *profile) string { return p.customer.Born() },
	"address.city":        func(p *profile) string { return p.customer.Address.City },
	"address.country":     func(p *profile) string { return p.customer.Address.Country },
	"address.line_1":      func(p *profile) string { return p.customer.Address.Line1 },
	"address.line_2":      func(p *profile) string { return p.customer.Address.Line2 },
	"address.postal_code": func(p *profile) string { return p.customer.Address.PostalCode },
	"address.state":       func(p *profile) string { return p.customer.Address.State },
	"created_at":          func(p *profile) string { return instantOrNone(p.created) },
	"updated_at":          func(p *profile) string { return instantOrNone(p.updated) },
}

func instantOrNone(ms int64) string {
	if ms == 0 {
		return ""
	}
	return coupon.FormatInstant(ms)
}

// customerFacts is the input of a segment filter.
type customerFacts struct {
	*profile
	summary wire.Raw
}

func (f *customerFacts) field(name string) []byte {
	if key, ok := strings.CutPrefix(name, metadataField); ok {
		value, _ := f.customer.Metadata.Field(key)
		return value
	}
	if path, ok := strings.CutPrefix(name, summaryField); ok {
		return memberAt(f.summary, path)
	}
	if of := customerSegmentFields[name]; of != nil {
		return jsonText(of(f.profile))
	}
	return nil
}

// memberAt follows a path like "orders.total_amount".
func memberAt(object wire.Raw, path string) []byte {
	name, rest, deeper := strings.Cut(path, ".")
	value, _ := object.Field(name)
	if deeper {
		return memberAt(value, rest)
	}
	return value
}

// jsonText encodes a JSON string, or returns nil if it is empty.
func jsonText(text string) []byte {
	if text == "" {
		return nil
	}
	value, err := json.Marshal(text)
	if err != nil {
		panic("encode string: " + err.Error())
	}
	return value
}

// customerFilter validates a segment's filter and its field names.
func customerFilter(c *core.Call, text wire.Raw) error {
	// a zero date would be omitted
	summary, err := json.Marshal(&wire.CustomerSummary{Orders: wire.CustomerOrders{LastOrderDate: 1}})
	if err != nil {
		return core.AsWire(c, err)
	}
	return checkFilter(c, text, func(field string) bool {
		return customerSegmentFields[field] != nil || strings.HasPrefix(field, metadataField) ||
			strings.HasPrefix(field, summaryField) && memberAt(summary, strings.TrimPrefix(field, summaryField)) != nil
	})
}

func checkFilter(c *core.Call, text wire.Raw, known func(field string) bool) error {
	f, err := promo.ReadFilter("filter", text)
	if err != nil {
		return core.AsWire(c, err)
	}
	for _, field := range f.Fields() {
		if !known(field) {
			return core.Field(c, wire.KeyInvalidPayload, "filter."+field, "is not a filterable field; for metadata, use metadata.NAME")
		}
	}
	return nil
}

// productFields are the fields of productField other than metadata.
var productFields = []string{"attributes", "created_at", "currency", "id", "image_url", "name", "object", "price", "product_id",
	"sku", "source_id", "updated_at"}

func productFilter(c *core.Call, text wire.Raw) error {
	return checkFilter(c, text, func(field string) bool {
		return slices.Contains(productFields, field) || strings.HasPrefix(field, metadataField)
	})
}

// catalogItem is a catalog product or SKU. A SKU inherits missing fields from its product.
type catalogItem struct {
	Product, Sku *catalog.Document // either may be nil
	product      *productContent
	sku          *productContent
}

func (g *catalogItem) field(name string) []byte {
	if g.Sku == nil {
		return productField(g.Product, g.product, name)
	}
	if value := productField(g.Sku, g.sku, name); len(value) > 0 || g.Product == nil {
		return value
	}
	return productField(g.Product, g.product, name)
}

func productField(d *catalog.Document, content *productContent, name string) []byte {
	if key, ok := strings.CutPrefix(name, metadataField); ok {
		value, _ := content.Metadata.Field(key)
		return value
	}
	switch name {
	case "id":
		return jsonText(d.ID)
	case "source_id":
		return jsonText(d.Key)
	case "object":
		return jsonText(d.Kind.String())
	case "name":
		return jsonText(content.Name)
	case "sku":
		return jsonText(content.SKU)
	case "image_url":
		return jsonText(content.ImageURL)
	case "currency":
		return jsonText(content.Currency)
	case "created_at":
		return jsonText(coupon.FormatInstant(d.Created))
	case "updated_at":
		return jsonText(coupon.FormatInstant(d.Updated))
	case "product_id":
		if d.Kind == catalog.DocumentProduct {
			return jsonText(d.ID)
		}
	case "price":
		return content.price()
	case "attributes":
		return content.Attributes
	}
	return nil
}
