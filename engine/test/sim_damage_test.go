package test

import (
	"errors"
	"math/rand/v2"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
)

// damageSegment flips a bit in one of the victim's archive segments, or deletes it. The victim has
// to repair it from a peer: at startup, when a request needs it, or at the latest in its next scan.
func (s *simulation) damageSegment(victim *simNode, rng *rand.Rand) func() {
	whileDown, deleted := rng.IntN(2) == 0, rng.IntN(3) == 0
	path := s.chooseSegment(victim, rng)

	if whileDown {
		victim.crash(rng, 100)
	}

	if deleted {
		s.must(victim.files.Remove(path))
	} else {
		s.must(flipRandomBit(victim.files, path, rng))
	}

	if whileDown {
		victim.start()
	}

	return func() {
		s.eventually(func() error { return s.processOf(victim).node.ScanArchive(s.t.Context()) })
	}
}

// chooseSegment returns the path of one of a node's segments. It archives first, so that there is one.
func (s *simulation) chooseSegment(n *simNode, rng *rand.Rand) (path string) {
	s.archiveEarly()

	s.eventually(func() error {
		g := s.processOf(n).core.Shards[0]

		segments := g.History.Segments()
		if len(segments) == 0 {
			return errors.New("the victim has no segment")
		}

		name := segments[rng.IntN(len(segments))].Name
		path = n.files.PathJoin(simDataDir, node.HistoryDir, node.HistoryName(g), name)

		return nil
	})

	return path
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

	offset, b := rng.Int64N(info.Size()), make([]byte, 1)
	if _, err := f.ReadAt(b, offset); err != nil {
		return err
	}

	b[0] ^= 1 << rng.IntN(8)
	_, err = f.WriteAt(b, offset)

	return err
}
