package raftstore

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/record"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// damagedDir holds copies of damaged WAL files.
const damagedDir = "damaged"

// checkLog checks that Pebble can open the log without losing data. It modifies the disk only if
// the caller accepts a loss.
func (h *Host) checkLog(dir string) error {
	fs := h.cfg.FS
	if err := checkManifest(fs, dir); err != nil {
		return err
	}
	e, err := readLogEnd(fs, dir)
	if err != nil || e == nil {
		return err
	}
	if err := h.checkMarks(e); err != nil {
		return err
	}
	switch {
	case !e.lost && e.torn > 0:
		h.cfg.Logger.Warn("discarding a torn, unacknowledged write at the end of the log",
			"file", e.path, "at_byte", e.intact, "bytes", e.torn, "whole_until", e.until())
	case e.lost:
		if err := h.findEarlierStamp(dir, e); err != nil {
			return err
		}
		if ok, err := h.acceptLoss(max(e.stamp, e.before), e.stamp); err != nil {
			return err
		} else if !ok {
			return fmt.Errorf("%w: %s is damaged at byte %d, and later writes were acknowledged; everything up to %s is intact",
				ErrLost, e.path, e.intact, e.until())
		}
		return h.truncateWAL(e)
	}
	return nil
}

// checkMarks uses the synced marks to detect loss of the final records. Loss without a torn tail is a
// rollback, which each group reports itself.
func (h *Host) checkMarks(e *logEnd) error {
	if e.torn == 0 {
		return nil
	}
	for group, last := range e.last { // order: a loss in any group counts
		f, exists, err := openSyncedMark(h.cfg.FS, h.markPath(group), group)
		if err != nil {
			return err
		}
		if exists && f.state.Synced > last {
			e.lost = true
		}
	}
	return nil
}

func (h *Host) markPath(group uint32) string {
	return h.cfg.FS.PathJoin(h.cfg.Dir, marksDir, fmt.Sprintf("%08x", group))
}

// acceptLoss consults Config.AcceptLoss once, before anything is discarded. Data is intact up to
// until. Snapshots later than ahead are quarantined, unless it is 0.
func (h *Host) acceptLoss(until, ahead int64) (ok bool, err error) {
	if h.cfg.AcceptLoss == nil || h.cfg.Network != nil || h.lossAccepted {
		return h.lossAccepted, nil
	}
	if err := h.cfg.AcceptLoss(until); err != nil {
		return false, fmt.Errorf("accept the loss: %w", err)
	}
	h.lossAccepted, h.intactUntil = true, ahead
	return true, nil
}

// truncateWAL truncates the WAL after its last intact record, keeping a copy of the original.
func (h *Host) truncateWAL(e *logEnd) error {
	fs := h.cfg.FS
	b, err := durable.ReadFile(fs, e.path)
	if err != nil {
		return fmt.Errorf("truncate the log: %w", err)
	}
	quarantine := fs.PathJoin(h.cfg.Dir, damagedDir)
	if err := durable.MakeDir(fs, quarantine); err != nil {
		return err
	}
	quarantine = fs.PathJoin(quarantine, fs.PathBase(e.path))
	if err := durable.WriteFile(fs, quarantine, b); err != nil {
		return fmt.Errorf("keep the damaged log: %w", err)
	}
	if err := durable.WriteFile(fs, e.path, b[:e.intact]); err != nil {
		return fmt.Errorf("truncate the log: %w", err)
	}
	h.cfg.Logger.Warn("truncated the damaged log; later acknowledged writes are lost",
		"file", e.path, "at_byte", e.intact, "whole_until", e.until(), "kept", quarantine)
	return nil
}

// checkManifest rejects a manifest with a hole, which Pebble v2.1.7 would treat as EOF and then
// delete newer tables (pebble #4560).
func checkManifest(fsys vfs.FS, dir string) error {
	if _, err := fsys.Stat(dir); err != nil {
		return nil // no log yet, or Pebble will report the error
	}
	desc, err := pebble.Peek(dir, fsys)
	if err != nil || !desc.Exists {
		return nil // likewise
	}
	path := desc.ManifestFilename
	b, err := durable.ReadFile(fsys, path)
	if err != nil {
		return err
	}
	whole := 0
	for r := record.NewReader(bytes.NewReader(b), 0); ; {
		whole = int(r.Offset())
		edit, err := r.Next()
		if err == nil {
			_, err = io.Copy(io.Discard, edit)
		}
		if err != nil {
			break
		}
	}
	for at := whole; at < len(b); at++ {
		if validManifestChunk(b, at) {
			return fmt.Errorf("%w: %s is damaged at byte %d", ErrCorrupt, path, whole)
		}
	}
	return nil
}

// validManifestChunk reports whether a valid manifest chunk starts at an offset: crc u32 | size u16 | type
// u8 (1 to 4) | data.
func validManifestChunk(b []byte, at int) bool {
	const header, types = 7, 4
	if at+header > len(b) {
		return false
	}
	size, kind := int(binary.LittleEndian.Uint16(b[at+4:])), b[at+6]
	end := at + header + size
	return size > 0 && kind >= 1 && kind <= types && end <= len(b) && at%blockBytes+header+size <= blockBytes &&
		chunkSum(b[at+6:end]) == binary.LittleEndian.Uint32(b[at:])
}
