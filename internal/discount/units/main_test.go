package units

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestMain(m *testing.M) {
	suite.SeedProperties()
	m.Run()
}
