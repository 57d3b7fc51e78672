package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/journal"
)

// HasMember reports whether the current state of any of the request's members meets a condition.
func (r *RedeemedOn) HasMember(meets func(ledger.Redemption) bool) (bool, error) {
	members, err := r.members()
	if err != nil {
		return false, err
	}

	for i := range members {
		if status, err := ReadRedemption(r.Group, &members[i]); err != nil || meets(status) {
			return err == nil, err
		}
	}

	return false, nil
}

// HasMember is RedeemedOn.HasMember for all of the order's requests.
func (o *ShopOrder) HasMember(meets func(ledger.Redemption) bool) (bool, error) {
	for i := range o.Redemptions {
		if found, err := o.Redemptions[i].HasMember(meets); found || err != nil {
			return found, err
		}
	}

	return false, nil
}

// EachCode visits each code's redemption with its rolled back amount and whether it is active. Of a
// code that changes have retained, it visits only the newest redemption.
func (o *ShopOrder) EachCode(visit func(red *journal.Record, back int64, active bool) error) error {
	for i := range o.Redemptions {
		on := &o.Redemptions[i]

		codes, err := on.codes()
		if err != nil {
			return err
		}

		for k := range codes {
			status, err := ReadRedemption(on.Group, &codes[k])
			if err == nil && !status.IsRetained {
				err = visit(&codes[k], status.Refunded, status.IsActive())
			}
			if err != nil {
				return err
			}
		}
	}

	return nil
}

// ReadRedemption reads the current state of a redemption or an empty selection.
func ReadRedemption(g *core.ShardGroup, red *journal.Record) (ledger.Redemption, error) {
	return cutoff{}.readRedemption(g, red)
}

// NotRefundedNotice warns that a cancelled order's card payments were not refunded.
func (o *ShopOrder) NotRefundedNotice() (notice string, err error) {
	err = o.EachCode(func(red *journal.Record, _ int64, active bool) error {
		if active && red.Gift != 0 {
			notice = "The cancellation did not refund this order's card payments. If you have not credited a card yourself, " +
				"refund it with POST /v1/redemptions/{id}/rollback."
		}
		return nil
	})
	return notice, err
}
