package httpapi

import (
	"slices"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

type route struct {
	method string
	path   string
	// name is the metric label and the name in the log.
	name   string
	access access
	// area is the permission area checked for users and scoped keys.
	area     staff.Area
	data     dataPolicy
	approval approvalPolicy
	dry      dryPolicy
	priority priority
	barrier  barrierPolicy
	// repeatable lists the query parameters that may occur several times.
	repeatable []string
	// idList names a query parameter with a page of IDs, which can exceed queryValueBytesMax.
	idList string
	// unmaskedFilter is a field that callers may filter by even if they see masked data.
	unmaskedFilter string

	body   bodyKind
	handle handler
	// limit is the maximum body size in bytes; 0 uses the body kind's default.
	limit int
	// fast enables the fast path. The route must be a POST without path parameters, or a PUT whose
	// path ends in its only one. Its handler must not read the query or headers, and must return
	// errPending instead of blocking.
	fast bool
	// fastStale extends the fast path to requests whose whole query is consistency=stale.
	fastStale bool
	// decodesDry marks routes whose decoder reads or rejects a dry run flag in the body, which saves
	// checkout a second pass over the cart.
	decodesDry bool
	// minimal enables Prefer: return=minimal.
	minimal bool
	// stale enables consistency=stale on a read. Validations call validationConsistency instead.
	stale bool
	// linked accepts a link token instead of an API key.
	linked bool
	// redeems marks the routes whose requests scrip_engine_redemptions_total counts.
	redeems bool
	// takesQuote allows a larger body, if it has a quote.
	takesQuote bool
	// pays marks the routes that record a payment. They are admitted above the concurrency limit.
	pays bool
	// changes marks shoppers' writes that take an idempotency key, and are not counted as redemptions.
	changes bool
	// scans replaces RequestTimeout with scanTimeout, for a request that can visit all codes or promotions.
	scans bool
	// statesCash marks a route other than POST whose response can have a refund.
	statesCash bool

	// idName is the first path parameter other than {code}. The router sets it and the fields
	// below.
	idName  string
	managed bool // under /management/v1
	metrics *routeMetrics
	// staleQuery marks the copy of a fastStale route that matches consistency=stale.
	staleQuery bool
}

// keyed reports whether r accepts an Idempotency-Key, as mutating POSTs and writes that state cash do.
func (r *route) keyed() bool {
	isOfShopper := r.access == accessClient || r.access == accessCustomer
	mutates := r.access == accessChange || r.access == accessAdmin || isOfShopper && (r.redeems || r.changes)

	return r.statesCash || r.method == fasthttp.MethodPost && mutates
}

// Operations lists the routes in the form "GET /v1/vouchers/{code}". The Voucherify compatibility
// page is generated from it.
func Operations() (names []string) {
	for _, r := range routes(new(engine.Services)) {
		names = append(names, r.method+" "+r.path)
	}
	return names
}

const (
	get  = fasthttp.MethodGet
	post = fasthttp.MethodPost
	put  = fasthttp.MethodPut
	del  = fasthttp.MethodDelete
)

// routes returns the route table (H4). A new endpoint needs an entry with its policy, and a
// description in docs/openapi.yaml. Write a handler only if no adapter in route_adapters.go fits.
func routes(e *engine.Services) []route {
	return slices.Concat(keyRoutes(e), memberRoutes(e), managementRoutes(e), demoRoutes(), webhookRoutes(e), sinkRoutes(e), sourceRoutes(e), automationRoutes(e), pinRoutes(e), approvalRoutes(e), liabilityRoutes(e), promotionReportRoutes(e), backtestRoutes(e), planRoutes(e), branchRoutes(e), staffRoutes(e), portalRoutes(e))
}

// keyRoutes returns the main routes, for API keys and for users whose role permits.
func keyRoutes(e *engine.Services) []route {
	return []route{
		{method: post, path: tokenPath, name: "oauth.token", access: accessToken, data: dataNone, priority: priorityNormal, barrier: barrierNoState, body: bodyForm, handle: oauthToken},
		{method: post, path: "/v1/oauth/introspect", name: "oauth.introspect", access: accessRead, area: staff.Project, data: dataNone, dry: dryHarmless, priority: priorityNormal, body: bodyForm, handle: introspectToken},
		{method: post, path: "/v1/oauth/token/revoke", name: "oauth.revoke", access: accessRead, area: staff.Project, data: dataNone, priority: priorityNormal, body: bodyForm, handle: revokeToken},

		{method: post, path: "/v1/redemptions", name: "redemptions.create", access: accessChange, area: staff.Redeem, data: dataMasked, approval: approvalNever, dry: dryHandled, priority: priorityCheckout, barrier: barrierInService, body: bodyJSON, handle: redeem, decodesDry: true, redeems: true, takesQuote: true, pays: true, minimal: true, fast: true},
		{method: post, path: "/v1/redemptions/batch", name: "redemptions.batch", access: accessChange, area: staff.RedeemMany, data: dataMasked, approval: approvalNever, priority: priorityCheckout, barrier: barrierInHandler, body: bodyJSON, handle: redeemBatch, decodesDry: true, redeems: true, limit: coupon.BatchBodyBytesMax, minimal: true},
		{method: get, path: "/v1/redemptions", name: "redemptions.list", access: accessRead, area: staff.Redemptions, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listRedemptions, stale: true},
		{method: get, path: "/v1/redemptions/{redemptionId}", name: "redemptions.get", access: accessRead, area: staff.Redemptions, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: byID(e.Orders.Redemption), stale: true},
		{method: post, path: "/v1/redemptions/{redemptionId}/rollback", name: "redemptions.rollback", access: accessChange, area: staff.RollBack, data: dataMasked, approval: approvalNever, priority: priorityCheckout, body: bodyJSON, handle: rollBackOne, decodesDry: true},
		{method: post, path: "/v1/redemptions/{redemptionId}/rollbacks", name: "redemptions.rollbacks", access: accessChange, area: staff.RollBack, data: dataMasked, approval: approvalNever, priority: priorityCheckout, body: bodyJSON, handle: rollBackAll, decodesDry: true},
		{method: post, path: "/v1/redemptions/{redemptionId}/returns", name: "redemptions.returns", access: accessChange, area: staff.RollBack, data: dataMasked, approval: approvalNever, dry: dryHandled, priority: priorityCheckout, body: bodyJSON, handle: returnItems, decodesDry: true},
		{method: post, path: "/v1/validations", name: "validations.create", access: accessRead, area: staff.Try, data: dataMasked, dry: dryHandled, priority: priorityBySession, barrier: barrierInService, body: bodyJSON, handle: validate, decodesDry: true, minimal: true, fast: true, fastStale: true},
		{method: del, path: "/v1/sessions/{sessionKey}", name: "sessions.end", access: accessChange, area: staff.Redeem, data: dataMasked, approval: approvalNever, priority: priorityCheckout, body: bodyNone, handle: deleteByID(e.Redemption.EndSession)},
		{method: post, path: "/v1/explain", name: "explain", access: accessRead, area: staff.Try, data: dataMasked, dry: dryHarmless, priority: priorityBrowse, body: bodyJSON, handle: explain},
		{method: get, path: "/v1/prospects/{offerId}", name: "prospects.get", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityBrowse, body: bodyNone, handle: getProspect},
		{method: post, path: "/v1/find", name: "find", access: accessRead, area: staff.Project, data: dataMasked, dry: dryHarmless, priority: priorityReport, body: bodyJSON, handle: find},

		{method: post, path: "/v1/vouchers", name: "vouchers.create", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: createVoucher},
		{method: get, path: "/v1/vouchers", name: "vouchers.list", access: accessRead, area: staff.Codes, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listVouchers, stale: true},
		{method: post, path: "/v1/vouchers/import", name: "vouchers.import", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalQueued, dry: dryHandled, priority: priorityNormal, body: bodyUploadArray, handle: importInto(jobs.FormatJSON), repeatable: importParams},
		{method: post, path: "/v1/vouchers/importCSV", name: "vouchers.import_csv", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalQueued, dry: dryHandled, priority: priorityNormal, body: bodyUploadCSV, handle: importInto(jobs.FormatCSV), repeatable: importParams},
		{method: post, path: "/v1/vouchers/publish", name: "vouchers.publish", access: accessChange, area: staff.HandOut, data: dataAssigned, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: publish},
		{method: post, path: "/v1/vouchers/{code}", name: "vouchers.create_code", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: createVoucherWithCode},
		{method: get, path: "/v1/vouchers/{code}", name: "vouchers.get", access: accessRead, area: staff.Code, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: byID(e.Vouchers.Voucher), stale: true},
		{method: put, path: "/v1/vouchers/{code}", name: "vouchers.update", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Vouchers.UpdateVoucher)},
		{method: del, path: "/v1/vouchers/{code}", name: "vouchers.delete", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteVoucher},
		{method: post, path: "/v1/vouchers/{code}/enable", name: "vouchers.enable", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: setEnabled(e.Vouchers.SetVoucherEnabled, true)},
		{method: post, path: "/v1/vouchers/{code}/disable", name: "vouchers.disable", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: setEnabled(e.Vouchers.SetVoucherEnabled, false)},
		{method: del, path: "/v1/vouchers/{code}/sessions/{sessionKey}", name: "vouchers.release_session", access: accessChange, area: staff.Redeem, data: dataMasked, approval: approvalNever, priority: priorityCheckout, body: bodyNone, handle: releaseSession},
		{method: post, path: "/v1/vouchers/{code}/balance", name: "vouchers.balance", access: accessChange, area: staff.Goodwill, data: dataMasked, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Vouchers.ChangeBalance)},
		{method: get, path: "/v1/vouchers/{code}/transactions", name: "vouchers.transactions", access: accessRead, area: staff.Balances, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listTransactions},
		{method: get, path: "/v1/vouchers/{code}/timeline", name: "vouchers.timeline", access: accessRead, area: staff.Code, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listOfCode(e.Reports.Timeline)},
		{method: post, path: "/v1/vouchers/{code}/validate", name: "vouchers.validate", access: accessRead, area: staff.Try, data: dataMasked, dry: dryHandled, priority: priorityBySession, barrier: barrierInService, body: bodyJSON, handle: validateVoucher, decodesDry: true},
		{method: post, path: "/v1/vouchers/{code}/redemption", name: "vouchers.redeem", access: accessChange, area: staff.Redeem, data: dataMasked, approval: approvalNever, dry: dryHandled, priority: priorityCheckout, barrier: barrierInService, body: bodyJSON, handle: redeemVoucher, decodesDry: true, redeems: true, minimal: true},
		{method: get, path: "/v1/vouchers/{code}/redemption", name: "vouchers.redemptions", access: accessRead, area: staff.Code, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listOfCode(e.Reports.VoucherRedemptions)},
		{method: get, path: "/v1/vouchers/{code}/publications", name: "vouchers.publications", access: accessRead, area: staff.Code, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listVoucherPublications},
		{method: get, path: "/v1/codes.csv", name: "vouchers.export", access: accessRead, area: staff.Exports, data: dataFile, priority: priorityNormal, body: bodyNone, handle: exportAllCSV},
		{method: get, path: "/v1/liability", name: "liability", access: accessRead, area: staff.Liability, data: dataMasked, priority: priorityReport, body: bodyNone, handle: liability},

		{method: post, path: "/v1/campaigns", name: "campaigns.create", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Campaigns.CreateCampaign)},
		{method: get, path: "/v1/campaigns", name: "campaigns.list", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listCampaigns, stale: true},
		{method: get, path: "/v1/campaigns/{campaignId}", name: "campaigns.get", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byID(e.Campaigns.Campaign), stale: true},
		{method: put, path: "/v1/campaigns/{campaignId}", name: "campaigns.update", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.UpdateCampaign)},
		{method: del, path: "/v1/campaigns/{campaignId}", name: "campaigns.delete", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyNone, handle: deleteCampaign},
		{method: post, path: "/v1/campaigns/{campaignId}/enable", name: "campaigns.enable", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyNone, handle: setEnabled(e.Campaigns.SetCampaignEnabled, true)},
		{method: post, path: "/v1/campaigns/{campaignId}/disable", name: "campaigns.disable", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: setEnabled(e.Campaigns.SetCampaignEnabled, false)},
		{method: get, path: "/v1/campaigns/{campaignId}/summary", name: "campaigns.summary", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: campaignSummary},
		{method: get, path: "/v1/campaigns/{campaignId}/live", name: "campaigns.live", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityReport, barrier: barrierNoQuorum, body: bodyNone, handle: byID(e.Reports.CampaignLive)},
		{method: get, path: "/v1/campaigns/{campaignId}/report", name: "campaigns.report", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: campaignReport},
		{method: get, path: "/v1/overview/campaigns", name: "overview.campaigns", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: campaignOverview},
		{method: get, path: "/v1/overview/week", name: "overview.week", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: withoutInput(e.Reports.WeekOverview)},
		{method: post, path: "/v1/campaigns/{campaignId}/preflight", name: "campaigns.preflight", access: accessRead, area: staff.Offers, data: dataMasked, dry: dryHarmless, priority: priorityReport, body: bodyJSON, handle: preflight},
		{method: post, path: "/v1/campaigns/{campaignId}/vouchers", name: "campaigns.add_vouchers", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: addVouchers},
		{method: get, path: "/v1/campaigns/{campaignId}/codes.csv", name: "campaigns.export", access: accessRead, area: staff.Exports, data: dataFile, priority: priorityNormal, body: bodyNone, handle: exportCampaignCSV},
		{method: post, path: "/v1/campaigns/{campaignId}/vouchers/{code}", name: "campaigns.add_voucher", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: addVoucherWithCode},
		{method: post, path: "/v1/campaigns/{campaignId}/import", name: "campaigns.import", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalQueued, dry: dryHandled, priority: priorityNormal, body: bodyUploadArray, handle: importInto(jobs.FormatJSON), repeatable: importParams},
		{method: post, path: "/v1/campaigns/{campaignId}/importCSV", name: "campaigns.import_csv", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalQueued, dry: dryHandled, priority: priorityNormal, body: bodyUploadCSV, handle: importInto(jobs.FormatCSV), repeatable: importParams},

		{method: post, path: "/v1/customers", name: "customers.put", access: accessChange, area: staff.Customers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Customers.PutCustomer)},
		{method: get, path: "/v1/customers", name: "customers.list", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listCustomers, stale: true, unmaskedFilter: anyFilter},
		{method: get, path: "/v1/customers/{customerId}", name: "customers.get", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: byID(e.Customers.Customer), stale: true},
		{method: put, path: "/v1/customers/{customerId}", name: "customers.update", access: accessChange, area: staff.Customers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Customers.UpdateCustomer)},
		{method: del, path: "/v1/customers/{customerId}", name: "customers.delete", access: accessChange, area: staff.Customers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Customers.DeleteCustomer)},
		{method: post, path: "/v1/customers/{customerId}/permanent-deletion", name: "customers.delete_permanently", access: accessChange, area: staff.Customers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withoutFields(byID(e.Customers.DeleteCustomerPermanently))},
		{method: get, path: "/v1/consents", name: "consents.list", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: withoutInput(e.Customers.Consents)},
		{method: put, path: "/v1/customers/{customerId}/consents", name: "customers.consents", access: accessChange, area: staff.Customers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: updateConsents},
		{method: post, path: "/v1/customers/{customerId}/merge", name: "customers.merge", access: accessChange, area: staff.Customers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Customers.MergeCustomers)},

		{method: post, path: "/v1/products", name: "products.put", access: accessChange, area: staff.Products, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.PutProduct)},
		{method: get, path: "/v1/products", name: "products.list", access: accessRead, area: staff.Products, data: dataNone, priority: priorityReport, body: bodyNone, handle: listProducts, repeatable: []string{"identifier"}},
		{method: get, path: "/v1/products/{productId}", name: "products.get", access: accessRead, area: staff.Products, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byID(e.Campaigns.Product)},
		{method: put, path: "/v1/products/{productId}", name: "products.update", access: accessChange, area: staff.Products, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.PutProduct)},
		{method: del, path: "/v1/products/{productId}", name: "products.delete", access: accessChange, area: staff.Products, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Campaigns.DeleteProduct)},
		{method: post, path: "/v1/products/{productId}/skus", name: "skus.put", access: accessChange, area: staff.Products, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byChildIDWithBody("skuId", e.Campaigns.PutSKU)},
		{method: get, path: "/v1/products/{productId}/skus", name: "skus.list", access: accessRead, area: staff.Products, data: dataNone, priority: priorityReport, body: bodyNone, handle: pagedByID(e.Campaigns.SKUs)},
		{method: put, path: "/v1/products/{productId}/skus/{skuId}", name: "skus.update", access: accessChange, area: staff.Products, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byChildIDWithBody("skuId", e.Campaigns.PutSKU)},
		{method: del, path: "/v1/products/{productId}/skus/{skuId}", name: "skus.delete", access: accessChange, area: staff.Products, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByChildID("skuId", e.Campaigns.DeleteSKU)},
		{method: get, path: "/v1/skus/{skuId}", name: "skus.get", access: accessRead, area: staff.Products, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byID(e.Campaigns.SKU)},
		{method: post, path: "/v1/product-collections", name: "product_collections.create", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Campaigns.CreateProductCollection), limit: listBodyBytesMax},
		{method: get, path: "/v1/product-collections", name: "product_collections.list", access: accessRead, area: staff.Products, data: dataNone, priority: priorityReport, body: bodyNone, handle: paged(e.Campaigns.ProductCollections)},
		{method: get, path: "/v1/product-collections/{productCollectionId}", name: "product_collections.get", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byID(e.Campaigns.ProductCollection)},
		{method: put, path: "/v1/product-collections/{productCollectionId}", name: "product_collections.update", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.UpdateProductCollection), limit: listBodyBytesMax},
		{method: del, path: "/v1/product-collections/{productCollectionId}", name: "product_collections.delete", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Campaigns.DeleteProductCollection)},
		{method: get, path: "/v1/product-collections/{productCollectionId}/products", name: "product_collections.products", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: pagedByID(e.Campaigns.CollectionProducts)},
		{method: post, path: "/v1/segments", name: "segments.create", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Customers.CreateSegment), limit: listBodyBytesMax},
		{method: get, path: "/v1/segments", name: "segments.list", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: paged(e.Customers.Segments)},
		{method: get, path: "/v1/segments/{segmentId}", name: "segments.get", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: byID(e.Customers.Segment)},
		{method: del, path: "/v1/segments/{segmentId}", name: "segments.delete", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalQueued, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Customers.DeleteSegment)},
		{method: get, path: "/v1/customers/{customerId}/segments", name: "customers.segments", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: byID(e.Customers.CustomerSegments)},
		{method: post, path: "/v1/categories", name: "categories.put", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.PutCategory)},
		{method: get, path: "/v1/categories", name: "categories.list", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: paged(e.Campaigns.Categories)},
		{method: get, path: "/v1/categories/{categoryId}", name: "categories.get", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byID(e.Campaigns.Category)},
		{method: put, path: "/v1/categories/{categoryId}", name: "categories.update", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.PutCategory)},
		{method: del, path: "/v1/categories/{categoryId}", name: "categories.delete", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Campaigns.DeleteCategory)},
		{method: get, path: "/v1/metadata-schemas", name: "metadata_schemas.list", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listMetadataSchemas},
		{method: get, path: "/v1/metadata-schemas/{resource}", name: "metadata_schemas.get", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byID(e.Domain.MetadataSchema)},
		{method: post, path: "/management/v1/projects/{projectId}/metadata-schemas", name: "metadata_schemas.put", access: accessAdmin, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: putMetadataSchema},
		{method: get, path: "/management/v1/projects/{projectId}/metadata-schemas", name: "metadata_schemas.manage", access: accessAdmin, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: manageSchemas},
		{method: get, path: "/management/v1/projects/{projectId}/metadata-schemas/{metadataSchemaId}", name: "metadata_schemas.manage_one", access: accessAdmin, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: manageSchema},
		{method: put, path: "/management/v1/projects/{projectId}/metadata-schemas/{metadataSchemaId}", name: "metadata_schemas.update", access: accessAdmin, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: putMetadataSchema},
		{method: del, path: "/management/v1/projects/{projectId}/metadata-schemas/{metadataSchemaId}", name: "metadata_schemas.delete", access: accessAdmin, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteMetadataSchema},
		{method: get, path: "/v1/customers/{customerId}/redeemables", name: "customers.redeemables", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityBrowse, body: bodyNone, handle: listRedeemables},
		{method: get, path: "/v1/customers/{customerId}/activity", name: "customers.activity", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listActivities},
		{method: get, path: "/v1/customers/{customerId}/activities", name: "customers.activities", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listActivities},

		{method: post, path: "/v1/publications", name: "publications.create", access: accessChange, area: staff.HandOut, data: dataAssigned, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: publish},
		{method: get, path: "/v1/publications", name: "publications.list", access: accessRead, area: staff.Codes, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listPublications},
		{method: get, path: "/v1/publications/create", name: "publications.create_by_get", access: accessChange, area: staff.HandOut, data: dataAssigned, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: publishByQuery},
		{method: put, path: "/v1/customers/{customerId}/earlier-orders", name: "customers.earlier_orders", access: accessChange, area: staff.Customers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Customers.SetEarlierOrders)},
		{method: post, path: "/v1/orders", name: "orders.put", access: accessChange, area: staff.Redemptions, data: dataMasked, approval: approvalNever, priority: priorityCheckout, barrier: barrierInHandler, body: bodyJSON, handle: putOrder, pays: true, decodesDry: true, fast: true},
		{method: post, path: "/v1/orders/{orderId}/changes", name: "orders.change", access: accessChange, area: staff.RollBack, data: dataMasked, approval: approvalNever, dry: dryHandled, priority: priorityCheckout, body: bodyJSON, handle: changeOrder, decodesDry: true},
		{method: post, path: "/v1/orders/{orderId}/returns", name: "orders.returns", access: accessChange, area: staff.RollBack, data: dataMasked, approval: approvalNever, dry: dryHandled, priority: priorityCheckout, body: bodyJSON, handle: returnFromOrder, decodesDry: true},
		{method: post, path: "/v1/orders/{orderId}/rollbacks", name: "orders.rollbacks", access: accessChange, area: staff.RollBack, data: dataMasked, approval: approvalNever, priority: priorityCheckout, body: bodyJSON, handle: rollBackOrder, decodesDry: true},
		{method: post, path: "/v1/orders/{orderId}/cancellation", name: "orders.cancel", access: accessChange, area: staff.Cancel, data: dataMasked, approval: approvalNever, priority: priorityCheckout, body: bodyJSON, handle: byIDWithBody(e.Orders.CancelOrder)},
		{method: get, path: "/v1/orders/{orderId}/receipt", name: "orders.receipt", access: accessRead, area: staff.Redemptions, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: byID(e.Orders.Receipt)},
		{method: get, path: "/v1/orders", name: "orders.list", access: accessRead, area: staff.Redemptions, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listOrders, unmaskedFilter: "source_id"},
		{method: get, path: "/v1/orders/{orderId}", name: "orders.get", access: accessRead, area: staff.Redemptions, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: byID(e.Orders.Order)},
		{method: put, path: "/v1/orders/{orderId}", name: "orders.update", access: accessChange, area: staff.Redemptions, data: dataMasked, approval: approvalNever, priority: priorityCheckout, barrier: barrierInHandler, body: bodyJSON, handle: updateOrder, pays: true, statesCash: true, decodesDry: true, fast: true},
		{method: get, path: "/v1/sold-beyond-limit", name: "beyond_limit.list", access: accessRead, area: staff.Redemptions, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listBeyondLimit},
		{method: put, path: "/v1/sold-beyond-limit/{entryId}", name: "beyond_limit.update", access: accessChange, area: staff.Redemptions, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Redemption.UpdateBeyondLimit)},

		{method: post, path: "/v1/exports", name: "exports.create", access: accessChange, area: staff.Exports, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Bulk.CreateExport)},
		{method: get, path: "/v1/exports", name: "exports.list", access: accessRead, area: staff.Exports, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listExports},
		{method: get, path: "/v1/exports/{exportId}", name: "exports.get", access: accessRead, area: staff.Exports, data: dataFile, priority: priorityNormal, body: bodyNone, handle: getExport, linked: true},
		{method: del, path: "/v1/exports/{exportId}", name: "exports.delete", access: accessChange, area: staff.Exports, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Bulk.DeleteExport)},
		{method: post, path: "/v1/vouchers/{code}/transactions/export", name: "vouchers.export_transactions", access: accessChange, area: staff.Exports, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: exportTransactions},
		{method: get, path: "/v1/campaigns/{campaignId}/transactions", name: "campaigns.transactions", access: accessRead, area: staff.Redemptions, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listTransactionsOf(e.Vouchers.CampaignTransactions)},
		{method: post, path: "/v1/campaigns/{campaignId}/transactions/export", name: "campaigns.export_transactions", access: accessChange, area: staff.Exports, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: exportCampaignTransactions},
		{method: post, path: "/v1/customers/importCSV", name: "customers.import_csv", access: accessChange, area: staff.Customers, data: dataMasked, approval: approvalNever, dry: dryHandled, priority: priorityNormal, body: bodyUploadCSV, handle: importRowsOrDryRun(wire.AsyncCustomersImport, jobs.FormatCSV), repeatable: importParams},
		{method: post, path: "/v1/products/importCSV", name: "products.import_csv", access: accessChange, area: staff.Products, data: dataNone, approval: approvalNever, dry: dryHandled, priority: priorityNormal, body: bodyUploadCSV, handle: importRowsOrDryRun(wire.AsyncProductsImport, jobs.FormatCSV), repeatable: importParams},
		{method: post, path: "/v1/skus/importCSV", name: "skus.import_csv", access: accessChange, area: staff.Products, data: dataNone, approval: approvalNever, dry: dryHandled, priority: priorityNormal, body: bodyUploadCSV, handle: importRowsOrDryRun(wire.AsyncSKUsImport, jobs.FormatCSV), repeatable: importParams},
		{method: post, path: "/v1/customers/bulk/async", name: "customers.bulk", access: accessChange, area: staff.Customers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyUploadArray, handle: updateRows(wire.AsyncCustomersUpdate)},
		{method: post, path: "/v1/products/bulk/async", name: "products.bulk", access: accessChange, area: staff.Products, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyUploadArray, handle: updateRows(wire.AsyncProductsUpdate)},
		{method: post, path: "/v1/orders/export", name: "orders.export", access: accessChange, area: staff.Exports, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: exportOrders},
		{method: post, path: "/v1/orders/import", name: "orders.import", access: accessChange, area: staff.Redemptions, data: dataMasked, approval: approvalNever, dry: dryHandled, priority: priorityNormal, body: bodyUploadArray, handle: importRowsOrDryRun(wire.AsyncOrdersImport, jobs.FormatJSON), repeatable: importParams},
		{method: post, path: "/v1/history/importCSV", name: "history.import_csv", access: accessChange, area: staff.Redemptions, data: dataMasked, approval: approvalNever, dry: dryHandled, priority: priorityNormal, body: bodyUploadCSV, handle: importHistoryCSV, repeatable: importParams},
		{method: post, path: "/v1/vouchers/bulk/async", name: "vouchers.bulk", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalQueued, priority: priorityNormal, body: bodyUploadArray, handle: updateRows(wire.AsyncVouchersUpdate)},
		{method: post, path: "/v1/vouchers/bulk/preview", name: "vouchers.preview", access: accessRead, area: staff.Codes, data: dataMasked, dry: dryHarmless, priority: priorityReport, body: bodyJSON, handle: previewMatching, scans: true},
		{method: post, path: "/v1/vouchers/bulk/matching", name: "vouchers.matching", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalQueued, dry: dryHandled, priority: priorityNormal, body: bodyJSON, handle: changeMatching, scans: true},
		{method: post, path: "/v1/customers/metadata/async", name: "customers.metadata", access: accessChange, area: staff.Customers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: updateMetadata(wire.AsyncCustomersMetadata), limit: listBodyBytesMax},
		{method: post, path: "/v1/products/metadata/async", name: "products.metadata", access: accessChange, area: staff.Products, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: updateMetadata(wire.AsyncProductsMetadata), limit: listBodyBytesMax},
		{method: post, path: "/v1/vouchers/metadata/async", name: "vouchers.metadata", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: updateMetadata(wire.AsyncVouchersMetadata), limit: listBodyBytesMax},

		{method: get, path: "/v1/import-answers", name: "import_answers.list", access: accessRead, area: staff.Codes, data: dataMasked, priority: priorityReport, body: bodyNone, handle: paged(e.Bulk.ImportAnswers)},
		{method: del, path: "/v1/import-answers/{answerId}", name: "import_answers.delete", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Bulk.DeleteImportAnswer)},
		{method: get, path: "/v1/async-actions", name: "async_actions.list", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listAsyncActions},
		{method: get, path: "/v1/async-actions/{asyncActionId}", name: "async_actions.get", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: byID(e.Bulk.AsyncAction)},
		{method: post, path: "/v1/async-actions/{asyncActionId}/undo", name: "async_actions.undo", access: accessChange, area: staff.Codes, data: dataMasked, approval: approvalQueued, priority: priorityNormal, body: bodyNone, handle: byID(e.Bulk.UndoJob)},
		{method: post, path: "/v1/async-actions/{asyncActionId}/cancel", name: "async_actions.cancel", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: byID(e.Bulk.CancelJob)},
		{method: get, path: "/v1/async-actions/{asyncActionId}/rejects.csv", name: "async_actions.rejects", access: accessRead, area: staff.Exports, data: dataFile, priority: priorityNormal, body: bodyNone, handle: exportRejectsCSV},
		{method: get, path: "/v1/async-actions/{asyncActionId}/deleted.csv", name: "async_actions.deleted", access: accessRead, area: staff.Exports, data: dataFile, priority: priorityNormal, body: bodyNone, handle: exportDeletedCSV},
		{method: post, path: "/v1/events", name: "events.track", access: accessChange, area: staff.Redemptions, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Events.TrackEvent)},
		{method: get, path: "/v1/events", name: "events.list", access: accessRead, area: staff.Redemptions, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listEvents},
		{method: post, path: "/v1/events/test", name: "events.test", access: accessAdmin, area: staff.Access, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Events.SendTestEvent)},
		{method: get, path: "/v1/events/stream", name: "events.stream", access: accessRead, area: staff.Exports, data: dataFile, priority: priorityNormal, body: bodyNone, handle: streamEvents},
		{method: get, path: "/v1/refusals", name: "refusals.list", access: accessRead, area: staff.Redemptions, data: dataMasked, priority: priorityReport, barrier: barrierNoQuorum, body: bodyNone, handle: listRefusals},
		{method: get, path: "/v1/refusals/counts", name: "refusals.counts", access: accessRead, area: staff.Redemptions, data: dataMasked, priority: priorityReport, barrier: barrierNoQuorum, body: bodyNone, handle: countRefusals},

		{method: post, path: "/v1/validation-rules", name: "validation_rules.create", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Campaigns.CreateValidationRule)},
		{method: get, path: "/v1/validation-rules", name: "validation_rules.list", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listRules},
		{method: get, path: "/v1/validation-rules/{ruleId}", name: "validation_rules.get", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: byID(e.Campaigns.ValidationRule)},
		{method: put, path: "/v1/validation-rules/{ruleId}", name: "validation_rules.update", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.UpdateValidationRule)},
		{method: del, path: "/v1/validation-rules/{ruleId}", name: "validation_rules.delete", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Campaigns.DeleteValidationRule)},
		{method: post, path: "/v1/validation-rules/{ruleId}/test", name: "validation_rules.test", access: accessRead, area: staff.Try, data: dataMasked, dry: dryHarmless, priority: priorityBrowse, body: bodyJSON, handle: testRule},
		{method: post, path: "/v1/validation-rules/{ruleId}/validation", name: "validation_rules.validate", access: accessRead, area: staff.Try, data: dataMasked, dry: dryHarmless, priority: priorityBrowse, body: bodyJSON, handle: validateRule},
		{method: get, path: "/v1/validation-rules-assignments", name: "validation_rules.all_assignments", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listAllAssignments},
		{method: post, path: "/v1/validation-rules/{ruleId}/assignments", name: "validation_rules.assign", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.AssignValidationRule)},
		{method: get, path: "/v1/validation-rules/{ruleId}/assignments", name: "validation_rules.assignments", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listAssignments},
		{method: del, path: "/v1/validation-rules/{ruleId}/assignments/{assignmentId}", name: "validation_rules.unassign", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalQueued, priority: priorityNormal, body: bodyNone, handle: deleteByChildID(assignmentID, e.Campaigns.UnassignValidationRule)},

		{method: post, path: "/v1/promotions/validation", name: "promotions.validate", access: accessRead, area: staff.Try, data: dataMasked, dry: dryHarmless, priority: priorityBrowse, barrier: barrierInHandler, body: bodyJSON, handle: validatePromotions, fast: true, fastStale: true},
		{method: post, path: "/v1/prices", name: "prices.list", access: accessRead, area: staff.Try, data: dataMasked, dry: dryHarmless, priority: priorityBrowse, barrier: barrierInHandler, body: bodyJSON, handle: listPrices, fast: true, fastStale: true},
		{method: post, path: "/v1/qualifications", name: "qualifications.create", access: accessRead, area: staff.Try, data: dataMasked, dry: dryHarmless, priority: priorityBrowse, body: bodyJSON, handle: qualify, fast: true},
		{method: post, path: "/v1/vouchers/qualification", name: "qualifications.vouchers", access: accessRead, area: staff.Try, data: dataMasked, dry: dryHarmless, priority: priorityBrowse, body: bodyJSON, handle: qualifyLegacy(wire.ScenarioWallet)},
		{method: post, path: "/v1/campaigns/qualification", name: "qualifications.campaigns", access: accessRead, area: staff.Try, data: dataMasked, dry: dryHarmless, priority: priorityBrowse, body: bodyJSON, handle: qualifyLegacy(wire.ScenarioCampaigns)},
		{method: get, path: "/v1/promotions/tiers", name: "promotions.tiers", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listTiers},
		{method: get, path: "/v1/promotions/tiers/{promotionTierId}", name: "promotions.get_tier", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byID(e.Redemption.PromotionTier)},
		{method: put, path: "/v1/promotions/tiers/{promotionTierId}", name: "promotions.update_tier", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.UpdatePromotionTier)},
		{method: del, path: "/v1/promotions/tiers/{promotionTierId}", name: "promotions.delete_tier", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Campaigns.DeletePromotionTier)},
		{method: post, path: "/v1/promotions/tiers/{promotionTierId}/enable", name: "promotions.enable_tier", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyNone, handle: setEnabled(e.Campaigns.SetPromotionTierEnabled, true)},
		{method: post, path: "/v1/promotions/tiers/{promotionTierId}/disable", name: "promotions.disable_tier", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: setEnabled(e.Campaigns.SetPromotionTierEnabled, false)},
		{method: post, path: "/v1/promotions/tiers/{promotionTierId}/validation", name: "promotions.validate_tier", access: accessRead, area: staff.Try, data: dataMasked, dry: dryHarmless, priority: priorityBrowse, barrier: barrierInHandler, body: bodyJSON, handle: validateTier},
		{method: post, path: "/v1/promotions/tiers/{promotionTierId}/redemption", name: "promotions.redeem_tier", access: accessChange, area: staff.Redeem, data: dataMasked, approval: approvalNever, dry: dryHandled, priority: priorityCheckout, barrier: barrierInService, body: bodyJSON, handle: redeemTier, decodesDry: true, redeems: true, minimal: true},
		{method: post, path: "/v1/promotions/{campaignId}/tiers", name: "promotions.create_tier", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.CreatePromotionTier)},
		{method: get, path: "/v1/promotions/{campaignId}/tiers", name: "promotions.campaign_tiers", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listCampaignTiers},
		{method: get, path: "/v1/promotions/stacks", name: "promotions.stacks", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listStacks},
		{method: post, path: "/v1/promotions/{campaignId}/stacks", name: "promotions.create_stack", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.CreatePromotionStack)},
		{method: get, path: "/v1/promotions/{campaignId}/stacks", name: "promotions.campaign_stacks", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listCampaignStacks},
		{method: get, path: "/v1/promotions/{campaignId}/stacks/{stackId}", name: "promotions.get_stack", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byChildID("stackId", e.Campaigns.PromotionStack)},
		{method: put, path: "/v1/promotions/{campaignId}/stacks/{stackId}", name: "promotions.update_stack", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byChildIDWithBody("stackId", e.Campaigns.UpdatePromotionStack)},
		{method: del, path: "/v1/promotions/{campaignId}/stacks/{stackId}", name: "promotions.delete_stack", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByChildID("stackId", e.Campaigns.DeletePromotionStack)},

		{method: post, path: "/v1/loyalties", name: "loyalties.create", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Loyalty.CreateLoyaltyProgram)},
		{method: post, path: "/v1/loyalties/{campaignId}/qualifications", name: "loyalties.estimate", access: accessRead, area: staff.Redemptions, data: dataMasked, dry: dryHarmless, priority: priorityBrowse, body: bodyJSON, handle: byIDWithBody(e.Loyalty.EstimatePoints)},
		{method: post, path: "/v1/loyalties/{campaignId}/tiers", name: "loyalty_tiers.create", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: createLoyaltyTiers},
		{method: get, path: "/v1/loyalties/{campaignId}/tiers", name: "loyalty_tiers.list", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: pagedByID(e.Loyalty.LoyaltyTiers)},
		{method: get, path: "/v1/loyalties/{campaignId}/tiers/{loyaltyTierId}", name: "loyalty_tiers.get", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byChildID(loyaltyTierID, e.Loyalty.LoyaltyTier)},
		{method: del, path: "/v1/loyalties/{campaignId}/tiers/{loyaltyTierId}", name: "loyalty_tiers.delete", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByChildID(loyaltyTierID, e.Loyalty.DeleteLoyaltyTier)},
		{method: get, path: "/v1/loyalties/{campaignId}/tiers/{loyaltyTierId}/earning-rules", name: "loyalty_tiers.earning_rules", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listOfTier(e.Loyalty.TierEarningRules)},
		{method: get, path: "/v1/loyalties/{campaignId}/tiers/{loyaltyTierId}/rewards", name: "loyalty_tiers.rewards", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listOfTier(e.Loyalty.TierRewards)},
		{method: get, path: "/v1/loyalties/members/{memberId}/tiers", name: "loyalty_tiers.of_member", access: accessRead, area: staff.Code, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listMemberTiers},
		{method: get, path: "/v1/loyalties", name: "loyalties.list", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: listPrograms},
		{method: get, path: "/v1/loyalties/{campaignId}", name: "loyalties.get", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byID(e.Loyalty.LoyaltyProgram)},
		{method: put, path: "/v1/loyalties/{campaignId}", name: "loyalties.update", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Loyalty.UpdateLoyaltyProgram)},
		{method: del, path: "/v1/loyalties/{campaignId}", name: "loyalties.delete", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyNone, handle: byID(e.Loyalty.DeleteLoyaltyProgram)},
		{method: get, path: "/v1/loyalties/{campaignId}/transactions", name: "loyalties.transactions", access: accessRead, area: staff.Redemptions, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listTransactionsOf(e.Loyalty.ProgramTransactions)},
		{method: post, path: "/v1/loyalties/{campaignId}/transactions/export", name: "loyalties.export_transactions", access: accessChange, area: staff.Exports, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: putOfMember(e.Bulk.ExportPoints)},
		{method: post, path: "/v1/loyalties/{campaignId}/members", name: "members.add", access: accessChange, area: staff.Customers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Loyalty.AddMember)},
		{method: get, path: "/v1/loyalties/{campaignId}/members", name: "members.list", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listMembers},
		{method: post, path: "/v1/loyalties/{campaignId}/earning-rules", name: "earning_rules.create", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: createEarningRules},
		{method: get, path: "/v1/loyalties/{campaignId}/earning-rules", name: "earning_rules.list", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: pagedByID(e.Loyalty.EarningRules)},
		{method: get, path: "/v1/loyalties/{campaignId}/earning-rules/{earningRuleId}", name: "earning_rules.get", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byChildID(earningRuleID, e.Loyalty.EarningRule)},
		{method: put, path: "/v1/loyalties/{campaignId}/earning-rules/{earningRuleId}", name: "earning_rules.update", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byChildIDWithBody(earningRuleID, e.Loyalty.UpdateEarningRule)},
		{method: del, path: "/v1/loyalties/{campaignId}/earning-rules/{earningRuleId}", name: "earning_rules.delete", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByChildID(earningRuleID, e.Loyalty.DeleteEarningRule)},
		{method: post, path: "/v1/loyalties/{campaignId}/earning-rules/{earningRuleId}/enable", name: "earning_rules.enable", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: setEarningRuleEnabled(true)},
		{method: post, path: "/v1/loyalties/{campaignId}/earning-rules/{earningRuleId}/disable", name: "earning_rules.disable", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: setEarningRuleEnabled(false)},
		{method: post, path: "/v1/rewards", name: "rewards.create", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Loyalty.CreateReward)},
		{method: get, path: "/v1/rewards", name: "rewards.list", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: paged(e.Loyalty.Rewards)},
		{method: get, path: "/v1/rewards/{rewardId}", name: "rewards.get", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byID(e.Loyalty.Reward)},
		{method: put, path: "/v1/rewards/{rewardId}", name: "rewards.update", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Loyalty.UpdateReward)},
		{method: del, path: "/v1/rewards/{rewardId}", name: "rewards.delete", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Loyalty.DeleteReward)},
		{method: post, path: "/v1/rewards/{rewardId}/assignments", name: "rewards.assign", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: assignToProgram},
		{method: get, path: "/v1/rewards/{rewardId}/assignments", name: "rewards.assignments", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: pagedByID(e.Loyalty.Assignments)},
		{method: get, path: "/v1/rewards/{rewardId}/assignments/{assignmentId}", name: "rewards.get_assignment", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byChildID(assignmentID, e.Loyalty.Assignment)},
		{method: put, path: "/v1/rewards/{rewardId}/assignments/{assignmentId}", name: "rewards.update_assignment", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byChildIDWithBody(assignmentID, e.Loyalty.UpdateAssignment)},
		{method: del, path: "/v1/rewards/{rewardId}/assignments/{assignmentId}", name: "rewards.delete_assignment", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByChildID(assignmentID, e.Loyalty.DeleteAssignment)},
		{method: get, path: "/v1/loyalties/{campaignId}/rewards/{assignmentId}", name: "loyalties.get_assignment", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byChildID(assignmentID, e.Loyalty.Assignment)},
		{method: put, path: "/v1/loyalties/{campaignId}/rewards/{assignmentId}", name: "loyalties.update_assignment", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byChildIDWithBody(assignmentID, e.Loyalty.UpdateAssignment)},
		{method: del, path: "/v1/loyalties/{campaignId}/rewards/{assignmentId}", name: "loyalties.delete_assignment", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByChildID(assignmentID, e.Loyalty.DeleteAssignment)},
		{method: post, path: "/v1/loyalties/{campaignId}/rewards", name: "loyalties.assign", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: assignRewards},
		{method: get, path: "/v1/loyalties/{campaignId}/rewards", name: "loyalties.rewards", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: pagedByID(e.Loyalty.Assignments)},
		{method: get, path: "/v1/loyalties/{campaignId}/reward-assignments", name: "loyalties.assignments", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: pagedByID(e.Loyalty.Assignments)},
		{method: get, path: "/v1/loyalties/{campaignId}/reward-assignments/{assignmentId}", name: "loyalties.assignment", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byChildID(assignmentID, e.Loyalty.Assignment)},
		{method: get, path: "/v1/loyalties/{campaignId}/reward-assignments/{assignmentId}/reward", name: "loyalties.assigned_reward", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byChildID(assignmentID, e.Loyalty.AssignedReward)},
		{method: get, path: "/v1/loyalties/members/{memberId}/rewards", name: "members.rewards", access: accessRead, area: staff.Code, data: dataMasked, priority: priorityBrowse, body: bodyNone, handle: listMemberRewards},
		{method: get, path: "/v1/loyalties/{campaignId}/members/{memberId}/points-expiration", name: "members.points_expiration", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listPointsExpiration},
		{method: get, path: "/v1/loyalties/{campaignId}/pending-points", name: "loyalties.pending_points", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listOfMember(e.Loyalty.PendingPoints)},
		{method: post, path: "/v1/loyalties/members/{memberId}/pending-points/{pendingPointsId}/activate", name: "members.pending_points.activate", access: accessChange, area: staff.Balances, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: activatePendingPoints},
		{method: post, path: "/v1/loyalties/members/{memberId}/pending-points/{pendingPointsId}/cancel", name: "members.pending_points.cancel", access: accessChange, area: staff.Balances, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: cancelPendingPoints},
		{method: post, path: "/v1/loyalties/members/{memberId}/pending-points/{pendingPointsId}/balance", name: "members.pending_points.balance", access: accessChange, area: staff.Balances, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: changePendingPoints},
		{method: post, path: "/v1/loyalties/{campaignId}/points-expiration/export", name: "loyalties.export_points_expiration", access: accessChange, area: staff.Exports, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Bulk.ExportPointsExpiration)},

		{method: get, path: "/v1/project", name: "project.get", access: accessRead, area: staff.Project, data: dataNone, priority: priorityNormal, body: bodyNone, handle: withoutInput(e.Access.Project)},
		{method: put, path: "/v1/project", name: "project.update", access: accessAdmin, area: staff.Project, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Access.UpdateProject)},
		{method: post, path: "/v1/keys", name: "keys.create", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Access.CreateKey)},
		{method: get, path: "/v1/keys", name: "keys.list", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityNormal, body: bodyNone, handle: listKeys},
		{method: post, path: "/v1/keys/{keyId}/rotate", name: "keys.rotate", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: byID(e.Access.RotateKey)},
		{method: del, path: "/v1/keys/{keyId}", name: "keys.revoke", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Access.RevokeKey)},

		{method: post, path: "/v1/customers/{customerId}/token", name: "customers.token", access: accessChange, area: staff.Access, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Access.CustomerToken)},
		{method: get, path: "/v1/guessers", name: "guessers.list", access: accessRead, area: staff.Access, data: dataMasked, priority: priorityReport, body: bodyNone, handle: unpaged(e.Access.Guessers)},
		{method: del, path: "/v1/guessers/{guesserId}", name: "guessers.forget", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Access.ForgetGuesser)},

		{method: get, path: "/assets/{assetId}", name: "assets.get", access: accessPublic, data: dataOwn, priority: priorityNormal, barrier: barrierInService, body: bodyNone, handle: getAsset},

		// Public-key routes for browsers.
		{method: get, path: "/client/v1/validate", name: "client.validate", access: accessClient, data: dataOwn, dry: dryHandled, priority: priorityBySession, barrier: barrierInHandler, body: bodyNone, handle: publicValidateVoucher},
		{method: get, path: "/client/v1/promotions/validation", name: "client.promotions", access: accessClient, data: dataOwn, priority: priorityBrowse, barrier: barrierInHandler, body: bodyNone, handle: publicValidatePromotions},
		{method: post, path: "/client/v1/validations", name: "client.validations", access: accessClient, data: dataOwn, dry: dryHandled, priority: priorityBySession, barrier: barrierInHandler, body: bodyJSON, handle: publicValidate, decodesDry: true},
		{method: post, path: "/client/v1/redeem", name: "client.redeem", access: accessClient, data: dataOwn, priority: priorityCheckout, body: bodyJSON, handle: publicRedeemVoucher, decodesDry: true, redeems: true},
		{method: post, path: "/client/v1/redemptions", name: "client.redemptions", access: accessClient, data: dataOwn, priority: priorityCheckout, body: bodyJSON, handle: publicRedeem, decodesDry: true, redeems: true},
		{method: post, path: "/client/v1/qualifications", name: "client.qualifications", access: accessClient, data: dataOwn, dry: dryHarmless, priority: priorityBrowse, body: bodyJSON, handle: publicQualify},
		{method: get, path: "/client/v1/promotions/tiers", name: "client.tiers", access: accessClient, data: dataOwn, priority: priorityBrowse, body: bodyNone, handle: publicTiers},
		{method: get, path: "/client/v1/consents", name: "client.consents", access: accessClient, data: dataOwn, priority: priorityNormal, body: bodyNone, handle: portalHandler(e.Access.PublicConsents)},
		{method: put, path: "/client/v1/customers/{customerId}/consents", name: "client.update_consents", access: accessClient, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: publicUpdateConsents},
		{method: get, path: "/client/v1/vouchers", name: "client.vouchers", access: accessClient, data: dataOwn, priority: priorityBrowse, body: bodyNone, handle: publicVouchers},
		{method: post, path: "/client/v1/publish", name: "client.publish", access: accessClient, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: publicPublish, changes: true},
		{method: post, path: "/client/v1/customers", name: "client.customers", access: accessClient, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: publicCustomer, changes: true},
		{method: post, path: "/client/v1/events", name: "client.events", access: accessClient, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: publicTrack, changes: true},
	}
}

// memberRoutes returns the loyalty and referral member routes.
func memberRoutes(e *engine.Services) []route {
	return append(withAndWithoutProgram("/v1/loyalties", "members", []route{
		{method: post, path: "/redemption", name: "redeem", access: accessChange, area: staff.Redeem, data: dataMasked, approval: approvalNever, dry: dryHandled, priority: priorityCheckout, body: bodyJSON, handle: redeemReward, decodesDry: true, redeems: true},
		{method: get, path: "", name: "get", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: getMember},
		{method: post, path: "/balance", name: "balance", access: accessChange, area: staff.Balances, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: putOfMember(e.Loyalty.ChangePoints)},
		{method: get, path: "/transactions", name: "transactions", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listMemberTransactions},
		{method: post, path: "/transactions/export", name: "export_transactions", access: accessChange, area: staff.Exports, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: putOfMember(e.Bulk.ExportPoints)},
		{method: get, path: "/activity", name: "activity", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listOfMember(e.Loyalty.MemberActivity)},
		{method: get, path: "/activities", name: "activities", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listOfMember(e.Loyalty.MemberActivity)},
		{method: get, path: "/pending-points", name: "pending_points", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listOfMember(e.Loyalty.PendingPoints)},
	}), withAndWithoutProgram("/v1/referrals", "referrals", []route{
		{method: get, path: "/holders", name: "holders", access: accessRead, area: staff.Customers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listOfMember(e.Loyalty.ReferralHolders)},
		{method: post, path: "/holders", name: "add_holders", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: putOfMember(e.Loyalty.AddReferees)},
		{method: del, path: "/holders/{holderId}", name: "remove_holder", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: removeReferee},
	})...)
}

func withAndWithoutProgram(root, object string, rows []route) []route {
	all := make([]route, 0, 2*len(rows))
	for _, r := range rows {
		own, raw := r, r
		own.path, own.name = root+"/members/{memberId}"+r.path, object+"."+r.name
		raw.path, raw.name = root+"/{campaignId}/members/{memberId}"+r.path, object+".of_program."+r.name
		all = append(all, own, raw)
	}
	return all
}
