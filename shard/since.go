package shard

import "encoding/binary"

// A cluster is upgraded one node after the other. A command that the older ones cannot read must not be
// committed meanwhile: they would stop. So Since says which active version of the log a kind of command
// needs. Until the upgrade is finished Core.VersionFor refuses it, as with catalog.Since.
//
// Since knows nothing of fields. For a new field, flag or tag of an older kind, whoever builds the command
// calls VersionFor first: TestWhatOlderNodesCannotReadIsKnown fails until that is done.
const (
	kindsOfReleases = KindPending // the newest kind of versions 1 and 2
	newestVersion   = 3           // as catalog.NewestVersion
)

// Since returns the first active version in which every node can read the command, which has a header.
func Since(cmd []byte) uint32 {
	if Kind(binary.LittleEndian.Uint16(cmd[2:])) > kindsOfReleases || cmd[1] == versionWithSpot {
		return newestVersion
	}
	return 1
}
