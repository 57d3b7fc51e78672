package plans

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

const nameBytesMax = 200

// setName names the plan of a file. Only an explicit name can be rejected: that of the file is shortened.
func (d *draft) setName(options *wire.PlanImport) error {
	name := singleLine(options.Name)
	if len(name) > nameBytesMax {
		return core.Field(d.call, wire.KeyInvalidQueryParams, "name", fmt.Sprintf("is longer than %d bytes", nameBytesMax))
	}

	fileName := options.FileName[:min(len(options.FileName), nameBytesMax)]
	d.preview.Name = cmp.Or(name, singleLine(fileName))

	return nil
}

func singleLine(text string) string {
	return strings.Join(strings.Fields(strings.ToValidUTF8(text, "")), " ")
}
