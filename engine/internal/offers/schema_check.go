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
		return in.E.metadataMeets(in.View, in.C, object, field, metadata)
	}
	if err := check(schemaRedemption, "metadata", in.req.Metadata); err != nil {
		return err
	}
	if said := in.req.Customer; said != nil && len(said.Metadata) > 0 {
		if who := in.who(); who != nil {
			if err := check(SchemaCustomer, "customer.metadata", who.said.Metadata); err != nil {
				return err
			}
		}
	}
	if in.req.Order == nil {
		return nil
	}
	return in.E.orderMeetsSchemas(in.View, in.C, in.req.Order, "order.")
}

// orderMeetsSchemas validates the metadata of an order and its lines. Error fields start with
// prefix.
func (e *Offers) orderMeetsSchemas(v catalog.View, c *core.Call, o *wire.Order, prefix string) error {
	if !v.HasDocuments() {
		return nil
	}
	if err := e.metadataMeets(v, c, schemaOrder, prefix+"metadata", o.Metadata); err != nil {
		return err
	}
	for i := range o.Items {
		if len(o.Items[i].Metadata) == 0 {
			continue
		}
		if err := e.metadataMeets(v, c, schemaOrderItem, prefix+"items["+strconv.Itoa(i)+"].metadata", o.Items[i].Metadata); err != nil {
			return err
		}
	}
	return nil
}
