package jobs

import "github.com/scrip-engine/scrip/wire"

const pinIgnoredNote = "The field pin was ignored because the project's compatibility is v1.1.0. Set it to v1.2.0 to enable PINs."

// legacyHost is implemented by a Host whose projects can have the behaviour of v1.1.0.
type legacyHost interface {
	IsLegacy(project uint32) bool
}

func isLegacy(host Host, project uint32) bool {
	h, ok := host.(legacyHost)
	return ok && h.IsLegacy(project)
}

// dropLegacyPIN ignores the field pin of a JSON row, as v1.1.0 did. A row with has_pin was written
// for a later release and keeps its PIN.
func (s *source) dropLegacyPIN(row *wire.VoucherImport) {
	if s.reading != nil && s.reading.Legacy && row.PIN != "" && !row.HasPIN {
		row.PIN = ""
		s.droppedPIN = true
	}
}
