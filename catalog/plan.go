package catalog

import (
	"cmp"
	"encoding/json"

	"github.com/scrip-engine/scrip/coupon"
)

// A plan changes more promotions than fit in a command. Its changes are first stored as pages, where
// they have no effect. ApplyPlan then executes all of them in one entry (docs/adr/0072).

// PlanChangesMax bounds the time for which a plan blocks the catalog. At up to three records per
// change, it also keeps a plan within the journal.
const PlanChangesMax = 5_000

// PromotionChange creates or edits one promotion. Exactly one of Create and Update is set.
type PromotionChange struct {
	Create *CreateCampaign `json:"create,omitempty"`
	Update *UpdateCampaign `json:"update,omitempty"`

	// Enabled and EndNow accompany an update. EndNow ends the campaign when the plan is applied, and
	// clears a start that has not been reached.
	Enabled Patch[bool] `json:"enabled,omitzero"`
	EndNow  bool        `json:"end_now,omitempty"`

	Tier *TierChange `json:"tier,omitempty"`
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

	if _, outcome := x.changePromotions(b.Project, changes); outcome != coupon.OK {
		return reject(outcome)
	}

	x.addJob(b.Project, 0, &b.Job)

	applied := *plan
	applied.Key, applied.Updated, applied.Version = x.reply.JobID, x.next.now, x.next.index
	x.next.putDocument(plan, &applied)

	return x.doneIfFits(plan.ID, plan.Ordinal)
}

// changePromotions returns the campaign ordinals of the changes up to the first that is rejected.
func (x *txn) changePromotions(project uint32, changes []PromotionChange) ([]uint32, coupon.Outcome) {
	if len(changes) > PlanChangesMax {
		return nil, coupon.CapacityExceeded
	}

	pending := x.next.fences
	campaigns := make([]uint32, 0, len(changes))

	x.next.beginBulk()
	defer x.next.endBulk()

	for i := range changes {
		campaign, outcome := x.changePromotion(project, &changes[i])
		if outcome != coupon.OK {
			return campaigns, outcome
		}

		campaigns = append(campaigns, campaign)
	}

	// One fence for the project replaces those of its campaigns.
	x.next.fences = pending
	x.raiseFence(ProjectFence, project)

	return campaigns, coupon.OK
}

func (x *txn) changePromotion(project uint32, change *PromotionChange) (uint32, coupon.Outcome) {
	if change.Check(project) != nil {
		return 0, coupon.Reevaluate
	}

	m, outcome := x.putPromotion(change)
	if outcome != coupon.OK {
		return 0, outcome
	}

	if change.Tier != nil {
		outcome = x.putTier(change.Tier.command(project, m.Ordinal))
	}

	return m.Ordinal, outcome
}

func (x *txn) putPromotion(change *PromotionChange) (*Campaign, coupon.Outcome) {
	if change.Create != nil {
		return x.addCampaign(change.Create, x.mintFor)
	}

	update := *change.Update

	old := x.campaign(update.Project, update.Campaign)
	if old == nil {
		return nil, coupon.ResourceNotFound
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

	return x.campaign(old.Project, old.Ordinal), reply.Outcome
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
	// Exceeded is the quota that caused CapacityExceeded, if any.
	Exceeded QuotaUsage
}

// TryPlan executes changes as the next entry would, on a private copy of the state.
func (v View) TryPlan(project uint32, changes []PromotionChange) PlanTrial {
	x := &txn{next: *v.r, version: NewestVersion, adds: true}
	x.next.index++

	trial := PlanTrial{View: View{&x.next}}
	trial.Campaigns, trial.Outcome = x.changePromotions(project, changes)

	if rejection, exceeded := x.checkQuotas(v.r, &ApplyPlan{Project: project}); exceeded && trial.Outcome == coupon.OK {
		trial.Outcome, trial.Exceeded = rejection.Outcome, rejection.Exceeded
	}

	return trial
}
