package ledger

import (
	"cmp"

	"github.com/scrip-engine/scrip/internal/journal"
)

// Moment orders records across journals.
type Moment struct {
	stamp int64
	seq   uint64
}

func MomentOf(rec *journal.Record) Moment { return Moment{rec.Stamp, rec.Seq} }

// Previous returns the last moment before the record.
func (m Moment) Previous() Moment { return Moment{m.stamp, m.seq - 1} }

// UnixMilli returns the time of the record.
func (m Moment) UnixMilli() int64 { return m.stamp }

func (m Moment) Compare(o Moment) int {
	return cmp.Or(cmp.Compare(m.stamp, o.stamp), cmp.Compare(m.seq, o.seq))
}

// IsBefore reports whether rec was written after m. The zero Moment means the present.
func (m Moment) IsBefore(rec *journal.Record) bool {
	return m != (Moment{}) && m.Compare(MomentOf(rec)) < 0
}

func Latest(a, b Moment) Moment {
	if a.Compare(b) < 0 {
		return b
	}
	return a
}
