package jobs

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// JobsWithRejects returns the jobs whose lists of failed rows are on this node.
func (r *Runner) JobsWithRejects() ([]uint32, error) {
	names, err := r.cfg.FS.List(r.cfg.Dir)
	if err != nil {
		return nil, fmt.Errorf("jobs: list the spool: %w", err)
	}

	var ordinals []uint32
	for _, name := range names {
		if ordinal, ok := rejectsOrdinal(name); ok {
			ordinals = append(ordinals, ordinal)
		}
	}

	return ordinals, nil
}

// RedactRejects atomically removes the Code and Details of a finished job's failed rows. The list
// gets a later run, so that no peer's copy counts as newer.
func (r *Runner) RedactRejects(job uint32) error {
	name := RejectsName(job)
	replica, unlock := r.lockCopy(name)
	defer unlock()

	replica.Standing = Standing{}

	if err := r.replaceWithRedacted(name); err != nil {
		r.remove(name + partSuffix)
		return fmt.Errorf("jobs: redact the list of failed rows: %w", err)
	}

	return nil
}

func (r *Runner) replaceWithRedacted(name string) error {
	part := r.path(name + partSuffix)
	f, err := r.cfg.FS.Create(part, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}

	out := bufio.NewWriterSize(f, bufferBytes)
	if err := errors.Join(r.writeRedacted(out, name), out.Flush(), f.Sync(), f.Close()); err != nil {
		return err
	}
	if err := r.cfg.FS.Rename(part, r.path(name)); err != nil {
		return err
	}

	return r.syncDir()
}

func (r *Runner) writeRedacted(out io.Writer, name string) error {
	redact := nextRunHeader

	return r.readRejects(name, func(text []byte) error {
		text, err := redact(text)
		if err != nil {
			return err
		}

		redact = redactedLine
		_, err = out.Write(appendLine(nil, text))

		return err
	})
}

func nextRunHeader(text []byte) ([]byte, error) {
	var header chunking
	if err := json.Unmarshal(text, &header); err != nil {
		return nil, err
	}
	header.Run++

	return encodeLine(header), nil
}

func redactedLine(text []byte) ([]byte, error) {
	var line rejectRows
	if err := json.Unmarshal(text, &line); err != nil {
		return nil, err
	}
	line.Code, line.Details = "", ""

	return encodeLine(line), nil
}
