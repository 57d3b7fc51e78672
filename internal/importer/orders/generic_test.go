package orders

import (
	"archive/zip"
	"fmt"
	"strings"
	"testing"
)

// Without this a shop whose orders are in a list of its own, or in its own language, cannot bring them along.
func TestGenericFiles(t *testing.T) {
	notes := reads(t, `Bestellungen 2025;;;;;;;;
Lfd. Nr.;Bestellnr.;Datum;E-Mail;Gutscheincode;Rabatt;Gesamt;Status;Filiale
1;B-1;03.04.2025;mailto:ann@x.example;TEE;5,00 €;1.234,50 €;bezahlt;Ulm
2;B-2;13. März 2025;bob@x.example;-;;20,00;Storniert;Ulm
3;B-3;14.04.2025;bob@x.example;;;20,00;teilweise erstattet;Ulm
4;B-4;14.04.2025;bob@x.example;;;20,00;closed;Ulm
`, "B-1 2025-04-02T23:00 PAID ann@x.example 123950-500 EUR {TEE 500 false 0}", "B-2 2025-03-12T23:00 CANCELED bob@x.example 2000-0 EUR",
		"B-3 2025-04-13T23:00 PAID bob@x.example 2000-0 EUR unclear", `B-4 line 6: Status is "closed", which is not a known status…`)
	if !strings.Contains(notes, "ignored columns: Lfd. Nr., Filiale") {
		t.Error(notes)
	}
	reads(t, `N° de commande,Date,Code client,Code promo,Remise,Montant (CHF),Code produit,Quantité,Prix,Payé,Remboursé
17,2025-03-01,k1,THE,2,30,A,2,10,oui,non
17,2025-03-01,k1,THE,2,30,B,1,12,oui,non
18,2025-03-01,k2,,,9,B,"0,5",18,non,
19,2025-03-01,k2,,,9,,,,oui,oui
`, "17 2025-02-28T23:00 PAID k1 3200-200 CHF [2 A  2000] [1 B  1200] {THE 200 false 0}", "18 2025-02-28T23:00 CREATED k2 900-0 CHF",
		"19 2025-02-28T23:00 PAID k2 900-0 CHF refunded 900")
	reads(t, "Numer zamowienia,Data,Telefon,Kwota,Kupon\n7,2025-03-01,+48601234567,\"12,50\",LATO\n", "7 2025-02-28T23:00 PAID +48601234567 1250-0 EUR unclear {LATO 0 false 0}")
	reads(t, "No,Order no,Date,Customer,Total,Cancelled,Discount %\n1,A,2025-03-01,ann@x.example,5.00,no,10\n2,B,2025-03-01,Bob,5.00,x,\n",
		"A 2025-02-28T23:00 PAID ann@x.example 500-0 EUR", "B 2025-02-28T23:00 CANCELED  500-0 EUR")
	reads(t, "Receipt,Date,Email,Coupon,Discount\n1,2025-03-01,ann@x.example,TEA,1.00\n", "1 2025-02-28T23:00 PAID ann@x.example 100-100 EUR unclear {TEA 100 false 0}")
	reads(t, "Order,Day,Total\n1,2025-03-01,5.00\n", "The header matches no known export format. For a generic order file, add or map the columns Email or Customer number.…")
}

// Without this a return refunds a hundred times what was paid, or an order has the amount of its first line.
func TestAmbiguityIsNotGuessed(t *testing.T) {
	f := func(total, rows string, want ...string) {
		t.Helper()
		reads(t, "Order,Date,Email,"+total+"\n"+strings.ReplaceAll(rows, " ", ",2025-03-01T09:00:00Z,a@x.example,")+"\n", want...)
	}
	const paid = " 2025-03-01T09:00 PAID a@x.example "
	f("Total", "1 1250", `Total is "1250" in line 2, and the unit of amounts is ambiguous: rename the column to "Total (EUR)" or "Total (cents)"`)
	f("Total (EUR)", "1 1250", "1"+paid+"125000-0 EUR")
	f("Total (cents)", "1 1250", "1"+paid+"1250-0 EUR")
	f("Total", "1 12\n2 7.5", "1"+paid+"1200-0 EUR", "2"+paid+"750-0 EUR")
	f("Total,Currency", "1 1250,JPY", "1"+paid+"1250-0 JPY")
	f("Total ($)", "1 5.00", "Total ($) is not in EUR…")
	f("Total", "1 5.00\n1 7.00", `1 line 3: Total is "7.00", but "5.00" in the order's first row…`)
	f("Total", "1.23457E+11 5.00", `1.23457E+11 line 2: Order is "1.23457E+11", which was truncated by a spreadsheet…`)
	const ours = "source_id,created_at,customer.email,amount,total_discount_amount\n1,2025-03-01T09:00:00Z,a@x.example,"
	reads(t, ours+"50.00,5.00\n", "1"+paid+"5000-500 EUR")
	reads(t, ours+"5000,500\n", `amount is "5000" in line 2…`)
}

// Without this the second line of an order whose cells are merged is an order without a number.
func TestAWorkbookWithMergedCells(t *testing.T) {
	sheet := "<worksheet><sheetData>"
	for i, row := range []string{"Pedido|Fecha|Correo|Total|SKU|Cantidad|Precio", "7|2025-03-01|ann@x.example|32,00|A|2|10", "||||B|1|12"} {
		sheet += fmt.Sprintf(`<row r="%d">`, i+1)
		for at, cell := range strings.Split(row, "|") {
			sheet += fmt.Sprintf(`<c r="%c%d" t="inlineStr"><is><t>%s</t></is></c>`, 'A'+at, i+1, cell)
		}
		sheet += "</row>"
	}
	var book strings.Builder
	parts := zip.NewWriter(&book)
	const relation = `<Relationships><Relationship Id="a" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/%s" Target="%s"/></Relationships>`
	for name, text := range map[string]string{
		"[Content_Types].xml":        "<Types/>",
		"_rels/.rels":                fmt.Sprintf(relation, "officeDocument", "xl/workbook.xml"),
		"xl/_rels/workbook.xml.rels": fmt.Sprintf(relation, "worksheet", "sheet.xml"),
		"xl/workbook.xml":            `<workbook xmlns:r="r"><sheets><sheet name="Pedidos" r:id="a"/></sheets></workbook>`,
		"xl/sheet.xml":               sheet + `</sheetData><mergeCells><mergeCell ref="A2:A3"/><mergeCell ref="D2:D3"/></mergeCells></worksheet>`,
	} {
		part, err := parts.Create(name)
		if err == nil {
			_, err = part.Write([]byte(text))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := parts.Close(); err != nil {
		t.Fatal(err)
	}
	reads(t, book.String(), "7 2025-02-28T23:00 PAID ann@x.example 3200-0 EUR [2 A  2000] [1 B  1200]")
}
