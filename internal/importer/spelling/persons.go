package spelling

import "strings"

// LeftOut says which columns of a list of codes are not kept, since they name persons.
func LeftOut(columns []string) string {
	return "skipped, because anyone who can see a code would see this personal data: " + strings.Join(columns, ", ") +
		". To keep a column as metadata, add a prefix to its name: metadata." + columns[0]
}
