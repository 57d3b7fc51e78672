package jobs

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/wire"
)

// ContentDigest hashes a spooled JSON file's items, ignoring field order, whitespace and literal
// formatting. ok is false if the file is not a list of items. Calls are serialized to bound memory.
func (r *Runner) ContentDigest(name string) (digest catalog.Digest256, ok bool, err error) {
	r.reading.Lock()
	defer r.reading.Unlock()
	f, err := r.cfg.FS.Open(r.path(name), vfs.SequentialReadsOption)
	if err != nil {
		return digest, false, fmt.Errorf("jobs: open the spooled file: %w", err)
	}
	body, err := readBounded(f)
	if bad, is := errors.AsType[*failure](err); is && bad.key == wire.KeyInvalidPayload {
		return digest, false, f.Close() // not text, which the import reports
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return digest, false, err
	}
	hash := sha256.New()
	err = writeItems(hash, body)
	var list *wire.FieldError
	if errors.As(err, &list) {
		return digest, false, nil
	}
	hash.Sum(digest[:0])
	return digest, err == nil, err
}

// writeItems writes each item's canonical form or error.
func writeItems(out io.Writer, body []byte) error {
	var failed error
	lines := json.NewEncoder(out)
	err := codefile.DecodeVouchers(body, func(_ int, item *wire.VoucherImport, bad *wire.FieldError) bool {
		if bad != nil {
			failed = lines.Encode([]string{item.Code, bad.Key, bad.Error()})
		} else {
			// Encode whole days as instants to match the fingerprints of earlier versions.
			item.StartDate, item.ExpirationDate = item.StartDate.In(time.UTC, false), item.ExpirationDate.In(time.UTC, false)
			failed = lines.Encode(item)
		}
		return failed == nil
	})
	return errors.Join(err, failed)
}
