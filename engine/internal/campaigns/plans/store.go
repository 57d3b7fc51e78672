package plans

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"iter"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// A stored plan is a catalog.DocumentPlan with pages. Its key shows its state:
//
//   - none while its pages are being written, or if that was interrupted
//   - a digest of its request and changes while it waits, so that a retry finds it
//   - its job's ID once it is applied

// storedPlansMax bounds a project's applied plans, and separately its others. The oldest is deleted.
const storedPlansMax = 50

// pagesPerCommand keeps a command below 128 KiB.
const pagesPerCommand = 8

// The parts of a plan besides catalog.PlanChanges.
const (
	partPreview   catalog.PlanPart = "preview"
	partReversals catalog.PlanPart = "reversals"
	partMapping   catalog.PlanPart = "mapping"    // optional
	partPrices    catalog.PlanPart = "prices"     // optional
	partFileNotes catalog.PlanPart = "file_notes" // optional
	partStandings catalog.PlanPart = "standings"  // optional
)

// header is the body of a plan's document.
type header struct {
	Request string          `json:"request"` // see request.digest
	Basis   string          `json:"basis"`   // see campaigns.PlanReview
	Counts  wire.PlanCounts `json:"counts"`
	Job     jobParams       `json:"job"`

	// EarlierJobs is set on the last batch of a change, from format 7. It lists the jobs of the others.
	EarlierJobs []string `json:"earlier_jobs,omitempty"`

	// PriceList identifies the content of a price list, from format 8.
	PriceList string `json:"price_list,omitempty"`
	// RaisesPrice marks the undo of a price list that lowers no price.
	RaisesPrice bool `json:"raises_price,omitempty"`
}

// storedPlans iterates over the complete, readable plans.
func (s *shop) storedPlans() iter.Seq2[*catalog.Document, *header] {
	var plans []*catalog.Document

	s.view.EachDocument(s.project.Ordinal, catalog.DocumentPlan, func(plan *catalog.Document) { plans = append(plans, plan) })

	return func(yield func(*catalog.Document, *header) bool) {
		for _, plan := range plans {
			h := new(header)
			if plan.Key != "" && json.Unmarshal(plan.Body, h) == nil && !yield(plan, h) {
				return
			}
		}
	}
}

// findPlan finds a complete plan by its ID or key.
func findPlan(v catalog.View, project uint32, ref string) (*catalog.Document, bool) {
	plan, found := v.DocumentByRef(project, catalog.DocumentPlan, ref)

	return plan, found && plan.Key != ""
}

func isApplied(plan *catalog.Document) bool {
	return strings.HasPrefix(plan.Key, coupon.PrefixAsyncAction)
}

func readChanges(v catalog.View, plan *catalog.Document) (h header, changes []catalog.PromotionChange, err error) {
	err = errors.Join(json.Unmarshal(plan.Body, &h), v.ReadPlan(plan, catalog.PlanChanges, &changes))

	return h, changes, err
}

// holdForChanges reserves some bytes for each change of a stored plan.
func holdForChanges(heap *lease, plan *catalog.Document, bytesEach int64) error {
	var h header
	if err := json.Unmarshal(plan.Body, &h); err != nil {
		return core.AsWire(heap.call, err)
	}

	return heap.hold(h.Job.Changed * bytesEach)
}

func readPreview(v catalog.View, plan *catalog.Document) (*wire.PromotionPlan, error) {
	var h header
	if err := json.Unmarshal(plan.Body, &h); err != nil {
		return nil, err
	}

	prices, err := readPrices(v, plan)
	if err != nil {
		return nil, err
	}

	fileNotes, err := readFileNotes(v, plan)
	if err != nil {
		return nil, err
	}

	preview := &wire.PromotionPlan{Name: h.Job.File.Name, Prices: prices, FileNotes: fileNotes}

	if err := v.ReadPlan(plan, partPreview, preview); err != nil {
		return nil, err
	}

	return preview, readStandings(v, plan, preview)
}

// PromotionPlan returns a stored plan by its ID or its job's.
func (svc *Service) PromotionPlan(ctx context.Context, c core.Call, id string) (*wire.PromotionPlan, error) {
	v, project, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}

	plan, found := findPlan(v, project.Ordinal, id)
	if !found {
		return nil, core.Missing(&c, wire.ObjectPromotionPlan, id)
	}

	heap := svc.heap.lease(&c)
	defer heap.release()

	if err := holdForChanges(heap, plan, shownBytes); err != nil {
		return nil, err
	}

	out, err := readPreview(v, plan)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}

	if err := svc.describeWaiting(ctx, heap, v, plan, out); err != nil {
		return nil, core.AsWire(&c, err)
	}

	out.ID = plan.ID
	if isApplied(plan) {
		out.AsyncActionID = plan.Key
		linkCreated(v, plan, out)
	}

	return out, nil
}

// PriceListOf returns the name of the price list that added a campaign. It returns "" for other campaigns,
// and once the list's plan is deleted.
func (svc *Service) PriceListOf(v catalog.View, m *catalog.Campaign) string {
	if m.Listing == nil {
		return ""
	}

	var h header

	plan := v.Document(m.Listing.List)
	if plan == nil || json.Unmarshal(plan.Body, &h) != nil {
		return ""
	}

	return h.Job.File.Name
}

// findCreated finds a campaign that an applied plan created.
func findCreated(v catalog.View, plan *catalog.Document, sourceID string) (*catalog.Campaign, bool) {
	for m := range v.CampaignsBySourceID(plan.Project, sourceID) {
		if m.CreatedIndex == plan.Version {
			return m, true
		}
	}

	return nil, false
}

// linkCreated adds the IDs of the campaigns that an applied plan created.
func linkCreated(v catalog.View, plan *catalog.Document, out *wire.PromotionPlan) {
	link := func(p *wire.PlanPromotion) {
		if m, found := findCreated(v, plan, p.ID); found {
			p.CampaignID = m.ID
		}
	}

	for i := range out.Changes {
		link(&out.Changes[i].PlanPromotion)
	}

	for i := range out.Prices {
		link(&out.Prices[i].PlanPromotion)
	}
}

// store returns the ID of a waiting plan with the draft's changes.
func (d *draft) store(ctx context.Context, r request) (string, error) {
	key := digestOf(r.digest, d.preview.Selection)
	if d.priceList != "" { // uploading a list again puts it after those that came between
		key = digestOf(key, d.newestOtherList())
	}

	if plan, exists := findPlan(d.core.Catalog.View(), d.project.Ordinal, key); exists {
		return plan.ID, nil
	}

	pages, err := d.pages()
	if err != nil {
		return "", err
	}

	if err := d.prune(ctx); err != nil {
		return "", err
	}

	h := header{Request: r.digest, Basis: d.basis, Counts: d.preview.Counts, Job: jobParams{Changed: int64(len(d.changes)), Skipped: int64(len(d.preview.Skipped)), Undoes: d.undoes}}
	h.EarlierJobs, h.Job.File.Name = d.earlierJobs, d.preview.Name
	h.PriceList, h.RaisesPrice = d.priceList, d.raisesPrice
	put := catalog.PutDocument{Project: d.project.Ordinal, Kind: catalog.DocumentPlan, Body: json.RawMessage(domain.MustJSON(&h))}

	created, err := d.write(ctx, &put)
	if err != nil {
		return "", err
	}

	for i := range pages {
		pages[i].Parent = created.Ordinal
	}

	for batch := range slices.Chunk(pages, pagesPerCommand) {
		if _, err := d.write(ctx, &catalog.PutDocuments{Project: put.Project, Documents: batch}); err != nil {
			return "", err
		}
	}

	put.Document, put.Basis, put.Key = created.Ordinal, created.Index, key

	_, err = d.write(ctx, &put)
	if core.IsWriteConflict(err) {
		return "", core.Fail(d.call, wire.KeyUnavailable, "The same plan is being saved by another request; try again")
	}

	return created.ID, err
}

func (d *draft) pages() ([]catalog.DocumentEntry, error) {
	fileNotes, err := d.fileNotePages()
	if err != nil {
		return nil, core.AsWire(d.call, err)
	}

	// These fields have parts of their own.
	preview := d.preview
	preview.File, preview.FileNotes, preview.Name, preview.Prices = nil, nil, "", nil
	removeStandings(&preview)

	// These are computed whenever a waiting plan is read.
	preview.PriceChanges, preview.MorePriceChanges = nil, false

	changes, changesErr := catalog.PlanPages(catalog.PlanChanges, d.changes)
	reversals, reversalsErr := catalog.PlanPages(partReversals, d.reversals)
	shown, shownErr := catalog.PlanPages(partPreview, &preview)
	mapping, mappingErr := d.mappingPages()
	prices, pricesErr := d.pricePages()
	standings, standingsErr := d.standingPages()
	kept, keptErr := d.keptPages()

	err = errors.Join(changesErr, reversalsErr, shownErr, mappingErr, pricesErr, standingsErr, keptErr)
	if errors.Is(err, catalog.ErrPlanTooLarge) {
		return nil, core.Fail(d.call, wire.KeyPayloadTooLarge, "The plan is too large: split it, or use collections instead of long lists of products")
	}

	return slices.Concat(changes, reversals, shown, mapping, prices, fileNotes, standings, kept), domain.WireError(d.call, err)
}

// write proposes a command that has no effect on promotions, and so does not use the caller's key.
func (d *draft) write(ctx context.Context, command catalog.Body) (catalog.Reply, error) {
	c := core.SystemCall(d.project.Ordinal)
	c.RequestID = d.call.RequestID

	return d.core.ChangeCatalog(ctx, &c, core.OpPlan, nil, command)
}

// prune makes room for one more plan.
func (d *draft) prune(ctx context.Context) error {
	var applied, others []*catalog.Document

	d.core.Catalog.View().EachDocument(d.project.Ordinal, catalog.DocumentPlan, func(plan *catalog.Document) {
		if isApplied(plan) {
			applied = append(applied, plan)
		} else {
			others = append(others, plan)
		}
	})

	for _, plan := range slices.Concat(oldestBeyond(applied, storedPlansMax), oldestBeyond(others, storedPlansMax-1)) {
		_, err := d.write(ctx, &catalog.DeleteDocument{Project: plan.Project, Kind: plan.Kind, Document: plan.Ordinal})
		if err != nil && !core.IsKey(err, wire.KeyResourceNotFound) {
			return err
		}
	}

	return nil
}

func oldestBeyond(plans []*catalog.Document, kept int) []*catalog.Document {
	slices.SortFunc(plans, func(a, b *catalog.Document) int { return cmp.Compare(a.Version, b.Version) })

	return plans[:max(0, len(plans)-kept)]
}
