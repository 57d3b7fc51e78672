package mails_test

import (
	"bytes"
	"os"
	"regexp"
	"testing"

	"github.com/scrip-engine/scrip/internal/delivery/mails"
)

// Without it the page Mail calls a new mail by its name in the API, such as webhook_ended.
func TestTheConsoleNamesEachMail(t *testing.T) {
	const file = "../../../web/src/text/access.ts"
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	languages := regexp.MustCompile(`mailKinds: \{[^}]*\}`).FindAll(text, -1)
	if len(languages) != 2 {
		t.Fatalf("%s has the names of mails in %d languages, and the console speaks 2", file, len(languages))
	}
	for _, kind := range mails.Kinds() {
		for _, names := range languages {
			if !bytes.Contains(names, []byte(" "+kind.Name+": '")) {
				t.Errorf("%s has no name of the mail %s in %s", file, kind.Name, names)
			}
		}
	}
}
