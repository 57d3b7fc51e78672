package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// Selection returns the order's current request for which Scrip selected the promotions, or nil if
// there is none or it is completely rolled back. After an order change, that is the change.
func (o *ShopOrder) Selection() (*RedeemedOn, error) { return o.currentWith(journal.TagAutomatic) }

// IsPricedInStages reports whether a current request was priced like a checkout with promotions.
func (o *ShopOrder) IsPricedInStages() (bool, error) {
	request, err := o.Selection()
	if request == nil && err == nil {
		request, err = o.currentWith(journal.TagStaged)
	}

	return request != nil, err
}

func (o *ShopOrder) currentWith(tag journal.Tag) (*RedeemedOn, error) {
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		if !journal.HasField(on.Rec.Details, tag) || journal.HasField(on.Rec.Details, journal.TagKeepsSale) {
			continue
		}

		current, err := on.isCurrent()
		if err != nil {
			return nil, err
		}
		if current {
			return on, nil
		}
	}

	return nil, nil
}

// isCurrent reports whether the request is neither replaced nor completely rolled back. An active
// member does not suffice, because points spent on a reward outlive a change.
func (r *RedeemedOn) isCurrent() (bool, error) {
	if isReplaced, err := r.HasMember(ledger.Redemption.IsReplaced); isReplaced || err != nil {
		return false, err
	}

	return r.HasMember(ledger.Redemption.IsActive)
}

// isCoveredBy reports whether a payment or return, made with uses at a moment, included s. An empty
// selection has no use to list.
func (s *OrderRequest) isCoveredBy(uses []render.PaidUse, at ledger.Moment) bool {
	return s.has(uses) || s.Parent.IsEmptySelection() && s.wasActiveAt(at)
}

// IsActiveEmptySelection reports whether s is an empty selection that is still in effect.
func (s *OrderRequest) IsActiveEmptySelection() bool {
	return s.IsActive() && s.Parent.IsEmptySelection()
}

// Origin returns the oldest request from which order changes led to s, or else s.
func (s *OrderRequest) Origin(all []*OrderRequest) *OrderRequest {
	for _, earlier := range all {
		if earlier.replacedBy == s.Parent.ID {
			return earlier.Origin(all)
		}
	}

	return s
}

// NameEmptySelection returns the entry by which a command refers to an empty selection.
func NameEmptySelection(g *core.ShardGroup, selection *journal.Record) (shard.Rollback, error) {
	q := shard.Rollback{Redemption: selection.ID, Project: selection.Project, Amount: shard.RollbackAll}
	if !g.State.IsArchived(selection.ID) {
		return q, nil
	}

	err := attach(g, &q, selection)

	return q, err
}
