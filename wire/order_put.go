package wire

import "strings"

// OrderPut is the body of POST /v1/orders and PUT /v1/orders/{orderId}. Absent fields and metadata
// keys are unchanged. Response-only fields are ignored, so an order can be echoed back.
type OrderPut struct {
	Order
	Customer *Customer `json:"customer,omitempty"`
	// Copied detects an echoed order, whose CreatedAt matches the stored one.
	Copied
	// Past marks a historical order, which counts for its customer but earns nothing. It is fixed
	// on creation. Scrip extension.
	Past Opt[bool] `json:"past,omitzero"`
	// KeepCodes makes a cancellation leave the order's codes and promotions used. Cards and cash are
	// refunded regardless. Scrip extension.
	KeepCodes Opt[bool] `json:"keep_codes,omitzero"`
	// OrderVersion is a precondition: it must be the order's Version. Scrip extension.
	OrderVersion string `json:"order_version,omitempty"`

	hasItems, hasCodes bool
	space              []byte
	ignored            []IgnoredField
}

const orderVersionBytesMax = 255

// orderPutFields extends orderFields.
var orderPutFields = fieldNames{"id", "source_id", "status", "currency", "amount",
	"initial_amount", "discount_amount", "items", "metadata", "customer", "updated_at", "created_at", "customer_id", "past", "redeemables",
	"keep_codes", "order_version"}

// Decode reads a body. The error is a *FieldError.
func (o *OrderPut) Decode(body []byte) error {
	var r reader
	if err := r.start(body); err != nil {
		return err
	}
	if err := r.finish(o.decode(&r)); err != nil {
		return err
	}
	o.ignored = r.ignoredFields(nil)
	return nil
}

func (o *OrderPut) decode(r *reader) *FieldError {
	r.amounts = r.amounts[:0]
	f, customerID, dated := r.object(orderPutFields), "", false
	f.loose, f.object, f.harmlessWith = true, "Order", orderItemsBit
	for f.next() {
		switch f.index {
		case len(orderFields):
			o.Customer = new(Customer)
			f.done(o.Customer.decode(r, &o.space))
		case len(orderFields) + 1:
			f.done(r.echoedTime(&o.UpdatedAt))
		case len(orderFields) + 2:
			dated = true
			f.done(r.echoedTime(&o.CreatedAt))
		case len(orderFields) + 3:
			f.done(r.anyID(&customerID))
		case len(orderFields) + 4:
			f.done(r.optBool(&o.Past))
		case len(orderFields) + 5:
			if _, err := r.d.Raw(); err != nil {
				return syntaxErr()
			}
			o.hasCodes = true
		case len(orderFields) + 6:
			f.done(r.optBool(&o.KeepCodes))
		case len(orderFields) + 7:
			f.done(r.text(&o.OrderVersion, orderVersionBytesMax))
		case 7:
			o.hasItems = true
			fallthrough
		default:
			o.decodeField(&f, &o.space)
		}
	}
	if f.skippedDry && f.err == nil {
		return errNoDryRun()
	}
	// otherwise a historical order would be dated today
	if o.Past.Value && dated && !o.CreatedAt.Set && f.err == nil {
		return fieldErr(KeyInvalidPayload, "created_at", "%v", errTime)
	}
	if o.Customer == nil && customerID != "" {
		o.Customer = new(Customer)
	}
	if o.Customer != nil {
		o.Customer.adoptID(customerID)
	}
	if f.err == nil && len(r.amounts) > 0 {
		return o.resolveLineAmounts(r)
	}
	return f.err
}

// echoedTime reads an echoed timestamp. It ignores other values, since shops have their own fields of
// the same name.
func (r *reader) echoedTime(dst *Opt[Time]) *FieldError {
	b, err := r.d.Raw()
	if err != nil {
		return syntaxErr()
	}
	if t, err := ParseTime(strings.Trim(string(b), `"`)); err == nil {
		*dst = Some(t)
	}
	return nil
}

// HasItems reports whether the request has an items list, even an empty one.
func (o *OrderPut) HasItems() bool { return o.hasItems || len(o.Items) > 0 }

// HasRedeemables reports whether the request has a "redeemables" field, which has no effect here.
func (o *OrderPut) HasRedeemables() bool { return o.hasCodes }

// AppendJSON appends the request as a client sends it.
func (o *OrderPut) AppendJSON(dst []byte) []byte {
	w := writer{buf: dst}
	o.Order.append(&w)
	w.buf = w.buf[:len(w.buf)-1] // reopen the object
	if o.Customer != nil {
		w.name("customer")
		o.Customer.append(&w)
	}
	w.optTime("updated_at", o.UpdatedAt.Or(0))
	w.optTime("created_at", o.CreatedAt.Or(0))
	w.optBool("past", o.Past)
	w.optBool("keep_codes", o.KeepCodes)
	w.optStr("order_version", o.OrderVersion)
	w.close()
	return w.buf
}

// MarshalJSON is AppendJSON for encoding/json.
func (o *OrderPut) MarshalJSON() ([]byte, error) { return o.AppendJSON(nil), nil }

// CustomEvent is the body of POST /v1/events, which records a customer action.
type CustomEvent struct {
	Event    string    `json:"event" max:"255"`
	Customer *Customer `json:"customer"`
	// Referral identifies the referrer, if the event converts a referral.
	Referral *EventReferral `json:"referral,omitempty"`
	// Loyalty selects the card that earns points. It defaults to the customer's.
	Loyalty  *EventLoyalty `json:"loyalty,omitempty"`
	Metadata Raw           `json:"metadata,omitempty"`
}

// EventLoyalty names a loyalty card by its code.
type EventLoyalty struct {
	Code string `json:"code,omitempty" max:"1024"`
}

// CustomEventAnswer is the response to a CustomEvent.
type CustomEventAnswer struct {
	Object   string            `json:"object"` // event
	Type     string            `json:"type"`   // the name of the event
	ID       string            `json:"id"`     // Scrip extension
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
