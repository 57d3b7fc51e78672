package codefile

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/text/columnname"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// checkUnknownScalar rejects a number, date or true in an unknown field whose name may be significant, as
// VoucherCSV.Unclear does for columns.
func checkUnknownScalar(name string, value []byte) *wire.FieldError {
	cell := strings.Trim(string(value), `"`)
	if value[0] == '{' || value[0] == '[' || spelling.IsNeutral(cell, true) || !isScalar(cell) {
		return nil
	}
	if m := columnname.OfField(name); m.Name != "" || m.ID || strings.ContainsAny(cell, digits) && !columnname.MayBeSignificant(name) {
		return nil
	}
	return notSupported("", "is %q, which may be an amount, limit, expiration date or status, but the field is not recognized: move it to metadata to keep it", spelling.Truncate(cell))
}
