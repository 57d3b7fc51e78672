package shard

import (
	"bufio"
	"io"
)

// snapshotArchivedAt is the offset of the archived position in the output of writeMeta. It follows
// the slot range, the epoch, the time and two sweep positions in every version.
const snapshotArchivedAt = 2 + 2 + 4 + 8 + 8 + 8

// SnapshotArchived returns what Archived would after restoring a snapshot. It reads only the start.
func SnapshotArchived(in io.Reader) (seq, chain uint64, err error) {
	r := &snapshotReader{r: bufio.NewReader(in)}
	if magic := string(r.raw(len(snapshotMagic))); magic != snapshotMagic {
		r.fail("magic")
	}
	if version := r.u16(); version == 0 || version > snapshotVersionSoft {
		r.fail("version")
	}

	r.raw(snapshotArchivedAt)
	seq, chain = r.u64(), r.u64()

	return seq, chain, r.err
}
