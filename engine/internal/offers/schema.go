package offers

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

var schemaKind = core.DocumentKind{Kind: catalog.DocumentSchema, Name: "metadata schema", Op: core.OpSchema, Invalid: wire.KeyInvalidPayload}

// schemaContent is a stored metadata schema. Its object type is the document key.
type schemaContent struct {
	Properties  wire.Raw `json:"properties"`
	DefinedOnly bool     `json:"allow_defined_only,omitempty"`
}

type schemaCache struct {
	core.Decoded[catalog.Document, promo.Schema]
}

func (k *schemaCache) Of(d *catalog.Document) (*promo.Schema, bool) {
	return k.Find(d, func() (schema promo.Schema, err error) {
		var content schemaContent
		if err := json.Unmarshal(d.Body, &content); err != nil {
			return schema, err
		}
		read, err := promo.ReadSchema(content.Properties, content.DefinedOnly)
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
	schemaOrder      = "order"
	schemaOrderItem  = "order_item"
	SchemaProduct    = "product"
	schemaRedemption = "redemption"
	SchemaSKU        = "sku"
	schemaVoucher    = "voucher"
)

// CheckMetadata validates metadata against the project's schema for an object type. field is its
// path in the request. Every write must call it with the resulting metadata. Empty metadata skips
// required properties, so that clients that send none keep working.
func (svc *Offers) CheckMetadata(c *core.Call, object, field string, metadata []byte) error {
	return svc.checkSchema(svc.core.Catalog.View(), c, object, field, metadata)
}

// checkChangedMetadata is CheckMetadata for an update. Unchanged metadata is skipped, so that a new schema
// does not block other changes.
func (svc *Offers) checkChangedMetadata(c *core.Call, object string, before, now []byte) error {
	if bytes.Equal(before, now) {
		return nil
	}
	return svc.CheckMetadata(c, object, "metadata", now)
}

// schemaOf returns nil if there is no schema.
func (svc *Offers) schemaOf(v catalog.View, project uint32, name string) *promo.Schema {
	d, ok := v.DocumentByRef(project, catalog.DocumentSchema, name)
	if !ok {
		return nil
	}
	// A schema from a newer version is not enforced, since it would block all writes.
	schema, _ := svc.Schemas.Of(d)
	return schema
}

func (svc *Offers) checkSchema(v catalog.View, c *core.Call, object, field string, metadata []byte) error {
	if len(metadata) <= len("{}") || !v.HasDocuments() {
		return nil
	}
	named := func(name string) *promo.Schema { return svc.schemaOf(v, c.Caller.Project, name) }
	schema := named(object)
	if schema == nil {
		return nil
	}
	err := schema.Check(field, metadata, named)
	var bad *wire.FieldError
	if errors.As(err, &bad) {
		return core.Field(c, bad.Key, bad.Field, bad.Field+" "+bad.Message)
	}
	return err
}

// OwnProject returns an error unless the caller's key belongs to project, as named in a management
// API path.
func (svc *Offers) OwnProject(_ context.Context, c core.Call, project string) error {
	if p := ProjectOf(&c, svc.core.Catalog.View()); p == nil || p.ID != project {
		return core.Missing(&c, "project", project)
	}
	return nil
}

// PutMetadataSchema updates the schema named by ref. Without ref it upserts by object type. It
// applies to later writes only.
func (svc *Offers) PutMetadataSchema(ctx context.Context, c core.Call, ref string, req *wire.MetadataSchemaPut) (*wire.MetadataSchema, error) {
	if err := svc.core.Admit(ctx, &c, core.RoleAdmin); err != nil {
		return nil, err
	}
	if ref == "" && req.RelatedObject == "" {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "related_object", "is required: the object type that the schema applies to")
	}
	if err := svc.checkConsentNames(ctx, &c, req.Properties); err != nil {
		return nil, err
	}
	d, err := svc.UpsertDocument(ctx, &c, schemaKind, Upsert{ref: ref, Key: req.RelatedObject, Request: req,
		Edit: func(body []byte) ([]byte, error) {
			var s schemaContent
			if err := ReadContent(body, &s); err != nil {
				return nil, err
			}
			s.Properties, s.DefinedOnly = s.Properties.Patch(req.Properties), req.AllowDefinedOnly.Or(s.DefinedOnly)
			if _, err := promo.ReadSchema(s.Properties, s.DefinedOnly); err != nil {
				return nil, err
			}
			return json.Marshal(&s)
		}})
	if err != nil {
		return nil, err
	}
	return renderSchema(d), nil
}

// MetadataSchema returns a schema by ID or object type.
func (svc *Offers) MetadataSchema(ctx context.Context, c core.Call, ref string) (*wire.MetadataSchema, error) {
	d, err := svc.core.FindDocument(ctx, &c, schemaKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return renderSchema(d), nil
}

// MetadataSchemas lists the schemas matching filters, in the syntax of Page. ref names the list's
// data field.
func (svc *Offers) MetadataSchemas(ctx context.Context, c core.Call, ref, filters string) (*wire.List[wire.MetadataSchema], error) {
	return ListDocuments(ctx, svc, &c, schemaKind, Page{Limit: catalog.PageMax, Filters: filters}, ref, nil,
		func(_ catalog.View, d *catalog.Document) wire.MetadataSchema { return *renderSchema(d) })
}

// DeleteMetadataSchema deletes a schema: such objects may have any metadata.
func (svc *Offers) DeleteMetadataSchema(ctx context.Context, c core.Call, ref string) error {
	if err := svc.core.Admit(ctx, &c, core.RoleAdmin); err != nil {
		return err
	}
	return svc.core.DeleteDocument(ctx, &c, schemaKind, ref)
}

func renderSchema(d *catalog.Document) *wire.MetadataSchema {
	out := &wire.MetadataSchema{ID: d.ID, RelatedObject: d.Key, CreatedAt: wire.Time(d.Created), UpdatedAt: ChangedAt(d), Object: "metadata_schema"}
	var s schemaContent
	if ReadContent(d.Body, &s) == nil {
		out.AllowDefinedOnly = s.DefinedOnly
	}
	out.Properties = MetadataOr(s.Properties)
	return out
}
