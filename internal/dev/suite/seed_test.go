package suite

import (
	"os"
	"os/exec"
	"regexp"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// TestDraws logs values from each source of randomness for TestRunsUseTheSameSeeds.
func TestDraws(t *testing.T) {
	var sum uint64
	Check(t, func(t *rapid.T) { sum += rapid.Uint64().Draw(t, "value") })

	first, second := Secrets(t)(), Secrets(t)()
	if first == second {
		t.Error("two clusters of one test have the same secret")
	}

	t.Logf("drawn=%d drawn=%d drawn=%x", Rand(t).Uint64(), sum, first)
}

func TestRunsUseTheSameSeeds(t *testing.T) {
	t.Parallel()

	draw := func(seed string) []string {
		run := exec.Command(os.Args[0], "-test.v", "-test.run=^TestDraws$")
		run.Env = append(os.Environ(), "SCRIP_SEED="+seed)

		out, err := run.CombinedOutput()
		values := regexp.MustCompile(`drawn=\w+`).FindAllString(string(out), -1)

		if err != nil || len(values) != 3 {
			t.Fatalf("error = %v, output:\n%s", err, out)
		}

		return values
	}

	first := draw("")
	if second := draw(""); !slices.Equal(first, second) {
		t.Errorf("second run = %v, want %v", second, first)
	}

	for _, value := range draw("987654321") {
		if slices.Contains(first, value) {
			t.Errorf("%s does not depend on SCRIP_SEED", value)
		}
	}
}
