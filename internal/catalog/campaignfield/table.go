package campaignfield

var table = []Field{
	// The price of an order. Backtests hash these in this order.
	{Path: "Voucher.Discount", Affects: Redemptions | Pricing, Generous: WhenChanged, Shown: "discount"},
	{Path: "Voucher.Quantity", Affects: Redemptions | Pricing | Grants, Generous: WhenExtended, Shown: "quantity"},
	{Path: "Voucher.PerCustomer", Affects: Redemptions | Pricing | Grants, Generous: WhenExtended, Shown: "per_customer"},
	{Path: "Schedule", Affects: Redemptions | Pricing | Grants, Generous: WhenChanged, Shown: "schedule", Copied: "Schedule"},
	{Path: "TimeZone", Affects: Redemptions | Pricing | Grants, Generous: WhenChanged, Shown: "time_zone", Copied: "TimeZone"},
	{Path: "Exclusive", Affects: Redemptions | Pricing, Generous: WhenCleared, Shown: "exclusive", Copied: "Exclusive"},
	{Path: "Category", Affects: Pricing, Generous: WhenChanged, Shown: "category"},
	{Path: "Automatic", Affects: Redemptions | PricingIfSet, Generous: WhenSet, Shown: "automatic", Copied: "Automatic"},
	{Path: "Sale", Affects: Redemptions | PricingIfSet, Generous: WhenChanged, Shown: "sale", Copied: "Sale"},
	{Path: "Limits", Affects: Redemptions | Pricing | Grants, Generous: WhenEntryLoosened, Shown: "limits", Copied: "Limits"},
	{Path: "Rules", Affects: Pricing, Generous: WhenEntryLoosened, Shown: "rules", Copied: "ValidationRules"},
	{Path: "OneCodePerOrder", Affects: Redemptions | PricingIfSet, Generous: WhenCleared, Shown: "one_code_per_order"},

	// When, where and for whom the campaign is valid.
	{Path: "Active", Generous: WhenSet, Shown: "active", Copied: "Active"},
	{Path: "Draft", Generous: Never, Copied: "Draft"},
	{Path: "Start", Affects: Redemptions, Generous: WhenLowered, Shown: "start_date", Copied: "StartDate"},
	{Path: "End", Affects: Redemptions, Generous: WhenExtended, Shown: "expiration_date", Copied: "ExpirationDate"},
	{Path: "JoinBy", Affects: Redemptions, Generous: WhenExtended, Shown: "join_by", Copied: "JoinBy"},
	{Path: "Branches", Affects: Redemptions | Grants, Generous: WhenWidened, Shown: "branches", Copied: "BranchIDs"},
	{Path: "InStore", Affects: Redemptions, Generous: WhenSet, Shown: "in_store"},
	{Path: "Voucher.HolderOnly", Affects: Redemptions | Grants, Generous: WhenCleared, Shown: "holder_only"},

	// How customers get codes.
	{Path: "Type", Affects: Grants, Generous: WhenChanged, Shown: "type"},
	{Path: "JoinOnce", Affects: Redemptions | Grants, Generous: WhenCleared, Shown: "join_once"},
	{Path: "Claimable", Affects: Redemptions, Generous: WhenSet, Shown: "claimable"},
	{Path: "PublishedFor", Affects: Redemptions | Grants, Generous: WhenChanged, Shown: "activity_duration_after_publishing"},

	// Cards. Approvals do not cover how points are earned or expire.
	{Path: "Voucher.GiftAmount", Affects: Redemptions | Grants, Generous: WhenRaised, Shown: "gift_amount"},
	{Path: "Voucher.GiftEffect", Affects: Redemptions | Grants, Generous: WhenChanged, Shown: "gift_effect"},
	{Path: "Voucher.Currency", Affects: Redemptions | Grants, Generous: WhenChanged, Shown: "currency"},
	{Path: "Voucher.PointsEnd", Affects: Redemptions | Grants, Generous: Never},
	{Path: "AutoJoin", Affects: Redemptions | Grants, Generous: Never},
	{Path: "Tiers", Affects: Redemptions | Grants, Generous: Never},

	// Handling of codes, which does not change their value.
	{Path: "AskPIN", Affects: Redemptions | Grants, Generous: Never, Copied: "AskPIN"},
	{Path: "PublicCodes", Affects: Redemptions | Grants, Generous: Never},
	{Path: "SessionSeconds", Affects: Redemptions, Generous: Never},
	{Path: "Voucher.CodeConfig", Affects: Redemptions | Grants, Generous: Never},
	{Path: "Voucher.EffectUnsaid", Affects: Redemptions | Grants, Generous: Never},

	// Fixed at creation.
	{Path: "CampaignType", Generous: Never},
	{Path: "Referral", Affects: Redemptions | Grants, Generous: Never},
	{Path: "Voucher.Type", Affects: Redemptions | Grants, Generous: Never},
	{Path: "Voucher.SharesSchema", Affects: Redemptions | Grants, Generous: Never},
	{Path: "VouchersCount", Generous: Never},

	// Descriptions. Stacking rules use the category's name, not its ID.
	{Path: "Name", Generous: Never, Shown: "name"},
	{Path: "SourceID", Generous: Never},
	{Path: "Description", Generous: Never},
	{Path: "DisplayName", Generous: Never},
	{Path: "DisplayNames", Generous: Never},
	{Path: "Metadata", Generous: Never},
	{Path: "CategoryID", Generous: Never},
	{Path: "Protected", Generous: Never},
	{Path: "Archived", Generous: Never},

	// Maintained by the catalog.
	{Path: "ID", Generous: Never},
	{Path: "Ordinal", Generous: Never},
	{Path: "Project", Generous: Never},
	{Path: "Listing", Generous: Never},
	{Path: "EarlierEnd", Generous: Never},
	{Path: "Former", Generous: Never},
	{Path: "Terms", Generous: Never},
	{Path: "Created", Generous: Never},
	{Path: "Updated", Generous: Never},
	{Path: "Deleted", Generous: Never},
	{Path: "CreatedIndex", Generous: Never},
	{Path: "Version", Generous: Never},
}
