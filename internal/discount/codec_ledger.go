package discount

import "github.com/scrip-engine/scrip/internal/discount/owed"

// Ledger encoding. A list is a count followed by that many numbers:
//
//	rest returned u8, list of returned units
//	the unitemized entry, then a count and the other entries
//
// An entry is its line, count and paid amount, and the lists of step amounts and step units.

func appendLedger(dst []byte, l *owed.Ledger) []byte {
	dst = appendNumbers(append(dst, flagOf(l.Returned.Rest)), l.Returned.Units)
	dst = appendLedgerEntry(dst, &l.Unitemized)

	dst = appendNumber(dst, int64(len(l.Entries)))
	for i := range l.Entries {
		dst = appendLedgerEntry(dst, &l.Entries[i])
	}

	return dst
}

func appendLedgerEntry(dst []byte, e *owed.Entry) []byte {
	dst = appendNumber(appendNumber(appendNumber(dst, int64(e.Line)), e.Count), e.Paid)

	return appendNumbers(appendNumbers(dst, e.Steps), e.Units)
}

func appendNumbers(dst []byte, list []int64) []byte {
	dst = appendNumber(dst, int64(len(list)))
	for _, n := range list {
		dst = appendNumber(dst, n)
	}

	return dst
}

func (r *reader) ledger() *owed.Ledger {
	l := &owed.Ledger{Returned: owed.Returned{Rest: r.flag(), Units: r.numbers()}, Unitemized: r.ledgerEntry()}

	for n := r.count(); n > 0 && r.Ok(); n-- {
		l.Entries = append(l.Entries, r.ledgerEntry())
	}

	return l
}

func (r *reader) ledgerEntry() owed.Entry {
	return owed.Entry{Line: int(r.number()), Count: r.number(), Paid: r.number(), Steps: r.numbers(), Units: r.numbers()}
}

func (r *reader) numbers() (list []int64) {
	for n := r.count(); n > 0 && r.Ok(); n-- {
		list = append(list, r.number())
	}

	return list
}
