package plans

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// edit is the requested change of one promotion.
type edit struct {
	*promotion
	line  int64 // in the file, if any
	after terms

	// endsNow ends the promotion at the moment when the plan is applied.
	endsNow bool

	adopts []catalog.Adoption // see catalog.PromotionChange
}

// add compiles an edit, unless it changes nothing.
func (d *draft) add(e *edit) error {
	e.endsNow = e.endsNow && !e.terms.hasEndedBy(d.view.Time())

	all := d.fieldsOf(e)

	fields := slices.DeleteFunc(slices.Clone(all), isUnchanged)
	if len(fields) == 0 {
		d.preview.Counts.Unchanged++
		d.unchanged = append(d.unchanged, e.campaign.Ordinal)

		return nil
	}

	change, err := d.compile(e)
	if err != nil {
		return err
	}

	// Nothing may prevent a promotion from being stopped.
	if onlyStops := e.endsNow || d.preview.Origin == wire.PlanOfBulk; !onlyStops {
		if err := d.campaigns.CheckPromotionChange(d.call, d.view, change); err != nil {
			return err
		}
	}

	starts, err := d.campaigns.StartsPromotion(d.view, change)
	if err != nil {
		return err
	}

	if starts {
		fields = all
	}

	shown := wire.PlanChange{PlanPromotion: d.identify(e.campaign), Line: e.line, Action: d.count(e), Fields: fields}
	shown.Name = cmp.Or(e.after.DisplayName, e.after.Name)

	d.changes = append(d.changes, *change)
	d.reversals = append(d.reversals, reversalOf(e))
	d.preview.Changes = append(d.preview.Changes, shown)

	return nil
}

// count adds an edit to the preview's counts, and returns its action.
func (d *draft) count(e *edit) string {
	now, counts := d.view.Time(), &d.preview.Counts

	switch {
	case e.isNew():
		counts.New++
		return wire.PlanNew
	case e.endsNow, e.after.hasEndedBy(now) && !e.terms.hasEndedBy(now):
		counts.Ended++
		return wire.PlanEnded
	}

	counts.Changed++

	return wire.PlanChanged
}

// fieldsOf lists the columns that differ or have a value.
func (d *draft) fieldsOf(e *edit) (fields []wire.PlanField) {
	now := d.view.Time()
	after := d.cellsOf(e.promotion, &e.after)

	if e.endsNow {
		after[planfile.End] = "now"

		if e.terms.Start >= now {
			after[planfile.Start] = ""
		}
	}

	var before planfile.Cells
	if !e.isNew() {
		before = d.cellsOf(e.promotion, &e.terms)
	}

	for _, column := range planfile.Columns() {
		isSet := column != planfile.ID && !isDefault(column, after[column])
		isEdited := !e.isNew() && before[column] != after[column]

		if isSet || isEdited {
			fields = append(fields, wire.PlanField{Field: column, Before: before[column], After: after[column]})
		}
	}

	return fields
}

func isUnchanged(field wire.PlanField) bool { return field.Before == field.After }

func isDefault(column, cell string) bool {
	switch column {
	case planfile.Active:
		return cell == planfile.FormatFlag(true)
	case planfile.InStore, planfile.Sale, planfile.ExcludeSaleItems:
		return cell != planfile.FormatFlag(true)
	case planfile.Priority:
		return cell == "" || cell == "1"
	}

	return cell == ""
}

func (d *draft) compile(e *edit) (change *catalog.PromotionChange, err error) {
	if sharesName := e.isNew() && e.after.Listing.SharesIDs(); e.after.Name != e.terms.Name && !sharesName {
		e.after.Name = d.takeName(e.after.Name)
	}

	change = &catalog.PromotionChange{EndNow: e.endsNow, Listing: listingPatch(e), Adopts: e.adopts}
	tier := domain.MustJSON(&e.after.Tier)

	if e.isNew() {
		change.Tier = &catalog.TierChange{Body: json.RawMessage(tier)}
		change.Create, err = d.compileCreation(e)

		return change, err
	}

	if e.tier != nil && tier != domain.MustJSON(&e.terms.Tier) {
		change.Tier = &catalog.TierChange{Document: e.tier.Ordinal, Basis: e.tier.Version, Body: json.RawMessage(tier)}
	}

	change.Update = d.compileUpdate(e)
	change.Enabled = patch(e.terms.Active, e.after.Active)

	return change, nil
}

// listingPatch also sets a listing that is merely equal, so that the catalog derives the row's dates again.
func listingPatch(e *edit) catalog.Patch[catalog.Listing] {
	switch before, after := e.terms.Listing, e.after.Listing; {
	case before == after:
		return catalog.Patch[catalog.Listing]{}
	case after != nil:
		return catalog.Set(*after)
	case before.IsAdopted:
		return catalog.Set(*before)
	}

	return catalog.Clear[catalog.Listing]()
}

// takeName returns a campaign name that is free, by numbering it if necessary.
func (d *draft) takeName(wanted string) string {
	name := wanted

	for number := 2; ; number++ {
		if _, exists := d.view.CampaignByRef(d.project.Ordinal, name); !exists && !d.names[name] {
			d.names[name] = true
			return name
		}

		name = wanted + " " + strconv.Itoa(number)
	}
}

func (d *draft) compileCreation(e *edit) (*catalog.CreateCampaign, error) {
	t := &e.after

	create, err := d.campaigns.CompileCampaign(d.call, d.project, &wire.CampaignCreate{Name: t.Name, CampaignType: wire.CampaignPromotion})
	if err != nil {
		return nil, err
	}

	create.SourceID, create.DisplayName = e.campaign.SourceID, t.DisplayName
	create.Start, create.End, create.Inactive = t.Start, t.End, !t.Active
	create.Automatic, create.Sale, create.InStore = true, t.Sale, t.InStore
	create.Branches, create.Limits = t.Stores, t.Limits

	return create, nil
}

func (d *draft) compileUpdate(e *edit) *catalog.UpdateCampaign {
	m, after := e.campaign, &e.after
	mayRun := after.Active && !after.hasEndedBy(d.view.Time())

	return &catalog.UpdateCampaign{
		Project: m.Project, Campaign: m.Ordinal, Basis: m.Version, Dated: true,

		Name:        patch(m.Name, after.Name),
		DisplayName: patch(m.DisplayName, after.DisplayName),
		Start:       patch(m.Start, after.Start),
		End:         patch(m.End, after.End),
		InStore:     patch(m.InStore, after.InStore),
		Sale:        patch(m.Sale, after.Sale),
		Archived:    patch(m.Archived, m.Archived && !mayRun),
		Branches:    patchList(m.Branches, after.Stores),
		Limits:      patchList(m.Limits, after.Limits),
	}
}

func patch[T comparable](before, after T) catalog.Patch[T] {
	if before == after {
		return catalog.Patch[T]{}
	}

	return catalog.Set(after)
}

func patchList[T comparable](before, after []T) catalog.Patch[[]T] {
	switch {
	case slices.Equal(before, after):
		return catalog.Patch[[]T]{}
	case len(after) == 0:
		return catalog.Clear[[]T]()
	}

	return catalog.Set(after)
}
