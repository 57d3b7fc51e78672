package redemption

import (
	"github.com/scrip-engine/scrip/engine/internal/domain"
)

// checkSchemas validates a request's metadata against the project's schemas.
func (in *requestState) checkSchemas() error {
	if !in.View.HasDocuments() {
		return nil
	}
	check := func(object, field string, metadata []byte) error {
		if in.quote {
			return in.Service.domain.CheckPartialSchema(in.View, in.Call, object, field, metadata)
		}
		return in.Service.domain.CheckSchema(in.View, in.Call, object, field, metadata)
	}
	if err := check(domain.SchemaRedemption, "metadata", in.req.Metadata); err != nil {
		return err
	}
	if requested := in.req.Customer; requested != nil && len(requested.Metadata) > 0 {
		if profile := in.customerProfile(); profile != nil {
			if err := check(domain.SchemaCustomer, "customer.metadata", profile.Customer.Metadata); err != nil {
				return err
			}
		}
	}
	if in.req.Order == nil {
		return nil
	}
	return in.Service.domain.CheckOrderMetadata(in.View, in.Call, in.req.Order, "order.", check)
}

// admitLines is Core.AdmitLines for the request's order.
func (in *requestState) admitLines(willStore bool) error {
	if in.req.Order == nil {
		return nil
	}

	return in.Service.core.AdmitLines(in.Call, in.req.Order.Items, willStore)
}
