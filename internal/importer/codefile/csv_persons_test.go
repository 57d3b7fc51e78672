package codefile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a code that one customer has got becomes one for everybody, since the file calls him another name than
// the docs do.
func TestPersonsBesideCodes(t *testing.T) {
	holder := func(v *wire.VoucherImport) string {
		p := wire.Person{}
		if v.Holder != nil {
			p = *v.Holder
		}
		return fmt.Sprint(v.Code, p, string(v.Metadata))
	}
	f := func(file string, opts wire.ImportReading, want string) {
		t.Helper()
		if got := understood(t, file, opts, holder); !strings.Contains(got, want) {
			t.Errorf("%q: %s, want %s", file, got, want)
		}
	}
	for _, name := range []string{
		"Customer email", "customer_email", "customerEmail", "E-mail of customer", "Kunden-E-Mail", "Kundenmail", "Kundennummer", "Recipient", "Recipient's email", "Assigned to",
		"User", "User email", "Owner", "Holder", "Inhaber", "Client", "E-mail du client", "Correo del cliente", "E-mail cliente", "E-mail klanta", "E-mail van de klant", "Member", "Destinataire",
	} {
		f("Code,Discount,"+name+"\nA-1,10%,ann@shop.example\nA-2,10%,\n", euros(), name+` is "ann@shop.example", which may be the code's owner or a past user: `+
			"rename the column to holder_email for an owner, redeemed_by for a past user, or metadata."+name+" for a note (1 row in line 2). To import the codes without it, use --drop "+ShellWord(name))
	}
	f("Code,Discount,Customer phone\nA-1,10%,+49 151 1234567\n", euros(), "rename the column to holder_phone for an owner")
	f("Code,Discount,E-Mail,Phone,To\nA-1,10%,ann@shop.example,+49 151 1234567,Ann\n", euros(), `A-1{   }{"To":"Ann"}`)
	f("Code,Discount,Customer number\nA-1,10%,4711\n", euros(), "rename the column to holder_source_id for an owner")
	f("Code,Discount,Holder email\nA-1,10%,ann@shop.example\n", euros(), "A-1{  ann@shop.example }")
	f("Code,Discount,Holder email\nA-1,10%,Ann\n", euros(), "is not an email address: put names in holder_source_id")
	f("Code,Discount,Holder email,Customer name\nA-1,10%,ann@shop.example,Ann\n", euros(), `A-1{  ann@shop.example }`)

	left, note := "A-1{   }", `{"Customer email":"ann@shop.example"}`
	f("Code,Discount,Redeemed by,Customer email\nA-1,10%,ann@shop.example,ann@shop.example\n", euros(), left)
	f("Code,Discount,Used,Customer email\nA-1,10%,yes,ann@shop.example\nA-2,10%,no,\n", euros(), left)
	f("Code,Discount,metadata.Customer email\nA-1,10%,ann@shop.example\n", euros(), note)
	f("Card number,Balance,Customer email\nA-1,12.50,ann@shop.example\n", euros(), left)
	f("Card number,Balance,Customer email\nA-1,,ann@shop.example\nA-2,12.50,\n", euros(), "Balance is empty")
	f("Code,Discount,Sender email\nA-1,10%,ann@shop.example\n", euros(), left)
	f("Code,Discount,Email sent\nA-1,10%,yes\n", euros(), "column Email sent may contain")
	f("Card number,Balance,Customer\nA-1,12.50,Ann\n", euros(), "--drop 'Customer'")
	dropped := euros()
	dropped.Drop = []string{"Customer email"}
	f("Code,Discount,Customer email\nA-1,10%,ann@shop.example\n", dropped, "A-1{   }")

	json := func(item, want string) {
		t.Helper()
		err := DecodeVouchers([]byte("["+item+"]"), func(_ int, _ *wire.VoucherImport, bad *wire.FieldError) bool {
			if got := fmt.Sprint(bad); !strings.Contains(got, want) {
				t.Errorf("%s: %s, want %s", item, got, want)
			}
			return true
		})
		if err != nil {
			t.Error(err)
		}
	}
	json(`{"code":"A-1","discount":{"type":"PERCENT","percent_off":10},"customer_email":"ann@shop.example"}`, "use holder.email for an owner")
	json(`{"code":"A-1","discount":{"type":"PERCENT","percent_off":10},"customer_email":"ann@shop.example","holder":{"email":"ann@shop.example"}}`, "<nil>")
	json(`{"code":"A-1","percent_off":10}`, `must be inside discount: {"discount": {"type": "PERCENT", "percent_off": 10}}`)
	json(`{"code":"A-1","amount_off":500}`, `{"discount": {"type": "AMOUNT", "amount_off": 500}}`)
	json(`{"code":"A-1","discount":10}`, `must be an object, not a number: write {"type": "PERCENT", "percent_off": 10}`)
	json(`{"code":"A-1","limit":100}`, `did you mean redemption.quantity? Write {"redemption": {"quantity": 100}}`)
	json(`{"code":"A-1","gift":{"amount":500},"recipient_email":"ann@shop.example"}`, "<nil>")
}

// Without this whoever sees a card reads in its metadata whose it is, also after the customer was erased.
func TestNamesAreNoMetadata(t *testing.T) {
	f := func(name, want string) {
		t.Helper()
		got := understood(t, "Code,Gift amount,"+name+"\nA-1,1250,ann@shop.example\n", euros(), func(v *wire.VoucherImport) string { return string(v.Metadata) })
		if got != want {
			t.Errorf("%s: %s, want %s", name, got, want)
		}
	}
	for _, name := range []string{
		"Recipient name", "Recipient email", "Recipient's e-mail address", "recipient_email", "RecipientName", "Customer email", "Customer number", "Sent to", "Sender name", "Email", "Phone number",
		"First name", "Nachname", "Empfänger", "Kunden-E-Mail", "Name of recipient", "Gift card recipient", "Destinataire",
	} {
		f(name, "")
		f("metadata."+name, `{"`+name+`":"ann@shop.example"}`)
	}
	for _, name := range []string{"Customer group", "Membership", "Message", "Name", "Channel", "Shop phone"} {
		f(name, `{"`+name+`":"ann@shop.example"}`)
	}
}
