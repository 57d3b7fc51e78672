package spelling

import "strings"

// PersonalDataNote returns the note for columns skipped as personal data.
func PersonalDataNote(columns []string) string {
	return "skipped, because anyone who can see a code would see this personal data: " + strings.Join(columns, ", ") +
		". To keep a column as metadata, add a prefix to its name: metadata." + columns[0]
}
