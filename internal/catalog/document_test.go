package catalog

import (
	"encoding/json"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Without this two products have one source id, a deleted product leaves its SKUs behind, or
// one project reads the documents of another.
func TestDocuments(t *testing.T) {
	h := newShop(t)
	h.ok(newProject("other"))
	h.ok(newCampaign("sale"))
	body := json.RawMessage(`{}`)
	put := func(b PutDocument, outcome coupon.Outcome, scope FenceScope) Reply {
		t.Helper()
		if b.Project == 0 {
			b.Project = 1
		}
		b.Body = body
		r := h.do(&b)
		if r.Outcome != outcome || r.Fence.Scope != scope {
			t.Fatalf("%+v: %v with a fence of scope %d; want %v, %d", b, r.Outcome, r.Fence.Scope, outcome, scope)
		}
		return r
	}
	shoe := put(PutDocument{Kind: DocumentProduct, Key: "shoe"}, coupon.OK, NoFence)
	put(PutDocument{Kind: DocumentProduct, Key: "shoe"}, coupon.DuplicateFound, NoFence)
	put(PutDocument{Kind: DocumentSegment, Key: "shoe"}, coupon.OK, NoFence)
	put(PutDocument{Project: 2, Kind: DocumentProduct, Key: "shoe"}, coupon.OK, NoFence)
	put(PutDocument{Kind: DocumentSKU, Parent: 99}, coupon.ResourceNotFound, NoFence)
	put(PutDocument{Project: 2, Kind: DocumentSKU, Parent: shoe.Ordinal}, coupon.ResourceNotFound, NoFence)
	sku := put(PutDocument{Kind: DocumentSKU, Parent: shoe.Ordinal}, coupon.OK, NoFence)
	put(PutDocument{Kind: DocumentTier, Campaign: 99}, coupon.ResourceNotFound, NoFence)
	tier := put(PutDocument{Kind: DocumentTier, Campaign: 1, Fence: CampaignFence}, coupon.OK, CampaignFence)

	before := h.c.View().Document(shoe.Ordinal).Version
	put(PutDocument{Kind: DocumentProduct, Document: shoe.Ordinal, Basis: before, Key: "boot", Fence: ProjectFence}, coupon.OK, ProjectFence)
	put(PutDocument{Kind: DocumentProduct, Document: shoe.Ordinal, Basis: before}, coupon.Reevaluate, NoFence)
	put(PutDocument{Kind: DocumentSegment, Document: shoe.Ordinal, Basis: before}, coupon.ResourceNotFound, NoFence)

	v := restored(t, h.c).View()
	for ref, want := range map[string]bool{"shoe": false, "boot": true, shoe.ID: true, sku.ID: false, "": false} {
		if _, found := v.DocumentByRef(1, DocumentProduct, ref); found != want {
			t.Errorf("product %q: found %v", ref, found)
		}
	}
	if page := v.ListDocuments(DocumentProduct, Query[Document]{Project: 1, Limit: 10}); page.Total != 1 || page.Items[0].ID != shoe.ID {
		t.Errorf("products: %+v", page)
	}
	if skus, tiers := v.DocumentsOfParent(shoe.Ordinal), v.DocumentsOfCampaign(1); len(skus) != 1 || skus[0].ID != sku.ID || len(tiers) != 1 || tiers[0].ID != tier.ID {
		t.Errorf("children: %+v, %+v", skus, tiers)
	}

	h.ok(&DeleteDocument{Project: 1, Kind: DocumentProduct, Document: shoe.Ordinal})
	h.wants(coupon.ResourceNotFound, header(), &DeleteDocument{Project: 1, Kind: DocumentProduct, Document: shoe.Ordinal})
	h.ok(&DeleteCampaign{Project: 1, Campaign: 1})
	v = restored(t, h.c).View()
	if v.Document(sku.Ordinal) != nil || v.Document(tier.Ordinal) != nil || v.CountDocuments(1, DocumentProduct) != 0 {
		t.Error("what belonged to a deleted object is there")
	}
	if next := put(PutDocument{Kind: DocumentProduct, Key: "shoe"}, coupon.OK, NoFence); next.Ordinal <= tier.Ordinal {
		t.Errorf("ordinal %d is used again", next.Ordinal)
	}
}

// Without this half a file of products is there, two products have one id, or a segment
// stands without the list of its customers.
func TestPutDocuments(t *testing.T) {
	h := newShop(t)
	body := json.RawMessage(`{}`)
	list := func(n int, kind DocumentKind) (all []DocumentEntry) {
		for range n {
			all = append(all, DocumentEntry{Kind: kind, Body: body})
		}
		return all
	}
	put := func(outcome coupon.Outcome, documents ...DocumentEntry) Reply {
		t.Helper()
		r := h.do(&PutDocuments{Project: 1, Documents: documents})
		if r.Outcome != outcome {
			t.Fatalf("%+v: %v; want %v", documents, r.Outcome, outcome)
		}
		return r
	}
	for _, wrong := range []PutDocuments{
		{Project: 1},
		{Project: 1, Documents: list(DocumentEntriesMax+1, DocumentProduct)},
		{Project: 1, Documents: []DocumentEntry{{Kind: DocumentSegment, Within: 1, Body: body}}},
		{Project: 1, Documents: []DocumentEntry{{Kind: DocumentSegment}}},
	} {
		if _, err := Encode(Header{}, &wrong); err == nil {
			t.Errorf("%d documents pass", len(wrong.Documents))
		}
	}
	first := put(coupon.OK, list(DocumentEntriesMax, DocumentProduct)...)
	alone := h.ok(&PutDocument{Project: 1, Kind: DocumentProduct, Body: body})
	ids := map[string]bool{first.ID: true, alone.ID: true}
	for _, d := range h.c.View().ListDocuments(DocumentProduct, Query[Document]{Project: 1, Limit: PageMax}).Items {
		ids[d.ID] = true
	}
	if len(ids) != DocumentEntriesMax+1 {
		t.Errorf("%d ids for %d products", len(ids), DocumentEntriesMax+1)
	}

	named := DocumentEntry{Kind: DocumentSegment, Key: "vip", Body: body}
	before := h.c.View().CountDocuments(1, DocumentSegment)
	put(coupon.DuplicateFound, named, named)
	put(coupon.ResourceNotFound, named, DocumentEntry{Kind: DocumentMembers, Parent: 1 << 30, Body: body})
	put(coupon.Reevaluate, named, DocumentEntry{Kind: DocumentProduct, Document: first.Ordinal, Basis: 1, Body: body})
	if n := h.c.View().CountDocuments(1, DocumentSegment); n != before {
		t.Errorf("refused commands left %d segments", n-before)
	}
	vip := put(coupon.OK, named, DocumentEntry{Kind: DocumentMembers, Within: 1, Body: body})
	if got := restored(t, h.c).View().DocumentsOfParent(vip.Ordinal); len(got) != 1 || got[0].Kind != DocumentMembers {
		t.Errorf("children: %+v", got)
	}
}
