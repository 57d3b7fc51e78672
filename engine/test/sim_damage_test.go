package test

import (
	"errors"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
)

// damageSegment flips a bit in one of the victim's archive segments, or deletes it. The victim has
// to repair it from a peer: at startup, when a request needs it, or at the latest in its next scan.
func (s *simulation) damageSegment(victim *simNode, rng *rand.Rand) func() {
	whileDown, deleted := rng.IntN(2) == 0, rng.IntN(3) == 0

	s.archiveEarly()
	s.eventually(func() error {
		if len(s.processOf(victim).core.Shards[0].History.Segments()) == 0 {
			return errors.New("the victim has no segment")
		}

		return nil
	})

	if whileDown {
		victim.crash(rng, 100)
	}

	// A running node may move the chosen segment.
	s.eventually(func() error {
		path, err := chooseSegment(victim.files, rng)

		switch {
		case err != nil:
			return err
		case deleted:
			return victim.files.Remove(path)
		default:
			return flipRandomBit(victim.files, path, rng)
		}
	})

	if whileDown {
		victim.start()
	}

	return func() {
		s.eventually(func() error { return s.processOf(victim).node.ScanArchive(s.t.Context()) })
	}
}

// chooseSegment returns the path of one of a node's segments, or of the index of a remote one.
func chooseSegment(files vfs.FS, rng *rand.Rand) (string, error) {
	dir := files.PathJoin(simDataDir, node.HistoryDir, "shard-0")

	names, err := files.List(dir)
	names = slices.DeleteFunc(names, func(name string) bool {
		return !strings.HasSuffix(name, ".segment") && !strings.HasSuffix(name, ".index")
	})
	if len(names) == 0 {
		return "", errors.Join(errors.New("the directory has no segment"), err)
	}

	slices.Sort(names)

	return files.PathJoin(dir, names[rng.IntN(len(names))]), nil
}

// flipRandomBit changes the file in place, so that open handles see the damage too.
func flipRandomBit(files vfs.FS, path string, rng *rand.Rand) (err error) {
	f, err := files.OpenReadWrite(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Sync(), f.Close()) }()

	info, err := f.Stat()
	if err != nil {
		return err
	}

	if info.Size() == 0 {
		return errors.Join(errors.New("the segment has moved"), files.Remove(path)) // opening has created it
	}

	offset, b := rng.Int64N(info.Size()), make([]byte, 1)
	if _, err := f.ReadAt(b, offset); err != nil {
		return err
	}

	b[0] ^= 1 << rng.IntN(8)
	_, err = f.WriteAt(b, offset)

	return err
}
