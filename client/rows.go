package client

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// ImportCustomersCSV is like ImportCSV but upserts customers. Options: Key.
func (c *Client) ImportCustomersCSV(ctx context.Context, file io.Reader, opts ...Option) (*wire.Accepted, error) {
	return c.ImportList(ctx, "customers", file, "", opts...)
}

// ImportProductsCSV is like ImportCSV but upserts products, with prices in major units. Options:
// Key.
func (c *Client) ImportProductsCSV(ctx context.Context, file io.Reader, opts ...Option) (*wire.Accepted, error) {
	return c.ImportList(ctx, "products", file, "", opts...)
}

// ImportSKUsCSV is like ImportCSV but upserts SKUs of existing products. Options: Key.
func (c *Client) ImportSKUsCSV(ctx context.Context, file io.Reader, opts ...Option) (*wire.Accepted, error) {
	return c.ImportList(ctx, "skus", file, "", opts...)
}

// TryCustomersCSV is a dry run of ImportCustomersCSV.
func (c *Client) TryCustomersCSV(ctx context.Context, file io.Reader) (*wire.ImportReport, error) {
	return c.TryList(ctx, "customers", file, "")
}

// TryProductsCSV is a dry run of ImportProductsCSV.
func (c *Client) TryProductsCSV(ctx context.Context, file io.Reader) (*wire.ImportReport, error) {
	return c.TryList(ctx, "products", file, "")
}

// TrySKUsCSV is a dry run of ImportSKUsCSV.
func (c *Client) TrySKUsCSV(ctx context.Context, file io.Reader) (*wire.ImportReport, error) {
	return c.TryList(ctx, "skus", file, "")
}

// UpdateCustomers changes or creates many customers with one job. Options: Key.
func (c *Client) UpdateCustomers(ctx context.Context, all []wire.Customer, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, writeCall(http.MethodPost, opts, "customers", "bulk", "async"), all)
}

// UpdateProducts changes or creates many products with one job. Options: Key.
func (c *Client) UpdateProducts(ctx context.Context, all []wire.ProductPut, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, writeCall(http.MethodPost, opts, "products", "bulk", "async"), all)
}

// ImportOrders creates or changes many orders with one job. Options: Key.
func (c *Client) ImportOrders(ctx context.Context, all []wire.OrderPut, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, writeCall(http.MethodPost, opts, "orders", "import"), all)
}

// TryOrders is a dry run of ImportOrders.
func (c *Client) TryOrders(ctx context.Context, all []wire.OrderPut) (*wire.ImportReport, error) {
	q := writeCall(http.MethodPost, nil, "orders", "import")
	q.query = url.Values{"dry": {"true"}}
	return send[wire.ImportReport](ctx, c, q, all)
}

// UpdateVouchers changes many codes with one job. Options: Key.
func (c *Client) UpdateVouchers(ctx context.Context, all []wire.VoucherUpdate, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, writeCall(http.MethodPost, opts, "vouchers", "bulk", "async"), all)
}

// PreviewMatching counts the codes that ChangeMatching would affect.
func (c *Client) PreviewMatching(ctx context.Context, req *wire.MatchingChange) (*wire.MatchingPreview, error) {
	return send[wire.MatchingPreview](ctx, c, queryCall(nil, "vouchers", "bulk", "preview"), req)
}

// ChangeMatching starts a job that updates or deletes all matching codes. Given a preview's
// selection, it affects the codes counted there. Options: Key.
func (c *Client) ChangeMatching(ctx context.Context, req *wire.MatchingChange, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, writeCall(http.MethodPost, opts, "vouchers", "bulk", "matching"), req)
}

// ChangeCustomersMetadata sets metadata on the listed customers. Options: Key.
func (c *Client) ChangeCustomersMetadata(ctx context.Context, req *wire.MetadataChange, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, writeCall(http.MethodPost, opts, "customers", "metadata", "async"), req)
}

// ChangeProductsMetadata sets metadata on the listed products. Options: Key.
func (c *Client) ChangeProductsMetadata(ctx context.Context, req *wire.MetadataChange, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, writeCall(http.MethodPost, opts, "products", "metadata", "async"), req)
}

// ChangeVouchersMetadata sets metadata on the listed codes. Options: Key.
func (c *Client) ChangeVouchersMetadata(ctx context.Context, req *wire.MetadataChange, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, writeCall(http.MethodPost, opts, "vouchers", "metadata", "async"), req)
}
