package access

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

func TestExportNamesAnIncompleteList(t *testing.T) {
	t.Parallel()

	for pages, wantIncomplete := range map[int]int{exportPagesMax: 0, exportPagesMax + 1: 1} {
		var export wire.PortalExport

		left := pages

		entries, err := collectPages(&export, "orders", func(queries.Page) (*wire.List[int], error) {
			page := &wire.List[int]{Data: []int{left}}
			if left--; left > 0 {
				page.NextCursor = "more"
			}

			return page, nil
		})
		if err != nil {
			t.Fatal(err)
		}

		if len(entries) != exportPagesMax || len(export.Incomplete) != wantIncomplete {
			t.Errorf("%d pages: entries = %d, incomplete = %q", pages, len(entries), export.Incomplete)
		}
	}
}
