package bulk

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Exports page through the regular list operations. To support a new object type, add a case to
// baseExportType.

// exportType describes an exportable object type.
type exportType struct {
	shape *lists.Shape
	// columns overrides filter paths by column name. Nonexistent paths yield empty columns for
	// client compatibility.
	columns        map[string]string
	defaultColumns []string
	// priced is set if the file's prices can be reimported.
	priced bool
	// codes is set if the file can be reimported as codes.
	codes     bool
	moneyless bool
	// unordered is set if sorting is unsupported.
	unordered bool
	// read visits the JSON of each object in a page and returns the next cursor, or "" at the end.
	read func(ctx context.Context, c core.Call, p queries.Page, visit func(object []byte) error) (next string, err error)
}

const emptyPath = "$nothing"

var (
	voucherColumns = map[string]string{
		"active": "active", "value": "$value", "customer_id": "holder_id", "qr_code": "assets.qr.url",
		"bar_code": "assets.barcode.url", "discount_effect": "discount.effect", "discount_amount_limit": "discount.amount_limit",
		"discount_unit_type": "discount.unit_type", "discount_unit_effect": "discount.effect", "formula": emptyPath, "validation_rules_id": emptyPath,
		"validity_timeframe_interval": emptyPath, "validity_timeframe_duration": emptyPath, "validity_day_of_week": emptyPath}
	publicationColumns = map[string]string{"code": "voucher.code", "date": "created_at", "campaign": "voucher.campaign", "is_winner": emptyPath}
	redemptionColumns  = map[string]string{"promotion_tier_id": "promotion_tier.id"}
	customerColumns    = map[string]string{
		"address_city": "address.city", "address_state": "address.state", "address_line_1": "address.line_1", "address_line_2": "address.line_2",
		"address_country": "address.country", "address_postal_code": "address.postal_code",
		"redemptions_total_redeemed": "summary.redemptions.total_redeemed", "redemptions_total_failed": "summary.redemptions.total_failed",
		"redemptions_total_succeeded": "summary.redemptions.total_succeeded", "redemptions_total_rolled_back": "summary.redemptions.total_rolled_back",
		"redemptions_total_rollback_failed":    "summary.redemptions.total_rollback_failed",
		"redemptions_total_rollback_succeeded": "summary.redemptions.total_rollback_succeeded",
		"orders_total_amount":                  "summary.orders.total_amount", "orders_total_count": "summary.orders.total_count",
		"orders_average_amount": "summary.orders.average_amount", "orders_last_order_amount": "summary.orders.last_order_amount",
		"orders_last_order_date": "summary.orders.last_order_date", "loyalty_points": "loyalty.points",
		"loyalty_referred_customers": "loyalty.referred_customers"}
)

// exportTypeOf returns nil for an unknown object type.
func (b *Bulk) exportTypeOf(p *catalog.Project, req *wire.ExportCreate) *exportType {
	kind := b.baseExportType(p, req)
	if kind != nil && !kind.moneyless {
		kind.columns = maps.Clone(kind.columns)
		if kind.columns == nil {
			kind.columns = map[string]string{}
		}
		kind.columns[currencyColumn] = currencyMember
	}
	return kind
}

func (b *Bulk) baseExportType(p *catalog.Project, req *wire.ExportCreate) *exportType {
	campaign := req.Parameters.CampaignID
	switch req.ExportedObject {
	case "voucher":
		return &exportType{shape: lists.VoucherShape(), columns: voucherColumns, codes: true, defaultColumns: []string{"code", "voucher_type", "value", "discount_type"},
			read: func(ctx context.Context, c core.Call, page queries.Page, visit func([]byte) error) (string, error) {
				l, err := b.vouchers.Vouchers(ctx, c, queries.VoucherQuery{Page: page, Campaign: campaign})
				return eachObject(l, err, inCurrency(encodeExported, currencyOfVoucher(p)), visit)
			}}
	case "redemption":
		return &exportType{shape: lists.RedemptionShape(wire.ListRedemptions), columns: redemptionColumns,
			defaultColumns: []string{"id", "object", "voucher_code", "customer_id", "date", "result"},
			read: func(ctx context.Context, c core.Call, page queries.Page, visit func([]byte) error) (string, error) {
				l, err := b.reports.Redemptions(ctx, c, queries.RedemptionQuery{Page: page, Campaign: campaign})
				return eachObject(l, err, inCurrency(nil, currencyOfEntry(p)), visit)
			}}
	case "customer":
		return &exportType{shape: lists.CustomerShape(), columns: customerColumns, defaultColumns: []string{"name", "source_id"},
			read: func(ctx context.Context, c core.Call, page queries.Page, visit func([]byte) error) (string, error) {
				l, err := b.customers.Customers(ctx, c, queries.CustomerQuery{Page: page})
				return eachObject(l, err, inCurrency(nil, projectCurrency[wire.CustomerAnswer](p)), visit)
			}}
	case "voucher_transactions":
		return &exportType{shape: lists.TransactionShape(), columns: map[string]string{"status": emptyPath, "voucher_code": codeMember},
			defaultColumns: []string{"id", "type", "source_id", "reason", "source", "balance", "amount", "created_at"},
			read: func(ctx context.Context, c core.Call, p queries.Page, visit func([]byte) error) (string, error) {
				return b.eachTransaction(ctx, c, p, campaign, visit)
			}}
	case "points_expiration":
		return &exportType{shape: vouchers.PointsBucketShape(), defaultColumns: []string{"id", "campaign_id", "voucher_id", "points", "status", "expires_at"}, moneyless: true, unordered: true,
			read: func(ctx context.Context, c core.Call, p queries.Page, visit func([]byte) error) (string, error) {
				return b.vouchers.EachBucket(ctx, c, p, campaign, visit)
			}}
	case "publication":
		return &exportType{shape: publications.PublicationShape(), columns: publicationColumns, moneyless: true, defaultColumns: []string{"voucher_code", "customer_id", "date", "channel"},
			read: func(ctx context.Context, c core.Call, p queries.Page, visit func([]byte) error) (string, error) {
				l, err := b.publications.Publications(ctx, c, queries.PublicationQuery{Page: p, Campaign: campaign})
				return eachObject(l, err, nil, visit)
			}}
	case "order":
		return &exportType{shape: lists.OrderShape(), defaultColumns: []string{"id", "source_id", "status"},
			read: func(ctx context.Context, c core.Call, page queries.Page, visit func([]byte) error) (string, error) {
				l, err := b.orders.Orders(ctx, c, queries.OrderQuery{Page: page})
				return eachObject(l, err, inCurrency(nil, func(o *wire.OrderCalculated) string { return cmp.Or(o.Currency, p.Currency) }), visit)
			}}
	case "product":
		return &exportType{shape: lists.ShapeOf[wire.Product]("product", wire.ListProducts), priced: true,
			defaultColumns: []string{"id", "name", "price", "image_url", "source_id", "attributes", "created_at"},
			read: func(ctx context.Context, c core.Call, page queries.Page, visit func([]byte) error) (string, error) {
				l, err := b.campaigns.Products(ctx, c, page)
				return eachObject(l, err, inCurrency(nil, projectCurrency[wire.Product](p)), visit)
			}}
	case "sku":
		return &exportType{shape: lists.ShapeOf[wire.SKU]("SKU", wire.ListSKUs), priced: true,
			defaultColumns: []string{"id", "sku", "product_id", "currency", "price", "image_url", "source_id", "attributes", "created_at", productSourceColumn},
			columns:        map[string]string{productSourceColumn: productSourceMember},
			read: func(ctx context.Context, c core.Call, page queries.Page, visit func([]byte) error) (string, error) {
				l, err := lists.ListDocuments(ctx, b.lists, &c, campaigns.SkuKind, page, wire.ListSKUs, nil, func(v catalog.View, d *catalog.Document) wire.SKU { return *render.SKU(v, d) })
				return eachObject(l, err, inCurrency(b.encodeSKU(p), func(s *wire.SKU) string { return cmp.Or(string(s.Currency), p.Currency) }), visit)
			}}
	}
	return nil
}

// eachObject visits each object of a page as JSON. A nil encode uses the API response encoding.
func eachObject[T any](l *wire.List[T], err error, encode encoder[T], visit func([]byte) error) (next string, _ error) {
	if err != nil {
		return "", err
	}
	if encode == nil {
		encode = func(dst []byte, o *T) ([]byte, error) { return wire.AppendObject(dst, o) }
	}
	var object []byte
	for i := range l.Data {
		if object, err = encode(object[:0], &l.Data[i]); err == nil {
			err = visit(object)
		}
		if err != nil {
			return "", err
		}
	}
	if !l.HasMore {
		return "", nil
	}
	return l.NextCursor, nil
}

// productSourceColumn identifies a SKU's product portably.
const productSourceColumn, productSourceMember = "product_source_id", "$product_source_id"

func (b *Bulk) encodeSKU(p *catalog.Project) encoder[wire.SKU] {
	return func(dst []byte, s *wire.SKU) ([]byte, error) {
		dst, err := wire.AppendObject(dst, s)
		if err != nil {
			return dst, err
		}
		source := ""
		if d, ok := b.core.Catalog.View().DocumentByRef(p.Ordinal, catalog.DocumentProduct, s.ProductID); ok {
			source = d.Key
		}
		dst = append(dst[:len(dst)-1], `,"`+productSourceMember+`":`...)
		return append(wire.AppendText(dst, source), '}'), nil
	}
}

// encodeExported encodes v with a synthetic $value field.
func encodeExported(dst []byte, v *wire.Voucher) ([]byte, error) {
	dst = v.AppendJSON(dst)
	dst = append(dst[:len(dst)-1], `,"$value":`...)
	switch d := v.Discount; {
	case v.Gift != nil:
		dst = strconv.AppendInt(dst, v.Gift.Balance.Value, 10)
	case v.LoyaltyCard != nil:
		dst = strconv.AppendInt(dst, v.LoyaltyCard.Balance.Value, 10)
	case d == nil:
		dst = append(dst, "null"...)
	case d.PercentOff.Set:
		dst = wire.AppendPercent(dst, d.PercentOff.Value)
	default:
		dst = strconv.AppendInt(dst, max(d.AmountOff.Value, d.FixedAmount.Value, d.UnitOff.Value), 10)
	}
	return append(dst, '}'), nil
}

// eachTransaction paginates by card, so each ledger is complete.
func (b *Bulk) eachTransaction(ctx context.Context, c core.Call, p queries.Page, campaign string, visit func([]byte) error) (next string, err error) {
	w, err := b.lists.ReadFilters(&c, domain.ProjectOf(&c, b.core.Catalog.View()), lists.TransactionShape(), p.Filters)
	if err != nil {
		return "", err
	}
	cards := queries.VoucherQuery{Page: queries.Page{Limit: p.Limit, Cursor: p.Cursor, Order: p.Order}, Campaign: campaign}
	if only := w.Only("campaign_id"); only != "" {
		cards.Campaign = only
	}
	if item := w.Only("voucher_id"); item != "" {
		cards.Code = item
	}
	l, err := b.vouchers.Vouchers(ctx, c, cards)
	if err != nil {
		return "", err
	}
	for i := range l.Data {
		if l.Data[i].Gift == nil && l.Data[i].LoyaltyCard == nil {
			continue
		}
		card := currencyOfVoucher(domain.ProjectOf(&c, b.core.Catalog.View()))(&l.Data[i])
		listPage := queries.Page{Limit: lists.ExportPage, Order: p.Order, Filters: p.Filters}
		for more := true; more; more = listPage.Cursor != "" {
			entries, err := b.vouchers.Transactions(ctx, c, l.Data[i].ID, listPage)
			if core.IsKey(err, wire.KeyNotFound) {
				break // deleted concurrently
			}
			if listPage.Cursor, err = eachObject(entries, err, inCurrency(withCode(l.Data[i].Code), func(*wire.Transaction) string { return card }), visit); err != nil {
				return "", err
			}
		}
	}
	if !l.HasMore {
		return "", nil
	}
	return l.NextCursor, nil
}

// codeMember adds the card's code to ledger entries, which have only its ID.
const codeMember = "$code"

func withCode(code string) encoder[wire.Transaction] {
	return func(dst []byte, t *wire.Transaction) ([]byte, error) {
		dst, err := wire.AppendObject(dst, t)
		if err != nil {
			return dst, err
		}
		dst = append(dst[:len(dst)-1], `,"`+codeMember+`":`...)
		return append(wire.AppendText(dst, code), '}'), nil
	}
}

func (x *exportType) column(name string) (string, bool) {
	if path, ok := x.columns[name]; ok {
		return path, true
	}
	return x.shape.Path(name)
}

func (x *exportType) validColumns() string {
	names := slices.Concat(x.defaultColumns, slices.Collect(maps.Keys(x.columns)), x.shape.Names())
	slices.Sort(names)
	return strings.Join(slices.Compact(names), ", ")
}
