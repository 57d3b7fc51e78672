package messages

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

func TestParametersAreNotExpanded(t *testing.T) {
	got := SetNeedsApproval.English("{2}", "Sale")
	if want := "Approval is required to change {2}, because the active campaign Sale uses it"; got != want {
		t.Errorf("message = %q, want %q", got, want)
	}
}

func TestEveryKeyIsTranslated(t *testing.T) {
	source, err := os.ReadFile("keyed.go")
	if err != nil {
		t.Fatal(err)
	}

	if declared := strings.Count(string(source), ` Key = "`); declared != len(english) {
		t.Errorf("%d keys are declared, and %d have an English text", declared, len(english))
	}

	const file = "../../../web/src/text/messages.ts"
	console, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}

	for key, text := range english {
		entries := regexp.MustCompile(`(?m)^  `+string(key)+`:\s+(?:\((.*?)\))?`).FindAllStringSubmatch(string(console), -1)
		if len(entries) != 2 {
			t.Errorf("%s has %s in %d languages, want 2", file, key, len(entries))
		}

		for _, entry := range entries {
			if got, want := strings.Count(entry[1], ": string"), strings.Count(text, "{"); got != want {
				t.Errorf("%s has %d parameters in the console, want %d", key, got, want)
			}
		}
	}
}
