package jobs

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// Rejects visits a job's failed rows in discovery order until each returns false. The list is
// partial while the job runs, and empty once pruned.
func (r *Runner) Rejects(job uint32, each func(Reject) bool) error {
	headed := false
	err := r.readRejects(RejectsName(job), func(text []byte) error {
		if !headed {
			headed = true
			return nil
		}
		return eachReject(text, func(r *Reject) bool { return each(*r) })
	})
	if err == nil || errors.Is(err, errStopIteration) || errors.Is(err, os.ErrNotExist) {
		return nil
	}
	return fmt.Errorf("jobs: read the list of failed rows: %w", err)
}

// readRejects visits each line's JSON up to the first damaged line. text is valid only during the
// call.
func (r *Runner) readRejects(name string, each func(text []byte) error) (err error) {
	f, err := r.cfg.FS.Open(r.path(name), vfs.SequentialReadsOption)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	lines := bufio.NewReaderSize(f, rejectLineBytesMax)
	for {
		whole, err := lines.ReadSlice('\n')
		switch {
		case errors.Is(err, io.EOF), errors.Is(err, bufio.ErrBufferFull):
			return nil // torn write
		case err != nil:
			return err
		}
		text, ok := checkLine(whole)
		if !ok {
			return nil
		}
		if err := each(text); err != nil {
			return err
		}
	}
}

// PruneRejects removes finished jobs' reject lists, oldest first, to enforce the age, count and
// size limits.
func (r *Runner) PruneRejects() {
	names, err := r.cfg.FS.List(r.cfg.Dir)
	if err != nil {
		r.cfg.Logger.Warn("jobs: the spool cannot be listed", "error", err)
		return
	}
	var finished []uint32
	old := r.cfg.Clock.UnixMilli() - rejectsRetention.Milliseconds()
	for _, name := range names {
		ordinal, ok := rejectsOrdinal(name)
		if !ok {
			continue
		}
		switch job := r.cfg.Host.Job(ordinal); {
		case job != nil && job.Status.Finished() && job.FinishedAt != 0 && job.FinishedAt < old:
			r.remove(name)
		case job == nil || job.Status.Finished():
			finished = append(finished, ordinal)
		}
	}
	slices.Sort(finished)
	slices.Reverse(finished)
	total := int64(0)
	for i, ordinal := range finished {
		info, err := r.cfg.FS.Stat(r.path(RejectsName(ordinal)))
		if err != nil {
			continue // pruned concurrently
		}
		if total += info.Size(); i > 0 && (i >= rejectFilesMax || total > r.rejectsStored) {
			r.remove(RejectsName(ordinal))
		}
	}
}

// checksumBytes includes the trailing space.
const checksumBytes = 9

func appendLine(dst, text []byte) []byte {
	dst = fmt.Appendf(dst, "%08x ", crc32c.Sum(text))
	return append(append(dst, text...), '\n')
}

// checkLine verifies a line's checksum and returns its JSON.
func checkLine(whole []byte) ([]byte, bool) {
	if len(whole) <= checksumBytes {
		return nil, false
	}
	text := whole[checksumBytes : len(whole)-1]
	sum, err := strconv.ParseUint(string(whole[:checksumBytes-1]), 16, 32)
	return text, err == nil && uint32(sum) == crc32c.Sum(text)
}

// encodeLine requires a struct of numbers and strings.
func encodeLine(v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic(fmt.Sprintf("J3: %T cannot be written: %v", v, err))
	}
	return text
}

// truncate truncates s to a byte limit as valid UTF-8.
func truncate(s string, limit int) string {
	s = strings.ToValidUTF8(s, "\uFFFD")
	if len(s) <= limit {
		return s
	}
	for limit > 0 && !utf8.RuneStart(s[limit]) {
		limit--
	}
	return s[:limit]
}
