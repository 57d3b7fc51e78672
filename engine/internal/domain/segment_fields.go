package domain

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// This file defines the filter fields of segments and collections. See CONTRIBUTING.md for adding a
// condition.

const (
	MetadataField = productindex.MetadataField
	summaryField  = "summary."
)

// customerSegmentFields are the fields other than metadata and summary.
var customerSegmentFields = map[string]func(*Profile) string{
	"source_id":           func(p *Profile) string { return p.Customer.SourceID },
	"name":                func(p *Profile) string { return p.Customer.Name },
	"description":         func(p *Profile) string { return p.Customer.Description },
	"email":               func(p *Profile) string { return p.Customer.Email },
	"phone":               func(p *Profile) string { return p.Customer.Phone },
	"birthdate":           func(p *Profile) string { return p.Customer.Born() },
	"birthday":            func(p *Profile) string { return p.Customer.Born() },
	"address.city":        func(p *Profile) string { return p.Customer.Address.City },
	"address.country":     func(p *Profile) string { return p.Customer.Address.Country },
	"address.line_1":      func(p *Profile) string { return p.Customer.Address.Line1 },
	"address.line_2":      func(p *Profile) string { return p.Customer.Address.Line2 },
	"address.postal_code": func(p *Profile) string { return p.Customer.Address.PostalCode },
	"address.state":       func(p *Profile) string { return p.Customer.Address.State },
	"created_at":          func(p *Profile) string { return instantOrNone(p.Created) },
	"updated_at":          func(p *Profile) string { return instantOrNone(p.Updated) },
}

func instantOrNone(ms int64) string {
	if ms == 0 {
		return ""
	}
	return coupon.FormatInstant(ms)
}

// CustomerFacts is the input of a segment filter.
type CustomerFacts struct {
	*Profile
	Summary wire.Raw
}

func (f *CustomerFacts) Field(name string) []byte {
	if key, ok := strings.CutPrefix(name, MetadataField); ok {
		value, _ := f.Customer.Metadata.Field(key)
		return value
	}
	if path, ok := strings.CutPrefix(name, summaryField); ok {
		return memberAt(f.Summary, path)
	}
	if getter := customerSegmentFields[name]; getter != nil {
		return productindex.JSONText(getter(f.Profile))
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

// CustomerFilter validates a segment's filter and its field names.
func CustomerFilter(c *core.Call, text wire.Raw) error {
	// a zero date would be omitted
	summary, err := json.Marshal(&wire.CustomerSummary{Orders: wire.CustomerOrders{LastOrderDate: 1}})
	if err != nil {
		return core.AsWire(c, err)
	}
	return checkFilter(c, text, func(field string) bool {
		return customerSegmentFields[field] != nil || strings.HasPrefix(field, MetadataField) ||
			strings.HasPrefix(field, summaryField) && memberAt(summary, strings.TrimPrefix(field, summaryField)) != nil
	})
}

func checkFilter(c *core.Call, text wire.Raw, known func(field string) bool) error {
	f, err := discount.ReadFilter("filter", text)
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

// productFields are the fields of productindex.Item other than metadata.
var productFields = []string{"attributes", "created_at", "currency", "id", "image_url", "name", "object", "price", "product_id",
	"sku", "source_id", "updated_at"}

func ProductFilter(c *core.Call, text wire.Raw) error {
	return checkFilter(c, text, func(field string) bool {
		return slices.Contains(productFields, field) || strings.HasPrefix(field, MetadataField)
	})
}
