package feature

// unavailable is the result of core.ErrOlderNodes.
const unavailable = "The request returns 503 `unavailable`"

// table is ordered by format. After an edit, run go generate to update the changelog.
var table = [count]Row{
	// v1.1.0
	Clusters:         {Format: 2, Title: "clusters"},
	ContinuousBackup: {Format: 2, Title: "continuous backup"},
	ClockCorrection:  {Format: 2, Title: "clock correction"},
	AuditLog: {
		Format: 2,
		Title:  "The audit log",
		Before: "It is not kept",
	},
	KeyScopes:           {Format: 2, Title: "key scopes"},
	Orders:              {Format: 2, Title: "orders"},
	Publications:        {Format: 2, Title: "publications"},
	Promotions:          {Format: 2, Title: "promotions"},
	Rules:               {Format: 2, Title: "rules"},
	Schedules:           {Format: 2, Title: "schedules"},
	Referrals:           {Format: 2, Title: "referrals"},
	TimedPoints:         {Format: 2, Title: "expiring and pending points"},
	ProductsAndSegments: {Format: 2, Title: "products and segments"},

	// v1.2.0
	OncePerOrder: {
		Format: 3,
		Title:  "Once-per-order redemption",
		Before: "Setting it returns 503 `unavailable`, and new projects start without it",
	},
	OfflineSales: {
		Format: 3,
		Title:  "Offline sales",
		Before: unavailable,
	},
	ShopRole: {
		Format: 3,
		Title:  "The `SHOP` role",
		Before: unavailable,
	},
	TokenRevocation: {
		Format: 3,
		Title:  "Revoking a bearer token",
		Before: unavailable,
	},
	PINs: {
		Format: 3,
		Title:  "PINs",
		Before: unavailable,
	},
	CardSales: {
		Format: 3,
		Title:  "Card sales",
		Before: unavailable,
	},
	CardReplacement: {
		Format: 3,
		Title:  "Replacing a card",
		Before: unavailable,
	},
	BalanceCauses: {
		Format: 3,
		Title:  "Causes of balance changes",
		Before: "None is recorded",
	},
	Approvals: {
		Format: 3,
		Title:  "Approvals",
		Before: unavailable,
	},
	ReservedExports: {
		Format: 3,
		Title:  "Reserved and single-use exports",
		Before: unavailable,
	},
	PayingWithPoints: {
		Format: 3,
		Title:  "Paying with points",
		Before: unavailable,
	},
	PooledPoints: {
		Format: 3,
		Title:  "Merged customers' points",
		Before: "They are not pooled",
	},
	DisplayNames: {
		Format: 3,
		Title:  "Display names",
		Before: unavailable,
	},
	RuleScopes: {
		Format: 3,
		Title:  "Rule item selection",
		Before: unavailable,
	},
	ImportAnswers: {
		Format: 3,
		Title:  "Import mapping",
		Before: "Open questions are not stored, and an import with answers is rejected",
	},
	HistoryImports: {
		Format: 3,
		Title:  "Imports of history",
		Before: unavailable,
	},
	CodeWithdrawal: {
		Format: 3,
		Title:  "Withdrawing codes before a job deletes them",
		Before: "Each code stays redeemable until it is deleted",
	},
	Reconciliation: {
		Format: 3,
		Title:  "Reconciling redemptions under their original IDs",
		Before: "It is rejected",
	},
	EncryptedMetadata: {
		Format: 3,
		Title:  "Encrypted metadata",
		Before: "It is stored unencrypted",
	},
	RedemptionReserve: {
		Format: 3,
		Title:  "Memory reserved for redemptions",
		Before: "Bulk creation can fill the budget",
	},
	NonVoters: {
		Format: 3,
		Title:  "Non-voting nodes",
		Before: "They cannot join",
	},
	OrderChanges:        {Format: 3, Title: "order changes"},
	GoodsOnlyDiscounts:  {Format: 3, Title: "goods-only discounts"},
	GiftCardsLast:       {Format: 3, Title: "gift cards paying last"},
	ReservationTakeover: {Format: 3, Title: "reservation takeover"},
	Stores:              {Format: 3, Title: "stores"},
	Automations:         {Format: 3, Title: "automations"},
	LoyaltyTiers:        {Format: 3, Title: "loyalty tiers"},
	ExclusiveCampaigns:  {Format: 3, Title: "exclusive campaigns"},
	VoucherifyDefaults:  {Format: 3, Title: "Voucherify defaults"},
	HistoryRules:        {Format: 3, Title: "rules on order history"},
	MergedLogs:          {Format: 3, Title: "merged logs"},

	// v1.3.0
	Evaluation3: {
		Format: 4,
		Title:  "`evaluation` 3",
		Before: "Setting it returns 503 `unavailable`, and new projects get an older one",
	},
	RuleAmounts: {
		Format: 4,
		Title:  "`amounts` in validation rules",
		Before: unavailable,
	},
	OrderGuard: {
		Format: 4,
		Title:  "Conflict checks between operations on one order",
		Before: "They are skipped, so avoid changing an order while it is being canceled or returned",
	},
	CardDebt: {
		Format: 4,
		Title:  "Debt on cards",
		Before: "None is recorded",
	},
	Backtests: {
		Format: 4,
		Title:  "Backtests",
		Before: unavailable,
	},
	OverLimitEvent: {
		Format: 4,
		Title:  "The `order.sold_beyond_limit` event",
		Before: "The sale is only listed, logged and counted",
	},
	SourceResumption: {
		Format: 4,
		Title:  "`resume_as` for sources",
		Before: unavailable,
	},
	SinkPipelines: {
		Format: 4,
		Title:  "`pipeline` for sinks",
		Before: unavailable,
	},
	RedactedWebhooks: {
		Format: 4,
		Title:  "Redacted webhooks",
		Before: unavailable,
	},
	ChaChaProfiles: {
		Format: 4,
		Title:  "ChaCha20-Poly1305 for new and changed customer profiles",
		Before: "They are encrypted with AES-GCM",
	},
	EarlyArchiving: {
		Format: 4,
		Title:  "[Early archiving](docs/operations/capacity.md#memory) under memory pressure",
		Before: "Records are archived only by age, and codes and customers may fill 63/64 of the budget instead " +
			"of 15/16",
	},
	ExclusiveTax: {
		Format: 4,
		Title:  "`exclusive_tax_amount`",
		Before: "A redemption returns 503 `unavailable`. Older nodes ignore the field",
	},
	MultiCapture: {
		Format: 4,
		Title:  "`session.multi_capture`",
		Before: "The request returns 503 `unavailable`. Older nodes ignore the field",
	},
	PointsRefunds: {
		Format: 4,
		Title:  "Returns and changes of orders paid with points",
		Before: unavailable,
	},
	LimitMeasures: {
		Format: 4,
		Title:  "`units`, `customers` and `duration_in_months` in `limits`",
		Before: unavailable,
	},
	RewritingMappings: {
		Format: 4,
		Title:  "Import mappings that rewrite cells",
		Before: unavailable,
	},
	SkippedTotalRows: {
		Format: 4,
		Title:  "Skipping the totals row of a customer or product file",
		Before: "It is read like any other row",
	},
	DraftOnlyDeletion: {
		Format: 4,
		Title:  "Deleting a campaign only if it is a draft",
		Before: "A simultaneous launch does not prevent the deletion",
	},
	Bundles:              {Format: 4, Title: "bundles"},
	ConflictRule:         {Format: 4, Title: "`conflict_rule`"},
	RequiredCommandIDs:   {Format: 4, Title: "`require_ids` for sources"},
	InStoreAndArchived:   {Format: 4, Title: "`in_store` and `archived` on campaigns"},
	CompatibilitySetting: {Format: 4, Title: "the `compatibility` setting"},

	// v1.4.0
	CartMappings: {
		Format: 5,
		Title:  "Mapping a backtest file with `goods_amount`, `shipping_amount`, `tax_amount` or `@decimal`",
		Before: "The upload is rejected. Recognized headers apply once the leader is upgraded",
	},
	AutomaticBacktests: {
		Format: 5,
		Title:  "Backtests with `automatic_promotions`",
		Before: "Starting one returns 503 `unavailable`",
	},
	RestrictedManagementKeys: {
		Format: 5,
		Title:  "`MANAGEMENT_RESTRICTED` keys",
		Before: "Creating one returns 503 `unavailable`",
	},
	RoleGrantEmails: {
		Format: 5,
		Title:  "Email to owners when a key grants a role",
		Before: "The grant appears only in the audit log and the server log",
	},
	RecordedPayments: {
		Format: 5,
		Title:  "[Recorded payments](docs/reference/refunds.md#what-counts-as-paid)",
		Before: "Payments are inferred as in v1.3.0. A multi-capture reservation is not noted on a paid order, " +
			"and an order change releases no part of it",
	},
	LargeOrders: {
		Format: 5,
		Title:  "Orders with more than 30 redemptions",
		Before: "An offline sale of that size, or a change that replaces more than 90, returns 503 `unavailable`." +
			" A return is rejected",
	},
	CustomerGuard: {
		Format: 5,
		Title:  "Checkouts right after an erasure",
		Before: "A follower that has not applied the erasure may attribute the redemption to the erased customer",
	},
	AutomaticCampaigns: {
		Format: 5,
		Title:  "`automatic` and `join_by` on campaigns",
		Before: "Setting either returns 503 `unavailable`",
	},
	UnitAllocation: {
		Format: 5,
		Title:  "[Allocation by unit and quotes](docs/concepts/pricing.md)",
		Before: "Sales keep the records and results of v1.3.0. Older nodes ignore `expected_total`",
	},
	AutomaticPromotions: {
		Format: 5,
		Title:  "`ITEMS_FIRST`, `ONCE` and `automatic_promotions`",
		Before: "Each returns 503 `unavailable`. Older nodes ignore the option, so upgrade all nodes before you " +
			"send it",
	},

	// v1.5.0
	UnavailableGifts: {
		Format: 6,
		Title:  "`options.unavailable_gifts`",
		Before: "The request fails with `not_supported`, and connectors repeat it without the list. Older nodes " +
			"ignore the field",
	},
	InheritingVariants: {
		Format: 6,
		Title:  "Variants that inherit from their product",
		Before: "Files are read as in v1.4.0, with a note to import them again",
	},
	TimeAndFeeMappings: {
		Format: 6,
		Title:  "Mapping an order file with `created_time` or `fee_amount`",
		Before: "The upload is rejected. Recognized headers apply once the leader is upgraded",
	},
	SoftFences: {
		Format: 6,
		Title:  "Fences for products and metadata schemas",
		Before: "Redemptions in a project with products take one more round trip. Others can miss a schema's edit" +
			" or the first product for up to a second",
	},
	SaleTerms: {
		Format: 6,
		Title: "[Terms of a sale](docs/adr/0068-terms-of-a-sale.md) in redemptions and quotes, and retained " +
			"versions in the catalog",
		Before: "Sales record none. Their refunds use the current collections, and the rules that are still " +
			"assigned, for up to eight edits",
	},
	AsSoldRepricing: {
		Format: 6,
		Title:  "`\"repricing\": \"as_sold\"`",
		Before: "Setting it returns 503 `unavailable`",
	},
	LiveQuotas: {
		Format: 6,
		Title: "[Limits](docs/reference/limits.md) that count only live objects, a separate one for products, " +
			"and room for administration",
		Before: "The limits of v1.4.0 apply, and the gauges show those: ended and deleted objects count, products" +
			" count as `documents`, and a day has 100,000 idempotency keys. If they block sign-in, finalize, " +
			"or delete products with an API key",
	},
	PromotionPlans: {
		Format: 6,
		Title: "[Promotion plans](docs/guides/promotion-plans.md), ending or disabling many promotions, and a " +
			"campaign's `source_id`",
		Before: "Previews and writes return 503 `unavailable`. Exports work",
	},
	DiscountOptions: {
		Format: 6,
		Title:  "`sale`, `discount.exclude_sale_items` and `discount.same`",
		Before: "Setting them returns 503 `unavailable`",
	},
	CodeConditions: {
		Format: 6,
		Title:  "The condition `order.applied_campaigns`",
		Before: "Setting it returns 503 `unavailable`",
	},
	KeepFreeShipping: {
		Format: 6,
		Title:  "`keep_free_shipping`",
		Before: unavailable,
	},
	TierApprovals: {
		Format: 6,
		Title:  "Approval requests for a tier of a running promotion",
		Before: "The edit is rejected: pause the promotion, and request approval to resume it",
	},
	HiddenLineMetadata: {
		Format: 6,
		Title:  "Hidden line metadata",
		Before: "Responses show it, because older nodes cannot restore a placeholder",
	},

	// v1.6.0
	ReportMatching: {
		Format: 7,
		Title:  "Matching a [report](docs/reference/checkout.md#units-of-a-reported-sale) with its quote",
		Before: "Upgraded nodes price it again or infer its units. Older nodes count whole lines",
	},
	Defaults202701: {
		Format: 7,
		Title:  "The defaults `2027-01`, and a project's `session_ttl_max`",
		Before: unavailable,
	},
	PayingRedemptions: {
		Format: 7,
		Title:  "Redemptions that mark their order as paid",
		Before: "They need the defaults `2027-01`",
	},
	RefundsByOrder: {
		Format: 7,
		Title:  "Returns and rollbacks by order, `X-Scrip-Ignored-Fields` and expanded minimal responses",
		Before: "Only upgraded nodes have them",
	},
	OverLimitAmounts: {
		Format: 7,
		Title:  "Over-limit amounts on orders",
		Before: "They are only listed, and returns of those sales refund them",
	},
	ChargedGifts: {
		Format: 7,
		Title:  "Charged gifts in repeated changes",
		Before: "The gift becomes an ordinary line, which the next change must list to keep",
	},
	ReportedGifts: {
		Format: 7,
		Title:  "The gift of a reported `as_sold` order in a change that omits it",
		Before: "It counts as returned, also later",
	},
	LineReferences: {
		Format: 7,
		Title:  "Order writes that refer to their lines",
		Before: "Each write stores a copy",
	},
	TiesBySource: {
		Format: 7,
		Title:  "Ties by source ID",
		Before: "Generated IDs break ties",
	},
	EmptyReportOrders: {
		Format: 7,
		Title:  "The order of a report that redeems nothing",
		Before: "It is not created",
	},
	RevisedTerms: {
		Format: 7,
		Title:  "The current terms of an edited tier for added units",
		Before: "They get the terms of the sale",
	},
	SaleCountsOnce: {
		Format: 7,
		Title:  "A sale as one promotion",
		Before: "Each tier counts against limits, exclusivity and the 128 promotions of an order",
	},
	LargeSales: {
		Format: 7,
		Title:  "Offline sales with more than 128 tiers, and returns from more than 158 redemptions",
		Before: "They are rejected",
	},
	FreeItemCurrencies: {
		Format: 7,
		Title:  "`currency` and `amounts` of a free item",
		Before: unavailable,
	},
	KeepSaleExclusion: {
		Format: 7,
		Title:  "`keep_sale_exclusion`",
		Before: unavailable,
	},
	GrowingHistory: {
		Format: 7,
		Title:  "Checkouts on a shared account, under rules on order history",
		Before: "Each new order or payment makes the customer's other checkouts in flight evaluate again",
	},
	ProductEditRuns: {
		Format: 7,
		Title:  "One fence for a run of product edits",
		Before: "Each edit raises a fence, and carts wait for it",
	},
	CollectionEdits: {
		Format: 7,
		Title:  "Changing a collection's `products`",
		Before: unavailable,
	},
	LinkedPlanBatches: {
		Format: 7,
		Title:  "Stopping more than 5,000 promotions",
		Before: "It works on upgraded nodes, but each batch's job must be undone separately",
	},
	ProtectedAuditEntries: {
		Format: 7,
		Title:  "Older audit entries about access and money",
		Before: "Only the latest 20,000 entries are kept",
	},
	ItemizedProductAudit: {
		Format: 7,
		Title:  "An audit entry for each imported product",
		Before: "Up to 500 rows share one entry",
	},
	ReopenedOfferTerms: {
		Format: 7,
		Title:  "Stored terms of a request that reopens an offer",
		Before: "Upgraded nodes show them while the request is pending",
	},
	SavedPlanMappings: {
		Format: 7,
		Title:  "Saving the mapping of a plan that needed approval",
		Before: "It is not saved",
	},
	VariantFamilies: {
		Format: 7,
		Title:  "Imported variants count as one product for `same: PRODUCT`",
		Before: "Each variant counts on its own",
	},
	PlanNamesAndPrices: {
		Format: 7,
		Title:  "Plan names and stored prices",
		Before: "`name` is rejected, and plans are not named after their file. A preview has prices, but a stored" +
			" plan has only the notes about them",
	},

	// After v1.6.0
	ProvisionalStatus: {
		Format: 8,
		Title:  "Showing the status of a caller without `redemptions`",
		Before: "Upgraded nodes ignore it, so a sale at the point of sale shows `CREATED`. Older nodes still " +
			"record and inherit it",
	},
	SeparatePublicOrders: {
		Format: 8,
		Title:  "Separate orders for public keys",
		Before: "Older nodes still let them join any order",
	},
	WithheldCards: {
		Format: 8,
		Title:  "Withholding the gift cards of a page",
		Before: "They are issued when the order is paid",
	},
	ErasableCopies: {
		Format: 8,
		Title:  "Erasure of copied lines",
		Before: "They are stored as in v1.6.0, and stay so",
	},
	RefundsWithoutRedemption: {
		Format: 8,
		Title:  "Refunds of paid orders without an active redemption",
		Before: "They are rejected as before, and the rollback of an order's last code undoes it for good",
	},
	RefundAmounts: {
		Format: 8,
		Title:  "`refund_amount`",
		Before: "Only returns state it",
	},
	ReportsByQuote: {
		Format: 8,
		Title:  "`quote`",
		Before: "The request fails with `not_supported`",
	},
	ReportsWithoutRedeemables: {
		Format: 8,
		Title:  "`sold` without redeemables",
		Before: unavailable,
	},
	ReportsAsSales: {
		Format: 8,
		Title:  "Reports that redeem nothing, and their use of limits",
		Before: "They are stored as order writes, use no limit and are no discount cost",
	},
	UnquotedAmounts: {
		Format: 8,
		Title:  "Limits on the order amount that exclude a report's tax and gifts",
		Before: "They count both",
	},
	CardSaleHolds: {
		Format: 8,
		Title:  "Holding `card_sales_a_day` with a quote",
		Before: "A quote only checks the limit",
	},
	LoyaltyVersions: {
		Format: 8,
		Title:  "Earlier versions of loyalty programs, earning rules and loyalty tiers",
		Before: "An edit also reaches orders that are settled after it, and returns scale the recorded points",
	},
	SharedPendingEntries: {
		Format: 8,
		Title:  "Shared pending entries",
		Before: "Points beyond a card's 100 entries are credited immediately, or dropped if v1.6.0 leads",
	},
	CreatedPaidEvent: {
		Format: 8,
		Title:  "`order.paid` for an order that is created as paid",
		Before: "Only `order.created` is emitted",
	},
	WebhookConcurrency: {
		Format: 8,
		Title:  "A webhook's `max_concurrency` other than 8",
		Before: unavailable,
	},
	ProductCompatibility: {
		Format: 8,
		Title:  "Changing `pricing_compatibility` or `import_compatibility`",
		Before: unavailable,
	},
	PlanFileNotes: {
		Format: 8,
		Title:  "`file_notes` of a stored plan",
		Before: "The plan is stored without them, and only its preview has them",
	},
	PlanMappingConstants: {
		Format: 8,
		Title:  "Constants other than `@in_store`, `@zero_price` and `regular_price` in a plan's mapping",
		Before: unavailable,
	},
	PriceListSetting: {
		Format: 8,
		Title:  "Changing `price_lists`",
		Before: unavailable,
	},
	PriceListOrder: {
		Format: 8,
		Title:  "The order of price lists",
		Before: "They are stored as in v1.6.0: lists that wait together can outdate each other, and their rows " +
			"can stack",
	},
	CurrencyChanges: {
		Format: 8,
		Title:  "Changing `currency`",
		Before: unavailable,
	},
	PlanStandings: {
		Format: 8,
		Title:  "`channel`, `exhausted` and `no_effect` of a plan",
		Before: "Only its preview has them",
	},
	LargeCollectionApprovals: {
		Format: 8,
		Title:  "Approval requests for collections of more than about 200 products",
		Before: unavailable,
	},
	StoredApprovalProducts: {
		Format: 8,
		Title:  "All products of a collection's approval request",
		Before: "Upgraded nodes list them while the request is pending",
	},
	RetiredCodes: {
		Format: 8,
		Title:  "Retiring codes",
		Before: "Expired, used and deleted codes stay in memory",
	},
	ViewCopies: {
		Format: 8,
		Title:  "Views in backups and snapshot transfers",
		Before: "A restored or new node builds them from the whole journal",
	},
	CompressedArchive: {
		Format: 8,
		Title:  "Compressing the archive",
		Before: "Segments are written as in v1.6.0, and stay so",
	},
	RemoteArchive: {
		Format: 8,
		Title:  "Remote archive segments: `--archive-to` and `--archive-cache`",
		Before: "A node with these settings does not start, and a new node copies the whole archive first",
	},
	StoredCoverage: {
		Format: 8,
		Title:  "Storing the items that a promotion covers with its redemption",
		Before: "The views derive them from the order's lines, which takes more CPU time",
	},
	KeptCardExpiry: {
		Format: 9,
		Title:  "Bringing forward the end of a campaign that has gift cards",
		Before: "The request returns 503 `unavailable`",
	},
	ScopedTokens: {
		Format: 9,
		Title:  "The `scope` of a bearer token",
		Before: "A token has all the permissions of its key, and reports the scope `api`",
	},
	ProjectMembers: {
		Format: 9,
		Title:  "Users who are limited to some projects",
		Before: "Limiting a user, or inviting one through the management API, returns 503 `unavailable`",
	},
}
