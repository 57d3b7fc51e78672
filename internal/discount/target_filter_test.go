package discount

import (
	"math/rand/v2"
	"testing"
)

func TestTargetFilterKeepsEveryMatch(t *testing.T) {
	t.Parallel()

	ids := []string{"", "", "a", "mug", "hat", "85123", ShippingUnit, unnamedLines, withoutSKU, targetAt(1).SourceID}
	excluded := 0

	for seed := range uint64(20000) {
		random := rand.New(rand.NewPCG(seed, 0))
		id := func() string { return ids[random.IntN(len(ids))] }

		targets := func() (list []Target) {
			for range random.IntN(3) {
				list = append(list, Target{SKU: random.IntN(2) == 0, ID: id(), SourceID: id()})
			}

			return list
		}

		d := Discount{ApplicableTo: targets(), Buy: Buy{Quantity: random.Int64N(2), Of: targets()}}
		for range random.IntN(3) {
			d.bundle = append(d.bundle, bundleItem{targets: targets()})
		}

		item := Item{ProductID: id(), SKUID: id(), SourceID: id(), Role: Role(random.IntN(3))}

		if filter := d.lineFilter(); len(new(lineNames).appendCandidates(nil, []Item{item}, &filter)) == 0 {
			excluded++

			var match lineMatch
			if d.match(&match, &item, nil); match != (lineMatch{}) {
				t.Fatalf("seed %d: the filter excludes a matching line", seed)
			}
		}
	}

	if excluded == 0 {
		t.Error("the filter excluded no line")
	}
}
