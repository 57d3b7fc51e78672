package retiredindex

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/retired"
)

// Keys begin with their chain, so that a pass over the slots writes them in order. Numbers are big-endian.
//
//	chain u16 | 'f'                        the slot's filter
//	chain u16 | 'g'                        the hashes that were added to it since it was stored, each a u32
//	chain u16 | 'h' | bucket u8 | seq u64  the hash entries that one commit has added to a bucket
//	chain u16 | 'n' | name 16 bytes        a retired.Publications with one entry
//	chain u16 | 'p' | page u32             a retired.List of 32 ordinals, or a retired.CreationPage
//	chain u16 | 's'                        the retired.Link of the last indexed batch
const (
	kindFilter   = 'f'
	kindUnsaved  = 'g'
	kindHashes   = 'h'
	kindName     = 'n'
	kindPage     = 'p'
	kindPosition = 's'

	pageOrdinals = 32
)

func chainPrefix(chain uint16) []byte {
	return binary.BigEndian.AppendUint16(make([]byte, 0, 12), chain)
}

func keyOf(chain uint16, kind byte) []byte { return append(chainPrefix(chain), kind) }

func pageKey(chain uint16, page uint32) []byte {
	return binary.BigEndian.AppendUint32(keyOf(chain, kindPage), page)
}

func bucketPrefix(slot uint16, bucket uint8) []byte { return append(keyOf(slot, kindHashes), bucket) }

func hashesKey(slot uint16, bucket uint8, seq uint64) []byte {
	return binary.BigEndian.AppendUint64(bucketPrefix(slot, bucket), seq)
}

func publicationKey(name coupon.Hash) []byte {
	key := keyOf(retired.PublicationChain(name.Slot()), kindName)
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(key, name.Hi), name.Lo)
}
