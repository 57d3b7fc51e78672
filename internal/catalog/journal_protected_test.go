package catalog

import (
	"encoding/json"
	"slices"
	"testing"
)

// fillJournal appends records of one kind.
func (m *machine) fillJournal(kind string, count int) {
	x := &txn{next: *m.c.state.Load(), version: m.version}

	x.next.beginBulk()

	for range count {
		x.record(kind, 1, "x", summary{})
	}

	x.next.endBulk()
	m.c.state.Store(&x.next)
}

func auditedKinds(v View, before uint64) (kinds []string) {
	v.AuditBefore(before, func(r *Record) bool {
		kinds = append(kinds, r.Kind)
		return true
	})

	return kinds
}

func TestBulkRowsDoNotEvictProtectedRecords(t *testing.T) {
	t.Parallel()

	for version, want := range map[uint32][]string{
		Format6: nil,
		Format7: {"request.updated", "voucher.balance_changed", "staff_member.deleted", "key.created", "project.created", "cluster.initialised"},
	} {
		m := newShop(t)
		m.version = version

		for _, kind := range []string{"key.created", "product.updated", "staff_member.deleted", "voucher.balance_changed", "promotion_tier.created", "request.updated"} {
			m.fillJournal(kind, 1)
		}

		m.fillJournal("campaign.updated", JournalMax)

		v := restored(t, m.c).View()
		_, first := v.JournalAfter(0, 1)

		if got := auditedKinds(v, first); !slices.Equal(got, want) {
			t.Errorf("format %d: records before the journal = %v, want %v", version, got, want)
		}
	}
}

func TestProtectedRecordsAreBounded(t *testing.T) {
	t.Parallel()

	m := newShop(t)
	m.version = Format7
	m.fillJournal("key.created", JournalMax+protectedRecordsMax-1)

	kinds := auditedKinds(m.c.View(), 0)
	if oldest := kinds[len(kinds)-1]; len(kinds) != JournalMax+protectedRecordsMax || oldest != "project.created" {
		t.Errorf("%d records back to %s, want all but the first", len(kinds), oldest)
	}
}

func TestItemizedDocumentsRecordTheirValues(t *testing.T) {
	t.Parallel()

	m := newShop(t)
	m.version = Format7

	tea := m.ok(&PutDocument{Project: 1, Kind: DocumentProduct, Body: json.RawMessage(`{"price":1}`)})
	last := m.c.View().JournalLast()

	put := &PutDocuments{Project: 1, Itemized: true, Documents: []DocumentEntry{
		{Kind: DocumentProduct, Body: json.RawMessage(`{"price":3}`)},
		{Kind: DocumentProduct, Document: tea.Ordinal, Basis: tea.Index, Body: json.RawMessage(`{"price":2}`)},
	}}
	m.ok(put)

	var got []string

	records, _ := m.c.View().JournalAfter(last, PageMax)
	for _, r := range records {
		got = append(got, r.Kind+string(mustMarshal(r.Changes)))
	}

	want := []string{`product.created[{"field":"price","after":3}]`, `product.updated[{"field":"price","before":1,"after":2}]`}
	if !slices.Equal(got, want) {
		t.Errorf("records = %v, want %v", got, want)
	}
}
