package catalog

import (
	"bytes"
	"testing"
)

func TestDeprecatedFreeze(t *testing.T) {
	t.Parallel()
	frozen, err := New().Freeze()
	if err != nil {
		t.Fatal(err)
	}
	defer frozen.Release()
	var data bytes.Buffer
	if _, err := frozen.WriteTo(&data); err != nil {
		t.Fatal(err)
	}
	if err := New().Restore(&data); err != nil {
		t.Error(err)
	}
}
