package catalog

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// A plan changes more promotions than fit in a command. Its changes are first stored as pages, where
// they have no effect. ApplyPlan then executes all of them in one entry (docs/adr/0072).

// PlanChangesMax bounds the time for which a plan blocks the catalog. At up to three records per
// change, it also keeps a plan within the journal.
const PlanChangesMax = 5_000

// PlanPricesMax replaces it for the rows of a price list that has precedence, and for their withdrawal.
const PlanPricesMax = 20_000

// planRecordsMax bounds the journal records of a plan, whose rows can each replace several others. A plan with more
// than PlanChangesMax changes writes none for them: they would take most of its time, and displace all other records.
const planRecordsMax = 3 * PlanChangesMax

// PromotionChange creates or edits one promotion. Exactly one of Create and Update is set.
type PromotionChange struct {
	Create *CreateCampaign `json:"create,omitempty"`
	Update *UpdateCampaign `json:"update,omitempty"`

	// Enabled and EndNow accompany an update. EndNow ends the campaign when the plan is applied, and
	// clears a start that has not been reached.
	Enabled Patch[bool] `json:"enabled,omitzero"`
	EndNow  bool        `json:"end_now,omitempty"`

	Tier *TierChange `json:"tier,omitempty"`

	// Listing marks the promotion as a row of a price list, and Adopts the earlier rows of its subject.
	Listing Patch[Listing] `json:"listing,omitzero"`
	Adopts  []Adoption     `json:"adopts,omitempty"`

	// Withdrawn is the only change to such a row, which Update identifies.
	Withdrawn Patch[bool] `json:"withdrawn,omitzero"`
}

// ChangesAllowed returns the most changes that a plan with these may have.
func ChangesAllowed(changes []PromotionChange) int {
	isOrdinary := func(change PromotionChange) bool { return !change.Listing.value.Newest && change.Withdrawn.IsZero() }
	if slices.ContainsFunc(changes, isOrdinary) {
		return PlanChangesMax
	}

	return PlanPricesMax
}

// listingIn returns the listing that the change sets as part of a list, or nil.
func (p *PromotionChange) listingIn(list uint32) *Listing {
	listing, isSet := p.Listing.Get()
	if !isSet {
		return nil
	}

	if listing.List == 0 && !listing.IsAdopted {
		listing.List = list
	}

	return &listing
}

// TierChange adds a tier to a promotion, or replaces one. See PutDocument for the fields.
type TierChange struct {
	Document uint32          `json:"document,omitempty"`
	Basis    uint64          `json:"basis,omitempty"`
	Body     json.RawMessage `json:"body"`
}

func (t *TierChange) command(project, campaign uint32) *PutDocument {
	return &PutDocument{Project: project, Kind: DocumentTier, Campaign: campaign, Document: t.Document, Basis: t.Basis, Body: t.Body}
}

// Check validates a change of the project without reading state. It returns an *InvalidError.
func (p *PromotionChange) Check(project uint32) error {
	var c checker

	switch {
	case (p.Create == nil) == (p.Update == nil):
		c.require(false, "change", "must either create or update")
	case p.Create != nil:
		c.require(p.Create.Project == project && p.Create.Job == nil, "create", "belongs to another project or has a job")
		c.err = cmp.Or(c.err, p.Create.check())
	default:
		c.require(p.Update.Project == project && p.Update.Rules.IsZero(), "update", "belongs to another project or assigns rules")
		c.err = cmp.Or(c.err, p.Update.check())
	}

	if p.Tier != nil {
		c.err = cmp.Or(c.err, p.Tier.command(project, 0).check())
	}

	if listing, isSet := p.Listing.Get(); isSet {
		listing.check(&c)
	}

	c.require(len(p.Adopts) == 0 || p.Listing.set, "adopts", "needs a listing")

	return c.err
}

// ApplyPlan executes the PlanChanges of a DocumentPlan, and enqueues a job. If any change is rejected,
// so is the command. The plan's key becomes the job's ID.
//
// The stored changes are part of the log format. The proposer must wait for the version of each.
type ApplyPlan struct {
	Project uint32 `json:"project"`
	Plan    uint32 `json:"plan"`
	// Basis is the plan's expected version, so it applies once. A mismatch returns Reevaluate.
	Basis uint64 `json:"basis"`
	Job   NewJob `json:"job"`
}

func (*ApplyPlan) kind() Kind { return KindApplyPlan }

func (b *ApplyPlan) scope() (uint32, string) { return b.Project, "" }

func (b *ApplyPlan) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("plan", b.Plan)
	b.Job.check(&c)

	return c.err
}

func (b *ApplyPlan) apply(x *txn) Reply {
	plan := x.document(b.Project, DocumentPlan, b.Plan)
	if plan == nil {
		return reject(coupon.ResourceNotFound)
	}

	var changes []PromotionChange
	if plan.Version != b.Basis || (View{&x.next}).ReadPlan(plan, PlanChanges, &changes) != nil {
		return reject(coupon.Reevaluate)
	}

	kept, err := View{&x.next}.KeptRows(plan)
	if err != nil {
		return reject(coupon.Reevaluate)
	}

	if result := x.changePromotions(b.Project, plan.Ordinal, changes, kept); result.Outcome != coupon.OK {
		return reject(result.Outcome)
	}

	x.addJob(b.Project, 0, &b.Job)

	applied := *plan
	applied.Key, applied.Updated, applied.Version = x.reply.JobID, x.next.now, x.next.index
	x.next.putDocument(plan, &applied)

	return x.doneIfFits(plan.ID, plan.Ordinal)
}

// changePromotions executes changes up to the first that is rejected. list numbers the rows of a price list. The result
// has no view.
func (x *txn) changePromotions(project, list uint32, changes []PromotionChange, kept []uint32) (result PlanTrial) {
	if len(changes) > ChangesAllowed(changes) {
		return PlanTrial{Outcome: coupon.CapacityExceeded}
	}

	pending := x.next.fences
	result.Campaigns = make([]uint32, 0, len(changes))

	x.next.beginBulk()
	defer x.next.endBulk()

	if x.version >= Format8 {
		x.lastRecord = x.next.lastSeq
		if len(changes) <= PlanChangesMax {
			x.lastRecord += planRecordsMax
		}

		defer func() { x.lastRecord = 0 }()
	}

	relisted := x.restore(project, kept)

	for i := range changes {
		change := &changes[i]

		campaign, outcome := x.changePromotion(project, list, change)
		if outcome != coupon.OK {
			result.Outcome = outcome
			return result
		}

		result.Campaigns = append(result.Campaigns, campaign)

		if !change.Listing.IsZero() || !change.Withdrawn.IsZero() {
			relisted = append(append(relisted, campaign), x.adopt(project, change)...)
		}
	}

	for _, change := range x.changedSubjects(relisted) {
		result.Redated = append(result.Redated, x.deriveDates(project, &change)...)
	}

	// One fence for the project replaces those of its campaigns.
	x.next.fences = pending
	x.raiseFence(ProjectFence, project)

	return result
}

func (x *txn) changePromotion(project, list uint32, change *PromotionChange) (uint32, coupon.Outcome) {
	if change.Check(project) != nil {
		return 0, coupon.Reevaluate
	}

	m, outcome := x.putPromotion(change, change.listingIn(list))
	if outcome != coupon.OK {
		return 0, outcome
	}

	if change.Tier != nil {
		outcome = x.putTier(change.Tier.command(project, m.Ordinal))
	}

	return m.Ordinal, outcome
}

func (x *txn) putPromotion(change *PromotionChange, listing *Listing) (*Campaign, coupon.Outcome) {
	if change.Create != nil {
		return x.addCampaign(change.Create, listing, x.mintFor)
	}

	update := *change.Update

	old := x.campaign(update.Project, update.Campaign)
	if old == nil {
		return nil, coupon.ResourceNotFound
	}

	if withdrawn, isSet := change.Withdrawn.Get(); isSet {
		if old.Listing == nil || old.Version != update.Basis {
			return nil, coupon.Reevaluate
		}

		return x.setWithdrawn(old, withdrawn), coupon.OK
	}

	if change.EndNow {
		update.End = Set(x.next.now)
		if old.Start >= x.next.now {
			update.Start = Clear[int64]()
		}
	}

	reply := update.apply(x)

	if enabled, isSet := change.Enabled.Get(); isSet && reply.Outcome == coupon.OK {
		toggle := SetCampaignEnabled{Project: old.Project, Campaign: old.Ordinal, Enabled: enabled}
		reply = toggle.apply(x)
	}

	m := x.campaign(old.Project, old.Ordinal)
	if listing != nil || change.Listing.IsClear() {
		m = x.setListing(m, listing)
	}

	return m, reply.Outcome
}

// restore reverses the withdrawal of some rows, and returns those that it has changed.
func (x *txn) restore(project uint32, rows []uint32) (restored []uint32) {
	for _, ordinal := range rows {
		if m := x.campaign(project, ordinal); m != nil && m.Listing.isWithdrawn() {
			restored = append(restored, x.setWithdrawn(m, false).Ordinal)
		}
	}

	return restored
}

func (x *txn) setWithdrawn(old *Campaign, withdrawn bool) *Campaign {
	m, listing := *old, *old.Listing
	listing.Withdrawn = withdrawn
	m.Listing, m.Version = &listing, x.next.index
	x.next.putCampaign(old, &m)

	return &m
}

// setListing keeps the campaign's version, so that an adoption outdates no plan.
func (x *txn) setListing(old *Campaign, listing *Listing) *Campaign {
	m := *old
	m.Listing = listing
	x.next.putCampaign(old, &m)

	return &m
}

// adopt returns the rows that it has given a listing.
func (x *txn) adopt(project uint32, change *PromotionChange) (adopted []uint32) {
	newer := &change.Listing.value

	for _, adoption := range change.Adopts {
		if m := x.campaign(project, adoption.Campaign); m != nil && m.Listing == nil {
			x.setListing(m, &Listing{IsAdopted: true, Newest: newer.Newest, Subject: newer.Subject, Terms: adoption.Terms})
			adopted = append(adopted, m.Ordinal)
		}
	}

	return adopted
}

func (x *txn) putTier(put *PutDocument) coupon.Outcome {
	tier, old, outcome := x.prepareDocument(put)
	if outcome != coupon.OK {
		return outcome
	}

	event := ".updated"
	if old == nil {
		tier.ID, event = x.mintDocument(tier), ".created"
	}

	x.retainTier(old, tier)
	x.next.putDocument(old, tier)
	x.recordDocument(tier, event)

	return coupon.OK
}

// PlanTrial is the result of changes that were not replicated.
type PlanTrial struct {
	// View is valid if Outcome is OK. It is not in the log, so it must not enter a shared cache.
	View    View
	Outcome coupon.Outcome
	// Campaigns holds the ordinal of each change, up to the first that was rejected.
	Campaigns []uint32
	// Redated holds the rows of price lists whose dates follow from the changes.
	Redated []uint32
	// Exceeded is the quota that caused CapacityExceeded, if any.
	Exceeded QuotaUsage
}

// TryPlan executes changes as the next entry would, on a private copy of the state.
func (v View) TryPlan(project uint32, changes []PromotionChange) PlanTrial {
	x := &txn{next: *v.r, version: NewestVersion, adds: true}
	x.next.index++

	trial := x.changePromotions(project, x.next.lastDocument+1, changes, nil)
	trial.View = View{&x.next}

	if rejection, exceeded := x.checkQuotas(v.r, &ApplyPlan{Project: project}); exceeded && trial.Outcome == coupon.OK {
		trial.Outcome, trial.Exceeded = rejection.Outcome, rejection.Exceeded
	}

	return trial
}
