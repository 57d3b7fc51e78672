package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// listMetadataSchemas handles GET /v1/metadata-schemas, which shops call during checkout.
func listMetadataSchemas(x *exchange) error { return x.schemas(wire.ListSchemas) }

func (x *exchange) schemas(ref string) error {
	q, p := x.query(), queries.Page{}
	q.filters(&p)
	return wholeList(x, q, func() (*wire.List[wire.MetadataSchema], error) {
		return x.server.engine.Campaigns.MetadataSchemas(x.ctx, x.call, ref, p.Filters)
	})
}

// managedSchemaID checks that the management path names the key's project and returns the schema ID.
func (x *exchange) managedSchemaID() (schema string, err error) {
	id, err := x.idParam()
	if err != nil {
		return "", err
	}
	if err := x.server.engine.Campaigns.OwnProject(x.ctx, x.call, id); err != nil {
		return "", err
	}
	return x.pathParam("metadataSchemaId")
}

// manageSchemas handles GET /management/v1/projects/{projectId}/metadata-schemas.
func manageSchemas(x *exchange) error {
	if _, err := x.managedSchemaID(); err != nil {
		return err
	}
	return x.schemas(wire.ListData)
}

func manageSchema(x *exchange) error {
	id, err := x.managedSchemaID()
	if err != nil {
		return err
	}
	return readOne(x, func(ctx context.Context, c engine.Call, _ string) (*wire.MetadataSchema, error) {
		return x.server.engine.Domain.MetadataSchema(ctx, c, id)
	})
}

func putMetadataSchema(x *exchange) error {
	id, err := x.managedSchemaID()
	if err != nil {
		return err
	}
	return putOne(x, func(ctx context.Context, c engine.Call, _ string, req *wire.MetadataSchemaPut) (*wire.MetadataSchema, error) {
		return x.server.engine.Campaigns.PutMetadataSchema(ctx, c, id, req)
	})
}

func deleteMetadataSchema(x *exchange) error {
	id, err := x.managedSchemaID()
	if err != nil {
		return err
	}
	return deleteOne(x, func(ctx context.Context, c engine.Call, _ string) error {
		return x.server.engine.Campaigns.DeleteMetadataSchema(ctx, c, id)
	})
}
