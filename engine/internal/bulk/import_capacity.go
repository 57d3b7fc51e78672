package bulk

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Most files fit in memory by an upper bound derived from their size. Others get a second pass that
// compiles each code and applies the shard's accounting.

// checkFileCapacity marks the file as rejected if its codes do not fit in memory.
func (b *Bulk) checkFileCapacity(ctx context.Context, c *core.Call, i *fileImport) error {
	if len(i.Report.Refused) > 0 || b.checkCapacity(maxMemoryBytes(i.Studied), i.Report.Codes, i.CommandBytes, len(i.Campaigns)) == "" {
		return nil
	}
	w := b.newMemoryEstimate(c, i)
	if err := b.Jobs.Runner.EachCode(ctx, i.put.Spool, &i.Params, w.add); err != nil {
		return err
	}
	if reason := b.checkCapacity(w.need, w.codes, i.CommandBytes, len(i.Campaigns)); reason != "" {
		i.Report.Refused, i.NoRoom = append(i.Report.Refused, reason), true
	}
	return nil
}

func maxMemoryBytes(s *jobs.Studied) int64 {
	const profileBytes = 128 // field names and encryption overhead
	customer := shard.CustomerNeed(&shard.Customer{Profile: make([]byte, profileBytes), Names: make([]tables.Name, domain.RequestIdentifiersMax)})
	return tables.ChunksNeed(s.Report.Codes, s.CommandBytes, s.Customers) + s.Customers*customer
}

type memoryEstimate struct {
	e    *Bulk
	c    *core.Call
	p    *catalog.Project
	file *fileImport

	campaigns map[string]*catalog.Campaign // includes campaigns yet to be created
	customers map[coupon.Hash]struct{}     // new customers, up to duplicatesMax
	codes     int64
	need      int64
}

func (b *Bulk) newMemoryEstimate(c *core.Call, i *fileImport) *memoryEstimate {
	w := &memoryEstimate{e: b, c: c, p: domain.ProjectOf(c, b.core.Catalog.View()), file: i, campaigns: make(map[string]*catalog.Campaign), customers: make(map[coupon.Hash]struct{})}
	plan := b.campaignsOf(c, i)
	for n := range plan.create {
		w.campaigns[plan.create[n].Name] = previewCampaign(&plan.create[n])
	}
	return w
}

// add counts a row, skipping invalid ones.
func (w *memoryEstimate) add(row *wire.VoucherImport) {
	e, c := w.e, w.c
	code, err := domain.RulesOf(w.p).ParseNew(row.Code)
	if err != nil {
		return
	}
	ref := e.domain.ResolveText(w.p, row.Code, nil)
	var l shard.Look
	if err := ref.Lookup(&l); err == nil && l.View.Found && !l.View.Deleted { // an undecided code counts as new
		w.codes++
		w.need += tables.RefusedNeed
		return
	}
	campaign := w.campaignOf(row)
	spec, err := e.vouchers.CompileSpec(c, w.p, campaign, row)
	if err != nil {
		return
	}
	input, err := vouchers.EarlierUses(c, campaign, row, &spec)
	if err != nil {
		return
	}
	if input.Uses > 0 {
		spec.Opening = &tables.Opening{Uses: input.Uses}
		if input.PerCustomer > 0 {
			spec.Opening.By = make([]tables.CustomerUses, len(input.By))
			for n := range input.By {
				person := input.By[n].Person()
				w.addCustomer("", &person)
			}
		}
	}
	if campaign != nil && row.Campaign == campaign.Name {
		dropInherited(campaign, &spec)
	}
	if row.HasHolder() {
		spec.Mask |= tables.SpecHolder
		w.addCustomer(row.HolderID, row.Holder)
	}
	w.codes++
	w.need += tables.CodeNeed(&tables.NewCode{Issued: []byte(code.Issued), Spec: spec}, hasCards(campaign))
}

func (w *memoryEstimate) campaignOf(row *wire.VoucherImport) *catalog.Campaign {
	if w.file.found != nil {
		return w.file.found
	}
	name := w.file.Params.CampaignOf(row)
	if name == "" {
		return nil
	}
	found, known := w.campaigns[name]
	if !known {
		found, _ = w.e.core.Catalog.View().CampaignByRef(w.p.Ordinal, name)
		w.campaigns[name] = found
	}
	return found
}

// addCustomer counts a new customer once. Beyond duplicatesMax it may overcount.
func (w *memoryEstimate) addCustomer(id string, person *wire.Person) {
	customer, err := w.e.vouchers.FindOwner(w.c, w.p, id, person)
	if err != nil || customer.ID != (coupon.ID{}) || customer.Requested == nil {
		return
	}
	if _, seen := w.customers[customer.Source]; seen {
		return
	}
	if len(w.customers) < duplicatesMax {
		w.customers[customer.Source] = struct{}{}
	}
	var buf [domain.RequestIdentifiersMax]tables.Name
	if err := customer.NewCustomer(w.c, customer.Names(buf[:0], w.c, w.e.customers)); err == nil {
		w.need += shard.CustomerNeed(customer.Create)
	}
}
