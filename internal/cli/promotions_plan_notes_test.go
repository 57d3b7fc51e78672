package cli

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestMappingAdviceNamesOnlyDefaults(t *testing.T) {
	t.Parallel()

	advice := mappingAdvice([]wire.ImportMapping{
		{Key: "@in_store", Kind: "setting", State: "detected"},
		{Key: "@sale", Kind: "setting", State: "saved"},
		{Key: "@sheet", Kind: "column", State: "detected"},
	})

	if len(advice) != 1 || !strings.HasSuffix(advice[0], "--map @in_store=yes") {
		t.Errorf("advice = %q, want only that for @in_store", advice)
	}
}
