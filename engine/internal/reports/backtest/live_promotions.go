package backtest

import (
	"cmp"
	"encoding/binary"
	"slices"
	"strconv"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// livePromotionsShown bounds the live promotions among a report's competitors.
const livePromotionsShown = 50

// wasCreatedIn reports whether the job was created in [start, end). An end of 0 is unbounded.
func (j *job) wasCreatedIn(start, end int64) bool {
	return start <= j.document.Created && (end == 0 || j.document.Created < end)
}

// livePromotions returns the campaigns that an online checkout selects from, except those that the
// job names.
func (j *job) livePromotions(v catalog.View) (live []*catalog.Campaign) {
	if !j.Request.AutomaticPromotions {
		return nil
	}

	for c := range v.Campaigns(j.document.Project) {
		isRunning := c.Active && c.Deleted == 0 && j.wasCreatedIn(c.Start, c.End)
		isNamed := c.Ordinal == j.document.Campaign || slices.Contains(j.Request.With, c.ID)

		if c.Automatic && isRunning && !isNamed && len(c.Branches) == 0 {
			live = append(live, c)
		}
	}

	return live
}

// digest extends termsDigest to the live promotions. It hashes only their versions, because every read
// of a job repeats it.
func (j *job) digest(v catalog.View, named []*catalog.Campaign) string {
	var versions []byte

	for _, c := range j.livePromotions(v) {
		versions = binary.AppendUvarint(versions, uint64(c.Ordinal))
		versions = binary.AppendUvarint(versions, c.Version)

		for _, assigned := range c.Rules {
			versions = binary.AppendUvarint(versions, v.ValidationRule(assigned.Rule).Version)
		}

		for _, d := range v.DocumentsOfCampaign(c.Ordinal) {
			if d.Kind == catalog.DocumentTier {
				versions = binary.AppendUvarint(versions, d.Version)
			}
		}
	}

	if len(versions) == 0 {
		return termsDigest(v, named)
	}

	return termsDigest(v, named) + strconv.FormatUint(xxhash.Sum64(versions), 16)
}

// loadLivePromotions adds the live promotions to the run, each with its running tiers.
func (r *run) loadLivePromotions() {
	for _, stored := range r.job.livePromotions(r.view) {
		c := &campaign{Campaign: stored, live: true}
		for _, assigned := range stored.Rules {
			c.rules = append(c.rules, r.view.ValidationRule(assigned.Rule))
		}

		for _, d := range r.base.Domain.TiersOf(r.view, stored.Ordinal) {
			tier, ok := r.base.Domain.Tiers.Of(d)
			if !ok || tier.Off || !r.job.wasCreatedIn(tier.Start, tier.End) {
				continue
			}

			c.tiers = append(c.tiers, []string{d.ID})
			c.needs.require(&tier.CompiledDiscount)
			r.addOwnRule(c, d.ID)
		}

		if len(c.tiers) > 0 {
			r.campaigns = append(r.campaigns, c)
		}
	}
}

// mostAffected returns the competitors whose cost changes, largest change first.
func mostAffected(all []wire.BacktestCompetitor) []wire.BacktestCompetitor {
	change := func(c wire.BacktestCompetitor) int64 {
		return max(c.CostWith-c.CostWithout, c.CostWithout-c.CostWith)
	}

	all = slices.DeleteFunc(all, func(c wire.BacktestCompetitor) bool { return change(c) == 0 })
	slices.SortStableFunc(all, func(a, b wire.BacktestCompetitor) int { return cmp.Compare(change(b), change(a)) })

	return all[:min(len(all), livePromotionsShown)]
}
