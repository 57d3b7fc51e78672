package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
)

// orderDigitsMax is the longest zero-padded order number that is compared.
const orderDigitsMax = 16

// warnOfDuplicates marks missing rows that may repeat another row or a stored redemption. They are
// still applied, because two equal refunds can both be real.
func (r *reconciliation) warnOfDuplicates(ctx context.Context, e *engine.Engine) error {
	lines := map[string]int{}
	for _, row := range r.all {
		cells := strings.Join(row.cells, "\x00")
		first, repeated := lines[cells]
		if !repeated {
			lines[cells] = row.Line
		}
		switch {
		case row.State != stateMissing:
		case repeated:
			row.Warning = fmt.Sprintf("equal to line %d", first)
		case row.Kind == kindRedemption:
			stored, err := paddedOrder(ctx, e, &row.use)
			if err != nil {
				return fmt.Errorf("line %d: check for a duplicate order: %w", row.Line, err)
			}
			if stored != "" {
				row.Warning = fmt.Sprintf("differs from the redeemed order %s only by leading zeros", stored)
			}
		}
	}
	return ctx.Err()
}

// paddedOrder returns an order that has redeemed the code and whose number differs only by leading
// zeros, which spreadsheets drop. It returns "" if there is none.
func paddedOrder(ctx context.Context, e *engine.Engine, use *engine.KnownRedemption) (string, error) {
	if use.Order == "" || strings.Trim(use.Order, "0123456789") != "" {
		return "", nil
	}
	for number := strings.TrimLeft(use.Order, "0"); len(number) <= orderDigitsMax; number = "0" + number {
		if number == use.Order {
			continue
		}
		// A refund of nothing is a lookup: it fails unless the redemption exists.
		probe := engine.KnownRedemption{Project: use.Project, Code: use.Code, Order: number, BackOnly: true}
		exists, err := e.Services().Bulk.Reconcile(ctx, &probe, false)
		if err != nil && !errors.Is(err, messages.ErrUnknownRedemption) {
			return "", err
		}
		if exists {
			return number, nil
		}
	}
	return "", nil
}
