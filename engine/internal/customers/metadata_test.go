package customers_test

import (
	"context"
	"fmt"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// putTarget is something whose metadata a PUT changes.
type putTarget struct {
	name string
	put  func(w *world, c core.Call, body string) (wire.Raw, error)
}

func whatIsEdited() []putTarget {
	ctx := context.Background()
	return []putTarget{
		{"voucher", func(w *world, c core.Call, body string) (wire.Raw, error) {
			v, err := w.Vouchers.UpdateVoucher(ctx, c, "A", bootstraptest.Decode[wire.VoucherUpdate](w, body))
			if err != nil {
				return nil, err
			}
			return v.Metadata, nil
		}},
		{"campaign", func(w *world, c core.Call, body string) (wire.Raw, error) {
			v, err := w.Campaigns.UpdateCampaign(ctx, c, "spring", bootstraptest.Decode[wire.CampaignUpdate](w, body))
			if err != nil {
				return nil, err
			}
			return v.Metadata, nil
		}},
		{"customer", func(w *world, c core.Call, body string) (wire.Raw, error) {
			v, err := w.Customers.UpdateCustomer(ctx, c, "ann", bootstraptest.Decode[wire.CustomerUpdate](w, body))
			if err != nil {
				return nil, err
			}
			return v.Metadata, nil
		}},
	}
}

func newEditedWorld(t *testing.T) *world {
	w := newWorld(t, 1)
	w.Create("A", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.TenPercent("spring", "", "")
	_, err := w.Customers.PutCustomer(context.Background(), w.Call, bootstraptest.Decode[wire.Customer](t, `{"source_id":"ann","name":"Ann","phone":"+4930123456"}`))
	w.OK(err)
	return w
}

// Without it a shop that notes one thing about a code, a campaign or a customer loses all
// that others have noted.
func TestPutPreservesOmittedFields(t *testing.T) {
	w := newEditedWorld(t)
	for _, of := range whatIsEdited() {
		f := func(key, body, want string) {
			t.Helper()
			got, err := of.put(w, w.Keyed(key), body)
			w.OK(err)
			if string(got) != want && string(got)+want != "{}" {
				t.Errorf("%s after %s: %s, want %s", of.name, body, got, want)
			}
		}
		f("", `{"metadata":{"a":1,"b":"x"}}`, `{"a":1,"b":"x"}`)
		f("", `{"metadata":{"c":[null],"a":2}}`, `{"a":2,"b":"x","c":[null]}`)
		f("", `{"metadata":{}}`, `{"a":2,"b":"x","c":[null]}`)
		f("", `{}`, `{"a":2,"b":"x","c":[null]}`)
		f("k", `{"metadata":{"b":null,"never":null}}`, `{"a":2,"c":[null]}`)
		f("", `{"metadata":{"b":"again"}}`, `{"a":2,"b":"again","c":[null]}`)
		f("k", `{"metadata":{"b":null,"never":null}}`, `{"a":2,"b":"again","c":[null]}`) // the retry does nothing
		f("", `{"metadata":null}`, `{}`)
		f("", `{"metadata":{"kept":true}}`, `{"kept":true}`)
		if _, err := of.put(w, w.Call, fmt.Sprintf(`{"metadata":{"long":"%09000d"}}`, 0)); err == nil {
			t.Errorf("%s: more metadata than there is room for", of.name)
		}
		f("", `{"metadata":{"gone":null}}`, `{"kept":true}`)
	}
	ann, err := w.Customers.Customer(context.Background(), w.Call, "ann")
	w.OK(err)
	if ann.Name != "Ann" || ann.Phone != "+4930123456" {
		t.Errorf("fields that nobody named: %+v", ann)
	}
	w.reopen()
	for _, of := range whatIsEdited() {
		if got, err := of.put(w, w.Call, `{}`); err != nil || string(got) != `{"kept":true}` {
			t.Errorf("%s after a start: %s %v", of.name, got, err)
		}
	}
}

// Without it the PHP SDK, which sends its empty fields as null, clears what it does not
// know when a customer comes again.
func TestNullInAPostIsAbsent(t *testing.T) {
	w := newEditedWorld(t)
	post := func(body string) *wire.CustomerAnswer {
		t.Helper()
		out, err := w.Customers.PutCustomer(context.Background(), w.Call, bootstraptest.Decode[wire.Customer](t, body))
		w.OK(err)
		return out
	}
	post(`{"source_id":"ann","metadata":{"a":1,"b":2}}`)
	got := post(`{"source_id":"ann","name":null,"phone":null,"address":null,"metadata":{"a":null,"c":3}}`)
	if got.Name != "Ann" || got.Phone != "+4930123456" || string(got.Metadata) != `{"a":1,"b":2,"c":3}` {
		t.Errorf("%+v %s", got, got.Metadata)
	}
	if got = post(`{"source_id":"ann","metadata":null}`); string(got.Metadata) != `{"a":1,"b":2,"c":3}` {
		t.Errorf("%s", got.Metadata)
	}
}

// Without it one of two people who change different keys at one instant loses the change,
// and a code that is redeemed all the time can never be changed.
func TestConcurrentPutsAllApply(t *testing.T) {
	w := newEditedWorld(t)
	const writers = 12
	var all sync.WaitGroup
	for _, of := range whatIsEdited() {
		for n := range writers {
			all.Go(func() {
				if _, err := of.put(w, w.Call, fmt.Sprintf(`{"metadata":{"k%02d":%d}}`, n, n)); err != nil {
					t.Errorf("%s: %v", of.name, err)
				}
				if _, err := w.Try(fmt.Sprint(of.name, n), "A", ""); err != nil {
					t.Error(err)
				}
			})
		}
	}
	all.Wait()
	want := ""
	for n := range writers {
		want += fmt.Sprintf(`,"k%02d":%d`, n, n)
	}
	for _, of := range whatIsEdited() {
		if got, err := of.put(w, w.Call, `{}`); err != nil || string(got) != "{"+want[1:]+"}" {
			t.Errorf("%s: %s %v", of.name, got, err)
		}
	}
}
