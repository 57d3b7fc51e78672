package core

import "testing"

func TestDecodedEvictsOnlyTheExcess(t *testing.T) {
	cache := Decoded[int, int]{Most: 1000, Weigh: func(_, value *int) int { return *value }}

	for _, step := range []struct{ added, weight, wantEntries int }{{100, 10, 100}, {1, 10, 100}, {1, 500, 51}, {1, 1000, 1}} {
		for range step.added {
			object := new(int)
			decode := func() (int, error) { return step.weight, nil }

			first, _ := cache.Find(object, decode)
			if again, _ := cache.Find(object, decode); again != first {
				t.Fatal("the newest entry was decoded twice")
			}
		}

		if len(cache.entries) != step.wantEntries {
			t.Errorf("entries after adding %d of weight %d = %d, want %d", step.added, step.weight, len(cache.entries), step.wantEntries)
		}
	}
}
