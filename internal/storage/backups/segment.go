package backups

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync"

	"github.com/klauspost/compress/zstd"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/raftstore"
)

// ErrDamaged means that backup data is missing or corrupt.
var ErrDamaged = errors.New("backups: damaged")

// Line identifies a timeline. A restore keeps the secret but gets a new cluster ID.
type Line struct {
	Owner     string `json:"owner"` // a hash of the secret
	ClusterID string `json:"cluster_id"`
}

func lineOf(cfg *Config) Line {
	sum := sha256.Sum256(cfg.Secret)
	return Line{Owner: hex.EncodeToString(sum[:8]), ClusterID: cfg.Host.ClusterID()}
}

// Position is a position in a group's log.
type Position struct {
	Group uint32 `json:"group"`
	Index uint64 `json:"index"`
	Term  uint64 `json:"term"`
	Sum   uint64 `json:"sum,omitempty"` // the entry's checksum; 0 if unknown
}

// Folder is the complete listing of a data subdirectory.
type Folder struct {
	Name  string `json:"name"`
	Files []File `json:"files,omitempty"`
}

// File is an auxiliary file. Each version has its own immutable object.
type File struct {
	Name   string `json:"name"`
	Object string `json:"object"` // below files/
	// Bytes is the uncompressed size. Versions up to 1.3 did not record it.
	Bytes int64 `json:"bytes,omitempty"`
	// Stamp is the time of a history file's newest record in Unix ms, or 0 for other files.
	// Only versions up to 1.3 read it.
	Stamp int64 `json:"stamp,omitempty"`

	Open func() (io.ReadCloser, error) `json:"-"`
	// IndexAt is history.Info.IndexAt for an archive segment, or else 0.
	IndexAt int64 `json:"-"`
}

// segment is a part of the log, stored as a header length, a JSON header and little-endian entries:
//
//	group u32 | index u64 | term u64 | length u32 | data
//
// zstd adds a checksum.
type segment struct {
	Format int `json:"format"`
	Line
	Until   int64      `json:"until"` // the chain is complete up to this time
	Ends    []Position `json:"ends"`
	Entries int        `json:"entries"`
	Folders []Folder   `json:"folders,omitempty"` // those that have changed

	body []byte
}

const (
	format           = 1
	entryHeaderBytes = 4 + 8 + 8 + 4
	// segmentBytesMax limits a segment's entries, though the last may exceed it.
	segmentBytesMax = 8 << 20
	// decompressedBytesMax fits a full segment, one more entry and a long header.
	decompressedBytesMax = 256 << 20
	windowBytes          = 1 << 20
)

func (s *segment) add(group uint32, e *raftstore.LogEntry) {
	le := binary.LittleEndian
	s.body = le.AppendUint32(s.body, group)
	s.body = le.AppendUint64(le.AppendUint64(s.body, e.Index), e.Term)
	s.body = append(le.AppendUint32(s.body, uint32(len(e.Data))), e.Data...)
	s.Entries++
}

func (s *segment) encode(z *zstd.Encoder) ([]byte, error) {
	head, err := json.Marshal(s)
	if err != nil {
		return nil, err
	}
	all := binary.LittleEndian.AppendUint32(make([]byte, 0, 4+len(head)+len(s.body)), uint32(len(head)))
	return z.EncodeAll(append(append(all, head...), s.body...), nil), nil
}

// readSegment reads a segment and its header.
func readSegment(ctx context.Context, store blobstore.Store, name string) (*segment, error) {
	b, err := readObject(ctx, store, name)
	if err != nil {
		return nil, err
	}
	s := &segment{}
	if len(b) < 4 || uint64(binary.LittleEndian.Uint32(b)) > uint64(len(b)-4) {
		return nil, fmt.Errorf("%w: %s has no header", ErrDamaged, name)
	}
	head := b[4 : 4+binary.LittleEndian.Uint32(b)]
	if err := json.Unmarshal(head, s); err != nil {
		return nil, fmt.Errorf("%w: %s: %w", ErrDamaged, name, err)
	}
	if s.Format > format {
		return nil, fmt.Errorf("%s has format %d, but this binary supports %d: upgrade Scrip", name, s.Format, format)
	}
	s.body = b[4+len(head):]
	return s, nil
}

// readAhead is the number of concurrent downloads, to hide store latency.
const readAhead = 8

// eachSegment visits segments in order. It returns a BrokenError for a missing or corrupt one.
func eachSegment(ctx context.Context, store blobstore.Store, refs []segmentRef, visit func(ref *segmentRef, s *segment) error) error {
	type answer struct {
		s   *segment
		err error
	}
	ctx, cancel := context.WithCancel(ctx)
	var reads sync.WaitGroup
	defer reads.Wait()
	defer cancel()
	results := make([]chan answer, len(refs))
	for i := range min(len(refs), readAhead) {
		results[i] = make(chan answer, 1)
	}
	read := func(i int) {
		s, err := readSegment(ctx, store, refs[i].name)
		results[i] <- answer{s, err}
	}
	for i := range min(len(refs), readAhead) {
		reads.Go(func() { read(i) })
	}
	for i, ref := range refs {
		a := <-results[i]
		results[i] = nil
		if next := i + readAhead; next < len(refs) {
			results[next] = make(chan answer, 1)
			reads.Go(func() { read(next) })
		}
		err := a.err
		if err == nil {
			err = visit(&ref, a.s)
		}
		if isBroken(err) {
			return &BrokenError{Name: ref.name, Err: fmt.Errorf("%s: %w", ref.name, err)}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// each visits the entries, whose data aliases the segment.
func (s *segment) each(visit func(group uint32, e *raftstore.LogEntry) error) error {
	le, b := binary.LittleEndian, s.body
	for range s.Entries {
		if len(b) < entryHeaderBytes || uint64(le.Uint32(b[20:])) > uint64(len(b)-entryHeaderBytes) {
			return fmt.Errorf("%w: an entry beyond the end", ErrDamaged)
		}
		end := entryHeaderBytes + int(le.Uint32(b[20:]))
		e := raftstore.LogEntry{Index: le.Uint64(b[4:]), Term: le.Uint64(b[12:]), Data: b[entryHeaderBytes:end:end]}
		if err := visit(le.Uint32(b), &e); err != nil {
			return err
		}
		b = b[end:]
	}
	if len(b) != 0 {
		return fmt.Errorf("%w: trailing data after the last entry", ErrDamaged)
	}
	return nil
}

// headBytesMax limits a streamed segment's header.
const headBytesMax = 16 << 20

// streamSegment visits each entry's group and index without buffering its data.
func streamSegment(r io.Reader, visit func(group uint32, index uint64) error) (*segment, error) {
	le, n := binary.LittleEndian, make([]byte, entryHeaderBytes)
	if _, err := io.ReadFull(r, n[:4]); err != nil {
		return nil, fmt.Errorf("%w: no header: %w", ErrDamaged, err)
	}
	if le.Uint32(n) > headBytesMax {
		return nil, fmt.Errorf("%w: a header of %d bytes", ErrDamaged, le.Uint32(n))
	}
	head, s := make([]byte, le.Uint32(n)), &segment{}
	if _, err := io.ReadFull(r, head); err != nil {
		return nil, fmt.Errorf("%w: the header: %w", ErrDamaged, err)
	}
	if err := json.Unmarshal(head, s); err != nil {
		return nil, fmt.Errorf("%w: the header: %w", ErrDamaged, err)
	}
	if s.Format > format {
		return nil, fmt.Errorf("format %d, but this binary supports %d: upgrade Scrip", s.Format, format)
	}
	for range s.Entries {
		if _, err := io.ReadFull(r, n); err != nil {
			return nil, fmt.Errorf("%w: an entry beyond the end: %w", ErrDamaged, err)
		}
		if _, err := io.CopyN(io.Discard, r, int64(le.Uint32(n[20:]))); err != nil {
			return nil, fmt.Errorf("%w: an entry beyond the end: %w", ErrDamaged, err)
		}
		if err := visit(le.Uint32(n), le.Uint64(n[4:])); err != nil {
			return nil, err
		}
	}
	rest, err := io.Copy(io.Discard, struct{ io.Reader }{r})
	if err == nil && rest != 0 {
		err = errors.New("trailing data after the last entry")
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	return s, nil
}
