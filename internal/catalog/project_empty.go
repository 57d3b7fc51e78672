package catalog

// dataKinds are the documents that hold amounts or describe a shop, and need no campaign.
var dataKinds = [...]DocumentKind{
	DocumentProduct, DocumentSKU, DocumentCollection, DocumentSegment, DocumentReward, DocumentAutomations,
	DocumentBeyondLimit, DocumentRequest, DocumentBranch, DocumentBacktest, DocumentPlan,
}

// HasData reports whether the catalog holds anything that can depend on the project's currency. Keys,
// team members and integrations do not. Codes, customers and orders are in the shards.
func (v View) HasData(p *Project) bool {
	hasAmountSettings := p.GoodwillADay != 0 || p.CardSalesADay != 0 || p.Releases.BudgetFrom != 0 || p.Releases.CardFrom != 0
	if hasAmountSettings {
		return true
	}

	for _, kind := range dataKinds {
		if v.CountDocuments(p.Ordinal, kind) > 0 {
			return true
		}
	}

	hasCampaigns := v.ListCampaigns(Query[Campaign]{Project: p.Ordinal}).Total > 0
	hasRules := v.ListValidationRules(Query[ValidationRule]{Project: p.Ordinal}).Total > 0
	hasJobs := v.ListJobs(Query[Job]{Project: p.Ordinal}).Total > 0

	return hasCampaigns || hasRules || hasJobs
}
