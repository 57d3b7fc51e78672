package jobs

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Reject is a row that failed.
type Reject struct {
	// Row counts from 1; a CSV file's header does not count.
	Row    int64  `json:"row"`
	Code   string `json:"code,omitempty"` // empty when the row could not be read
	Reason string `json:"reason"`         // an error key
	// Details is a human-readable message.
	Details string `json:"details,omitempty"`
	// Sent is set if the shard rejected the row. Other rejects were never sent.
	Sent bool `json:"sent,omitempty"`
}

// rejects is a job's deduplicated log of failed rows. Each line is the JSON's CRC-32C in eight hex
// digits, a space and the JSON. The first line holds the chunking settings, the others a Reject.
//
// Past rejectsDetailedBytesMax, rows use the compact rejectRows form, so a file of duplicates
// cannot fill the disk.
//
// A crash preserves all synced lines. Opening rewrites the file without its torn tail, which would
// hide later lines.
type rejects struct {
	chunking chunking
	detailed int64 // size at which compact lines begin

	mu         sync.Mutex
	file       vfs.File
	buf        []byte            // guarded by mu; unwritten lines
	dirty      bool              // guarded by mu; needs a sync
	broken     error             // guarded by mu; sticky I/O error
	seen       rowSet            // guarded by mu
	unsentRows rowSet            // guarded by mu; rows never sent
	count      int64             // guarded by mu
	canceled   bool              // guarded by mu; has canceled rows
	size       int64             // guarded by mu; bytes, including buf
	synced     int64             // guarded by mu; durable bytes
	compact    []compactReject   // guarded by mu; pending compact rows
	first      []catalog.Failure // guarded by mu; lowest rows, ascending
}

const bufferBytes = 32 << 10

// openRejects opens a job's list, which may be missing only if fresh is set.
func (r *Runner) openRejects(job uint32, c chunking, fresh bool) (*rejects, error) {
	name := RejectsName(job)
	part := r.path(name + partSuffix)
	fs, detailed := r.rejectsFS(job)
	f, err := fs.Create(part, vfs.WriteCategoryUnspecified)
	if err != nil {
		return nil, fmt.Errorf("begin the list of failed rows: %w", err)
	}
	x := &rejects{chunking: c, file: f, detailed: detailed}
	if err = x.load(r, name, fresh); err == nil {
		err = x.sync()
	}
	if err == nil {
		err = fs.Rename(part, r.path(name))
	}
	if err == nil {
		err = r.syncDir()
	}
	if err != nil {
		err = errors.Join(err, f.Close())
		r.remove(name + partSuffix) // free the space
		return nil, err
	}
	return x, nil
}

// load loads and copies the intact prefix of an earlier run's list.
func (x *rejects) load(r *Runner, name string, fresh bool) error {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.dirty = true
	headed := false
	err := r.readRejects(name, func(text []byte) error {
		if !headed {
			headed = true
			run := x.chunking.Run
			if err := json.Unmarshal(text, &x.chunking); err != nil {
				return err
			}
			if x.chunking.Run != run {
				x.chunking.Run = run
				text = encodeLine(x.chunking)
			}
		} else if err := eachReject(text, func(r *Reject) bool { x.index(r); return true }); err != nil {
			return err
		}
		x.lineLocked(text)
		return x.broken
	})
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("read the list of failed rows: %w", err)
	}
	if !headed && !fresh {
		return failf(wire.KeyInternalError, "the list of failed rows is missing: import the file again")
	}
	if !headed {
		x.lineLocked(encodeLine(x.chunking))
	}
	return nil
}

// index indexes a row and reports whether it is new.
func (x *rejects) index(r *Reject) bool {
	if !x.seen.add(r.Row) {
		return false
	}
	if !r.Sent {
		x.unsentRows.add(r.Row)
	}
	x.count++
	x.canceled = x.canceled || r.Reason == wire.KeyJobCancelled
	at, _ := slices.BinarySearchFunc(x.first, r.Row, func(f catalog.Failure, row int64) int { return int(f.Row - row) })
	if at < catalog.FailuresMax {
		x.first = slices.Insert(x.first, at, catalog.NewFailure(r.Row, r.Code, r.Reason))
		x.first = x.first[:min(len(x.first), catalog.FailuresMax)]
	}
	return true
}

// add records a row, durably after the next sync, and reports whether it is new.
func (x *rejects) add(r Reject) (fresh bool, err error) {
	r.Details = truncate(r.Details, detailsBytesMax)
	r.Code = truncate(r.Code, catalog.FailureCodeBytesMax)
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.broken != nil || !x.index(&r) {
		return false, x.broken
	}
	x.dirty = true
	if x.size < x.detailed {
		x.lineLocked(encodeLine(&r))
	} else if x.compact = append(x.compact, compactReject{r.Reason, r.Sent, r.Row}); len(x.compact) == briefRowsMax {
		x.compactLocked()
	}
	return true, x.broken
}

func (x *rejects) lineLocked(text []byte) {
	before := len(x.buf)
	x.buf = appendLine(x.buf, text)
	x.size += int64(len(x.buf) - before)
	x.writeLocked(bufferBytes)
}

func (x *rejects) compactLocked() {
	for _, line := range compactLines(x.compact) {
		x.lineLocked(encodeLine(&line))
	}
	x.compact = x.compact[:0]
}

// writeLocked flushes the buffer if it has reached the given size.
func (x *rejects) writeLocked(from int) {
	if len(x.buf) < from || x.broken != nil {
		return
	}
	_, x.broken = x.file.Write(x.buf)
	x.buf = x.buf[:0]
}

// sync makes all entries durable. Errors are sticky, because the file's state is then unknown.
func (x *rejects) sync() error {
	x.mu.Lock()
	defer x.mu.Unlock()
	if !x.dirty || x.broken != nil {
		return x.broken
	}
	x.compactLocked()
	x.writeLocked(1)
	if x.broken == nil {
		x.broken = x.file.Sync()
	}
	x.dirty = false
	if x.broken != nil {
		x.broken = fmt.Errorf("write the list of failed rows: %w", x.broken)
		return x.broken
	}
	x.synced = x.size
	return nil
}

// version returns the durable version.
func (x *rejects) version() Standing {
	x.mu.Lock()
	defer x.mu.Unlock()
	return Standing{x.chunking.Run, x.synced}
}

func (x *rejects) close() error { return errors.Join(x.sync(), x.file.Close()) }

// unsent reports whether the row failed before being sent.
func (x *rejects) unsent(row int64) bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.unsentRows.has(row)
}

func (x *rejects) hasCanceledRows() bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.canceled
}

func (x *rejects) total() int64 {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.count
}

func (x *rejects) sample() []catalog.Failure {
	x.mu.Lock()
	defer x.mu.Unlock()
	return slices.Clone(x.first)
}

// rowSet is a set of row numbers, a bit each; RowsMax of them are 2.5 MB.
type rowSet struct{ words []uint64 }

func (s *rowSet) has(row int64) bool {
	at := int(row / 64)
	return at < len(s.words) && s.words[at]&(1<<(row%64)) != 0
}

// add reports whether the row is new.
func (s *rowSet) add(row int64) bool {
	if s.has(row) {
		return false
	}
	for int(row/64) >= len(s.words) {
		s.words = append(s.words, 0)
	}
	s.words[row/64] |= 1 << (row % 64)
	return true
}
