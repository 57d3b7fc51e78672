package tracing

import "testing"

// Not parallel: AllocsPerRun counts the allocations of the whole process.
func TestUntracedStagesDoNotAllocate(t *testing.T) {
	allocs := testing.AllocsPerRun(100, func() {
		ctx, span := Start(t.Context(), Commit)
		if span != nil || ctx != t.Context() {
			t.Error("an untraced context started a span")
		}
		End(span, nil)
	})
	if allocs != 0 {
		t.Errorf("%v allocations, want 0", allocs)
	}
}
