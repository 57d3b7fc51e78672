package bulk

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a used-up code has no limit, a code has no end, or a message leads people the wrong way.
func TestPOSAndSpreadsheetFiles(t *testing.T) {
	w := newWorld(t, 1)
	f := func(file string, want ...string) {
		t.Helper()
		w.hasAll(w.dry("", file, ""), want...)
	}
	f("Code,Discount,Uses left\nDASH-2,10%, -   \n", `"codes_count":1`, `"uses_left":0,"unlimited_count":0`)
	f("Code,Discount,Uses left\nDASH-3,10%,NaN\nDASH-4,10%,-\n", `"rejected_count":2`)
	f("Code,Discount,Max uses\nDASH-5,10%,NaN\nDASH-6,10%, -   \n", `"rejected_count":2`)
	f("Code,Discount,Max uses,Times used\nDASH-7,10%,-,NaN\nDASH-8,10%,2, -   \n", `"uses_left":2,"unlimited_count":1`)
	f("Code,Discount,Valid Up To\nERP-1,10%,2099-03-31\n", `"expiration_date":"2099-04-01`)
	f("Code,Discount,Validity stops\nERP-1,10%,2099-03-31\n", "the codes will never expire without it", "not an expiration date")
	for _, name := range []string{"redemption_code", "Promotion code", "GAN", "\"Code\n(as printed)\""} {
		f("id,"+name+",balance\n2003020297591186183,518822D87268C142,40.50\n", `"code":"518822D87268C142"`, `"refused":[]`, `!"questions"`)
	}
	f("code,expiration_date,points,partner_id,program_id\n0451-a0c2,2099-12-31,25.0,Corner Shop,Gift Cards\n", `"sum":"25.00 `)
	f(`{"object": "list", "data": [{"id": "promo_1", "object": "promotion_code", "code": "FRIENDS"}]}`, "convert it to CSV with its fields as columns")
	f("coupon_code,coupon_type,coupon_amount\nGAMBIO-1,F,5.0000\n", "use --from none")
	f("Code,Discount\n03/12/2026,5%\n12/34/5678,5%\n", `"codes_count":1`, "has the date 03/12/2026 as its code")
	f("Code,Discount,Max uses,Currency\nBLANK-1,5%, , \n", `"codes_count":1`)
}

// Without this a customer is a phone number and the rest of her is metadata, or a coupon asks for a product that has another name.
func TestShopCustomerAndProductFiles(t *testing.T) {
	w := newWorld(t, 1)
	f := func(kind, file string, want ...string) {
		t.Helper()
		w.hasAll(w.dry(kind, file, ""), append(want, `!"questions"`, `"refused":[]`)...)
	}
	const customers, products = wire.AsyncCustomersImport, wire.AsyncProductsImport
	for _, header := range []string{"Numéro client;Nom;Adresse e-mail;Téléphone", "Numer klienta;Imię i nazwisko;Adres e-mail;Telefon", "Kundnummer;Namn;E-postadress;Telefon", "Müşteri no;Ad Soyad;E-posta;Telefon"} {
		f(customers, header+"\nC-1;Test One;one@shop.example;+33639980001\n", `{"email":"one@shop.example","name":"Test One","phone":"+33639980001","source_id":"C-1"}`)
	}
	f(customers, "source_id,Birthday\nB-1,31.12.1990\nB-2,04/05/1990\nB-3,0/0/00\nB-4,13/05/1990\nB-5,soon\n", `"birthday":"1990-12-31"`, `"birthday":"1990-05-04"`, `"rejected_count":2`)
	f(customers, "email,Zip\nmailto:ann@shop.example,'1234AB\n", `"postal_code":"1234AB"`, `"email":"ann@shop.example"`)
	f(products, "ID,Type,SKU,Name,Published,Regular price\n44,simple,woo-tshirt,T-Shirt,1,18\n", `"source_id":"44"`, `"price":1800`)
	f(products, "Handle,Title,Variant SKU,Variant Price\ntee,Tee,TEE-M,19.90\n", `"source_id":"TEE-M"`, `"price":1990`)
	f(products, "Handle,Title,Option1 Value,Variant SKU,Variant Price\ntea,Tea,100 g,T-100,7.90\ntea,,250 g,T-250,17.50\ntea,,,,\nmug,Mug,Default Title,,12.00\n",
		`"name":"Tea, 100 g"`, `"name":"Tea, 250 g"`, `"source_id":"mug"`, `"rows_count":3`, `"rejected_count":0`)
	f(products, "Handle,SKU,Name,Default price\ntee,10001,Tee,19.90\n", `"source_id":"10001"`, `"price":1990`)
}

// Without this a gift card becomes a discount of what it once had, pays that although it is spent, or is refused for an accountant's zero.
func TestACardNeverBecomesADiscount(t *testing.T) {
	w := newWorld(t, 1)
	f := func(file string, want ...string) {
		t.Helper()
		w.hasAll(w.dry("", file, ""), want...)
	}
	const none, empty = `"codes_count":0`, "Left is empty: enter the remaining balance"
	f("Voucher No.,What,Amount,Left\nGV-1,Gift voucher,$25.00,\n", none, empty, "!If it is a discount")
	f("Voucher No.,What,Amount,Left,Max uses\nGV-1,Gift voucher,$25.00,,5\n", none, empty)
	f("Voucher No.,Laji,Amount,Left\nGV-1,Lahjakortti,$25.00,-\n", none, `Left is \"-\"`, `If it is a discount, write \"$25.00 off\" under Amount`)
	f("Codice;Tipo;Valore;Saldo\nBR-1;Buono regalo;150,00 $;\n", none, "Saldo is empty")
	f("Code,What,Value\nGV-1,Gift voucher,$25.00\n", none, "rename the column to voucher_type", `"kind":"type"`)
	f("Code,metadata.What,Value\nGV-1,Gift voucher,$25.00\n", `"amount_off":2500`)
	for _, row := range []string{",$5.00 off,,", "Discount,$5.00,,", "Codice sconto,$5.00,,", ",$5.00,,3", "Coupon,$5.00, -   ,", ",$5.00, $-   ,3"} {
		f("Code,What,Value,Balance,Max uses\nOFF-1,"+row+"\n", `"amount_off":500`, `"rejected_count":0`)
	}
	for _, zero := range []string{" -   ", " -   $ ", " $-   ", "USD -"} {
		f("Code;Value;Balance\nZERO-1;25,50 $;"+zero+"\n", `"amount":2550`, `"balance":0`, `"rejected_count":0`)
	}
	f("Codice;Sconto;Spesa minima;Sconto massimo;Utilizzi max;Utilizzi fatti\nIT-1;10%;nessuna; -   $ ;illimitati;9\n",
		`"unlimited_count":1`, `"redeemed_quantity":9`, `!"amount_limit"`, `!"questions"`, `"rejected_count":0`)
	f("Card number;Balance\nIT-2;nessuna\n", none)
}
