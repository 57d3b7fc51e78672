package plans

import (
	"strings"
	"testing"
)

func TestSKUsAreNotSourceIDs(t *testing.T) {
	s := newTeaShop(t)
	s.Product(`{"source_id":"104","name":"Socks","price":600,"metadata":{"SKU":"105"}}`)
	s.Product(`{"source_id":"105","name":"Jacket","price":30000,"metadata":{"SKU":"777"}}`)

	for file, want := range map[string]string{
		"SKU,Sale price\n105,4.00\n":                     "price:104 Socks 600>400",
		"Promo ID,SKU,Sale price\nA,105,4.00\n":          "A Socks 600>400",
		"id,type,value,products\nA,unit_price,200,105\n": "A Jacket 30000>20000",
	} {
		if got := pricesOf(s.preview(file)); got != want {
			t.Errorf("prices of %q = %q, want %q", file, got, want)
		}
	}

	const withSourceID = "SKU,Sale price\n104,4.00\n"

	if problems := s.preview(withSourceID).Errors; len(problems) != 1 || problems[0].Line != 2 {
		t.Errorf("errors = %v, want one in line 2", problems)
	}

	if got := pricesOf(s.preview(withSourceID, "SKU=products")); got != "price:104 Socks 600>400" {
		t.Errorf("prices with a mapping = %q, want those of the socks", got)
	}
}

func TestParentProductIsNoted(t *testing.T) {
	s := newTeaShop(t)
	s.Product(`{"source_id":"100","metadata":{"SKU":"HOOD","Type":"variable"}}`)

	notes := s.preview("SKU,Discount %\nHOOD|MUG,20\n").Notes
	if len(notes) != 1 || !strings.Contains(notes[0], "1 (HOOD)") {
		t.Errorf("notes = %q, want one about HOOD", notes)
	}
}
