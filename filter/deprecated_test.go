package filter

import "testing"

func TestNew(t *testing.T) {
	t.Parallel()
	f, err := New(Config{Keys: DefaultKeys})
	if err != nil {
		t.Fatal(err)
	}
	f.Add(1)
	if !f.Test(1) || f.Test(2) {
		t.Errorf("Test(1) = %t, Test(2) = %t", f.Test(1), f.Test(2))
	}
}
