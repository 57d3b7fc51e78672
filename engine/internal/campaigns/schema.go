package campaigns

import (
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// OwnProject returns an error unless the caller's key belongs to project, as named in a management
// API path.
func (svc *Service) OwnProject(_ context.Context, c core.Call, project string) error {
	if p := domain.ProjectOf(&c, svc.core.Catalog.View()); p == nil || p.ID != project {
		return core.Missing(&c, "project", project)
	}
	return nil
}

// PutMetadataSchema updates the schema named by ref. Without ref it upserts by object type. It
// applies to later writes only.
func (svc *Service) PutMetadataSchema(ctx context.Context, c core.Call, ref string, req *wire.MetadataSchemaPut) (*wire.MetadataSchema, error) {
	if err := svc.core.Admit(ctx, &c, core.RoleAdmin); err != nil {
		return nil, err
	}
	if ref == "" && req.RelatedObject == "" {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "related_object", "is required: the object type that the schema applies to")
	}
	if err := svc.customers.CheckConsentNames(&c, req.Properties); err != nil {
		return nil, err
	}
	d, err := svc.domain.UpsertDocument(ctx, &c, domain.SchemaKind, domain.Upsert{Ref: ref, Key: req.RelatedObject, Request: req,
		Edit: func(body []byte) ([]byte, error) {
			var s domain.SchemaContent
			if err := domain.ReadContent(body, &s); err != nil {
				return nil, err
			}
			s.Properties, s.DefinedOnly = s.Properties.Patch(req.Properties), req.AllowDefinedOnly.Or(s.DefinedOnly)
			if _, err := discount.ReadSchema(s.Properties, s.DefinedOnly); err != nil {
				return nil, err
			}
			return json.Marshal(&s)
		}})
	if err != nil {
		return nil, err
	}
	return domain.RenderSchema(d), nil
}

// MetadataSchemas lists the schemas matching filters, in the syntax of Page. ref names the list's
// data field.
func (svc *Service) MetadataSchemas(ctx context.Context, c core.Call, ref, filters string) (*wire.List[wire.MetadataSchema], error) {
	return lists.ListDocuments(ctx, svc.lists, &c, domain.SchemaKind, queries.Page{Limit: catalog.PageMax, Filters: filters}, ref, nil,
		func(_ catalog.View, d *catalog.Document) wire.MetadataSchema { return *domain.RenderSchema(d) })
}

// DeleteMetadataSchema deletes a schema: such objects may have any metadata.
func (svc *Service) DeleteMetadataSchema(ctx context.Context, c core.Call, ref string) error {
	if err := svc.core.Admit(ctx, &c, core.RoleAdmin); err != nil {
		return err
	}
	return svc.core.DeleteDocument(ctx, &c, domain.SchemaKind, ref)
}
