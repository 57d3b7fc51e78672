package planfile

import (
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Invalid returns the error for a cell. The problem continues a sentence that starts with the column.
func Invalid(column, problem string) error {
	return &wire.FieldError{Key: wire.KeyInvalidPayload, Field: column, Message: problem}
}

// check returns nil if there is no problem, and otherwise an error that quotes the cell.
func (c Cells) check(column, problem string) error {
	switch {
	case problem == "":
		return nil
	case c[column] == "":
		return Invalid(column, "is required")
	}

	return Invalid(column, "is "+Quote(c[column])+", which "+problem)
}

// Quote shortens and quotes text for a message.
func Quote(text string) string {
	const runesMax = 60

	if runes := []rune(text); len(runes) > runesMax {
		text = string(runes[:runesMax]) + "…"
	}

	return strconv.Quote(text)
}

// Flag parses yes or no. An empty cell means no.
func (c Cells) Flag(column string) (bool, error) {
	flag, ok := spelling.YesNo(c[column])
	if !ok && c[column] != "" {
		return false, c.check(column, "is neither yes nor no")
	}

	return flag, nil
}

// FormatFlag is the inverse of Cells.Flag.
func FormatFlag(flag bool) string {
	if flag {
		return "yes"
	}

	return "no"
}

// Count parses a positive whole number. An empty cell means 0.
func (c Cells) Count(column string) (int64, error) {
	if c[column] == "" {
		return 0, nil
	}

	count, err := strconv.ParseInt(spelling.Whole(c[column]), 10, 32)
	if err != nil || count < 1 {
		return 0, c.check(column, "is not a whole number of at least 1")
	}

	return count, nil
}

// FormatCount is the inverse of Cells.Count.
func FormatCount(count int64) string {
	if count == 0 {
		return ""
	}

	return strconv.FormatInt(count, 10)
}

// Money parses an amount in major units, and returns minor units.
func (c Cells) Money(column string, currency money.Currency) (int64, error) {
	amount, problem := codefile.MajorAmount(c[column], currency.String())

	return amount, c.check(column, problem)
}

// Time parses Start or End into Unix milliseconds. A day is included in full, and an empty cell means 0.
func (c Cells) Time(column, dateOrder string, zone *time.Location) (int64, error) {
	if c[column] == "" {
		return 0, nil
	}

	at, problem := codefile.CellTime(c[column], dateOrder, zone, column == End)
	if problem == "" && at <= 0 {
		problem = "is before 1970"
	}

	return int64(at), c.check(column, problem)
}

// FormatTime is the inverse of Cells.Time.
func FormatTime(column string, at int64, zone *time.Location) string {
	if at == 0 {
		return ""
	}

	local := time.UnixMilli(at).In(zone)
	year, month, day := local.Date()

	if !local.Equal(time.Date(year, month, day, 0, 0, 0, 0, zone)) {
		return local.Format(time.RFC3339Nano)
	}

	if column == End {
		day--
	}

	return time.Date(year, month, day, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
}

// List parses names that are separated by | or line breaks. A backslash escapes | and itself.
func (c Cells) List(column string) (names []string) {
	var name strings.Builder

	text := c[column] + "\n"

	for i := 0; i < len(text); i++ {
		switch char := text[i]; {
		case char == '\\' && (text[i+1] == '|' || text[i+1] == '\\'):
			i++
			name.WriteByte(text[i])
		case char != '|' && char != '\n':
			name.WriteByte(char)
		default:
			if trimmed := strings.TrimSpace(name.String()); trimmed != "" {
				names = append(names, trimmed)
			}

			name.Reset()
		}
	}

	return names
}

// FormatList is the inverse of Cells.List.
func FormatList(names []string) string {
	escaped := make([]string, len(names))
	for i, name := range names {
		escaped[i] = strings.ReplaceAll(strings.ReplaceAll(name, `\`, `\\`), "|", `\|`)
	}

	return strings.Join(escaped, "|")
}
