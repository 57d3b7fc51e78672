package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
)

// WriteReason is the reason of a change that an order write has made.
const WriteReason = "order updated"

// orderVersions are the states of an order since it was last placed.
type orderVersions struct {
	current    []ledger.Version // as in ledger.Ledger.Versions
	superseded []ledger.Version

	// unknownToShop are those that a return or change has ended, of which the shop's order sync may be unaware.
	unknownToShop []ledger.Version
}

func (v orderVersions) kept() ledger.Version   { return v.current[0] }
func (v orderVersions) listed() ledger.Version { return v.current[1] }

// readVersions returns the versions of an order with the ledger l.
func (svc *Service) readVersions(c *core.Call, p *catalog.Project, o *ShopOrder, l *ledger.Ledger) (all orderVersions, err error) {
	if all.current, err = o.versionsOf(l); err != nil {
		return all, domain.HistoryError(c, err)
	}

	if l.ReturnedCost() > 0 {
		all.unknownToShop = append(all.unknownToShop, all.listed())
	}

	for i := max(l.PlacedBy(), 0); i < len(l.Requests); i++ {
		change, err := o.changeAt(l, i)
		if err != nil {
			return all, domain.HistoryError(c, err)
		}

		if change == nil {
			continue
		}

		earlier, err := svc.versionsBefore(c, p, o, l, change)
		if err != nil {
			return all, err
		}

		all.superseded = append(all.superseded, earlier.current...)

		if !isMadeByWrite(change) {
			all.unknownToShop = append(all.unknownToShop, earlier.kept())
		}

		all.unknownToShop = append(all.unknownToShop, earlier.unknownToShop...)
	}

	return all, nil
}

// versionsBefore returns the current versions that a change found.
func (svc *Service) versionsBefore(c *core.Call, p *catalog.Project, o *ShopOrder, l *ledger.Ledger, change *journal.Record) (found orderVersions, err error) {
	before, err := svc.BeforeChange(c, p, o, l, change)
	if err != nil {
		return found, err
	}

	earlier, err := before.Ledger()
	if err == nil {
		found.current, err = before.versionsOf(earlier)
	}

	if err != nil {
		return found, domain.HistoryError(c, err)
	}

	if earlier.ReturnedCost() > 0 {
		found.unknownToShop = []ledger.Version{found.listed()}
	}

	return found, nil
}

// versionsOf is l.Versions with the gifts of a late payment. A change that Scrip prices restates those.
func (o *ShopOrder) versionsOf(l *ledger.Ledger) ([]ledger.Version, error) {
	var quoted []ledger.Gift

	for i := max(l.PlacedBy(), 0); i < len(l.Requests); i++ {
		request := &o.Redemptions[i].Rec

		mark, err := ReadQuoteMark(request)
		if err != nil {
			return nil, err
		}

		if len(mark.ordered) > 0 || IsChange(request) && !isMadeByWrite(request) {
			quoted = ledger.QuotedGifts(&l.Requests[i].Sale, mark.ordered)
		}
	}

	return l.Versions(quoted), nil
}

func isMadeByWrite(change *journal.Record) bool {
	return string(journal.DetailOf(change.Details, journal.TagReason)) == WriteReason
}

// changeAt returns the change without codes that has replaced a request, the request if it is a change, or nil.
func (o *ShopOrder) changeAt(l *ledger.Ledger, request int) (*journal.Record, error) {
	on := &o.Redemptions[request]

	if l.Requests[request].Successor != nil {
		successor, err := o.changeWithoutCodes(on.Group, l.Requests[request].Redemptions)
		if err != nil {
			return nil, err
		}

		return successor.Parent, nil
	}

	if l.Requests[request].IsChange {
		return &on.Rec, nil
	}

	return nil, nil
}
