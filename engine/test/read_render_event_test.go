package test

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a mailing system learns that there is a new customer, and not who.
func TestCustomerEventsIdentifyCustomer(t *testing.T) {
	w := newWorld(t, 1)
	made := w.shop().Customer(`{"source_id":"ann"}`)
	w.shop().Customer(`{"source_id":"ann","name":"Ann"}`)
	list, err := w.events.Events(context.Background(), w.c, "", 10)
	w.ok(err)
	types := ""
	for _, event := range list.Data {
		types += event.Type + " "
		if event.Data.CustomerID != made.ID || event.Data.SourceID != "ann" {
			t.Errorf("%s: %+v, want %s", event.Type, event.Data, made.ID)
		}
	}
	if types != wire.EventCustomerCreated+" "+wire.EventCustomerUpdated+" " {
		t.Errorf("events %s", types)
	}
	w.ok(w.customers.DeleteCustomer(context.Background(), w.c, "ann"))
	list, err = w.events.Events(context.Background(), w.c, "", 10)
	w.ok(err)
	for _, event := range list.Data {
		if event.Data.CustomerID != made.ID || event.Data.SourceID != "" {
			t.Errorf("after the deletion %s: %+v", event.Type, event.Data)
		}
	}
}
