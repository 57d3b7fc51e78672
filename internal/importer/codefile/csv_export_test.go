package codefile

import (
	"errors"
	"io"
	"strings"
	"testing"
)

// exported is what scrip export codes writes.
const exported = "Code,Voucher Type,Active,Redemption Quantity,Redeemed Quantity,Gift Amount,Gift Balance,Currency,Loyalty Points,Loyalty Balance,Start Date,Expiration Date,Holder Id,Created At," +
	"Discount Type,Value,Discount Amount Limit,Discount Unit Type,Discount Unit Effect,Discount,Redemption Per Customer,Holder Only,Category,Additional Info,Metadata,Redeemed By,Money Origin,Holder Source Id," +
	"Holder Email,Holder Phone,Validation Rules,Schedule,Minimum Order Amount,Maximum Order Amount,With Products,Without Products,Only Emails,First Order,Campaign,Campaign Terms\n" +
	`RULED,DISCOUNT_VOUCHER,true,1,0,,,,,,,,,2026-12-22T05:17:06.786Z,AMOUNT,500,,,APPLY_TO_ORDER,,,,,,"{""shop"":""Ulm""}",,,,,,,,5000,,17|18,,,,spring,"{""name"":""spring""}"` + "\n" +
	"CARD,GIFT_VOUCHER,true,,2,1250,1000,EUR,,,,2031-01-01T00:00:00.000Z,,2026-12-22T05:17:07.374Z,,,,,,,,,,,,,,,,,,,,,,,,,,\n"

// Without this two functions of one release do not fit each other: a Go program cannot read what it has exported.
func TestAnExportIsRead(t *testing.T) {
	codes, err := NewVoucherCSV(NewCSVReader(strings.NewReader(exported)))
	if err != nil {
		t.Fatal(err)
	}
	first, err := codes.Read()
	if err != nil || first.Code != "RULED" || first.Discount.AmountOff.Value != 500 || first.Conditions.MinimumAmount.Value != 5000 || len(first.Conditions.WithProducts) != 2 ||
		first.Campaign != "spring" || string(first.Metadata) != `{"shop":"Ulm"}` {
		t.Errorf("%+v, %v", first, err)
	}
	second, err := codes.Read()
	if err != nil || second.Code != "CARD" || second.Gift.Balance.Value != 1000 || second.Gift.Currency != "EUR" || second.ExpirationDate.String() != "2031-01-01T00:00:00.000Z" {
		t.Errorf("%+v, %v", second, err)
	}
	if _, err := codes.Read(); !errors.Is(err, io.EOF) {
		t.Errorf("%v", err)
	}
}
