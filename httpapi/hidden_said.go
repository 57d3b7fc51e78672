package httpapi

import (
	"bytes"
	"encoding/json"

	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// A checkout key can redeem for customers it may not read, so its responses contain only IDs and
// the customer data from the request. Redemptions are redacted before encoding, because decoding
// them again as exchange.hide does is too slow.

// repeatsOnly reports whether responses may echo only the request's customer data.
func (x *exchange) repeatsOnly() bool {
	c := &x.call.Caller
	return c.Limits != 0 && !c.LegacyRights && !c.May(staff.Customers, staff.Read)
}

// repeat reduces r to the request's customer data. A replay needs more redaction, since the
// original request may have included more.
func (x *exchange) repeat(said *wire.RedeemRequest, r *wire.Redemption) {
	if r == nil || !x.repeatsOnly() {
		return
	}
	r.Customer, r.Voucher = saidOf(r.Customer, said.Customer), x.unnamed(r.Voucher)
	if !r.Replayed {
		return
	}
	r.Metadata, r.TrackingID = orEmpty(said.Metadata), wire.Nullable(said.TrackingID)
	if withoutMetadata(r.Order); r.Order != nil && said.Order != nil {
		r.Order.Metadata = orEmpty(said.Order.Metadata)
	}
}

func (x *exchange) repeatAll(said *wire.RedeemRequest, out *wire.RedeemResponse) {
	for i := range out.Redemptions {
		x.repeat(said, &out.Redemptions[i])
	}
	x.repeat(said, out.Parent)
}

func (x *exchange) repeatChange(out *wire.RedeemResponse) {
	if !x.repeatsOnly() {
		return
	}
	one := func(r *wire.Redemption) {
		r.Customer, r.Voucher = saidOf(r.Customer, nil), x.unnamed(r.Voucher)
		withoutMetadata(r.Order)
	}
	for i := range out.Redemptions {
		one(&out.Redemptions[i])
	}
	one(out.Parent)
	withoutMetadata(out.Order)
}

func (x *exchange) repeatNothing(r *wire.Rollback) {
	if r != nil && x.repeatsOnly() {
		r.Customer, r.Voucher = saidOf(r.Customer, nil), x.unnamed(r.Voucher)
		withoutMetadata(r.Order)
	}
}

// unnamed returns v without personal metadata. v may be shared and is not modified.
func (x *exchange) unnamed(v *wire.Voucher) *wire.Voucher {
	if v == nil {
		return nil
	}
	metadata := x.withoutNames(v.Metadata)
	if len(metadata) == len(v.Metadata) {
		return v
	}
	own := *v
	own.Metadata = metadata
	return &own
}

// withoutNames applies withoutPersons to raw metadata.
func (x *exchange) withoutNames(metadata wire.Raw) wire.Raw {
	if len(metadata) <= len("{}") || !x.repeatsOnly() {
		return metadata
	}
	d := json.NewDecoder(bytes.NewReader(metadata))
	d.UseNumber()
	var all map[string]any
	err := d.Decode(&all)
	before := len(all)
	if withoutPersons(all); err == nil && len(all) == before {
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

func saidOf(c *wire.SimpleCustomer, said *wire.Customer) *wire.SimpleCustomer {
	if c == nil {
		return nil
	}
	if said == nil {
		said = new(wire.Customer)
	}
	return &wire.SimpleCustomer{ID: c.ID, Object: c.Object, SourceID: said.SourceID, Name: said.Name, Email: said.Email, Metadata: orEmpty(said.Metadata)}
}

func withoutMetadata(o *wire.OrderCalculated) {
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
