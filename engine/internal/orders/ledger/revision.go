package ledger

import (
	"fmt"
	"strconv"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
)

// Revision returns a text that changes with the order's goods and money, but not with its status or metadata.
func (l *Ledger) Revision() string {
	digest := xxhash.New()
	add := func(values ...any) { _, _ = fmt.Fprintln(digest, values...) } // a digest accepts every write

	add(l.Amount)

	for _, line := range orderlines.AppendItems(nil, l.Items) {
		add(line.SourceID, line.ProductID, line.SKUID, line.Portions(), CostOf(&line))
	}

	for i := range l.Requests {
		request := &l.Requests[i]

		// Without codes, a request is no change in itself. Scrip adds one before the first return.
		for _, redemption := range request.Redemptions {
			if len(request.Steps) > 0 || redemption.HasRollback() {
				add(redemption.ID, redemption.LastRollback)
			}
		}

		if request.Return != nil {
			add(request.Return.At)
		}
	}

	return strconv.FormatUint(digest.Sum64(), 36)
}
