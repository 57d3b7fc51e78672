package campaigns

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// NameList is a project setting that holds a list of names.
type NameList struct {
	Field string
	Names []string
	Max   int
	// Others are conflicting names, which As describes.
	Others []string
	As     string
}

// Check rejects empty, overlong, duplicate and conflicting names.
func (l *NameList) Check(c *core.Call) error {
	bad := func(details string) error { return core.Field(c, wire.KeyInvalidPayload, l.Field, details) }
	if len(l.Names) > l.Max {
		return bad(fmt.Sprintf("has more than %d names", l.Max))
	}
	for i, name := range l.Names {
		switch {
		case name == "" || len(name) > catalog.RefBytesMax:
			return bad(fmt.Sprintf("has a name that is empty or longer than %d bytes", catalog.RefBytesMax))
		case slices.Contains(l.Names[:i], name):
			return bad(fmt.Sprintf("has %q twice", name))
		case slices.Contains(l.Others, name):
			return bad(fmt.Sprintf("has %q, which is %s", name, l.As))
		}
	}
	return nil
}
