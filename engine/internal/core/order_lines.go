package core

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/wire"
)

// AdmitLines ensures that every node can read some order lines. Unless they will be stored, it only checks that it
// could.
func (co *Core) AdmitLines(c *Call, lines []wire.OrderItem, willStore bool) error {
	if co.isActive(feature.GrocerLines) || !hasGrocerLine(lines) {
		return nil
	}

	if !willStore {
		return co.CheckCommand(c, feature.GrocerLines.Format())
	}

	// Activation concerns the whole log, so no request cancels it.
	if err := co.Require(context.Background(), feature.GrocerLines); err != nil {
		return Replication(c, err)
	}

	return nil
}

func hasGrocerLine(lines []wire.OrderItem) bool {
	for i := range lines {
		if lines[i].IsMeasured() || lines[i].IsNegative() {
			return true
		}
	}

	return false
}
