package core

import (
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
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

// QuotaError returns the error of a command that exceeds a quota.
func QuotaError(c *Call, q catalog.QuotaUsage) *wire.Error {
	key := wire.KeyCapacity
	if q.Quota == catalog.QuotaLiveTiers {
		key = wire.KeyInvalidPayload // as in every release
	}

	return FailWith(c, key, quotaMessages[q.Quota], formatUsage(q.Quota, q.Max), formatUsage(q.Quota, q.Used))
}

// formatUsage rounds sizes up to MiB.
func formatUsage(quota catalog.Quota, amount int64) string {
	const mebibyte = 1 << 20

	if strings.HasSuffix(string(quota), "_bytes") {
		amount = (amount + mebibyte - 1) / mebibyte
	}

	return strconv.FormatInt(amount, 10)
}

// CheckRoom rejects work of several commands before the first, if it would exceed a quota. It reserves
// nothing.
func (co *Core) CheckRoom(c *Call, needed map[catalog.Quota]int64) error {
	for _, q := range co.Catalog.View().At(co.Clock.UnixMilli()).Quotas(c.Caller.Project) {
		q.Used += needed[q.Quota]

		if needed[q.Quota] > 0 && q.Used > q.Max {
			return QuotaError(c, q)
		}
	}

	return nil
}

// CheckProductRoom is CheckRoom for new products and SKUs whose keys and bodies total some bytes.
func (co *Core) CheckProductRoom(c *Call, count int, bytes int64) error {
	// envelopeBytes bounds the encoding of a document's other fields.
	const envelopeBytes = 200

	return co.CheckRoom(c, map[catalog.Quota]int64{catalog.QuotaProducts: int64(count), catalog.QuotaProductBytes: bytes + int64(count)*envelopeBytes})
}
