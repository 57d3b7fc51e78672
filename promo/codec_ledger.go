package promo

// Ledger encoding. A list is a count followed by that many numbers:
//
//	rest returned u8, list of returned units
//	the unitemized entry, then a count and the other entries
//
// An entry is its line, count and paid amount, and the lists of step amounts and step units.

func appendLedger(dst []byte, l *ledger) []byte {
	dst = appendNumbers(append(dst, flagOf(l.restReturned)), l.returned)
	dst = appendLedgerEntry(dst, &l.unitemized)

	dst = appendNumber(dst, int64(len(l.entries)))
	for i := range l.entries {
		dst = appendLedgerEntry(dst, &l.entries[i])
	}

	return dst
}

func appendLedgerEntry(dst []byte, e *ledgerEntry) []byte {
	dst = appendNumber(appendNumber(appendNumber(dst, int64(e.line)), e.count), e.paid)

	return appendNumbers(appendNumbers(dst, e.steps), e.units)
}

func appendNumbers(dst []byte, list []int64) []byte {
	dst = appendNumber(dst, int64(len(list)))
	for _, n := range list {
		dst = appendNumber(dst, n)
	}

	return dst
}

func (r *reader) ledger() *ledger {
	l := &ledger{restReturned: r.flag(), returned: r.numbers(), unitemized: r.ledgerEntry()}

	for n := r.count(); n > 0 && r.Ok(); n-- {
		l.entries = append(l.entries, r.ledgerEntry())
	}

	return l
}

func (r *reader) ledgerEntry() ledgerEntry {
	return ledgerEntry{line: int(r.number()), count: r.number(), paid: r.number(), steps: r.numbers(), units: r.numbers()}
}

func (r *reader) numbers() (list []int64) {
	for n := r.count(); n > 0 && r.Ok(); n-- {
		list = append(list, r.number())
	}

	return list
}
