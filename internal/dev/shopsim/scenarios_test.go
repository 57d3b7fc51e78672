package shopsim

import (
	"reflect"
	"slices"
	"testing"
)

func TestScenariosKeepTheSteps(t *testing.T) {
	t.Parallel()

	original := Generate(FirstGrocerSeed, 160).WithReversalsByOrder()

	for i, step := range original.WithScenarios().Traffic {
		extras := slices.DeleteFunc(slices.Clone(step.Extras), Operation.IsScripted)
		want := original.Traffic[i]

		if step.Request != want.Request || len(extras) != len(want.Extras) || len(extras) > 0 && !reflect.DeepEqual(extras, want.Extras) {
			t.Errorf("step %d = %s with %d other extras, want %s with %d", i, step, len(extras), want, len(want.Extras))
		}
	}
}

// Shrinking removes steps, after which the expected values would be wrong.
func TestScenarioEndsAtARemovedPart(t *testing.T) {
	t.Parallel()

	for removed := range 3 {
		w := Workload{Traffic: make([]Operation, 3*scenarioGapMax)}
		parts := [][]Operation{{{}}, {{}}, {{}}}
		w.addScenario(newDice(1, scenarioStream), 0, scenario{name: "test", parts: parts, audit: []Operation{{}}})

		var operations []Operation
		for _, step := range w.Traffic {
			operations = append(operations, step.Extras...)
		}

		ids, sent := IDs{}, 0

		for _, op := range slices.Concat(slices.Delete(operations, removed, removed+1), w.Audit) {
			if ids.CanSend(op) {
				ids.Bind(op, Response{})
				sent++
			}
		}

		if sent != removed {
			t.Errorf("without part %d: sent = %d, want %d", removed, sent, removed)
		}
	}
}
