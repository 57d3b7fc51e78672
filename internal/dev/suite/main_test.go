package suite

import "testing"

func TestMain(m *testing.M) {
	SeedProperties()
	m.Run()
}
