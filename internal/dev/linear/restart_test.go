package linear

import "testing"

func TestRestartBoundsUnansweredOperations(t *testing.T) {
	for _, tc := range []struct {
		name         string
		usesSeen     []int64
		linearizable bool
	}{
		{"applied before the crash", []int64{1, 1}, true},
		{"lost in the crash", []int64{0, 0}, true},
		{"applied after the restart", []int64{0, 1}, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			h := told(Input{Kind: Create, Code: "c", Limit: 1}, Output{})
			h.Begin(1, Input{Kind: Redeem, Code: "c", Key: "a"})
			h.Freeze()
			h.Restart()

			for _, used := range tc.usesSeen {
				h.Begin(2, Input{Kind: Get, Code: "c"}).End(Output{Used: used, On: true})
			}

			if err := h.Check(enough); (err == nil) != tc.linearizable {
				t.Errorf("Check() = %v, want linearizable = %t", err, tc.linearizable)
			}
		})
	}
}

func TestUnansweredOperationsDoNotAccumulateAcrossRestarts(t *testing.T) {
	h := told(Input{Kind: Create, Code: "c", Limit: 1}, Output{})
	for range 10 {
		h.Freeze()
		for client := range UnknownsMax {
			h.Begin(client, Input{Kind: SetEnabled, Code: "c", On: client%2 == 0})
		}
		h.Restart()
	}

	if err := h.Check(enough); err != nil {
		t.Error(err)
	}
}
