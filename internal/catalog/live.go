package catalog

import (
	"encoding/json"
	"iter"

	"github.com/scrip-engine/scrip/wire"
)

// A campaign is live until it ends, is archived or is deleted. A promotion also ends with its last tier.
// A tier is live while it can apply without another edit: it has not ended, and it is enabled in a live,
// enabled campaign.
//
// Both depend only on the objects and on replicated time, so they are not stored (docs/adr/0070).

// deadline is the next time at which a live campaign or one of its tiers ends.
type deadline struct {
	at       int64
	campaign uint32
}

func (d *deadline) key() string { return keyTime(d.at, key32(d.campaign)) }

// tierPeriod is the part of a tier's body that the catalog reads.
type tierPeriod struct {
	Off bool  `json:"off"`
	End int64 `json:"end"`
}

// periodOf treats an unreadable tier as enabled and unending.
func periodOf(tier *Document) tierPeriod {
	var period tierPeriod
	if json.Unmarshal(tier.Body, &period) != nil {
		return tierPeriod{}
	}

	return period
}

func (r *root) hasPassed(end int64) bool { return end != 0 && end <= r.now }

// earlier returns the first of two ends, where 0 means never.
func earlier(a, b int64) int64 {
	if a == 0 || b == 0 {
		return max(a, b)
	}

	return min(a, b)
}

func (r *root) isLive(project, campaign uint32) bool {
	_, live := r.liveCampaigns.Get(keyPair(project, campaign))

	return live
}

// classify updates the live indexes after a change to a campaign, its tiers or the time.
func (r *root) classify(m *Campaign) {
	isShelved := m.Archived && !m.Active
	isOpen := m.Deleted == 0 && !isShelved && !r.hasPassed(m.End)
	wasLive := r.isLive(m.Project, m.Ordinal)

	if !isOpen && !wasLive {
		return
	}

	tiers := r.tiersOf(m)
	remaining, nextEnd := 0, m.End

	for _, tier := range tiers {
		period := periodOf(tier)
		hasEnded := r.hasPassed(period.End)
		isLive := isOpen && m.Active && !period.Off && !hasEnded

		r.setTierLive(tier, isLive)
		r.setTierListed(tier, isLive && m.Listing.isNewest())

		if !hasEnded {
			remaining++
			nextEnd = earlier(nextEnd, period.End)
		}
	}

	r.setCampaignLive(m, isOpen && (remaining > 0 || len(tiers) == 0), nextEnd)
}

func (r *root) tiersOf(m *Campaign) (tiers []*Document) {
	if m.CampaignType != wire.CampaignPromotion {
		return nil // other campaigns can have a document for each of their codes
	}

	for d := range inGroup(r.documentChildren, m.Ordinal|campaignBit) {
		if d.Kind == DocumentTier {
			tiers = append(tiers, d)
		}
	}

	return tiers
}

// classifyOwner classifies the campaign of d, if d is a tier.
func (r *root) classifyOwner(d *Document) {
	if d.Kind != DocumentTier {
		return
	}

	if m, ok := r.campaigns.Get(key32(d.Campaign)); ok {
		r.classify(m)
	}
}

func (r *root) classifyAll() {
	for m := range r.campaigns.Values() {
		r.classify(m)
	}
}

// advanceTo moves replicated time forward, and ends what is due.
func (r *root) advanceTo(now int64) {
	r.now = max(r.now, now)

	for {
		next, ok := r.deadlines.First()
		if !ok || next.at > r.now {
			return
		}

		r.classify(View{r}.Campaign(next.campaign))
	}
}

func (r *root) setTierLive(tier *Document, live bool) {
	setCounted(&r.liveTiers, &r.liveTierCount, tier, live)
}

func (r *root) setTierListed(tier *Document, listed bool) {
	setCounted(&r.listedTiers, &r.listedTierCount, tier, listed)
}

// setCounted adds a tier to an index or removes it, and keeps the count of its project.
func setCounted(index *tree[Document], counts *tree[int], tier *Document, isMember bool) {
	key := keyPair(tier.Project, tier.Ordinal)

	switch _, wasMember := index.Get(key); {
	case isMember && !wasMember:
		*index = index.Put(key, tier)
		*counts = tally(*counts, tier.Project, 1)
	case wasMember && !isMember:
		*index = index.Delete(key)
		*counts = tally(*counts, tier.Project, -1)
	}
}

// setCampaignLive moves a campaign with its documents and rules into or out of the history.
func (r *root) setCampaignLive(m *Campaign, live bool, nextEnd int64) {
	r.clearDeadline(m)

	if live && nextEnd != 0 {
		next := &deadline{at: nextEnd, campaign: m.Ordinal}
		r.deadlines = r.deadlines.Put(next.key(), next)
		r.campaignDeadlines = r.campaignDeadlines.Put(key32(m.Ordinal), next)
	}

	if live == r.isLive(m.Project, m.Ordinal) {
		return
	}

	r.countWithDocuments(m, removed)

	if key := keyPair(m.Project, m.Ordinal); live {
		r.liveCampaigns = r.liveCampaigns.Put(key, m)
	} else {
		r.liveCampaigns = r.liveCampaigns.Delete(key)
	}

	r.countWithDocuments(m, added)
}

func (r *root) clearDeadline(m *Campaign) {
	if old, ok := r.campaignDeadlines.Get(key32(m.Ordinal)); ok {
		r.deadlines = r.deadlines.Delete(old.key())
		r.campaignDeadlines = r.campaignDeadlines.Delete(key32(m.Ordinal))
	}
}

// LiveCampaigns iterates over a project's campaigns that are not ended, archived or deleted at Time,
// oldest first. It includes drafts and paused campaigns.
func (v View) LiveCampaigns(project uint32) iter.Seq[*Campaign] {
	return inGroup(v.r.liveCampaigns, project)
}

// IsLive reports whether a campaign is one of the LiveCampaigns.
func (v View) IsLive(m *Campaign) bool { return v.r.isLive(m.Project, m.Ordinal) }

// LiveTiers iterates over a project's running and scheduled promotion tiers, oldest first.
func (v View) LiveTiers(project uint32) iter.Seq[*Document] { return inGroup(v.r.liveTiers, project) }

// IsLiveTier reports whether a document is one of the LiveTiers.
func (v View) IsLiveTier(d *Document) bool {
	_, live := v.r.liveTiers.Get(keyPair(d.Project, d.Ordinal))

	return live
}

// At returns the view as the next command would find it at a later time. Replicated time advances only
// with the log, so an idle catalog still counts campaigns that have ended. Do not evaluate carts in it.
func (v View) At(now int64) View {
	then := *v.r
	then.advanceTo(now)

	return View{&then}
}
