package access

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Goodwill is gift card credit issued by support, limited per member and day by a project setting.
// It is recorded on the member before the card is credited, so concurrent requests on any nodes
// cannot exceed the limit.

// goodwillsMax bounds a member's recent credits.
const goodwillsMax = 200

// goodwillBody holds recent credits by day, project and idempotency key, so a retry counts once.
type goodwillBody struct {
	Given map[string]int64 `json:"given,omitempty"`
}

// goodwillDay returns the key prefix for today in the project's time zone.
func (e *Service) goodwillDay(p *catalog.Project) string {
	return fmt.Sprintf("%s %d ", e.core.Clock.Now().In(e.domain.ZoneOf(p, new(catalog.Campaign))).Format(time.DateOnly), p.Ordinal)
}

// on returns the credits, without days that have ended in every time zone, and the total for day.
func (b *goodwillBody) on(day string, now time.Time) (given map[string]int64, sum int64) {
	given, cutoff := map[string]int64{}, now.AddDate(0, 0, -2).UTC().Format(time.DateOnly)
	for key, amount := range b.Given {
		if key > cutoff {
			given[key] = amount
		}
		if strings.HasPrefix(key, day) {
			sum += amount
		}
	}
	return given, sum
}

// GiveGoodwill reserves amount from the caller's daily allowance. Callers with the balances
// permission are unlimited. Call the returned function if the card was not credited.
func (e *Service) GiveGoodwill(ctx context.Context, c *core.Call, card *tables.CodeView, amount int64, reason string, id core.Identity) (back func(), err error) {
	role := c.Caller.Staff
	if role == 0 || role.May(staff.Balances, staff.Change) {
		return func() {}, nil
	}
	// approved calls have no session
	member := e.core.Catalog.View().Document(personOf(e.core.Catalog.View(), e.core.Actor(c)))
	if member == nil {
		return nil, core.Fail(c, wire.KeyUnauthorized, "You are not signed in")
	}
	p := domain.ProjectOf(c, e.core.Catalog.View())
	switch {
	case p.GoodwillADay == 0:
		return nil, core.Fail(c, wire.KeyForbidden, "The role "+role.String()+" cannot issue store credit: the project's goodwill_a_day is not set")
	case amount < 0:
		return nil, core.Field(c, wire.KeyForbidden, "amount", "would reduce the balance, which the role "+role.String()+" cannot do")
	case money.Currency(card.Currency).String() != p.Currency: // points are a currency of their own
		return nil, core.Field(c, wire.KeyForbidden, "", "Store credit can only be added to gift cards in "+p.Currency)
	case reason == "":
		return nil, core.Field(c, wire.KeyInvalidAddBalanceParams, "reason", "is required for the audit log")
	}
	day := e.goodwillDay(p)
	key := day + fmt.Sprintf("%016x%016x", id.Key.Hi, id.Key.Lo)
	change := func(ctx context.Context, edit func(given map[string]int64, sum int64) error) error {
		keyless := *c
		// the team is stored in the first project
		keyless.Key, keyless.Caller.Project = "", member.Project
		_, err := e.editMember(ctx, &keyless, member.Ordinal, func(_ *catalog.Document, body *staffBody) error {
			given, sum := body.Goodwill.on(day, e.core.Clock.Now())
			if err := edit(given, sum); err != nil {
				return err
			}
			body.Goodwill = goodwillBody{Given: given}
			return nil
		})
		return err
	}
	err = change(ctx, func(given map[string]int64, sum int64) error {
		if _, duplicate := given[key]; duplicate {
			return nil
		}
		if left := p.GoodwillADay - sum; amount > left || len(given) >= goodwillsMax {
			return core.Field(c, wire.KeyForbidden, "amount", fmt.Sprintf("exceeds your remaining store credit allowance of %s for today", wire.Money(max(0, left), p.Currency)))
		}
		given[key] = amount
		return nil
	})
	return func() {
		// A failure only lowers the day's allowance, which is safe.
		_ = change(context.WithoutCancel(ctx), func(given map[string]int64, _ int64) error {
			delete(given, key)
			return nil
		})
	}, err
}

// goodwillLeft returns today's remaining allowance, or nil if the role is unlimited or cannot issue
// goodwill.
func (e *Service) goodwillLeft(p *catalog.Project, role staff.Role, body *staffBody) *int64 {
	if !role.May(staff.Goodwill, staff.Change) || role.May(staff.Balances, staff.Change) {
		return nil
	}
	_, sum := body.Goodwill.on(e.goodwillDay(p), e.core.Clock.Now())
	left := max(0, p.GoodwillADay-sum)
	return &left
}
