package bulk

import (
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/jobs"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Most files fit in memory by an upper bound derived from their size. Others get a second pass that
// compiles each code and applies the shard's accounting.

// roomForFile marks the file as rejected if its codes do not fit in memory.
func (e *Bulk) roomForFile(ctx context.Context, c *core.Call, i *fileImport) error {
	if len(i.Report.Refused) > 0 || e.roomFor(mostOf(i.Studied), i.Report.Codes, i.CommandBytes, len(i.Campaigns)) == "" {
		return nil
	}
	w := e.weigh(c, i)
	if err := e.Jobs.Runner.EachCode(ctx, i.put.Spool, &i.Params, w.add); err != nil {
		return err
	}
	if why := e.roomFor(w.need, w.codes, i.CommandBytes, len(i.Campaigns)); why != "" {
		i.Report.Refused, i.NoRoom = append(i.Report.Refused, why), true
	}
	return nil
}

func mostOf(s *jobs.Studied) int64 {
	const profileBytes = 128 // field names and encryption overhead
	customer := shard.CustomerNeed(&shard.Customer{Profile: make([]byte, profileBytes), Names: make([]shard.Name, offers.NamesSaidMax)})
	return shard.ChunksNeed(s.Report.Codes, s.CommandBytes, s.Customers) + s.Customers*customer
}

type weighing struct {
	e    *Bulk
	c    *core.Call
	p    *catalog.Project
	file *fileImport

	campaigns map[string]*catalog.Campaign // includes campaigns yet to be created
	customers map[coupon.Hash]struct{}     // new customers, up to duplicatesMax
	codes     int64
	need      int64
}

func (e *Bulk) weigh(c *core.Call, i *fileImport) *weighing {
	w := &weighing{e: e, c: c, p: offers.ProjectOf(c, e.core.Catalog.View()), file: i, campaigns: make(map[string]*catalog.Campaign), customers: make(map[coupon.Hash]struct{})}
	plan := e.campaignsOf(c, i)
	for n := range plan.create {
		w.campaigns[plan.create[n].Name] = asMade(&plan.create[n])
	}
	return w
}

// add counts a row, skipping invalid ones.
func (w *weighing) add(row *wire.VoucherImport) {
	e, c := w.e, w.c
	code, err := offers.RulesOf(w.p).ParseNew(row.Code)
	if err != nil {
		return
	}
	ref := e.offers.ResolveText(w.p, row.Code, nil)
	var l shard.Look
	if ref.Look(&l); l.View.Found && !l.View.Deleted {
		w.codes++
		w.need += shard.RefusedNeed
		return
	}
	campaign := w.campaignOf(row)
	spec, err := e.offers.CompileSpec(c, w.p, campaign, row)
	if err != nil {
		return
	}
	said, err := offers.EarlierUses(c, campaign, row, &spec)
	if err != nil {
		return
	}
	if said.Uses > 0 {
		spec.Opening = &shard.Opening{Uses: said.Uses}
		if said.PerCustomer > 0 {
			spec.Opening.By = make([]shard.CustomerUses, len(said.By))
			for n := range said.By {
				person := said.By[n].Person()
				w.addCustomer("", &person)
			}
		}
	}
	if campaign != nil && row.Campaign == campaign.Name {
		ofCampaign(campaign, &spec)
	}
	if row.HasHolder() {
		spec.Mask |= shard.SpecHolder
		w.addCustomer(row.HolderID, row.Holder)
	}
	w.codes++
	w.need += shard.CodeNeed(&shard.NewCode{Issued: []byte(code.Issued), Spec: spec}, hasCards(campaign))
}

func (w *weighing) campaignOf(row *wire.VoucherImport) *catalog.Campaign {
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
func (w *weighing) addCustomer(id string, person *wire.Person) {
	who, err := w.e.offers.FindNamed(w.c, w.p, id, person)
	if err != nil || who.ID != (coupon.ID{}) || who.Said == nil {
		return
	}
	if _, again := w.customers[who.Source]; again {
		return
	}
	if len(w.customers) < duplicatesMax {
		w.customers[who.Source] = struct{}{}
	}
	var buf [offers.NamesSaidMax]shard.Name
	if err := who.NewCustomer(w.c, who.Names(buf[:0], w.c, w.e.offers)); err == nil {
		w.need += shard.CustomerNeed(who.Create)
	}
}
