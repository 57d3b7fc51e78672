package vocabulary

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"
)

// Without this a job that the first release began reads its file in another way (V2).
func TestOriginalColumnNamesAreFrozen(t *testing.T) {
	if got := fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, First, FirstColumns))); got[:16] != "0aea973a9f30e2c4" {
		t.Errorf("first.go was changed: %s", got[:16])
	}
}

// Without this a name is taken out of words.txt, and a list that had a limit has a note (V1).
func TestOriginalColumnNamesAreRecognized(t *testing.T) {
	for _, c := range First {
		for name := range strings.FieldsSeq(c.Names) {
			if !Has(NamesOf(Codes, c.Name), name) {
				t.Errorf("%s is no name of %s any more", name, c.Name)
			}
		}
	}
}

// Without this a translator gives a name to a second column, which never gets it.
func TestANameHasOneColumn(t *testing.T) {
	for _, table := range [][]Column{Codes, Customers, Products, Orders} {
		of := map[string]string{}
		for _, c := range table {
			for name := range strings.FieldsSeq(c.Names) {
				if first, twice := of[name]; twice && c.Name != "kept" { // which the first release had for days of use
					t.Errorf("%s is a name of %s and of %s", name, first, c.Name)
				}
				of[name] = c.Name
			}
		}
	}
}
