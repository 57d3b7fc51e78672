package client

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// ImportCustomersCSV uploads a CSV file of customers and returns the job that changes or
// creates them. Everything else is as with ImportCSV. Options: Key.
func (c *Client) ImportCustomersCSV(ctx context.Context, file io.Reader, opts ...Option) (*wire.Accepted, error) {
	return c.ImportList(ctx, "customers", file, "", opts...)
}

// ImportProductsCSV does it for products. Their prices are in major units. Options: Key.
func (c *Client) ImportProductsCSV(ctx context.Context, file io.Reader, opts ...Option) (*wire.Accepted, error) {
	return c.ImportList(ctx, "products", file, "", opts...)
}

// ImportSKUsCSV does it for SKUs, whose products must be there. Options: Key.
func (c *Client) ImportSKUsCSV(ctx context.Context, file io.Reader, opts ...Option) (*wire.Accepted, error) {
	return c.ImportList(ctx, "skus", file, "", opts...)
}

// TryCustomersCSV says what would come of a file of customers, and changes nothing.
func (c *Client) TryCustomersCSV(ctx context.Context, file io.Reader) (*wire.ImportReport, error) {
	return c.TryList(ctx, "customers", file, "")
}

// TryProductsCSV does it for products.
func (c *Client) TryProductsCSV(ctx context.Context, file io.Reader) (*wire.ImportReport, error) {
	return c.TryList(ctx, "products", file, "")
}

// TrySKUsCSV does it for SKUs.
func (c *Client) TrySKUsCSV(ctx context.Context, file io.Reader) (*wire.ImportReport, error) {
	return c.TryList(ctx, "skus", file, "")
}

// UpdateCustomers changes or creates many customers with one job. Options: Key.
func (c *Client) UpdateCustomers(ctx context.Context, all []wire.Customer, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, changing(http.MethodPost, opts, "customers", "bulk", "async"), all)
}

// UpdateProducts changes or creates many products with one job. Options: Key.
func (c *Client) UpdateProducts(ctx context.Context, all []wire.ProductPut, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, changing(http.MethodPost, opts, "products", "bulk", "async"), all)
}

// ImportOrders creates or changes many orders with one job. Options: Key.
func (c *Client) ImportOrders(ctx context.Context, all []wire.OrderPut, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, changing(http.MethodPost, opts, "orders", "import"), all)
}

// TryOrders says what would come of ImportOrders, and changes nothing.
func (c *Client) TryOrders(ctx context.Context, all []wire.OrderPut) (*wire.ImportReport, error) {
	q := changing(http.MethodPost, nil, "orders", "import")
	q.query = url.Values{"dry": {"true"}}
	return send[wire.ImportReport](ctx, c, q, all)
}

// UpdateVouchers changes many codes with one job. Options: Key.
func (c *Client) UpdateVouchers(ctx context.Context, all []wire.VoucherUpdate, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, changing(http.MethodPost, opts, "vouchers", "bulk", "async"), all)
}

// PreviewMatching says how many codes a change of all that match would touch. It changes nothing.
func (c *Client) PreviewMatching(ctx context.Context, req *wire.MatchingChange) (*wire.MatchingPreview, error) {
	return send[wire.MatchingPreview](ctx, c, asking(nil, "vouchers", "bulk", "preview"), req)
}

// ChangeMatching changes or deletes all codes that match with one job. With the selection of a preview
// it touches what that has counted. Options: Key.
func (c *Client) ChangeMatching(ctx context.Context, req *wire.MatchingChange, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, changing(http.MethodPost, opts, "vouchers", "bulk", "matching"), req)
}

// ChangeCustomersMetadata gives metadata to each of the customers that the request names.
// Options: Key.
func (c *Client) ChangeCustomersMetadata(ctx context.Context, req *wire.MetadataChange, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, changing(http.MethodPost, opts, "customers", "metadata", "async"), req)
}

// ChangeProductsMetadata does it for products. Options: Key.
func (c *Client) ChangeProductsMetadata(ctx context.Context, req *wire.MetadataChange, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, changing(http.MethodPost, opts, "products", "metadata", "async"), req)
}

// ChangeVouchersMetadata does it for codes. Options: Key.
func (c *Client) ChangeVouchersMetadata(ctx context.Context, req *wire.MetadataChange, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, changing(http.MethodPost, opts, "vouchers", "metadata", "async"), req)
}
