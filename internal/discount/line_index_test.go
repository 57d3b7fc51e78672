package discount

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestLineIndexFindsTheSameLinesAsAScan(t *testing.T) {
	id := rapid.SampledFrom([]string{"", "a", "b"})
	item := rapid.Custom(func(t *rapid.T) Item {
		return Item{SourceID: id.Draw(t, "source"), SKUID: id.Draw(t, "sku"), ProductID: id.Draw(t, "product")}
	})

	suite.Check(t, func(t *rapid.T) {
		items, product := rapid.SliceOf(item).Draw(t, "items"), item.Draw(t, "wanted")

		var want []int

		for line := range items {
			if items[line].IsSame(&product) {
				want = append(want, line)
			}
		}

		if got := slices.Collect(IndexLines(items).Same(&product)); !slices.Equal(got, want) {
			t.Fatalf("lines = %v, want %v", got, want)
		}
	})
}
