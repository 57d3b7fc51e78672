package discount

import (
	"fmt"

	"pgregory.net/rapid"
)

// sameResult fails unless two results say the same, to the last bit.
func sameResult(t *rapid.T, got, want *Result) {
	t.Helper()
	if a, b := fmt.Sprintf("%+v", visible(*got)), fmt.Sprintf("%+v", visible(*want)); a != b {
		t.Fatalf("got\n%s\nwant\n%s", a, b)
	}
}
