package bulk

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a scarf for 12.50 euros is sold for 12.50 forints, and one for 1.290 Ft is not imported.
func TestPricesUseCurrencyOfFile(t *testing.T) {
	w, ctx := newWorld(t, 1, func(c *bootstrap.Config) { c.Currency = "HUF" }), t.Context()
	for i, header := range []string{"Pénznem", "penznem", "Währung", "Devise", "Currency code", "currency"} {
		r, err := w.TryRows(ctx, w.Call, wire.AsyncProductsImport, jobs.FormatCSV, strings.NewReader("source_id;Megnevezés;Ár;"+header+"\nk2;Sál;12,50;EUR\nk3;Sapka;1.290;Ft\n"))
		w.OK(err)
		if r.Rejected != 1 || !strings.Contains(r.Rejects[0].Details, "product prices are in HUF") {
			t.Errorf("%d %s: %+v", i, header, r)
		}
	}
	w.rows(wire.AsyncProductsImport, jobs.FormatCSV, "source_id;Név;Ár\na;Sál;1.290 Ft\nb;Sapka;12.990\nc;Kesztyű;1,290 Ft\nd;Zokni;12,50 Ft\n")
	for id, want := range map[string]int64{"a": 129000, "b": 1299000, "c": 129000, "d": 1250} {
		if p, err := w.Campaigns.Product(ctx, w.Call, id); err != nil || p.Price.Value != want {
			t.Errorf("%s: %v, %+v, want %d", id, err, p, want)
		}
	}
	w.rows(wire.AsyncSKUsImport, jobs.FormatCSV, "product_id;source_id;Ár;Pénznem\na;a-1;12,50;€\na;a-2;1.290;Ft\n")
	for id, want := range map[string]string{"a-1": "1250 EUR {}", "a-2": "129000 HUF {}"} {
		sku, err := w.Campaigns.SKU(ctx, w.Call, id)
		w.OK(err)
		if got := fmt.Sprintf("%d %s %s", sku.Price.Value, sku.Currency, sku.Metadata); got != want {
			t.Errorf("%s is %s, want %s", id, got, want)
		}
	}

	_, err := w.Campaigns.PutProduct(ctx, w.Call, "", &wire.ProductPut{SourceID: "pe", Price: wire.Some(int64(1250)), Currency: "EUR"})
	w.Wants(err, wire.KeyInvalidPayload)
	_, err = w.Campaigns.PutProduct(ctx, w.Call, "", &wire.ProductPut{SourceID: "pe", Price: wire.Some(int64(1250)), Currency: "HUF"})
	w.OK(err)
	_, err = w.Campaigns.PutProduct(ctx, w.Call, "pe", &wire.ProductPut{Currency: "EUR"})
	w.Wants(err, wire.KeyInvalidPayload)
}

// Without this the numbers of a list's customers are lost, and their orders do not find them. An export has our ids.
func TestCustomerFileIDIsSourceID(t *testing.T) {
	w, ctx := newWorld(t, 1), t.Context()
	w.rows(wire.AsyncCustomersImport, jobs.FormatCSV, "ID;Név;E-mail\n901;Juli;juli@example.hu\n")
	juli, err := w.Customers.Customer(ctx, w.Call, "901")
	w.OK(err)
	if juli.SourceID != "901" || juli.Name != "Juli" {
		t.Errorf("%+v", juli)
	}
	w.rows(wire.AsyncCustomersImport, jobs.FormatCSV, "id,name\n"+juli.ID+",Julia\n")
	w.rows(wire.AsyncCustomersImport, jobs.FormatCSV, "id,source_id,email\ncust_ofanotherserver,902,bo@example.hu\n")
	w.rows(wire.AsyncCustomersImport, jobs.FormatCSV, "id,Customer ID,email\n17,903,cy@example.hu\n")
	for id, want := range map[string]string{"901": "Julia juli@example.hu", "902": " bo@example.hu", "903": " cy@example.hu"} {
		if got, err := w.Customers.Customer(ctx, w.Call, id); err != nil || got.Name+" "+got.Email != want {
			t.Errorf("%s: %v, %+v, want %s", id, err, got, want)
		}
	}
}

// Without this everybody who may read customers reads with what they sign in. The PIN of a gift card stays with the card.
func TestSecretCodesOfCustomersAreLeftOut(t *testing.T) {
	w := newWorld(t, 1)
	secrets := []string{"PIN kód", "Belépési kód", "Belepesi kod", "PW", "pw_hash", "salt", "Titkos kód", "PIN", "Kunden-PIN", "metadata.PIN", "Zugangscode", "Code d'accès", "Código de acceso",
		"Codice di accesso", "Código de acesso", "Toegangscode", "Kod dostępu", "Přístupový kód", "Inloggningskod", "Adgangskode", "Tilgangskode", "Erişim kodu", "Access code"}
	r, err := w.TryRows(t.Context(), w.Call, wire.AsyncCustomersImport, jobs.FormatCSV, strings.NewReader("source_id;"+strings.Join(secrets, ";")+";Shopping;Pink;Saltwater\nc"+strings.Repeat(";1234", len(secrets)+3)+"\n"))
	w.OK(err)
	if !slices.Equal(r.MetadataColumns, []string{"Shopping", "Pink", "Saltwater"}) || !slices.Contains(r.Notes, "skipped, because Scrip does not store customer passwords: "+strings.Join(secrets, ", ")) {
		t.Errorf("kept: %q, %q", r.MetadataColumns, r.Notes)
	}
}
