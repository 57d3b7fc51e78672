package views

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/journal"
)

// recordSeq is the value of a key that refers to one record.
type recordSeq struct{ seq uint64 }

func (s *recordSeq) appendTo(dst []byte) []byte {
	if s.seq == 0 {
		return dst
	}

	return binary.AppendUvarint(dst, s.seq)
}

func (s *recordSeq) decode(b []byte) error {
	in := binread.New(b)
	s.seq = in.Uvarint()

	return finishDecode(&in)
}

func appendReversal(dst []byte, shardAt int, kind journal.Kind, of coupon.ID) []byte {
	return append(binary.BigEndian.AppendUint64(appendShard(dst, keyReversal, shardAt), packID(of)), byte(kind))
}

// indexReversal makes rec the newest rollback or return of the record that it reverses.
func (p *projector) indexReversal(rec *journal.Record) {
	kind := rec.ReversalKind()

	isReversal := kind == journal.KindRollback || kind == journal.KindReturn
	if !isReversal || p.indexVersion < indexOfReversals {
		return
	}

	p.key = appendReversal(p.key[:0], p.shard, kind, rec.Ref)
	p.buffer.add(p.key, &recordSeq{rec.Seq})
}
