package backups

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"time"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// Known caches which immutable files have been verified, keyed by their store metadata, to avoid
// rereading them daily. It is stored in the destination.
type Known struct {
	day  uint32 // today, in days since 1970
	read map[[knownBytes]byte]uint32
	seen map[[knownBytes]byte]uint32 // entries whose files still exist
}

const (
	knownName = "verified" + suffix
	// knownBytes is the length of a metadata hash.
	knownBytes = 16
	// knownRevision increases when verification becomes stricter, so that files are read again.
	knownRevision = 2
	// knownDays expires entries, to catch bit rot.
	knownDays = 30
	// knownMax bounds the memory. Other files are read each time.
	knownMax = 1 << 17
)

// ReadKnown loads the verification cache. now is in Unix ms.
func ReadKnown(ctx context.Context, store blobstore.Store, now int64) (*Known, error) {
	k := &Known{day: uint32(now / (24 * time.Hour).Milliseconds()), read: map[[knownBytes]byte]uint32{}, seen: map[[knownBytes]byte]uint32{}}
	raw, err := readObject(ctx, store, knownName)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, ErrDamaged) {
		return k, nil // everything is read again
	}
	if err != nil {
		return nil, err
	}
	for ; len(raw) >= knownBytes+4; raw = raw[knownBytes+4:] {
		k.read[[knownBytes]byte(raw)] = binary.LittleEndian.Uint32(raw[knownBytes:])
	}
	return k, nil
}

// Write saves the cache.
func (k *Known) Write(ctx context.Context, store blobstore.Store) error {
	return putCompressed(ctx, store, knownName, func(w io.Writer) error {
		var b bytes.Buffer
		for sum, day := range k.seen {
			b.Write(sum[:])
			b.Write(binary.LittleEndian.AppendUint32(nil, day))
		}
		_, err := b.WriteTo(w)
		return err
	})
}

func stateOf(o *blobstore.Object) [knownBytes]byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "%d\n%s\n%d\n%s\n%d", knownRevision, o.Name, o.Bytes, o.Sum, o.At.UnixNano()))
	return [knownBytes]byte(sum[:])
}

func (k *Known) has(o *blobstore.Object) bool {
	if k == nil {
		return false
	}
	sum := stateOf(o)
	day, ok := k.read[sum]
	if ok = ok && day <= k.day && k.day-day < knownDays; ok {
		k.seen[sum] = day
	}
	return ok
}

func (k *Known) add(o *blobstore.Object) {
	if k != nil && len(k.seen) < knownMax {
		k.seen[stateOf(o)] = k.day
	}
}

func hashOf(name string) uint64 {
	sum := sha256.Sum256([]byte(name))
	return binary.LittleEndian.Uint64(sum[:])
}
