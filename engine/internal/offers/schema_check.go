package offers

import (
	"strconv"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// checkSchemas validates a request's metadata against the project's schemas.
func (in *input) checkSchemas() error {
	if !in.View.HasDocuments() {
		return nil
	}
	check := func(object, field string, metadata []byte) error {
		return in.E.checkSchema(in.View, in.C, object, field, metadata)
	}
	if err := check(schemaRedemption, "metadata", in.req.Metadata); err != nil {
		return err
	}
	if requested := in.req.Customer; requested != nil && len(requested.Metadata) > 0 {
		if who := in.customerProfile(); who != nil {
			if err := check(SchemaCustomer, "customer.metadata", who.customer.Metadata); err != nil {
				return err
			}
		}
	}
	if in.req.Order == nil {
		return nil
	}
	return in.E.checkOrderSchemas(in.View, in.C, in.req.Order, "order.")
}

// checkOrderSchemas validates the metadata of an order and its lines. Error fields start with
// prefix.
func (svc *Offers) checkOrderSchemas(v catalog.View, c *core.Call, o *wire.Order, prefix string) error {
	if !v.HasDocuments() {
		return nil
	}
	if err := svc.checkSchema(v, c, schemaOrder, prefix+"metadata", o.Metadata); err != nil {
		return err
	}
	for i := range o.Items {
		if len(o.Items[i].Metadata) == 0 {
			continue
		}
		if err := svc.checkSchema(v, c, schemaOrderItem, prefix+"items["+strconv.Itoa(i)+"].metadata", o.Items[i].Metadata); err != nil {
			return err
		}
	}
	return nil
}
