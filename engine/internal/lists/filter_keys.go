package lists

import (
	"encoding/json"
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/wire"
)

// identifierField is the filter key that selects products by the ID, source ID or barcode of the
// product or one of its SKUs. Its value is a list of alternatives.
const identifierField = "$identifier"

func readIdentifiers(filter []byte) ([]string, bool) {
	var requested map[string][]string
	if json.Unmarshal(filter, &requested) != nil || len(requested) != 1 {
		return nil, false
	}

	identifiers, ok := requested[identifierField]

	return identifiers, ok
}

// requiredValues returns strings of which a field must equal one to pass a valid filter. It returns nil
// if the filter may accept anything else.
func requiredValues(filter wire.Raw, field string) []string {
	var members map[string]json.RawMessage
	if json.Unmarshal(filter, &members) != nil {
		return nil
	}

	hasAlternatives := len(members) > 2 && strings.EqualFold(scalarText(members["junction"]), "or")

	var condition struct{ Conditions map[string]json.RawMessage }
	if hasAlternatives || json.Unmarshal(members[field], &condition) != nil {
		return nil
	}

	for _, operator := range [...]string{"$is", "$in"} {
		operand := condition.Conditions[operator]

		var values []string
		if json.Unmarshal(operand, &values) != nil {
			values = []string{scalarText(operand)}
		}

		if !slices.ContainsFunc(values, hasOtherSpellings) {
			return values
		}
	}

	return nil
}

// hasOtherSpellings reports whether a filter may equate a value with a different string, as it does for
// numbers, dates and booleans.
func hasOtherSpellings(value string) bool {
	startsWithLetter := strings.IndexFunc(value, unicode.IsLetter) == 0

	return !startsWithLetter || strings.EqualFold(value, "true") || strings.EqualFold(value, "false")
}
