package backups

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"io/fs"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/raftstore"
)

// A destination belongs to one cluster. With two writers, a restore would return whichever wrote
// last.

// writerName is the object that identifies the current writer.
const writerName = "writer.json"

type writerClaim struct {
	Writer string `json:"writer"` // see Keeper
	Line
}

// ErrTaken means that another writer has claimed the destination, or that the disk was swapped. The
// next Open identifies the writer.
var ErrTaken = errors.New("backups: another server is writing to the destination")

// OtherError means that another cluster owns the destination. Nothing was written.
type OtherError struct {
	Place     string
	ClusterID string // the last writer's
	// Kin means that both share a secret: one is a restore or copy of the other.
	Kin bool
	// Last changes with every write by the owner.
	Last string
	// Emptied means that none of the owner's data remains, except perhaps writer.json. See
	// Config.Held.
	Emptied bool

	copied bool
	named  bool // identified by writer.json
}

func (e *OtherError) Error() string {
	switch {
	case e.Emptied && e.named:
		return fmt.Sprintf("%s belongs to another cluster, %s, which has no files there", e.Place, e.ClusterID)
	case e.Emptied:
		return fmt.Sprintf("%s is empty, but cluster %s used it and may use it again", e.Place, e.ClusterID)
	case e.copied:
		return e.Place + " has changes that this server never made: another server is writing there from a copy of its data, or this data is older than the backup"
	case e.Kin:
		return fmt.Sprintf("%s contains the backup of cluster %s; one of the two clusters was restored from the other", e.Place, e.ClusterID)
	}
	return fmt.Sprintf("%s contains the backup of another cluster, %s", e.Place, e.ClusterID)
}

// claim records this Keeper as the writer.
func (k *Keeper) claim(ctx context.Context) error {
	b, err := json.Marshal(&writerClaim{k.writer, k.line})
	if err != nil {
		return err
	}
	return putBytes(ctx, k.cfg.Store, writerName, append(b, '\n'))
}

// writerOf returns the recorded writer, or nil if there is none, as with v1.1.0.
func writerOf(ctx context.Context, store blobstore.Store) (*writerClaim, error) {
	f, err := store.Get(ctx, writerName)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	b, err := io.ReadAll(io.LimitReader(f, claimBytesMax))
	if err = errors.Join(err, f.Close()); err != nil {
		return nil, err
	}
	w := &writerClaim{}
	if json.Unmarshal(b, w) != nil {
		return nil, nil // corrupt; the next claim rewrites it
	}
	return w, nil
}

const claimBytesMax = 4 << 10

// checkOwnership checks that this Keeper still owns the destination and that its last segment exists. An
// unmounted disk leaves a writable but empty directory.
func (k *Keeper) checkOwnership(ctx context.Context) error {
	// This comes first because it reports an outage at once, whereas a download would wait for its end.
	isSegmentLost, err := k.isLastSegmentLost(ctx)
	if err != nil {
		return err
	}

	w, err := writerOf(ctx, k.cfg.Store)

	switch {
	case err != nil:
		return err
	case w == nil:
		return fmt.Errorf("%w: %s does not contain %s any more: it was emptied, or its disk is not mounted", ErrLost, k.cfg.Store, writerName)
	case w.Writer != k.writer:
		return fmt.Errorf("%w: %s", ErrTaken, k.cfg.Store)
	case isSegmentLost:
		return fmt.Errorf("%w: %s does not contain %s", ErrLost, k.cfg.Store, k.lastSegment)
	}

	return nil
}

func (k *Keeper) isLastSegmentLost(ctx context.Context) (bool, error) {
	if k.lastSegment == "" {
		return false, nil // nothing was written yet
	}

	_, err := k.cfg.Store.Stat(ctx, k.lastSegment)
	if errors.Is(err, fs.ErrNotExist) {
		return true, nil
	}

	return false, err
}

// checkWritable returns an OtherError if another cluster owns the destination.
func (k *Keeper) checkWritable(ctx context.Context, chains []chain) error {
	w, err := writerOf(ctx, k.cfg.Store)
	if err != nil {
		return err
	}
	object, line, ends, err := lastOf(ctx, k.cfg.Store, chains)
	if err != nil {
		return err
	}
	out := &OtherError{Place: k.cfg.Store.String(), Last: object}
	if w != nil {
		out.Last += " " + w.Writer
	}
	owner := line
	if w != nil {
		owner = &w.Line
	}
	switch {
	case owner == nil && k.cfg.Held == nil:
		return nil // unused destination
	case owner == nil:
		out.ClusterID, out.Kin, out.Last, out.Emptied = k.cfg.Held.ClusterID, k.cfg.Held.Kin, "nothing", true
	case *owner != k.line:
		out.ClusterID, out.Kin = owner.ClusterID, owner.Owner == k.line.Owner
		out.named = w != nil
		out.Emptied = out.named && (object == "" || line != nil && *line == k.line)
	case line == nil || *line != k.line:
		return nil // the objects are the previous owner's
	default:
		matches, err := k.matchesLog(ctx, ends)
		if err != nil || matches {
			return err
		}
		out.ClusterID, out.Kin, out.copied = owner.ClusterID, true, true
	}
	if (out.Kin || out.Emptied) && out.Last == k.cfg.Ended {
		return nil
	}
	return out
}

// lastOf returns the newest object's name and, unless it is corrupt, its timeline and log
// positions.
func lastOf(ctx context.Context, store blobstore.Store, chains []chain) (name string, line *Line, ends []Position, err error) {
	var log segmentRef
	var base baseRef
	for _, c := range chains {
		if s := newest(c.segments); s.until > log.until {
			log = s
		}
		for _, b := range c.completeBases() {
			if b.at > base.at {
				base = b
			}
		}
	}
	switch {
	case log.until >= base.at && log.name != "":
		name = log.name
		s, err := readSegment(ctx, store, log.name)
		if err == nil {
			return name, &s.Line, s.Ends, nil
		}
		return name, nil, nil, unlessBroken(err)
	case base.folder != "":
		name = base.folder
		info, err := readBase(ctx, store, base.folder)
		if err == nil {
			return name, &info.Line, nil, nil
		}
		return name, nil, nil, unlessBroken(err)
	}
	return "", nil, nil, nil
}

func unlessBroken(err error) error {
	if isBroken(err) {
		return nil
	}
	return err
}

// matchesLog reports whether the local logs match the positions, as far as they are retained.
func (k *Keeper) matchesLog(ctx context.Context, ends []Position) (bool, error) {
	for _, g := range k.cfg.Groups {
		for _, end := range ends {
			if end.Group != g.ID {
				continue
			}
			if matches, err := k.matchesGroupLog(ctx, &g, &end); err != nil || !matches {
				return false, err
			}
		}
	}
	return true, nil
}

func (k *Keeper) matchesGroupLog(ctx context.Context, g *Group, end *Position) (bool, error) {
	reach, err := g.ReadIndex(ctx)
	if err != nil || end.Index > reach {
		return false, err
	}
	term, err := k.cfg.Host.TermAt(g.ID, end.Index)
	if err != nil || term == 0 {
		return err == nil, err // already truncated
	}
	matches := term == end.Term
	if matches && end.Sum != 0 {
		err = k.cfg.Host.ReadLog(g.ID, end.Index-1, end.Index, func(e *raftstore.LogEntry) error {
			matches = sumOf(e) == end.Sum
			return nil
		})
		if errors.Is(err, raftstore.ErrLogGap) {
			err = nil
		}
	}
	return matches, err
}

// sumOf distinguishes entries of different clusters with the same index and term. It is never 0.
func sumOf(e *raftstore.LogEntry) uint64 {
	h := fnv.New64a()
	h.Write(e.Data) // never fails
	return h.Sum64() | 1
}
