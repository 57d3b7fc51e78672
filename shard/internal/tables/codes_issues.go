package tables

import (
	"encoding/binary"
	"runtime"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// issueRow describes a command that issued codes, 28 bytes:
//
//	 0 campaign u32   4 project u32   8 stamp i64   16 journal sequence u64
//	24 rules u8 (low bit: fold; rest: version)   25 ID generation u16
type issueRow []byte

const issueRowBytes = 28

func (b issueRow) codeID(slot uint16, ordinal uint32) coupon.ID {
	return coupon.ID{Slot: slot, Seq: uint64(b.generation())<<32 | uint64(ordinal+1)}
}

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

// orderRowBytes holds an entry of the creation order: a 12-bit slot above a 20-bit ordinal.
const orderRowBytes = 4

// AddIssue adds the row shared by the codes that the journal's next record issues.
func (t *Codes) AddIssue(project, campaign uint32, rules coupon.CodeRules) (issue uint32) {
	t.locks.holdShared()

	issue, row := t.issues.add(t.common, issueRowBytes)
	issueRow(row).set(campaign, project, t.clock.Now(), t.journal.Last()+1, rules, t.journal.Generation())
	t.rowBytes += issueRowBytes

	return issue
}

func (t *Codes) issueAt(i uint32) issueRow { return t.issues.at(t.common, i, issueRowBytes) }

func (t *Codes) appendToOrder(place record.CodePlace) {
	_, row := t.order.add(t.common, orderRowBytes)
	binary.LittleEndian.PutUint32(row, record.Pack(place))
}

// CreationLog lists the issues and codes in order of creation, as of one moment. It is immutable, and
// remains valid without a View.
type CreationLog struct {
	table         *Codes
	issues, order rows
}

// Issue describes a command that issued codes.
type Issue struct {
	Campaign uint32
	Stamp    int64
	Seq      uint64 // of its record
}

// CreationLog returns the issues and codes so far.
func (t *Codes) CreationLog() CreationLog {
	return CreationLog{table: t, issues: t.issues, order: t.order}
}

// Issues returns the number of issues.
func (l *CreationLog) Issues() uint32 { return l.issues.n }

// Codes returns the number of codes, which are ordered by issue.
func (l *CreationLog) Codes() uint32 { return l.order.n }

// Issue returns the i-th issue.
func (l *CreationLog) Issue(i uint32) Issue {
	row := issueRow(l.issues.at(l.table.common, i, issueRowBytes))
	issue := Issue{Campaign: row.campaign(), Stamp: row.stamp(), Seq: row.seq()}
	runtime.KeepAlive(l.table) // see Set.CloseWhenUnreachable

	return issue
}

// Place returns the location of the i-th code.
func (l *CreationLog) Place(i uint32) record.CodePlace {
	packed := binary.LittleEndian.Uint32(l.order.at(l.table.common, i, orderRowBytes))
	runtime.KeepAlive(l.table)

	return record.Unpack(packed)
}

// EachText yields the texts of n codes from first on. It returns false if there are fewer. yield runs
// within a View, and must not retain the text.
func (l *CreationLog) EachText(first uint32, n int, yield func(text []byte)) (ok bool) {
	var places [PrefetchMax]record.CodePlace

	for done := 0; done < n; done += PrefetchMax {
		batch, start := places[:min(PrefetchMax, n-done)], first+uint32(done)
		if uint64(start)+uint64(len(batch)) > uint64(l.Codes()) {
			return false
		}

		for i := range batch {
			batch[i] = l.Place(start + uint32(i))
		}

		l.table.prefetchPlaces(batch)

		for _, place := range batch {
			view := l.table.locks.viewSlot(place.Slot)
			yield(l.table.At(place.Slot, place.Ordinal).Text())
			view.Close()
		}
	}

	return true
}
