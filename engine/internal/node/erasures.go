package node

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/shard/tables"
)

// The erasure list holds the opaque ID of every erased customer, and no personal data. Backups
// contain the keys of customers erased later, so a restore reapplies the latest list before
// serving.
//
// An entry is appended after its erasure commits and before it is acknowledged; startup repairs a
// crash in between from the journals. The reverse order could list customers that were never
// erased.
//
// The file is little endian and append-only, so it can be copied at any time:
//
//	"SCER" | version u16 | 0 u16 | cluster tag 16 bytes
//	per customer: sequence u64 | slot u16 | before u16 | stamp i64 | CRC-32C of these u32
//
// before is the entry's position within its append, and is always 0 in a rewritten file. Each
// append is synced before the next, so a hole followed by valid entries is a torn write if their
// append began at or before it, and corruption otherwise.
//
// No compaction is needed: each customer takes 24 bytes, a tenth of their in-memory tombstone
// (P10).
const (
	erasuresFile       = "erasures"
	erasuresMagic      = "SCER"
	erasuresVersion    = 2
	erasuresFirst      = 1 // has no API keys; rewritten at startup
	erasureHeaderBytes = 24
	erasureBytes       = 24
	// erasuresMax limits the file, and its in-memory copy during startup or restore, to 400 MB.
	// That many tombstones take 4 GiB of the memory budget.
	erasuresMax = 1 << 24
	// erasureAppendMax keeps the before field within 16 bits.
	erasureAppendMax = 1 << 16
)

var (
	errErasuresDamaged = errors.New("the erasure list is damaged")
	errErasuresForeign = errors.New("the erasure list belongs to another cluster")
	errErasuresFull    = errors.New("too many erasures")
	errErasuresClosed  = errors.New("the erasure list is closed")
)

// ErasureTag identifies the cluster that a list belongs to.
func ErasureTag(s *coupon.Secret) coupon.Hash { return s.KeyHash([]byte("scrip/1/erasures")) }

func appendErasureHeader(dst []byte, tag coupon.Hash) []byte {
	le := binary.LittleEndian
	dst = le.AppendUint16(le.AppendUint16(append(dst, erasuresMagic...), erasuresVersion), 0)
	return le.AppendUint64(le.AppendUint64(dst, tag.Hi), tag.Lo)
}

func appendErasure(dst []byte, f tables.Forgotten, before int) []byte {
	le := binary.LittleEndian
	at := len(dst)
	dst = le.AppendUint32(le.AppendUint64(dst, f.ID.Seq), uint32(f.ID.Slot)|uint32(before)<<16)
	dst = le.AppendUint64(dst, uint64(f.Stamp))
	return le.AppendUint32(dst, crc32c.Sum(dst[at:]))
}

// EncodeErasures encodes a complete file.
func EncodeErasures(tag coupon.Hash, list []tables.Forgotten) []byte {
	b := appendErasureHeader(make([]byte, 0, erasureHeaderBytes+len(list)*erasureBytes), tag)
	for _, f := range list {
		b = appendErasure(b, f, 0)
	}
	return b
}

// decodeErasures decodes a file. An invalid tail is an unacknowledged append, torn by a crash or a
// concurrent copy; it is dropped and torn is set. Earlier damage is an error.
func decodeErasures(b []byte, tag coupon.Hash) (list []tables.Forgotten, torn bool, err error) {
	le := binary.LittleEndian
	if len(b) < erasureHeaderBytes || string(b[:4]) != erasuresMagic || le.Uint16(b[6:]) != 0 ||
		le.Uint16(b[4:]) != erasuresVersion && le.Uint16(b[4:]) != erasuresFirst {
		return nil, false, fmt.Errorf("%w: no header of a version up to %d", errErasuresDamaged, erasuresVersion)
	}
	if (coupon.Hash{Hi: le.Uint64(b[8:]), Lo: le.Uint64(b[16:])}) != tag {
		return nil, false, errErasuresForeign
	}
	b = b[erasureHeaderBytes:]
	if len(b)/erasureBytes > erasuresMax {
		return nil, false, fmt.Errorf("%w: %d", errErasuresFull, len(b)/erasureBytes)
	}
	torn = len(b)%erasureBytes != 0
	list = make([]tables.Forgotten, 0, len(b)/erasureBytes)
	for i := 0; len(b) >= erasureBytes; i, b = i+1, b[erasureBytes:] {
		f, before, ok := decodeErasure(b)
		switch {
		case !ok:
			torn = true
		case len(list) < i && i-before <= len(list):
			// part of the torn append
		case len(list) < i:
			return nil, false, fmt.Errorf("%w: entry %d", errErasuresDamaged, len(list)+1)
		default:
			list = append(list, f)
		}
	}
	return list, torn, nil
}

func decodeErasure(b []byte) (f tables.Forgotten, before int, ok bool) {
	le := binary.LittleEndian
	f = tables.Forgotten{ID: coupon.ID{Slot: le.Uint16(b[8:]), Seq: le.Uint64(b)}, Stamp: int64(le.Uint64(b[12:]))}
	const body = erasureBytes - 4
	ok = crc32c.Sum(b[:body]) == le.Uint32(b[body:])
	return f, int(le.Uint16(b[10:])), ok && (isErasure(f) || f.ID.Slot >= revokedSecretSlot)
}

// mergeErasures returns the union of the lists in time order.
func mergeErasures(lists ...[]tables.Forgotten) []tables.Forgotten {
	all := slices.Concat(lists...)
	slices.SortFunc(all, func(a, b tables.Forgotten) int {
		return cmp.Or(cmp.Compare(a.ID.Slot, b.ID.Slot), cmp.Compare(a.ID.Seq, b.ID.Seq), cmp.Compare(a.Stamp, b.Stamp))
	})
	all = slices.CompactFunc(all, func(a, b tables.Forgotten) bool { return a.ID == b.ID })
	slices.SortStableFunc(all, func(a, b tables.Forgotten) int { return cmp.Compare(a.Stamp, b.Stamp) })
	return all
}

// ReadErasures reads a list, treating a missing file as empty. It also sets torn for a missing file or an
// older format, which must be written before appending.
func ReadErasures(fsys vfs.FS, path string, tag coupon.Hash) (list []tables.Forgotten, torn bool, err error) {
	b, err := durable.ReadFile(fsys, path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, true, nil
	}
	if err == nil {
		list, torn, err = decodeErasures(b, tag)
		torn = torn || err == nil && binary.LittleEndian.Uint16(b[4:]) != erasuresVersion
	}
	if err != nil {
		return nil, false, fmt.Errorf("%s: %w", path, err)
	}
	return list, torn, nil
}

// erasureList is an open erasure list. Errors are sticky until the next startup.
type erasureList struct {
	fs  vfs.FS
	dir string
	tag coupon.Hash

	orders *erasedOrders

	mu      sync.Mutex         // guards what follows, and orders the writes
	file    vfs.File           // nil before the first append
	count   int                // entries of the file
	seen    []uint32           // erasures already written, per shard
	revoked map[coupon.ID]bool // keys, secrets and orders that are in the file
	err     error

	lastErased [coupon.Slots]int64 // the stamp of each slot's newest erasure
}

// note must be called for each entry of the list.
func (l *erasureList) note(f tables.Forgotten) {
	if isErasure(f) {
		l.lastErased[f.ID.Slot] = max(l.lastErased[f.ID.Slot], f.Stamp)
	}
}

// MayBeErased reports whether a customer who existed at a Unix millisecond may have been erased since. That
// includes one whom a restore has lost: created again, they get another ID in the same slot.
func (n *Node) MayBeErased(customer coupon.ID, since int64) (bool, error) {
	l := n.Erasures
	if err := l.CatchUp(n.Shards); err != nil {
		return false, err
	}

	l.mu.Lock()
	defer l.mu.Unlock()

	return l.lastErased[customer.Slot] >= since, nil
}

// CatchUp durably appends the shards' new erasures. Concurrent callers share one write. After a
// full disk, the next call retries.
func (l *erasureList) CatchUp(shards []*core.ShardGroup) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.err != nil {
		return l.err
	}
	var b []byte
	next := slices.Clone(l.seen)
	for i, g := range shards {
		for n := g.State.ForgottenCount(); next[i] < n; next[i]++ {
			f, ok := g.State.Forgotten(next[i])
			if !ok {
				l.err = fmt.Errorf("shard %d: erasure %d of %d is not in the journal", i, next[i], n)
				return l.err
			}
			l.note(f)
			b = appendErasure(b, f, len(b)/erasureBytes)
			if len(b) == erasureAppendMax*erasureBytes {
				next[i]++
				if err := l.append(b, next); err != nil {
					return err
				}
				b = b[:0]
				next[i]--
			}
		}
	}
	if len(b) == 0 {
		return nil
	}
	return l.append(b, next)
}

// append writes entries and advances to seen. Errors other than a full disk are sticky.
func (l *erasureList) append(b []byte, seen []uint32) error {
	err := l.open()
	if err == nil {
		// Overwrite any partial write left by a full disk.
		_, err = l.file.WriteAt(b, int64(erasureHeaderBytes+l.count*erasureBytes))
	}
	if diskspace.IsFull(err) {
		return err
	}
	if err == nil {
		err = l.file.Sync()
	}
	if l.err = err; err == nil {
		l.count += len(b) / erasureBytes
		copy(l.seen, seen)
	}
	return err
}

func (l *erasureList) open() error {
	if l.file != nil {
		return nil
	}
	f, err := l.fs.OpenReadWrite(l.fs.PathJoin(l.dir, erasuresFile), vfs.WriteCategoryUnspecified)
	l.file = f
	return err
}

// Usage returns the number of entries and its limit.
func (l *erasureList) Usage() (used, limit int64) {
	l.mu.Lock()
	defer l.mu.Unlock()

	return int64(l.count), erasuresMax
}

// HasCapacity reports whether the list has space for another customer and all their merged IDs.
func (l *erasureList) HasCapacity() (bool, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.count <= erasuresMax-tables.PersonsMax, l.err
}

// copyTo writes the current list to dir and returns its number of customers.
func (l *erasureList) copyTo(fsys vfs.FS, dir string, shards []*core.ShardGroup) (int, error) {
	if err := l.CatchUp(shards); err != nil {
		return 0, err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	list, _, err := ReadErasures(l.fs, l.fs.PathJoin(l.dir, erasuresFile), l.tag)
	if err != nil {
		return 0, err
	}
	return countErasures(list), durable.WritePrivateFile(fsys, fsys.PathJoin(dir, erasuresFile), EncodeErasures(l.tag, list))
}

func (l *erasureList) Close() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.err == nil {
		l.err = errErasuresClosed
	}
	f := l.file
	if l.file = nil; f == nil {
		return nil
	}
	return f.Close()
}
