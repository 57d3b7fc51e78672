package backups

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"
	"runtime"
	"strings"
	"sync"
	"testing"

	"github.com/klauspost/compress/zstd"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// endless is a place that is too large for the memory of a test: its objects are made while they are read.
type endless struct {
	blobstore.Store // none: a call that is not below is a mistake
	packer          *zstd.Encoder
	pieces          int
	size            int // of the large ones
	gets            int

	mu   sync.Mutex
	most uint64 // guarded by mu
}

func (e *endless) String() string { return "endless" }

func (e *endless) Each(_ context.Context, prefix string, visit func(blobstore.Object) error) error {
	names := []string{"000001-a/log/0000000001-20260101T000000.000Z-a.zst", baseFolderName("000002-b", 1, 0) + baseName}
	if prefix == filesFolder {
		names = []string{"files/history.zst"}
	}
	for _, name := range names {
		if err := visit(blobstore.Object{Name: name}); err != nil {
			return err
		}
	}
	for i := range uint64(e.pieces) {
		if prefix != "" {
			break
		}
		if err := visit(blobstore.Object{Name: segmentName("000002-b", i+1, int64(i), "b")}); err != nil {
			return err
		}
	}
	return nil
}

func (e *endless) Get(_ context.Context, name string) (io.ReadCloser, error) {
	if e.gets++; e.gets%1000 == 0 {
		e.look()
	}
	var b []byte
	var err error
	switch {
	case strings.HasPrefix(name, filesFolder):
		return e.large(nil), nil
	case strings.HasPrefix(name, "000001"): // one entry takes all of it
		head, err := json.Marshal(&segment{Format: format, Entries: 1})
		all := append(binary.LittleEndian.AppendUint32(nil, uint32(len(head))), head...)
		all = append(all, make([]byte, entryHeaderBytes-4)...)
		return e.large(binary.LittleEndian.AppendUint32(all, uint32(e.size))), err
	case strings.HasSuffix(name, baseName):
		if b, err = json.Marshal(&baseManifest{Format: format}); err == nil {
			b = e.packer.EncodeAll(b, nil)
		}
	default:
		b, err = (&segment{Format: format}).encode(e.packer)
	}
	return io.NopCloser(strings.NewReader(string(b))), err
}

// large packs a beginning and many zeros.
func (e *endless) large(begin []byte) io.ReadCloser {
	r, w := io.Pipe()
	go func() {
		z, err := newEncoder(w)
		if err == nil {
			_, err = z.Write(begin)
		}
		block := make([]byte, 1<<20)
		for i := 0; i < e.size/len(block) && err == nil; i++ {
			if _, err = z.Write(block); i%64 == 63 {
				e.look()
			}
		}
		w.CloseWithError(errors.Join(err, z.Close()))
	}()
	return r
}

// look notes what the process holds.
func (e *endless) look() {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	e.mu.Lock()
	defer e.mu.Unlock()
	e.most = max(e.most, m.HeapAlloc)
}

// Without it: whoever verifies a backup on a small machine, or on the one that serves, runs out of memory when the
// backup has grown.
func TestVerifyUsesBoundedMemory(t *testing.T) {
	z, err := newEncoder(nil)
	if err != nil {
		t.Fatal(err)
	}
	const manyPieces = 4000
	e := &endless{packer: z, pieces: manyPieces, size: 256 << 20}
	found, err := Verify(t.Context(), e, Verifying{})
	if err != nil || len(found.Broken) > 0 || found.Read != manyPieces+3 || found.Until() != manyPieces-1 {
		t.Fatalf("%v %+v", err, found)
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.most > 24<<20 {
		t.Errorf("it held %d MiB", e.most>>20)
	}
}

// Without it: the whole history would be read from the store each day, or never again.
func TestFilesAreReadOnceAMonth(t *testing.T) {
	z, err := newEncoder(nil)
	if err != nil {
		t.Fatal(err)
	}
	e, all := &endless{packer: z, pieces: 1, size: 1 << 20}, 4 // objects: the base, two pieces, and the file
	known := &Known{day: 20_000, seen: map[[knownBytes]byte]uint32{}}
	for _, c := range []struct {
		day  uint32
		read int
	}{{20_000, all}, {20_001, all - 1}, {20_029, all - 1}, {20_030, all}, {20_031, all - 1}} {
		known = &Known{day: c.day, read: known.seen, seen: map[[knownBytes]byte]uint32{}}
		if found, err := Verify(t.Context(), e, Verifying{Known: known}); err != nil || found.Read != c.read {
			t.Errorf("on day %d %+v was read: %v, want %d", c.day, found, err, c.read)
		}
	}
}
