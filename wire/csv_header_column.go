package wire

import (
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/internal/vocabulary"
)

// metadataPrefix begins the name of a column that is metadata, whatever it is called.
const metadataPrefix = "metadata."

// newColumn says what a header means, or why the file is refused for it.
func newColumn(header string, early bool) (c csvColumn, bad string) {
	m := meaningOfColumn(header, early)
	c = csvColumn{header: header, key: header, plain: header, name: m.name, first: hasWord(vocabulary.FirstColumns, foldName(header)), twin: -1}
	c.utc = !early && inUTC(header)
	if plain, unit := plainHeader(header); !early && plain != header {
		if known, ok := besideUnit(plain, unit); ok {
			m, c.name, c.plain, c.unit = known, known.name, plain, unit
		}
	}
	if c.name == "" && !early {
		if plain, known, ok := countedHeader(header); ok {
			m, c.name, c.plain = known, known.name, plain
		}
	}
	if c.name == "" && !early {
		if plain, known, cents, ok := shortHeader(c.plain); ok {
			m, c.name, c.plain, c.cents = known, known.name, plain, cents
		}
	}
	if n := len(metadataPrefix); len(header) > n && strings.EqualFold(header[:n], metadataPrefix) {
		c.key, c.name = strings.TrimSpace(header[n:]), "kept"
		return c, ""
	}
	c.somebody = !early && NamesSomebody(c.plain)
	if (c.name == "" || c.name == "kept") && !early && namesPerson(c.plain) {
		c.name, c.limits = personColumn, m.limits
		return c, ""
	}
	if c.name == "" && !early && isName(vocabulary.TargetNames, foldName(c.plain)) {
		c.name = targetColumn
		return c, ""
	}
	if c.name != "" {
		c.set, c.needed = setterOf(c.name), hasWord(" spent discount uses_left ", c.name)
		if early && hasWord(usesEarly, c.name) {
			c.set = csvUsesEarly
		}
		return c, ""
	}
	if header == "" {
		c.set = func(*csvRow, string) *FieldError {
			return fieldErr(KeyInvalidPayload, "", "a cell stands in a column without a name")
		}
		return c, ""
	}
	if meant := misspeltColumn(header); meant != "" {
		return c, fmt.Sprintf("the column %s is not known; did you mean %s? To keep it as metadata, call it %s%s", shown(header), meant, metadataPrefix, shown(header))
	}
	if m.limits || !early && isName(vocabulary.LastingNames+vocabulary.OftenNames, foldName(c.plain)) {
		c.set, c.needed = csvNeeded(c.plain, m.zeros)
	} else if m.id {
		c.name = "kept"
	}
	return c, ""
}
