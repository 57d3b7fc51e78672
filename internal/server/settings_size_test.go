package server

import (
	"testing"
)

// Without this 1GB is taken for one thing by us and for another by its reader.
func TestByteSize(t *testing.T) {
	f := func(text string, want ByteSize, printed string) {
		t.Helper()
		var got ByteSize
		if err := got.UnmarshalText([]byte(text)); err != nil || got != want || got.String() != printed {
			t.Errorf("%q: %d %s, %v; want %d %s", text, uint64(got), got, err, uint64(want), printed)
		}
	}
	f("0", 0, "0")
	f("1000", 1000, "1000B")
	f("1024", 1024, "1KiB")
	f("512MiB", 512<<20, "512MiB")
	f("12 GiB", 12<<30, "12GiB")
	f("1TiB", 1<<40, "1TiB")
	f("7B", 7, "7B")
	for _, text := range []string{"", "GiB", "-1", "1.5GiB", "1GB", "1gib", "9223372036854775808", "8388608TiB"} {
		if err := new(ByteSize).UnmarshalText([]byte(text)); err == nil {
			t.Errorf("%q was taken for a size", text)
		}
	}
}
