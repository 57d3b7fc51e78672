//go:build e2e

package test

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// tellProducts sells shoes: what a shop says of them reaches discounts and answers.
func tellProducts(s *surface) {
	shoe, err := s.c.PutProduct(s.ctx, &wire.ProductPut{SourceID: "P-shoe", Name: wire.Some("Shoe"), Price: wire.Some[int64](5000),
		Attributes: wire.Some([]string{"color"}), Metadata: wire.Some(wire.Raw(`{"season":"winter","weight":1.5}`))})
	s.ok(err)
	again, err := s.c.PutProduct(s.ctx, &wire.ProductPut{SourceID: "P-shoe", Metadata: wire.Some(wire.Raw(`{"season":null}`))})
	s.ok(err)
	if again.ID != shoe.ID || again.Name != "Shoe" || string(again.Metadata) != `{"weight":1.5}` {
		s.Errorf("changed by the way: %+v", again)
	}
	red, err := s.c.PutSKU(s.ctx, "P-shoe", &wire.SKUPut{SourceID: "P-red", SKU: wire.Some("Red shoe"), Attributes: wire.Some(wire.Raw(`{"color":"red"}`))})
	s.ok(err)
	red, err = s.c.UpdateSKU(s.ctx, shoe.ID, red.ID, &wire.SKUPut{Price: wire.Some[int64](6000), Metadata: wire.Some(wire.Raw(`{"note":"P-red-note"}`))})
	s.ok(err)
	_, err = s.c.PutProduct(s.ctx, &wire.ProductPut{SourceID: "P-hat"})
	s.ok(err)
	_, err = s.c.PutSKU(s.ctx, "P-hat", &wire.SKUPut{SourceID: "P-red"})
	s.refused(err, wire.KeyDuplicateFound)

	read, err := s.c.Product(s.ctx, shoe.ID)
	s.ok(err)
	if read.SKUs.Total != 1 || read.SKUs.Data[0].ID != red.ID || read.Price.Value != 5000 {
		s.Errorf("%+v", read)
	}
	one, err := s.c.SKU(s.ctx, "P-red")
	s.ok(err)
	skus, err := s.c.SKUs(s.ctx, "P-shoe", client.Page{})
	s.ok(err)
	if one.Price.Value != 6000 || string(one.Metadata) != `{"note":"P-red-note"}` || len(skus.Data) != 1 || skus.Data[0].ProductID != shoe.ID {
		s.Errorf("%+v in %+v", one, skus.Data)
	}
	tellCollections(s, shoe, red)

	_, err = s.c.UpdateProduct(s.ctx, "P-hat", &wire.ProductPut{Name: wire.Some("P-hat-name")})
	s.ok(err)
	all, err := s.c.Products(s.ctx, client.Page{Limit: 100})
	s.ok(err)
	if !slices.ContainsFunc(all.Data, func(p wire.Product) bool { return p.Name == "P-hat-name" }) {
		s.Errorf("%+v", all.Data)
	}
	s.ok(s.c.DeleteSKU(s.ctx, "P-shoe", "P-red"))
	_, err = s.c.SKU(s.ctx, "P-red")
	s.refused(err, wire.KeyNotFound)
	s.refused(s.c.DeleteSKU(s.ctx, "P-shoe", "P-red"), wire.KeyNotFound)
	s.ok(s.c.DeleteProduct(s.ctx, "P-shoe"))
	_, err = s.c.Product(s.ctx, "P-shoe")
	s.refused(err, wire.KeyNotFound)
	s.refused(s.c.DeleteProduct(s.ctx, "P-shoe"), wire.KeyNotFound)
}

func tellCollections(s *surface, shoe *wire.Product, red *wire.SKU) {
	few, err := s.c.CreateProductCollection(s.ctx, &wire.ProductCollectionCreate{Name: "P-few", Products: []wire.CollectionItem{{ID: red.ID, Object: wire.ObjectSKU}}})
	s.ok(err)
	_, err = s.c.CreateProductCollection(s.ctx, &wire.ProductCollectionCreate{Name: "P-heavy", Type: wire.CollectionAutoUpdate,
		Filter: wire.Raw(`{"metadata.weight":{"conditions":{"$more_than":[1]}}}`)})
	s.ok(err)
	heavy, err := s.c.CollectionProducts(s.ctx, "P-heavy", client.Page{})
	s.ok(err)
	if len(heavy.Data) != 2 || heavy.Data[1].Product == nil || heavy.Data[1].Product.ID != shoe.ID || heavy.Data[0].SKU == nil || heavy.Data[0].SKU.Product.ID != shoe.ID {
		s.Errorf("%+v", heavy.Data)
	}
	read, err := s.c.ProductCollection(s.ctx, few.ID)
	s.ok(err)
	if len(read.Products) != 1 || read.Products[0] != (wire.CollectionItem{ID: red.ID, ProductID: shoe.ID, Object: wire.ObjectSKU}) {
		s.Errorf("%+v", read)
	}
	list, err := s.c.ProductCollections(s.ctx, client.Page{})
	s.ok(err)
	if len(list.Data) != 2 || list.Data[0].Name != "P-heavy" {
		s.Errorf("%+v", list.Data)
	}
	_, err = s.c.UpdateProductCollection(s.ctx, few.ID, &wire.ProductCollectionUpdate{Name: "P-fewer", Products: read.Products})
	s.ok(err)
	if renamed, err := s.c.ProductCollection(s.ctx, "P-fewer"); err != nil || renamed.ID != few.ID || len(renamed.Products) != 1 {
		s.Errorf("%+v, %v", renamed, err)
	}
	_, err = s.c.UpdateProductCollection(s.ctx, few.ID, &wire.ProductCollectionUpdate{Filter: wire.Raw(`{"price":{"conditions":{"$more_than":[1]}}}`)})
	s.refused(err, wire.KeyInvalidPayload)
	s.ok(s.c.DeleteProductCollection(s.ctx, few.ID))
	_, err = s.c.ProductCollection(s.ctx, few.ID)
	s.refused(err, wire.KeyNotFound)
	s.refused(s.c.DeleteProductCollection(s.ctx, few.ID), wire.KeyNotFound)
}

func tellSegments(s *surface) {
	ann, err := s.c.PutCustomer(s.ctx, &wire.Customer{SourceID: "S-ann", Metadata: wire.Raw(`{"level":"gold"}`)})
	s.ok(err)
	few, err := s.c.CreateSegment(s.ctx, &wire.SegmentCreate{Name: "S-few", Customers: []string{ann.ID}})
	s.ok(err)
	_, err = s.c.CreateSegment(s.ctx, &wire.SegmentCreate{Name: "S-gold", Type: wire.SegmentAutoUpdate, Filter: wire.Raw(`{"metadata.level":{"conditions":{"$is":["gold"]}}}`)})
	s.ok(err)
	_, err = s.c.CreateSegment(s.ctx, &wire.SegmentCreate{Name: "S-none", Customers: []string{"S-nobody"}})
	s.refused(err, wire.KeyResourceNotFound)
	in := func(want ...string) {
		s.Helper()
		list, err := s.c.CustomerSegments(s.ctx, "S-ann")
		s.ok(err)
		var got []string
		for _, segment := range list.Data {
			got = append(got, segment.Name)
		}
		if !slices.Equal(got, want) {
			s.Errorf("ann is in %v, want %v", got, want)
		}
	}
	in("S-few", "S-gold")
	_, err = s.c.UpdateCustomer(s.ctx, "S-ann", &wire.CustomerUpdate{Metadata: wire.Some(wire.Raw(`{"level":"silver"}`))})
	s.ok(err)
	in("S-few")
	read, err := s.c.Segment(s.ctx, few.ID)
	s.ok(err)
	list, err := s.c.Segments(s.ctx, client.Page{})
	s.ok(err)
	if read.CustomersCount.Value != 1 || len(list.Data) != 2 {
		s.Errorf("%+v of %+v", read, list.Data)
	}
	s.ok(s.c.DeleteSegment(s.ctx, few.ID))
	_, err = s.c.Segment(s.ctx, few.ID)
	s.refused(err, wire.KeyNotFound)
	s.refused(s.c.DeleteSegment(s.ctx, few.ID), wire.KeyNotFound)
}

func tellCategories(s *surface) {
	sale, err := s.c.PutCategory(s.ctx, &wire.CategoryPut{Name: wire.Some("C-sale"), Hierarchy: wire.Some[int64](3)})
	s.ok(err)
	_, err = s.c.UpdateCategory(s.ctx, sale.ID, &wire.CategoryPut{Name: wire.Some("C-sales")})
	s.ok(err)
	read, err := s.c.Category(s.ctx, "C-sales")
	s.ok(err)
	list, err := s.c.Categories(s.ctx, client.Page{})
	s.ok(err)
	if read.ID != sale.ID || read.Hierarchy != 3 || len(list.Data) != 1 || list.Data[0].Name != "C-sales" {
		s.Errorf("%+v in %+v", read, list.Data)
	}
	s.ok(s.c.DeleteCategory(s.ctx, sale.ID))
	_, err = s.c.Category(s.ctx, sale.ID)
	s.refused(err, wire.KeyNotFound)
	s.refused(s.c.DeleteCategory(s.ctx, sale.ID), wire.KeyNotFound)
}

func tellSchemas(s *surface) {
	project, err := s.c.Project(s.ctx)
	s.ok(err)
	_, err = s.c.PutMetadataSchema(s.ctx, "proj_other", &wire.MetadataSchemaPut{RelatedObject: "product"})
	s.refused(err, wire.KeyNotFound)
	schema, err := s.c.PutMetadataSchema(s.ctx, project.ID, &wire.MetadataSchemaPut{RelatedObject: "product",
		Properties: wire.Raw(`{"M-size":{"type":"number","optional":true}}`)})
	s.ok(err)
	_, err = s.c.PutProduct(s.ctx, &wire.ProductPut{SourceID: "M-shoe", Metadata: wire.Some(wire.Raw(`{"M-size":"big"}`))})
	s.refused(err, wire.KeyInvalidPayload)
	before, err := s.c.MetadataSchema(s.ctx, "product")
	s.ok(err)
	_, err = s.c.UpdateMetadataSchema(s.ctx, project.ID, schema.ID, &wire.MetadataSchemaPut{AllowDefinedOnly: wire.Some(true)})
	s.ok(err)
	read, err := s.c.MetadataSchema(s.ctx, "product")
	s.ok(err)
	list, err := s.c.MetadataSchemas(s.ctx)
	s.ok(err)
	if read.ID != schema.ID || before.AllowDefinedOnly || !read.AllowDefinedOnly || len(list.Data) != 1 || list.Data[0].RelatedObject != "product" {
		s.Errorf("%+v in %+v", read, list.Data)
	}
	one := "/management/v1/projects/" + project.ID + "/metadata-schemas"
	for _, path := range []string{one, one + "/" + schema.ID} {
		if status, answer := s.send("GET", path, "", ""); status != 200 {
			s.Errorf("%s: %d %s", path, status, answer)
		}
	}
	s.ok(s.c.DeleteMetadataSchema(s.ctx, project.ID, schema.ID))
	_, err = s.c.MetadataSchema(s.ctx, schema.ID)
	s.refused(err, wire.KeyNotFound)
	if status, answer := s.send("GET", one+"/"+schema.ID, "", ""); status != 404 {
		s.Errorf("deleted, and still there: %d %s", status, answer)
	}
	if status, answer := s.send("GET", one, "", ""); status != 200 {
		s.Errorf("%d %s", status, answer)
	}
	s.consent("M-letters", "mia", func(status int, method, path, body string) string {
		got, answer := s.send(method, "/v1/"+path, "application/json", body)
		if got != status {
			s.Errorf("%s %s: %d %s", method, path, got, answer)
		}
		return answer
	})
}

// consent lets a customer agree to something that the shop has thought of.
func (s *surface) consent(name, customer string, send func(status int, method, path, body string) string) {
	s.Helper()
	project, err := s.c.Project(s.ctx)
	s.ok(err)
	send(200, "GET", "consents", "")
	schema, err := s.c.PutMetadataSchema(s.ctx, project.ID, &wire.MetadataSchemaPut{RelatedObject: "customer",
		Properties: wire.Raw(`{"` + name + `":{"type":"boolean","optional":true}}`)})
	s.ok(err)
	_, err = s.c.PutCustomer(s.ctx, &wire.Customer{SourceID: customer})
	s.ok(err)
	_, err = s.c.Customer(s.ctx, customer)
	s.ok(err)
	if list := send(200, "GET", "consents", ""); !strings.Contains(list, `"id":"`+name+`"`) {
		s.Errorf("consents: %s", list)
	}
	send(204, "PUT", "customers/"+customer+"/consents", `{"`+name+`":true}`)
	known, err := s.c.Customer(s.ctx, customer)
	s.ok(err)
	if !strings.Contains(string(known.Metadata), `"`+name+`":true`) {
		s.Errorf("%s", known.Metadata)
	}
	s.ok(s.c.DeleteMetadataSchema(s.ctx, project.ID, schema.ID))
}
