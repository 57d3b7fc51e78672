package tables

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// issueRow describes a command that issued codes, 28 bytes:
//
//	 0 campaign u32   4 project u32   8 stamp i64   16 journal sequence u64
//	24 rules u8 (low bit: fold; rest: version)   25 ID generation u16
type issueRow []byte

const issueRowBytes = 28

func (b issueRow) campaign() uint32 { return binary.LittleEndian.Uint32(b) }
func (b issueRow) project() uint32  { return binary.LittleEndian.Uint32(b[4:]) }
func (b issueRow) stamp() int64     { return int64(binary.LittleEndian.Uint64(b[8:])) }
func (b issueRow) seq() uint64      { return binary.LittleEndian.Uint64(b[16:]) }

func (b issueRow) generation() uint16 { return binary.LittleEndian.Uint16(b[25:]) }

func (b issueRow) set(campaign, project uint32, stamp int64, seq uint64, rules coupon.CodeRules, generation uint16) {
	binary.LittleEndian.PutUint32(b, campaign)
	binary.LittleEndian.PutUint32(b[4:], project)
	binary.LittleEndian.PutUint64(b[8:], uint64(stamp))
	binary.LittleEndian.PutUint64(b[16:], seq)
	b[24] = rules.Version<<1 | codec.BoolByte(rules.Fold)
	binary.LittleEndian.PutUint16(b[25:], generation)
}

// AddIssue adds the row shared by the codes that the journal's next record issues.
func (t *Codes) AddIssue(project, campaign uint32, rules coupon.CodeRules) (issue uint32) {
	t.locks.holdShared()

	issue, row := t.issues.add(t.common, issueRowBytes)
	issueRow(row).set(campaign, project, t.clock.Now(), t.journal.Last()+1, rules, t.journal.Generation())
	t.rowBytes += issueRowBytes

	return issue
}

func (t *Codes) issueAt(i uint32) issueRow { return t.issues.at(t.common, i, issueRowBytes) }
