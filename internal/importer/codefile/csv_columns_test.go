package codefile

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/columnname"
)

func TestConditionColumnsHaveParsers(t *testing.T) {
	t.Parallel()

	for _, c := range vocabulary.Codes {
		if got, want := columnname.IsCondition(c.Name), conditionSetterOf(c.Name) != nil; got != want {
			t.Errorf("IsCondition(%s) = %t, want %t", c.Name, got, want)
		}
	}
}
