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

// schemaContent is what the catalog keeps of a metadata schema. What it is about is the
// document's key.
type schemaContent struct {
	Properties  wire.Raw `json:"properties"`
	DefinedOnly bool     `json:"allow_defined_only,omitempty"`
}

// schemaCache keeps schemas as they are asked.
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

// Objects that have metadata, as schemas name them.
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

// CheckMetadata refuses metadata that do not meet the project's schema for such objects. field
// is where they stand in the request. Whoever writes an object with metadata calls it, with
// the metadata as they will be. An object without any is not asked for those that the schema
// requires: clients that know of no metadata go on working.
func (e *Offers) CheckMetadata(c *core.Call, object, field string, metadata []byte) error {
	return e.metadataMeets(e.core.Catalog.View(), c, object, field, metadata)
}

// checkChanged is CheckMetadata for a change of an object. Metadata that it leaves as they were
// are not asked: a new schema does not stop other changes.
func (e *Offers) checkChanged(c *core.Call, object string, before, now []byte) error {
	if bytes.Equal(before, now) {
		return nil
	}
	return e.CheckMetadata(c, object, "metadata", now)
}

// schemaOf returns nil where there is none.
func (e *Offers) schemaOf(v catalog.View, project uint32, name string) *promo.Schema {
	d, ok := v.DocumentByRef(project, catalog.DocumentSchema, name)
	if !ok {
		return nil
	}
	// One that a later version wrote is not enforced by this one: nobody could write.
	schema, _ := e.Schemas.Of(d)
	return schema
}

func (e *Offers) metadataMeets(v catalog.View, c *core.Call, object, field string, metadata []byte) error {
	if len(metadata) <= len("{}") || !v.HasDocuments() {
		return nil
	}
	named := func(name string) *promo.Schema { return e.schemaOf(v, c.Caller.Project, name) }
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

// OwnProject refuses a project to which the caller's key does not belong. The paths of the
// management API name one.
func (e *Offers) OwnProject(_ context.Context, c core.Call, project string) error {
	if p := ProjectOf(&c, e.core.Catalog.View()); p == nil || p.ID != project {
		return core.Missing(&c, "project", project)
	}
	return nil
}

// PutMetadataSchema changes the schema that ref names. Without ref it creates one, or changes
// the one that is about the same objects. It holds for what is written from then on.
func (e *Offers) PutMetadataSchema(ctx context.Context, c core.Call, ref string, req *wire.MetadataSchemaPut) (*wire.MetadataSchema, error) {
	if err := e.core.Admit(ctx, &c, core.RoleAdmin); err != nil {
		return nil, err
	}
	if ref == "" && req.RelatedObject == "" {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "related_object", "is required: the object type that the schema applies to")
	}
	if err := e.checkConsentNames(ctx, &c, req.Properties); err != nil {
		return nil, err
	}
	d, err := e.UpsertDocument(ctx, &c, schemaKind, Upsert{ref: ref, Key: req.RelatedObject, Said: req,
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

// MetadataSchema reads a schema by its id, or by what it is about.
func (e *Offers) MetadataSchema(ctx context.Context, c core.Call, ref string) (*wire.MetadataSchema, error) {
	d, err := e.core.FindDocument(ctx, &c, schemaKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return renderSchema(d), nil
}

// MetadataSchemas lists schemas that filters let through, as in Page; ref is the name under which
// the list carries them.
func (e *Offers) MetadataSchemas(ctx context.Context, c core.Call, ref, filters string) (*wire.List[wire.MetadataSchema], error) {
	return ListDocuments(ctx, e, &c, schemaKind, Page{Limit: catalog.PageMax, Filters: filters}, ref, nil,
		func(_ catalog.View, d *catalog.Document) wire.MetadataSchema { return *renderSchema(d) })
}

// DeleteMetadataSchema deletes a schema: such objects may have any metadata.
func (e *Offers) DeleteMetadataSchema(ctx context.Context, c core.Call, ref string) error {
	if err := e.core.Admit(ctx, &c, core.RoleAdmin); err != nil {
		return err
	}
	return e.core.DeleteDocument(ctx, &c, schemaKind, ref)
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
