package domain

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

var SchemaKind = core.DocumentKind{Kind: catalog.DocumentSchema, Name: "metadata schema", Op: core.OpSchema, Invalid: wire.KeyInvalidPayload}

// SchemaContent is a stored metadata schema. Its object type is the document key.
type SchemaContent struct {
	Properties  wire.Raw `json:"properties"`
	DefinedOnly bool     `json:"allow_defined_only,omitempty"`
}

type schemaCache struct {
	core.Decoded[catalog.Document, discount.Schema]
}

func (k *schemaCache) Of(d *catalog.Document) (*discount.Schema, bool) {
	return k.Find(d, func() (schema discount.Schema, err error) {
		var content SchemaContent
		if err := json.Unmarshal(d.Body, &content); err != nil {
			return schema, err
		}
		read, err := discount.ReadSchema(content.Properties, content.DefinedOnly)
		if err != nil {
			return schema, err
		}
		return *read, nil
	})
}

// Object types that can have a schema.
const (
	schemaCampaign   = "campaign"
	SchemaCustomer   = "customer"
	SchemaOrder      = "order"
	schemaOrderItem  = "order_item"
	SchemaProduct    = "product"
	SchemaRedemption = "redemption"
	SchemaSKU        = "sku"
	SchemaVoucher    = "voucher"
)

// CheckMetadata validates metadata against the project's schema for an object type. field is its
// path in the request. Every write must call it with the resulting metadata. Empty metadata skips
// required properties, so that clients that send none keep working.
func (svc *Service) CheckMetadata(c *core.Call, object, field string, metadata []byte) error {
	return svc.CheckSchema(svc.core.Catalog.View(), c, object, field, metadata)
}

// CheckChangedMetadata is CheckMetadata for an update. Unchanged metadata is skipped, so that a new schema
// does not block other changes.
func (svc *Service) CheckChangedMetadata(c *core.Call, object string, before, now []byte) error {
	if bytes.Equal(before, now) {
		return nil
	}
	return svc.CheckMetadata(c, object, "metadata", now)
}

// schemaOf returns nil if there is no schema.
func (svc *Service) schemaOf(v catalog.View, project uint32, name string) *discount.Schema {
	d, ok := v.DocumentByRef(project, catalog.DocumentSchema, name)
	if !ok {
		return nil
	}
	// A schema from a newer version is not enforced, since it would block all writes.
	schema, _ := svc.Schemas.Of(d)
	return schema
}

func (svc *Service) CheckSchema(v catalog.View, c *core.Call, object, field string, metadata []byte) error {
	return svc.checkSchema(v, c, object, field, metadata, func(s *discount.Schema) *discount.Schema { return s })
}

// CheckPartialSchema is CheckSchema for metadata to which a later request may add required keys.
func (svc *Service) CheckPartialSchema(v catalog.View, c *core.Call, object, field string, metadata []byte) error {
	return svc.checkSchema(v, c, object, field, metadata, (*discount.Schema).WithoutRequired)
}

func (svc *Service) checkSchema(v catalog.View, c *core.Call, object, field string, metadata []byte, adapt func(*discount.Schema) *discount.Schema) error {
	if len(metadata) <= len("{}") || !v.HasDocuments() {
		return nil
	}
	named := func(name string) *discount.Schema { return svc.schemaOf(v, c.Caller.Project, name) }
	schema := named(object)
	if schema == nil {
		return nil
	}
	err := adapt(schema).Check(field, metadata, named)
	var bad *wire.FieldError
	if errors.As(err, &bad) {
		return core.Field(c, bad.Key, bad.Field, bad.Field+" "+bad.Message)
	}
	return err
}

// MetadataSchema returns a schema by ID or object type.
func (svc *Service) MetadataSchema(ctx context.Context, c core.Call, ref string) (*wire.MetadataSchema, error) {
	d, err := svc.core.FindDocument(ctx, &c, SchemaKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return RenderSchema(d), nil
}

func RenderSchema(d *catalog.Document) *wire.MetadataSchema {
	out := &wire.MetadataSchema{ID: d.ID, RelatedObject: d.Key, CreatedAt: wire.Time(d.Created), UpdatedAt: ChangedAt(d), Object: "metadata_schema"}
	var s SchemaContent
	if ReadContent(d.Body, &s) == nil {
		out.AllowDefinedOnly = s.DefinedOnly
	}
	out.Properties = MetadataOr(s.Properties)
	return out
}

// CheckOrderSchemas validates the metadata of an order and its lines. Error fields start with
// prefix.
func (svc *Service) CheckOrderSchemas(v catalog.View, c *core.Call, o *wire.Order, prefix string) error {
	if !v.HasDocuments() {
		return nil
	}
	return svc.CheckOrderMetadata(v, c, o, prefix, func(object, field string, metadata []byte) error {
		return svc.CheckSchema(v, c, object, field, metadata)
	})
}

func hasLineMetadata(o *wire.Order) bool {
	for i := range o.Items {
		if len(o.Items[i].Metadata) > 0 {
			return true
		}
	}

	return false
}

// CheckOrderMetadata calls check for the metadata of an order and, if lines have a schema, of each line.
func (svc *Service) CheckOrderMetadata(v catalog.View, c *core.Call, o *wire.Order, prefix string, check func(object, field string, metadata []byte) error) error {
	if len(o.Metadata) > 0 {
		if err := check(SchemaOrder, prefix+"metadata", o.Metadata); err != nil {
			return err
		}
	}
	if !hasLineMetadata(o) || svc.schemaOf(v, c.Caller.Project, schemaOrderItem) == nil {
		return nil
	}
	for i := range o.Items {
		if len(o.Items[i].Metadata) == 0 || IsPlaceholder(o.Items[i].Metadata) {
			continue
		}
		if err := check(schemaOrderItem, prefix+"items["+strconv.Itoa(i)+"].metadata", o.Items[i].Metadata); err != nil {
			return err
		}
	}
	return nil
}
