package bulk

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this the customers of another shop system have no name and no number, by which their codes and orders
// find them, and the prices of half of Europe are refused.
func TestNamesOfOtherSystems(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	w.rows(wire.AsyncCustomersImport, jobs.FormatCSV, "Customer ID,First Name,Last Name,Email,Default Address City,Phone,Tags\n"+
		"'6940095431,Ann,Lee,ann@example.com,Ulm,'+49151,vip\n")
	w.rows(wire.AsyncCustomersImport, jobs.FormatCSV, "Kundennummer;Nachname;Vorname;E-Mail;Ort;Mail\r\nK-2;Maß;Bo;bo@example.com;Bonn;x\r\n")
	for id, want := range map[string]string{"6940095431": `Ann Lee ann@example.com Ulm {"Tags":"vip"}`, "K-2": `Bo Maß bo@example.com Bonn {"Mail":"x"}`} {
		got, err := w.Customers.Customer(ctx, w.Call, id)
		w.OK(err)
		if is := got.Name + " " + got.Email + " " + got.Address.City + " " + string(got.Metadata); is != want {
			t.Errorf("%s is %s, want %s", id, is, want)
		}
	}
	w.rows(wire.AsyncCustomersImport, jobs.FormatCSV, "source_id,name,first name,customer id\nc,Cy Fox,Cy,7\n")
	cy, err := w.Customers.Customer(ctx, w.Call, "c")
	w.OK(err)
	if cy.Name != "Cy Fox" || string(cy.Metadata) != `{"customer id":"7","first name":"Cy"}` {
		t.Errorf("names beside ours: %+v %s", cy, cy.Metadata)
	}

	born := w.rows(wire.AsyncCustomersImport, jobs.FormatCSV, "Kundennummer;Geburtsdatum\nd;31.12.1990\ne;31.02.1990\n")
	if dan, err := w.Customers.Customer(ctx, w.Call, "d"); err != nil || dan.Birthdate != "1990-12-31" || born.Result.FailedCount != 1 {
		t.Errorf("birthdates: %v, %+v, %+v", err, dan, born.Result)
	}

	done := w.rows(wire.AsyncProductsImport, jobs.FormatCSV, "Artikelnummer;Bezeichnung;Preis\nt;Tee;12,50 $\nu;Uhr;1.250,00\nv;Vase;1.250\nw;Wolle;12,50 €\n")
	if r := done.Result; r.DoneCount != 2 || r.FailedCount != 2 {
		t.Errorf("%+v", r)
	}
	for id, price := range map[string]int64{"t": 1250, "u": 125000} {
		if p, err := w.Campaigns.Product(ctx, w.Call, id); err != nil || p.Price.Value != price || p.Name == "" {
			t.Errorf("%s: %v, %+v", id, err, p)
		}
	}
}

// Without this each import of the same list adds customers without an address again, since nothing says who they are.
func TestCodesOfCustomersInOtherLanguages(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	for i, name := range []string{"Vevőkód", "Ügyfélkód", "Azonosító", "UGYFELKOD", "Customer code", "Kundencode", "Code client", "Código de cliente", "Codice cliente", "Klantcode", "Kod klienta", "Kód zákazníka", "Kundnummer", "Kundenr.", "Müşteri kodu"} {
		id := fmt.Sprintf("k-%d", i)
		w.rows(wire.AsyncCustomersImport, jobs.FormatCSV, name+";Name\n"+id+";Ann\n")
		if got, err := w.Customers.Customer(ctx, w.Call, id); err != nil || got.SourceID != id || string(got.Metadata) != "{}" {
			t.Errorf("%s: %v, %+v", name, err, got)
		}
	}
}

// Without this all customers whose numbers a spreadsheet has shortened are one, and one with a mistyped address is never
// found by it.
func TestRowsWithoutAUsableName(t *testing.T) {
	w := newWorld(t, 1)
	f := func(kind, header, row, want string) {
		t.Helper()
		job, list := w.rows(kind, jobs.FormatCSV, header+"\n"+row+"\n"), bytes.Buffer{}
		if want == "" {
			if job.Result.DoneCount != 1 {
				t.Errorf("%s: %+v", row, job.Result)
			}
			return
		}
		w.OK(w.RejectsCSV(t.Context(), w.Call, job.ID, &list))
		if input := strings.ReplaceAll(list.String(), `""`, `"`); job.Result.FailedCount != 1 || !strings.Contains(input, want) {
			t.Errorf("%s: %s, want %q", row, input, want)
		}
	}
	const customer = "source_id;email;phone"
	f(wire.AsyncCustomersImport, customer, "1.00E+05;;", `source_id is "1.00E+05", which was truncated by a spreadsheet: format the column as text`)
	f(wire.AsyncCustomersImport, customer, "7;;4,91512E+12", `phone is "4,91512E+12", which was truncated by a spreadsheet`)
	f(wire.AsyncCustomersImport, customer, "#N/A;;", `source_id is "#N/A", which is a spreadsheet error`)
	f(wire.AsyncCustomersImport, customer, "7;not-an-email;", `email is "not-an-email", which is not an email address`)
	f(wire.AsyncCustomersImport, customer, "100000;Ann.Lee+shop@müller.example;+49 151 7654321", "")
	f(wire.AsyncCustomersImport, customer, "#17;;", "")
	f(wire.AsyncProductsImport, "source_id;name", "4.00E+12;Tea", "was truncated by a spreadsheet")
	f(wire.AsyncSKUsImport, "product_id;source_id", "4.00E+12;tea-1", "was truncated by a spreadsheet")
}

// Without this everybody who may read customers reads their passwords.
func TestPasswordsOfCustomersAreLeftOut(t *testing.T) {
	w, ctx := newWorld(t, 1), t.Context()
	headers := []string{"password", "passwd", "password_hash", "Encrypted Password", "user_pass", "Passwort", "mot de passe", "contraseña", "contrasen\u0303a",
		"metadata.Password", "PWD", "Senha"}
	for i, header := range headers {
		accepted, err := w.ImportRows(ctx, w.Call, wire.AsyncCustomersImport, jobs.FormatCSV, strings.NewReader(fmt.Sprintf("source_id;%s;Passport\nc%d;opensesame;P-1\n", header, i)))
		w.OK(err)
		if accepted.Notes == nil || !slices.Contains(*accepted.Notes, "skipped, because Scrip does not store customer passwords: "+header) || !slices.Equal(*accepted.MetadataColumns, []string{"Passport"}) {
			t.Errorf("%s: %+v, %+v", header, accepted.Notes, accepted.MetadataColumns)
		}
	}
	w.awaitJobs()
	for i, header := range headers {
		customer, err := w.Customers.Customer(ctx, w.Call, fmt.Sprintf("c%d", i))
		w.OK(err)
		if string(customer.Metadata) != `{"Passport":"P-1"}` {
			t.Errorf("%s is kept: %s", header, customer.Metadata)
		}
	}
	w.rows(wire.AsyncProductsImport, jobs.FormatCSV, "source_id;metadata.Password\nwifi;for guests\n")
	if p, err := w.Campaigns.Product(ctx, w.Call, "wifi"); err != nil || string(p.Metadata) != `{"Password":"for guests"}` {
		t.Errorf("a product: %v, %+v", err, p)
	}
}
