package core

import (
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/feature"
	"github.com/scrip-engine/scrip/internal/messages"
	"github.com/scrip-engine/scrip/wire"
)

// quotaMessages name each limit and its remedy. Their parameters are the maximum and the usage.
var quotaMessages = map[catalog.Quota]messages.Key{
	catalog.QuotaProjects:     messages.LimitProjects,
	catalog.QuotaKeys:         messages.LimitKeys,
	catalog.QuotaCampaigns:    messages.LimitCampaigns,
	catalog.QuotaLiveTiers:    messages.LimitLiveTiers,
	catalog.QuotaRules:        messages.LimitRules,
	catalog.QuotaDocuments:    messages.LimitDocuments,
	catalog.QuotaBytes:        messages.LimitBytes,
	catalog.QuotaProducts:     messages.LimitProducts,
	catalog.QuotaProductBytes: messages.LimitProductBytes,
	catalog.QuotaHistoryBytes: messages.LimitHistoryBytes,
	catalog.QuotaDocumentIDs:  messages.LimitDocumentIDs,
	catalog.QuotaActiveJobs:   messages.LimitActiveJobs,
	catalog.QuotaReceipts:     messages.LimitReceipts,
}

// exceededQuota is the cause of a catalog command's CapacityExceeded.
type exceededQuota struct {
	catalog.QuotaUsage

	// beforeLiveQuotas means that the quota counted products and the history too.
	beforeLiveQuotas bool
}

// isRaisedByUpgrade reports whether the command may fit after an upgrade.
func (q exceededQuota) isRaisedByUpgrade() bool {
	return q.beforeLiveQuotas && q.Quota != catalog.QuotaProjects && q.Quota != catalog.QuotaActiveJobs
}

func (q exceededQuota) wireError(c *Call) *wire.Error {
	if q.isRaisedByUpgrade() {
		return FailWith(c, wire.KeyCapacity, messages.LimitBeforeFinalize, string(q.Quota), strconv.FormatInt(q.Max, 10))
	}

	key := wire.KeyCapacity
	if q.Quota == catalog.QuotaLiveTiers {
		key = wire.KeyInvalidPayload // as in every release
	}

	return FailWith(c, key, quotaMessages[q.Quota], q.format(q.Max), q.format(q.Used))
}

// format rounds sizes up to MiB.
func (q exceededQuota) format(amount int64) string {
	const mebibyte = 1 << 20

	if strings.HasSuffix(string(q.Quota), "_bytes") {
		amount = (amount + mebibyte - 1) / mebibyte
	}

	return strconv.FormatInt(amount, 10)
}

// Quotas returns the limits that a project's next command must meet. A single server has those of
// feature.LiveQuotas, because it activates them when it needs the room.
func (co *Core) Quotas(v catalog.View, project uint32) []catalog.QuotaUsage {
	format := feature.LiveQuotas.Format()
	if co.Features().Has(feature.LiveQuotas) {
		return v.Quotas(format, project)
	}

	return v.Quotas(format-1, project)
}

// CheckRoom rejects work of several commands before the first, if it would exceed a quota. It reserves
// nothing.
func (co *Core) CheckRoom(c *Call, needed map[catalog.Quota]int64) error {
	for _, q := range co.Quotas(co.Catalog.View().At(co.Clock.UnixMilli()), c.Caller.Project) {
		q.Used += needed[q.Quota]

		if needed[q.Quota] > 0 && q.Used > q.Max {
			return exceededQuota{q, !co.Features().Has(feature.LiveQuotas)}.wireError(c)
		}
	}

	return nil
}

// CheckProductRoom is CheckRoom for new products and SKUs whose keys and bodies total some bytes.
func (co *Core) CheckProductRoom(c *Call, count int, bytes int64) error {
	// envelopeBytes bounds the encoding of a document's other fields.
	const envelopeBytes = 200

	countQuota, bytesQuota := catalog.QuotaProducts, catalog.QuotaProductBytes
	if !co.Features().Has(feature.LiveQuotas) {
		countQuota, bytesQuota = catalog.QuotaDocuments, catalog.QuotaBytes
	}

	return co.CheckRoom(c, map[catalog.Quota]int64{countQuota: int64(count), bytesQuota: bytes + int64(count)*envelopeBytes})
}

// QuotaError returns the error of a command that exceeds a quota of format 6.
func QuotaError(c *Call, q catalog.QuotaUsage) error {
	return exceededQuota{QuotaUsage: q}.wireError(c)
}
