package campaigns

import (
	"math"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
)

func TestEveryTierFieldHasAPolicy(t *testing.T) {
	labels, err := os.ReadFile("../../../web/src/text/approvals.ts")
	if err != nil {
		t.Fatal(err)
	}

	fields := reflect.VisibleFields(reflect.TypeFor[offerterms.TierBody]())
	if len(tierFields) != len(fields) {
		t.Errorf("tierFields has %d rows, want %d", len(tierFields), len(fields))
	}

	for _, field := range fields {
		policy, listed := tierFields[field.Name]

		switch {
		case !listed:
			t.Errorf("add %s to tierFields", field.Name)
		case policy.shown != "" && strings.Count(string(labels), " "+policy.shown+": '") < 2:
			t.Errorf("%s lacks an English or German label on the approvals page", policy.shown)
		}
	}
}

func TestEveryDocumentKindHasARole(t *testing.T) {
	for number := range math.MaxUint8 + 1 {
		kind := catalog.DocumentKind(number)
		role := documentRoles[kind]

		if kind.String() != "unknown" && role == 0 {
			t.Errorf("add %s to documentRoles", kind)
		}

		if _, named := setFields[kind]; named != (role == roleSet) {
			t.Errorf("%s: setFields and documentRoles disagree", kind)
		}
	}
}
