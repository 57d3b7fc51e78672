package wire

import "strings"

// OrderPut is the body of POST /v1/orders and PUT /v1/orders/{orderId}: what the shop says of an
// order. A field that is absent stays as it is, and of metadata each key. An order that was read
// may be sent back: what an answer has beyond this is ignored.
type OrderPut struct {
	Order
	Customer *Customer `json:"customer,omitempty"`
	// Copied tells a copy of an order that was read from what the shop says anew: CreatedAt is that
	// of the order.
	Copied
	// Past marks an order from before the shop moved here: it counts for its customer, and earns nothing. It is said when
	// the order is first written, and stays. Ours.
	Past Opt[bool] `json:"past,omitzero"`

	hasItems, hasCodes bool
	space              []byte
}

// orderPutFields are orderFields, and some more.
var orderPutFields = fieldNames{"id", "source_id", "status", "currency", "amount",
	"initial_amount", "discount_amount", "items", "metadata", "customer", "updated_at", "created_at", "customer_id", "past", "redeemables"}

// Decode reads a body. The error is a *FieldError.
func (o *OrderPut) Decode(body []byte) error {
	var r reader
	if err := r.start(body); err != nil {
		return err
	}
	if err := r.finish(o.decode(&r)); err != nil {
		return err
	}
	return nil
}

func (o *OrderPut) decode(r *reader) *FieldError {
	r.amounts = r.amounts[:0]
	f, who, dated := r.object(orderPutFields), "", false
	f.loose, f.object, f.beside = true, "Order", besideAmount
	for f.next() {
		switch f.index {
		case len(orderFields):
			o.Customer = new(Customer)
			f.done(o.Customer.decode(r, &o.space))
		case len(orderFields) + 1:
			f.done(r.ownTime(&o.UpdatedAt))
		case len(orderFields) + 2:
			dated = true
			f.done(r.ownTime(&o.CreatedAt))
		case len(orderFields) + 3:
			f.done(r.anyID(&who))
		case len(orderFields) + 4:
			f.done(r.optBool(&o.Past))
		case len(orderFields) + 5:
			if _, err := r.d.Raw(); err != nil {
				return syntaxErr()
			}
			o.hasCodes = true
		case 7:
			o.hasItems = true
			fallthrough
		default:
			o.decodeField(&f, &o.space)
		}
	}
	if o.Past.Value && dated && !o.CreatedAt.Set && f.err == nil { // else history would be of today
		return fieldErr(KeyInvalidPayload, "created_at", "%v", errTime)
	}
	if o.Customer == nil && who != "" {
		o.Customer = new(Customer)
	}
	if o.Customer != nil {
		o.Customer.called(who)
	}
	if f.err == nil && len(r.amounts) > 0 {
		return o.settleLines(r)
	}
	return f.err
}

// ownTime reads an instant that an answer had. Shops have fields of that name of their own, which may
// look like anything.
func (r *reader) ownTime(dst *Opt[Time]) *FieldError {
	b, err := r.d.Raw()
	if err != nil {
		return syntaxErr()
	}
	if t, err := ParseTime(strings.Trim(string(b), `"`)); err == nil {
		*dst = Some(t)
	}
	return nil
}

// HasItems reports whether the lines of the order are said: none at all, too.
func (o *OrderPut) HasItems() bool { return o.hasItems || len(o.Items) > 0 }

// HasRedeemables reports that the request has the field of a redemption, which means nothing here.
func (o *OrderPut) HasRedeemables() bool { return o.hasCodes }

// AppendJSON appends the request as a client sends it.
func (o *OrderPut) AppendJSON(dst []byte) []byte {
	w := writer{buf: dst}
	o.Order.append(&w)
	w.buf = w.buf[:len(w.buf)-1] // go on within the order
	if o.Customer != nil {
		w.name("customer")
		o.Customer.append(&w)
	}
	w.optTime("updated_at", o.UpdatedAt.Or(0))
	w.optTime("created_at", o.CreatedAt.Or(0))
	w.optBool("past", o.Past)
	w.close()
	return w.buf
}

// MarshalJSON is AppendJSON for encoding/json.
func (o *OrderPut) MarshalJSON() ([]byte, error) { return o.AppendJSON(nil), nil }

// CustomEvent is the body of POST /v1/events: something that a customer did.
type CustomEvent struct {
	Event    string    `json:"event" max:"255"`
	Customer *Customer `json:"customer"`
	// Referral says who has brought the customer, where a referral succeeds by the event.
	Referral *EventReferral `json:"referral,omitempty"`
	// Loyalty names the card that earns points for it; else it is the customer's.
	Loyalty  *EventLoyalty `json:"loyalty,omitempty"`
	Metadata Raw           `json:"metadata,omitempty"`
}

// EventLoyalty names a loyalty card by its code.
type EventLoyalty struct {
	Code string `json:"code,omitempty" max:"1024"`
}

// CustomEventAnswer repeats what was kept.
type CustomEventAnswer struct {
	Object   string            `json:"object"` // event
	Type     string            `json:"type"`   // the name of the event
	ID       string            `json:"id"`     // ours
	Customer CustomEventPerson `json:"customer"`
	Referral *struct{}         `json:"referral"` // always null
	Loyalty  *struct{}         `json:"loyalty"`  // always null
	Metadata Raw               `json:"metadata"`
}

// CustomEventPerson names the customer of an event.
type CustomEventPerson struct {
	ID       string `json:"id"`
	SourceID string `json:"source_id,omitempty"`
	Object   string `json:"object"` // customer
}
