package catalog

import "strings"

// One import or a few plans can fill the journal. From format 7, records about access and money move to
// a second table when they leave it, where only their own kind displaces them. The journal itself stays
// consecutive, as its hash chain and the readers of events require (C8).

// protectedRecordsMax bounds that table to the size of the journal.
const protectedRecordsMax = JournalMax

// isProtected reports whether a record is about keys, users, settings, balances, approvals or downloads
// of codes. No job writes such a record for each row. Changing the result needs a new format.
func (r *Record) isProtected() bool {
	switch subject, _, _ := strings.Cut(r.Kind, "."); subject {
	case "key", "till", "staff_member", "staff_session", "cluster", "project", "request", "vouchers", "code_list", "pin_list":
		return true
	}

	switch r.Kind {
	case "voucher.balance_changed", "voucher.created", "voucher.published", "voucher.deleted", "campaign.balances_ended",
		"customer.token_created", "customer.page_link_created":
		return true
	}

	return false
}

// protect keeps a record that has left the journal, if it is protected.
func (x *txn) protect(r *Record) {
	if x.version < Format7 || !r.isProtected() {
		return
	}

	x.next.protected = x.next.protected.Put(r.Seq, r)

	if x.next.protected.Len() > protectedRecordsMax {
		oldest, _ := x.next.protected.First()
		x.next.protected = x.next.protected.Delete(oldest.Seq)
	}
}

// AuditBefore is like JournalBefore, but continues with the older records that are kept about access and
// money. Their sequences have gaps.
func (v View) AuditBefore(before uint64, visit func(*Record) bool) {
	if before == 0 {
		before = v.r.lastSeq + 1
	}

	wantsMore := true

	v.JournalBefore(before, func(r *Record) bool {
		wantsMore = visit(r)
		return wantsMore
	})

	if wantsMore {
		v.r.protected.Descend(before-1, func(_ uint64, r *Record) bool { return visit(r) })
	}
}
