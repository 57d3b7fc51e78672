package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/journal"
)

// lastKindOfFormat8 is the last command kind that v1.7.0 can read.
const lastKindOfFormat8 = journal.KindTrimCreations

// Since returns the format that cmd needs, or 0 if every serving node can read it. During a rolling upgrade
// the engine rejects commands that need a later format, because older nodes would stop at them.
//
// Since considers only the kind. Code that writes a new field, flag or tag of an existing kind must call
// Core.Require first.
func Since(cmd []byte) uint32 {
	if journal.Kind(binary.LittleEndian.Uint16(cmd[2:])) > lastKindOfFormat8 {
		return 9
	}

	return 0
}
