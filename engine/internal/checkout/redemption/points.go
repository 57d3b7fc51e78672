package redemption

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// PointsOf validates a card's initial points. field is the path of w.
func PointsOf(c *core.Call, w *wire.LoyaltyCard, key, field string) (int64, error) {
	if w == nil || !w.Points.Set {
		return 0, core.Field(c, key, field+".points", "is required")
	}
	points := w.Points.Value
	if err := money.CheckAmount(points); err != nil {
		return 0, core.Field(c, key, field+".points", "is outside the allowed range for amounts")
	}
	if w.Balance.Or(points) != points {
		return 0, core.Field(c, key, field+".balance", "must equal points for a new card")
	}
	return points, nil
}

// offersAllPoints reports whether the request leaves the number of points to the card's balance.
func offersAllPoints(p *pricing.Verdict) bool { return p.PaysWithPoints() && p.Points() == 0 }
