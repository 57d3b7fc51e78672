package cli

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a list that a spreadsheet saved with semicolons has no customers, while scrip customers import reads it.
func TestPublishParsesFilesLikeImport(t *testing.T) {
	for name, list := range map[string]string{
		"commas": "source_id,email\nann,ann@shop.example\n", "semicolons": "\ufeffSource ID;E-mail\r\nann;ann@shop.example\r\n", "tabs": "email\tsource_id\nann@shop.example\tann\n",
		"Hungarian": "Vevőkód;Vezetéknév;Keresztnév;E-mail cím;Telefonszám\nann;Kiss;Anna;ann@shop.example;'+36 30 123\n", "German": "Kundennummer;E-Mail-Adresse\nann;ann@shop.example\n",
	} {
		path := filepath.Join(t.TempDir(), "list.csv")
		if err := os.WriteFile(path, []byte(list), 0o600); err != nil {
			t.Fatal(err)
		}
		var got []wire.Customer
		more := (&publishCmd{From: path}).eachInFile(func(who wire.Customer, err error) bool {
			if err != nil {
				t.Errorf("%s: %v", name, err)
			}
			got = append(got, who)
			return true
		})
		if !more || len(got) != 1 || got[0].SourceID != "ann" || got[0].Email != "ann@shop.example" {
			t.Errorf("%s: %+v", name, got)
		}
		if name == "Hungarian" && (got[0].Phone != "+36 30 123" || got[0].Name != "Anna Kiss") {
			t.Errorf("%+v", got[0])
		}
	}
}

// Without this a list whose only number is called ID publishes nothing, or takes the ids of an export for the shop's.
func TestFileIDSelectsCodeRecipient(t *testing.T) {
	columns := fieldnames.Customers.Of([]string{"ID", "Név"})
	for cell, want := range map[string]wire.Customer{"901": {SourceID: "901", Name: "Juli"}, "cust_1": {ID: "cust_1", Name: "Juli"}} {
		if got, err := customerOf(columns, []string{cell, "Juli"}); err != nil || got.ID != want.ID || got.SourceID != want.SourceID || got.Name != want.Name {
			t.Errorf("%s: %v, %+v", cell, err, got)
		}
	}
}

// Without this a spreadsheet runs a code that somebody has chosen, or a program gets another one than customers have.
func TestPublishedCodesForASpreadsheet(t *testing.T) {
	server := newFake(t, map[string]reply{"POST /v1/publications": done(`{"voucher":{"code":"-2+3"}}`)})
	f := func(want string, args ...string) {
		t.Helper()
		if r := call(t, server.connected(t, append([]string{"publish", "ann", "--campaign", "x"}, args...)...)...); r.code != 0 || r.out != want {
			t.Errorf("%v: %+v, want %q", args, r, want)
		}
	}
	f("customer,code\nann,-2+3\n")
	f("\ufeffcustomer,code\nann,'-2+3\n", "--for", "spreadsheet")
}

func TestPublishKeepsItsFileWhenCodesRunOut(t *testing.T) {
	server := newFake(t, map[string]reply{"POST /v1/publications": refusal(wire.KeyNoVoucherSuitableForPublishing)})
	file := filepath.Join(t.TempDir(), "codes.csv")
	r := call(t, server.connected(t, "publish", "ann", "--campaign", "x", "--csv", file)...)
	if _, err := os.Stat(file); err != nil || r.code != exitFailure {
		t.Errorf("%+v, %v; want the file and exit code %d", r, err, exitFailure)
	}
}
