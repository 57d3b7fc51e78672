package access

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) changeCurrency(currency string) error {
	_, err := w.access.UpdateProject(w.Context(), w.Call, &wire.ProjectUpdate{Currency: currency})

	return err
}

func TestEmptyProjectChangesItsCurrency(t *testing.T) {
	w := newWorld(t, 1)
	w.key(`{"role":"CHECKOUT"}`)
	w.Wants(w.changeCurrency("EURO"), wire.KeyInvalidPayload)

	if p := w.setProject(`{"currency":"eur","time_zone":"Europe/Berlin","defaults":"2027-01"}`); p.Currency != "EUR" || !p.Empty {
		t.Errorf("currency = %s, empty = %t; want EUR and true", p.Currency, p.Empty)
	}

	w.Close()
	w.Open()
	w.begin()

	if card := w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`); card.Gift.Currency != "EUR" {
		t.Errorf("currency of a new card = %s, want EUR", card.Gift.Currency)
	}

	outlet, err := w.access.CreateProject(t.Context(), w.Call, bootstraptest.Decode[wire.ManagedProjectPut](t, `{"name":"outlet"}`))
	w.OK(err)

	if outlet.Currency != "EUR" {
		t.Errorf("currency of a new project = %s, want EUR", outlet.Currency)
	}
}

func TestDataFixesTheCurrency(t *testing.T) {
	t.Parallel()

	for name, add := range map[string]func(*world){
		"product":  func(w *world) { w.Product(`{"source_id":"TEA","price":500}`) },
		"campaign": func(w *world) { w.TenPercent("Ten", "", "") },
		"code":     func(w *world) { w.Create("TEN", `{`+tenOff+`}`) },
		"customer": func(w *world) { w.Customer(`{"source_id":"ann"}`) },
		"order":    func(w *world) { w.PutOrder(`{"source_id":"1001","amount":500}`) },
		"setting":  func(w *world) { w.setProject(`{"goodwill_a_day":5000}`) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			add(w)

			w.Wants(w.changeCurrency("EUR"), wire.KeyNotSupported)
			w.OK(w.changeCurrency("USD"))

			p, err := w.access.Project(t.Context(), w.Call)
			w.OK(err)

			if p.Currency != "USD" || p.Empty {
				t.Errorf("currency = %s, empty = %t; want USD and false", p.Currency, p.Empty)
			}
		})
	}
}
