package bulk

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// importFingerprint is the idempotency fingerprint input, versioned by coupon.ImportFingerprintVersion.
type importFingerprint struct {
	Campaign uint32
	Format   string
	Digest   catalog.Digest256
	Size     int64
	// Read is included because different hints make a different import.
	Read wire.ImportHints `json:",omitzero"`
}

func (importFingerprint) FingerprintVersion() uint8 { return coupon.ImportFingerprintVersion }

// fileFingerprint uses a content digest for JSON files with an idempotency key, so retries may reorder
// fields.
func (b *Bulk) fileFingerprint(c *core.Call, format string, name string, bytes importFingerprint) (importFingerprint, error) {
	if c.Key == "" || format != jobs.FormatJSON {
		return bytes, nil
	}
	digest, ok, err := b.Jobs.Runner.ContentDigest(name)
	switch {
	case err != nil:
		return bytes, core.AsWire(c, err)
	case !ok:
		return bytes, nil
	}
	bytes.Digest, bytes.Size = digest, 0
	return bytes, nil
}
