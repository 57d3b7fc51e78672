package domain

import (
	"cmp"
	"encoding/json"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Without the balances permission, a caller must not create value through cards, claimable
// campaigns, referrals or earning rules. Each change is compared with the previous state: it may
// edit descriptions or grant less, but not more.

// Grant describes the money or points that an object grants; nil means none.
type Grant struct {
	On          bool
	Claimable   bool
	From, Until int64 // 0 is unbounded
	Sum         int64
	Terms       string   // other inputs to the amount
	Rules       []string // conditions on recipients and spending
}

// exceeds reports whether g grants anything that previous does not.
func (g *Grant) exceeds(previous *Grant) bool {
	if g == nil || previous == nil {
		return g != nil
	}
	end := func(until int64) int64 { return cmp.Or(until, math.MaxInt64) }
	dropped := slices.ContainsFunc(previous.Rules, func(rule string) bool { return !slices.Contains(g.Rules, rule) })
	return g.On && !previous.On || g.Claimable && !previous.Claimable || g.From < previous.From || end(g.Until) > end(previous.Until) || dropped ||
		g.Sum > previous.Sum || g.Terms != previous.Terms
}

// CanGrantValue reports whether the caller may change balances. Shoppers pass, since they claim only
// offers that were already authorized.
func CanGrantValue(c *core.Call) bool {
	return core.AsShopper(c) != nil || c.Caller.May(staff.Balances, staff.Change)
}

// AuthorizeGrant rejects an unauthorized change that grants more money or points.
func AuthorizeGrant(c *core.Call, previous, current *Grant) error {
	if CanGrantValue(c) || !current.exceeds(previous) {
		return nil
	}
	return core.Fail(c, wire.KeyForbidden, c.Caller.Staff.Named()+" cannot create cards with a balance")
}

// AuthorizeCardEdit keeps a team member who manages codes, but not balances, from editing, disabling or
// deleting a card: it holds what a customer has paid for. It passes if isCard is false.
func AuthorizeCardEdit(c *core.Call, isCard bool) error {
	role := c.Caller.Staff
	if !isCard || !role.May(staff.Codes, staff.Change) || CanGrantValue(c) {
		return nil
	}

	return core.Fail(c, wire.KeyForbidden, role.Named()+" cannot change or delete gift cards and loyalty cards")
}

// IsCardCampaign reports whether a campaign's codes hold money or points.
func IsCardCampaign(m *catalog.Campaign) bool {
	return m.Voucher.Type == wire.VoucherGift || m.Voucher.Type == wire.VoucherLoyalty
}

func MustJSON(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		panic("encode catalog entry: " + err.Error())
	}
	return string(text)
}
