package test

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a schema is kept and somebody's metadata are written past it: then a rule that
// counts on a number finds a text.
func TestMetadataMeetTheirSchema(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	w.shop().Create("A", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.shop().TenPercent("Spring", "", "")
	w.shop().Customer(`{"source_id":"ann","metadata":{"n":"before the schema"}}`)
	for _, object := range []string{"voucher", "campaign", "customer", "product", "sku", "order", "order_item", "redemption"} {
		_, err := w.campaigns.PutMetadataSchema(ctx, w.c, "", &wire.MetadataSchemaPut{RelatedObject: object, Properties: wire.Raw(`{"n":{"type":"number"}}`)})
		w.ok(err)
	}
	w.shop().Product(`{"source_id":"shoe"}`)
	patch := func(metadata string) wire.Opt[wire.Raw] { return wire.Some(wire.Raw(metadata)) }
	writes := map[string]func(metadata string) error{
		"voucher": func(m string) error {
			_, err := w.vouchers.CreateVoucher(ctx, w.c, "", bootstraptest.Decode[wire.VoucherCreate](t, `{"discount":{"type":"PERCENT","percent_off":10},"metadata":`+m+`}`))
			return err
		},
		"voucher changed": func(m string) error {
			_, err := w.vouchers.UpdateVoucher(ctx, w.c, "A", &wire.VoucherUpdate{Metadata: patch(m)})
			return err
		},
		"campaign": func(m string) error {
			_, err := w.campaigns.UpdateCampaign(ctx, w.c, "Spring", &wire.CampaignUpdate{Metadata: patch(m)})
			return err
		},
		"customer": func(m string) error {
			_, err := w.customers.PutCustomer(ctx, w.c, &wire.Customer{SourceID: "bob", Metadata: wire.Raw(m)})
			return err
		},
		"customer changed": func(m string) error {
			_, err := w.customers.UpdateCustomer(ctx, w.c, "ann", &wire.CustomerUpdate{Metadata: patch(m)})
			return err
		},
		"product": func(m string) error {
			_, err := w.campaigns.PutProduct(ctx, w.c, "shoe", &wire.ProductPut{Metadata: patch(m)})
			return err
		},
		"sku": func(m string) error {
			_, err := w.campaigns.PutSKU(ctx, w.c, "shoe", "", &wire.SKUPut{SourceID: "red", Metadata: patch(m)})
			return err
		},
	}
	for name, fields := range map[string]string{
		"redemption": `,"metadata":`, "order": `,"order":{"amount":1000,"metadata":`, "order item": `,"order":{"items":[{"source_id":"a","price":500,"metadata":`,
		"customer of a redemption": `,"customer":{"source_id":"eve","metadata":`,
	} {
		closing := map[string]string{"redemption": "", "order": "}", "order item": "}]}", "customer of a redemption": "}"}[name]
		writes[name] = func(m string) error {
			_, err := w.shop().TryAs(w.c, "A", fields+m+closing)
			return err
		}
	}
	for name, write := range writes {
		err := write(`{"n":"7"}`)
		if e, ok := err.(*wire.Error); !ok || e.Key != wire.KeyInvalidPayload || e.Field != "metadata.n" && e.Field != "order.metadata.n" &&
			e.Field != "order.items[0].metadata.n" && e.Field != "customer.metadata.n" {
			t.Errorf("%s with a text: %v", name, err)
		}
		if err := write(`{"n":7}`); err != nil {
			t.Errorf("%s with a number: %v", name, err)
		}
	}
	w.ok(w.campaigns.DeleteMetadataSchema(ctx, w.c, "voucher"))
	w.ok(writes["voucher"](`{"n":"7"}`))
	_, err := w.campaigns.PutMetadataSchema(ctx, w.c, "", &wire.MetadataSchemaPut{RelatedObject: "voucher", Properties: wire.Raw(`{"n":{"type":"numeral"}}`)})
	w.wants(err, wire.KeyInvalidPayload)
}

// Without this an order from before a schema cannot be cancelled.
func TestSchemaAllowsUnrelatedUpdates(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	w.shop().Customer(`{"source_id":"ann","metadata":{"till":4}}`)
	w.shop().Product(`{"source_id":"shoe","metadata":{"till":4}}`)
	w.shop().SKU("shoe", `{"source_id":"red","metadata":{"till":4}}`)
	_, err := w.putOrder(`{"source_id":"o-1","metadata":{"till":4},"items":[{"source_id":"a","price":500,"metadata":{"till":4}}]}`)
	w.ok(err)
	for _, object := range []string{"customer", "product", "sku", "order", "order_item"} {
		_, err := w.campaigns.PutMetadataSchema(ctx, w.c, "", &wire.MetadataSchemaPut{RelatedObject: object, Properties: wire.Raw(`{"channel":{"type":"string"}}`)})
		w.ok(err)
	}
	for _, status := range []string{"PAID", "CANCELED"} {
		o, err := w.changeOrder("o-1", `{"status":"`+status+`"}`)
		w.ok(err)
		if o.Status != status || string(o.Metadata) != `{"till":4}` {
			t.Errorf("%s: %+v", status, o)
		}
	}
	_, err = w.changeOrder("o-1", `{"metadata":{"till":5}}`)
	w.wants(err, wire.KeyInvalidPayload)
	_, err = w.changeOrder("o-1", `{"items":[{"source_id":"a","price":500,"metadata":{"till":4}},{"source_id":"b","price":500}]}`)
	w.ok(err) // the lines as they were read
	_, err = w.changeOrder("o-1", `{"items":[{"source_id":"a","price":500,"metadata":{"till":5}}]}`)
	w.wants(err, wire.KeyInvalidPayload)
	_, err = w.customers.UpdateCustomer(ctx, w.c, "ann", bootstraptest.Decode[wire.CustomerUpdate](t, `{"name":"Ann"}`))
	w.ok(err)
	_, err = w.campaigns.PutProduct(ctx, w.c, "shoe", bootstraptest.Decode[wire.ProductPut](t, `{"name":"Shoe"}`))
	w.ok(err)
	_, err = w.campaigns.PutSKU(ctx, w.c, "shoe", "red", bootstraptest.Decode[wire.SKUPut](t, `{"sku":"Red"}`))
	w.ok(err)
}
