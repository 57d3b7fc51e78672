package viewcache

import (
	"runtime"
	"testing"
	"weak"

	"github.com/scrip-engine/scrip/internal/catalog"
)

type index struct{ view catalog.View }

func (ix *index) View() catalog.View              { return ix.view }
func (ix *index) IsCurrentIn(catalog.View) bool   { return true }
func (ix *index) UpdatedTo(v catalog.View) *index { return &index{v} }

func TestReplacedIndexIsReleased(t *testing.T) {
	t.Parallel()

	var replaced weak.Pointer[index]

	cache := &Cache[index, *index]{Empty: func(uint32) *index {
		empty := new(index)
		replaced = weak.Make(empty)

		return empty
	}}

	cache.At(catalog.New().View(), 1)
	runtime.GC()

	if replaced.Value() != nil {
		t.Error("the cache keeps the index that it has replaced")
	}

	runtime.KeepAlive(cache)
}
