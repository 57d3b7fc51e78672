package catalog

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Quota names a limit on the catalog's contents. The values appear in errors and metric labels.
type Quota string

// Values of Quota. QuotaLiveTiers applies to each project, and the others to the whole catalog.
const (
	QuotaProjects     Quota = "projects"
	QuotaKeys         Quota = "api_keys"
	QuotaCampaigns    Quota = "campaigns"
	QuotaLiveTiers    Quota = "promotion_tiers"
	QuotaRules        Quota = "validation_rules"
	QuotaDocuments    Quota = "documents"
	QuotaBytes        Quota = "catalog_bytes"
	QuotaProducts     Quota = "products"
	QuotaProductBytes Quota = "product_bytes"
	QuotaHistoryBytes Quota = "history_bytes"
	QuotaDocumentIDs  Quota = "document_ids"
	QuotaActiveJobs   Quota = "active_jobs"
	QuotaReceipts     Quota = "catalog_idempotency_keys"
)

// QuotaUsage is the state of one quota.
type QuotaUsage struct {
	Quota     Quota
	Used, Max int64
}

// reserveShare lets administration exceed a quota by one part in this many.
const reserveShare = 5

// Quotas returns the quotas of a project's commands.
func (v View) Quotas(project uint32) []QuotaUsage { return v.r.quotas(NewestVersion, project) }

func (r *root) quotas(version, project uint32) []QuotaUsage {
	if version < Format6 {
		return r.lifetimeQuotas()
	}

	u := r.usage

	return []QuotaUsage{
		{QuotaProjects, int64(r.projects.Len()), ProjectsMax},
		{QuotaKeys, int64(r.keys.Len()) - u.revokedKeys, KeysMax},
		{QuotaCampaigns, int64(r.liveCampaigns.Len()), CampaignsMax},
		{QuotaLiveTiers, int64(countOf(r.liveTierCount, project) - countOf(r.listedTierCount, project)), LiveTiersMax},
		{QuotaRules, int64(r.rules.Len()) - u.historyRules, RulesMax},
		{QuotaDocuments, int64(r.documents.Len()) - u.products - u.historyDocuments, DocumentsMax},
		{QuotaBytes, r.limitedBytes(version), StateBytesMax},
		{QuotaProducts, u.products, ProductsMax},
		{QuotaProductBytes, u.productBytes, ProductBytesMax},
		{QuotaHistoryBytes, u.historyBytes, historyBytesMax},
		{QuotaDocumentIDs, int64(r.lastDocument), documentIDsMax},
		{QuotaActiveJobs, int64(r.activeJobs.Len()), JobsActiveMax},
		{QuotaReceipts, int64(r.expiries.Len()), dailyReceiptsMax},
	}
}

// lifetimeQuotas are those of the formats before 6, which count products and the history too.
func (r *root) lifetimeQuotas() []QuotaUsage {
	return []QuotaUsage{
		{QuotaProjects, int64(r.projects.Len()), ProjectsMax},
		{QuotaKeys, int64(r.keys.Len()), KeysMax},
		{QuotaCampaigns, int64(r.campaigns.Len()), CampaignsMax},
		{QuotaRules, int64(r.rules.Len()), RulesMax},
		{QuotaDocuments, int64(r.documents.Len()), DocumentsMax},
		{QuotaBytes, r.bytes, StateBytesMax},
		{QuotaActiveJobs, int64(r.activeJobs.Len()), JobsActiveMax},
		{QuotaReceipts, int64(r.expiries.Len()), ReceiptsMax},
	}
}

// limitedBytes returns the size that counts against StateBytesMax.
func (r *root) limitedBytes(version uint32) int64 {
	if version < Format6 {
		return r.bytes
	}

	return r.bytes - r.usage.productBytes - r.usage.historyBytes
}

// checkQuotas rejects an applied command that exceeds a quota.
func (x *txn) checkQuotas(before *root, body Body) (rejection Reply, exceeded bool) {
	project, _ := body.scope()
	previous := before.quotas(x.version, project)

	for i, q := range x.next.quotas(x.version, project) {
		if q.Used <= q.Max {
			continue
		}

		hasGrown := q.Used > previous[i].Used
		if x.isBoundBy(q.Quota, hasGrown, before) && !x.fitsReserve(q, before, body) {
			return Reply{Outcome: coupon.CapacityExceeded, Exceeded: q}, true
		}
	}

	return Reply{}, false
}

// isBoundBy reports whether a quota that is exceeded after the command rejects it.
func (x *txn) isBoundBy(quota Quota, hasGrown bool, before *root) bool {
	switch quota {
	case QuotaActiveJobs, QuotaReceipts, QuotaLiveTiers:
		return hasGrown
	case QuotaBytes:
		return x.adds && (hasGrown || x.version < Format6)
	case QuotaHistoryBytes:
		// Nothing may prevent a campaign from ending, so a full history stops new ones instead.
		createsCampaign := x.next.campaigns.Len() > before.campaigns.Len()
		endsCampaign := x.next.liveCampaigns.Len() < before.liveCampaigns.Len()

		return createsCampaign || x.adds && hasGrown && !endsCampaign
	}

	return x.adds && hasGrown
}

// fitsReserve reports whether the command is administration, and within the room reserved for it.
func (x *txn) fitsReserve(q QuotaUsage, before *root, body Body) bool {
	if x.version < Format6 || q.Used > q.Max+q.Max/reserveShare {
		return false
	}

	stopsOffer := x.next.liveTiers.Len() < before.liveTiers.Len() || x.next.liveCampaigns.Len() < before.liveCampaigns.Len()

	switch q.Quota {
	case QuotaDocuments, QuotaDocumentIDs, QuotaBytes, QuotaActiveJobs, QuotaReceipts:
		return stopsOffer || isAdministration(body)
	}

	return false
}

// isAdministration reports whether a command keeps the server operable or frees room. The list is part
// of the log format.
func isAdministration(body Body) bool {
	switch b := body.(type) {
	case *DeleteCampaign, *DeleteDocument, *DeleteRule, *UnassignRule, *CancelJob, *Note,
		*CreateKey, *RotateKey, *RevokeKey, *UpdateProject, *UpgradeProject:
		return true
	case *SetCampaignEnabled:
		return !b.Enabled
	case *PutDocument:
		return b.Kind.isAdministration()
	case *PutDocuments:
		return !slices.ContainsFunc(b.Documents, func(e DocumentEntry) bool { return !e.Kind.isAdministration() })
	}

	return false
}

func (k DocumentKind) isAdministration() bool {
	switch k {
	case DocumentStaff, DocumentStaffSession, DocumentFormerStaff, DocumentKeyUse, DocumentPortalEnds,
		DocumentNode, DocumentBackup, DocumentFormer,
		DocumentDueState, DocumentEarnings, DocumentWebhookState, DocumentSinkState, DocumentSourceState:
		return true
	}

	return false
}
