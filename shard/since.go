package shard

import "encoding/binary"

// The last command kind of each released format. Formats 1 and 2 have the same kinds, as do 3 to 7.
const (
	lastKindOfFormat2 = KindPending
	lastKindOfFormat7 = KindTakeOver
	lastKindOfFormat8 = KindTrimCreations
)

// Since returns the first active version in which every node can read cmd, which starts with a
// header. During a rolling upgrade the engine rejects commands that need a later version, because
// older nodes would stop at them.
//
// Since considers only the kind and header. Code that writes a new field, flag or tag of an
// existing kind must call Core.Require first.
func Since(cmd []byte) uint32 {
	switch kind := Kind(binary.LittleEndian.Uint16(cmd[2:])); {
	case kind > lastKindOfFormat8:
		return 9
	case kind > lastKindOfFormat7 || carriesCodes(cmd):
		return 8
	case cmd[1]&versionHistoryMayGrow != 0:
		return 7
	case cmd[1]&versionAfterBarrier != 0:
		return 6
	case flagsOf(cmd)&FlagKeyCheck != 0:
		return 4
	case kind > lastKindOfFormat2 || cmd[1] == versionWithLocation:
		return 3
	}
	return 1
}
