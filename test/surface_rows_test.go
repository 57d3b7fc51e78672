//go:build e2e

package test

import (
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// tellFiles moves a shop in: customers and products come from files, and are changed many at once.
func tellFiles(s *surface) {
	wait := func(job *wire.Accepted, err error) {
		s.Helper()
		s.ok(err)
		done, err := s.c.Wait(s.ctx, job.AsyncActionID, func(*wire.AsyncAction) {})
		s.ok(err)
		if done.Result.DoneCount != 1 || done.Result.FailedCount != 0 {
			s.Errorf("%+v", done.Result)
		}
	}
	customer := func(metadata string) {
		s.Helper()
		got, err := s.c.Customer(s.ctx, "F-ann")
		s.ok(err)
		if string(got.Metadata) != metadata {
			s.Errorf("%s, want %s", got.Metadata, metadata)
		}
	}
	try := func(r *wire.ImportReport, err error) {
		s.Helper()
		s.ok(err)
		if r.Rows != 1 || r.Rejected != 0 || len(r.Refused) > 0 || len(r.Objects) != 1 {
			s.Errorf("%+v", r)
		}
	}
	try(s.c.TryCustomersCSV(s.ctx, strings.NewReader("Source_id,F-level\nF-ann,F-gold\n")))
	if _, err := s.c.Customer(s.ctx, "F-ann"); !client.IsNotFound(err) {
		s.Errorf("a dry run has created a customer: %v", err)
	}
	wait(s.c.ImportCustomersCSV(s.ctx, strings.NewReader("Source_id,F-level\nF-ann,F-gold\n")))
	customer(`{"F-level":"F-gold"}`)
	wait(s.c.UpdateCustomers(s.ctx, []wire.Customer{{SourceID: "F-ann", Metadata: wire.Raw(`{"F-level":"F-silver"}`)}}))
	customer(`{"F-level":"F-silver"}`)
	wait(s.c.ChangeCustomersMetadata(s.ctx, &wire.MetadataChange{SourceIDs: []string{"F-ann"}, Metadata: wire.Raw(`{"F-level":"F-iron"}`)}))
	customer(`{"F-level":"F-iron"}`)

	product := func(price int64, metadata string) {
		s.Helper()
		got, err := s.c.Product(s.ctx, "F-boot")
		s.ok(err)
		if got.Price.Value != price || string(got.Metadata) != metadata {
			s.Errorf("%+v, want %d and %s", got, price, metadata)
		}
	}
	try(s.c.TryProductsCSV(s.ctx, strings.NewReader("source_id,name,price\nF-boot,F-name,90.50\n")))
	wait(s.c.ImportProductsCSV(s.ctx, strings.NewReader("source_id,name,price\nF-boot,F-name,90.50\n")))
	product(9050, "")
	wait(s.c.UpdateProducts(s.ctx, []wire.ProductPut{{SourceID: "F-boot", Metadata: wire.Some(wire.Raw(`{"F-season":"F-winter"}`))}}))
	product(9050, `{"F-season":"F-winter"}`)
	wait(s.c.ChangeProductsMetadata(s.ctx, &wire.MetadataChange{SourceIDs: []string{"F-boot"}, Metadata: wire.Raw(`{"F-season":"F-any"}`)}))
	product(9050, `{"F-season":"F-any"}`)
	try(s.c.TrySKUsCSV(s.ctx, strings.NewReader("product_id,source_id,sku\nF-boot,F-44,F-Boot-44\n")))
	wait(s.c.ImportSKUsCSV(s.ctx, strings.NewReader("product_id,source_id,sku\nF-boot,F-44,F-Boot-44\n")))
	sku, err := s.c.SKU(s.ctx, "F-44")
	s.ok(err)
	if sku.SKU != "F-Boot-44" {
		s.Errorf("%+v", sku)
	}

	try(s.c.TryOrders(s.ctx, []wire.OrderPut{{Order: wire.Order{SourceID: "F-order", Amount: wire.Some[int64](700)}}}))
	wait(s.c.ImportOrders(s.ctx, []wire.OrderPut{{Order: wire.Order{SourceID: "F-order", Status: wire.OrderPaid, Amount: wire.Some[int64](700)}}}))
	if old, err := s.c.Order(s.ctx, "F-order"); err != nil || old.Amount != 700 || old.Status != wire.OrderPaid {
		s.Errorf("%+v, %v", old, err)
	}

	s.voucher("F-CODE", nil)
	voucher := func(metadata string) {
		s.Helper()
		got, err := s.c.Voucher(s.ctx, "F-CODE")
		s.ok(err)
		if string(got.Metadata) != metadata {
			s.Errorf("%s, want %s", got.Metadata, metadata)
		}
	}
	wait(s.c.UpdateVouchers(s.ctx, []wire.VoucherUpdate{{Code: "F-CODE", Metadata: wire.Some(wire.Raw(`{"F-shop":"F-Ulm"}`))}}))
	voucher(`{"F-shop":"F-Ulm"}`)
	wait(s.c.ChangeVouchersMetadata(s.ctx, &wire.MetadataChange{Codes: []string{"F-CODE"}, Metadata: wire.Raw(`{"F-shop":"F-Bonn"}`)}))
	voucher(`{"F-shop":"F-Bonn"}`)
}
