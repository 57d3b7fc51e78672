package catalog

import (
	"encoding/json"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func (m *machine) putEmpty(kind DocumentKind) uint32 {
	return m.ok(&PutDocument{Project: 1, Kind: kind, Body: json.RawMessage("{}")}).Ordinal
}

func (m *machine) wantSoftFence(index uint64, importing bool) {
	m.t.Helper()

	if gotIndex, gotImporting := m.c.View().SoftFence(1); gotIndex != index || gotImporting != importing {
		m.t.Fatalf("soft fence = %d, %v, want %d, %v", gotIndex, gotImporting, index, importing)
	}
}

func TestSoftFenceCoversWhatEvaluationsRead(t *testing.T) {
	m := newShop(t)

	m.version = Format6 - 1
	product := m.putEmpty(DocumentProduct)
	m.wantSoftFence(0, false)

	m.version = Format6
	m.putEmpty(DocumentKeyUse)
	m.wantSoftFence(0, false)

	for _, kind := range []DocumentKind{DocumentProduct, DocumentSKU, DocumentSchema} {
		m.putEmpty(kind)
		m.wantSoftFence(m.index, false)
	}

	m.ok(&DeleteDocument{Project: 1, Kind: DocumentProduct, Document: product})
	m.wantSoftFence(m.index, false)

	empty := json.RawMessage("{}")
	m.ok(&PutDocuments{Project: 1, Documents: []DocumentEntry{{Kind: DocumentMail, Body: empty}, {Kind: DocumentProduct, Body: empty}}})
	m.wantSoftFence(m.index, false)
}

func TestImportRaisesOneSoftFence(t *testing.T) {
	m := newShop(t)
	m.version = Format6

	m.ok(&PutJob{Project: 1, NewJob: newJob(wire.AsyncCustomersImport)})
	job := m.ok(&PutJob{Project: 1, NewJob: newJob(wire.AsyncProductsImport)}).Ordinal

	m.putEmpty(DocumentProduct)
	first := m.index

	m.c = restored(t, m.c)
	m.putEmpty(DocumentProduct)
	m.wantSoftFence(first, true)

	m.ok(&JobFinish{Project: 1, Job: job, Status: JobDone})
	m.wantSoftFence(first, false)

	m.putEmpty(DocumentProduct)
	m.wantSoftFence(m.index, false)
}
