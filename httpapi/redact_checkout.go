package httpapi

import (
	"bytes"
	"encoding/json"

	"github.com/scrip-engine/scrip/wire"
)

// A checkout key can redeem for customers it may not read, so its responses contain only IDs and
// the customer data from the request. Redemptions are redacted before encoding, because decoding
// them again as exchange.hide does is too slow.

// echoesOnly reports whether responses may echo only the request's customer data.
func (x *exchange) echoesOnly() bool { return x.call.Caller.EchoesOnly() }

// redactRedemption reduces r to the request's customer data. A replay needs more redaction, since the
// original request may have included more.
func (x *exchange) redactRedemption(input *wire.RedeemRequest, r *wire.Redemption) {
	if r == nil || !x.echoesOnly() {
		return
	}
	r.Customer, r.Voucher = echoCustomer(r.Customer, input.Customer), x.redactVoucher(r.Voucher)
	if !r.Replayed {
		return
	}
	r.Metadata, r.TrackingID = orEmpty(input.Metadata), wire.Nullable(input.TrackingID)
	echoOrderMetadata(r.Order, input)
}

func echoOrderMetadata(order *wire.OrderCalculated, input *wire.RedeemRequest) {
	stripMetadata(order)
	if order != nil && input.Order != nil {
		order.Metadata = orEmpty(input.Order.Metadata)
	}
}

func (x *exchange) redactRedemptions(input *wire.RedeemRequest, out *wire.RedeemResponse) {
	for i := range out.Redemptions {
		x.redactRedemption(input, &out.Redemptions[i])
	}
	x.redactRedemption(input, out.Parent)
	if out.Parent != nil && out.Parent.Replayed && x.echoesOnly() {
		echoOrderMetadata(out.Order, input) // with automatic promotions, it is not the parent's order
	}
}

func (x *exchange) redactOrderChange(out *wire.RedeemResponse) {
	if !x.echoesOnly() {
		return
	}
	redactRedemption := func(r *wire.Redemption) {
		r.Customer, r.Voucher = echoCustomer(r.Customer, nil), x.redactVoucher(r.Voucher)
		stripMetadata(r.Order)
	}
	for i := range out.Redemptions {
		redactRedemption(&out.Redemptions[i])
	}
	redactRedemption(out.Parent)
	stripMetadata(out.Order)
}

func (x *exchange) redactRollback(r *wire.Rollback) {
	if r != nil && x.echoesOnly() {
		r.Customer, r.Voucher = echoCustomer(r.Customer, nil), x.redactVoucher(r.Voucher)
		stripMetadata(r.Order)
	}
}

// redactVoucher returns v without personal metadata. v may be shared and is not modified.
func (x *exchange) redactVoucher(v *wire.Voucher) *wire.Voucher {
	if v == nil {
		return nil
	}
	metadata := x.redactMetadata(v.Metadata)
	if len(metadata) == len(v.Metadata) {
		return v
	}
	own := *v
	own.Metadata = metadata
	return &own
}

// redactMetadata applies stripPersonalData to raw metadata.
func (x *exchange) redactMetadata(metadata wire.Raw) wire.Raw {
	if len(metadata) <= len("{}") || !x.echoesOnly() {
		return metadata
	}
	d := json.NewDecoder(bytes.NewReader(metadata))
	d.UseNumber()
	var all map[string]any
	err := d.Decode(&all)
	before := len(all)
	if stripPersonalData(all); err == nil && len(all) == before {
		return metadata
	}
	var left []byte
	if err == nil {
		left, err = encodeJSON(all)
	}
	if err != nil {
		x.server.log.Error("the metadata of a code could not be masked", "route", x.route.name, "error", err)
		return orEmpty(nil)
	}
	return bytes.TrimSpace(left)
}

func echoCustomer(c *wire.SimpleCustomer, input *wire.Customer) *wire.SimpleCustomer {
	if c == nil {
		return nil
	}
	if input == nil {
		input = new(wire.Customer)
	}
	return &wire.SimpleCustomer{ID: c.ID, Object: c.Object, SourceID: input.SourceID, Name: input.Name, Email: input.Email, Metadata: orEmpty(input.Metadata)}
}

func stripMetadata(o *wire.OrderCalculated) {
	if o == nil {
		return
	}
	o.Metadata = orEmpty(nil)
	for i := range o.Items {
		o.Items[i].Metadata = nil
	}
}

func orEmpty(metadata wire.Raw) wire.Raw {
	if len(metadata) == 0 {
		return wire.Raw("{}")
	}
	return metadata
}
