package redemption

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// loadReservedUnits reads the units that the redeeming session has reserved. It gets no more, since
// the customer has been charged the quoted total.
func (ld *loader) loadReservedUnits(p *loadedCode) {
	p.ReservedUnits = 0
	if ld.session.name.IsZero() || ld.session.reserves() || ld.quote || ld.replaces != nil {
		return
	}
	v := &p.Look.View
	place := shard.Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: v.Campaign}
	for i := range p.Usages {
		if pricing.IsUnitLimit(p.Usages[i]) {
			ld.endSpeculation()
			p.ReservedUnits = max(p.ReservedUnits, ld.Group.State.Reserved(ld.session.name, &place, &p.Usages[i], ld.Customer.ID))
		}
	}
	for _, earlier := range p.Reserved {
		if pricing.IsUnitLimit(earlier.Then.Usage) {
			p.ReservedUnits = max(p.ReservedUnits, earlier.Amount)
		}
	}
}

// HeldUnits returns the units that an active redemption counts after its returns, or Uncounted.
func HeldUnits(g *core.ShardGroup, red *journal.Record) (int64, error) {
	units, counted := red.Units()
	if !counted {
		return pricing.Uncounted, nil
	}
	var last journal.Record
	found, err := domain.NewestRollback(g, red, &last)
	if found {
		units, _ = last.Units()
	}
	return units, err
}
