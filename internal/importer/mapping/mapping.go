package mapping

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// mappingBytesMax keeps a mapping small enough for the parameters of a job.
	mappingBytesMax = 4096
	// savedKind is the wire.ImportAnswer.Kind of a saved mapping, whose entries are in Works.
	savedKind = "mapping"
)

// target is the left side of a mapping entry: COLUMN, COLUMN[VALUE] or @SETTING.
type target struct {
	column, value, setting string
	isValue                bool
}

func valueTarget(column, cell string) target {
	return target{column: column, value: codefile.CellValue(cell), isValue: true}
}

func (k target) String() string {
	switch {
	case k.setting != "":
		return "@" + k.setting
	case k.isValue:
		return k.column + "[" + k.value + "]"
	}
	return k.column
}

// entry assigns a meaning to a target.
type entry struct {
	target
	means string
	saved bool // by an earlier import
}

func (e entry) String() string { return e.target.String() + "=" + e.means }

// parseEntry resolves an entry against the header, so that names need no escaping.
func parseEntry(header []string, text string) (e entry, ok bool) {
	at := strings.LastIndex(text, "=")
	if at < 0 {
		return e, false
	}
	key := strings.TrimSpace(text[:at])
	e.means = strings.ToLower(strings.TrimSpace(text[at+1:]))
	if e.column = findColumn(header, key); e.column != "" {
		return e, true
	}
	for i := len(key) - 2; i > 0 && strings.HasSuffix(key, "]"); i-- {
		if key[i] == '[' && findColumn(header, key[:i]) != "" {
			e.target = valueTarget(findColumn(header, key[:i]), key[i+1:len(key)-1])
			return e, true
		}
	}
	if constant, isConstant := parseConstant(text); isConstant {
		return constant, true
	}
	e.setting, ok = strings.CutPrefix(key, "@")
	return e, ok && e.setting != ""
}

// findColumn returns the header's spelling of a name, preferring an exact match.
func findColumn(header []string, name string) (found string) {
	for _, column := range header {
		if column == name || found == "" && strings.EqualFold(singleSpaced(column), singleSpaced(name)) {
			found = column
		}
	}
	return found
}

func singleSpaced(text string) string { return strings.Join(strings.Fields(text), " ") }

func trimmed(header []string) []string {
	names := make([]string, len(header))
	for i, name := range header {
		names[i] = strings.Clone(strings.TrimSpace(name))
	}
	return names
}

func (t *Talk) savedKey() string { return t.key(savedKind+" "+t.header, "") }

// Map loads the mapping saved for this header, then the request's entries. Later entries replace
// earlier ones. Requests with answers do not use the saved mapping, which would remove their questions.
func (t *Talk) Map(entries []string) {
	if len(t.answers) == 0 {
		for _, e := range t.savedEntries() {
			t.set(e)
		}
	}
	t.edited = len(entries) > 0
	if len(strings.Join(entries, "\n")) > mappingBytesMax {
		t.invalid = append(t.invalid, fmt.Sprintf("the mapping exceeds %d bytes: omit columns that are detected correctly", mappingBytesMax))
		return
	}
	for _, text := range entries {
		e, ok := parseEntry(t.names, text)
		options := t.columnOptions
		if e.setting != "" {
			options = t.settingOptions(e.setting)
		}
		switch {
		case t.isConstant(e):
			t.setConstant(e)
		case !ok || options == nil || len(t.names) == 0:
			t.invalid = append(t.invalid, fmt.Sprintf("the mapping entry %q matches no column or setting: use COLUMN=FIELD, COLUMN[VALUE]=MEANING or @SETTING=VALUE, as listed by a dry run", text))
		case e.isValue || e.means == auto || t.allows(e, options):
			t.set(e)
		}
	}
}

// allows validates the meaning of an entry and records an error if it is not among the options.
func (t *Talk) allows(e entry, options []string) bool {
	ok := slices.Contains(options, e.means)
	if !ok && !e.saved {
		t.invalid = append(t.invalid, fmt.Sprintf("the mapping entry %q has an invalid meaning: use one of %s", e, strings.Join(options, ", ")))
	}
	return ok
}

// set adds an entry and removes those that it supersedes.
func (t *Talk) set(e entry) {
	isColumn := e.column != "" && !e.isValue
	t.entries = slices.DeleteFunc(t.entries, func(old entry) bool {
		return old.target == e.target || isColumn && old.column == e.column && !slices.Contains(valueOptions(t.list, e.means, old.value), old.means)
	})
	for i, old := range t.entries {
		if isColumn && old.column != "" && !old.isValue && old.means == e.means && !isShared(e.means) {
			t.entries[i].means = t.unused()
		}
	}
	if e.means != auto {
		t.entries = append(t.entries, e)
	}
}

// unused is the meaning of a column without a field.
func (t *Talk) unused() string {
	if t.list == orderFile || t.list == planFile {
		return ignore
	}
	return metadata
}

// entry returns the zero entry for a target that is not mapped.
func (t *Talk) entry(k target) entry { return entryOf(t.entries, k) }

func entryOf(entries []entry, k target) entry {
	if at := slices.IndexFunc(entries, func(e entry) bool { return e.target == k }); at >= 0 {
		return entries[at]
	}
	return entry{}
}

// Setting returns the mapped value of a setting, or "".
func (t *Talk) Setting(name string) string { return t.entry(target{setting: name}).means }

// Mapped reports whether the file has a mapping.
func (t *Talk) Mapped() bool { return len(t.entries) > 0 }

// Bind resolves the mapping against the detected field of each column ("" if unknown) and compiles
// it into how. locked names the columns that belong to a known export format. Call it once, after Map.
func (t *Talk) Bind(detected, locked []string, how *wire.ImportReading) {
	t.detected, t.fields, t.locked = slices.Clone(detected), slices.Clone(detected), locked
	t.entries = slices.DeleteFunc(t.entries, func(e entry) bool {
		isLocked := e.column != "" && slices.Contains(locked, e.column) && (!e.isValue || e.means != wire.MeansSkip)
		if isLocked && !e.saved {
			t.invalid = append(t.invalid, fmt.Sprintf("the mapping entry %q changes a column of a known export format: add @format=none to map the file yourself", e))
		}
		return isLocked
	})
	t.profile = &Survey{code: -1}
	for at, name := range t.names {
		t.profile.watch(at, name, "")
		if means := t.resolve(name, detected[at]); means != "" {
			t.fields[at] = means
			t.overridden = append(t.overridden, name)
		}
	}
	t.entries = slices.DeleteFunc(t.entries, func(e entry) bool {
		return e.isValue && !t.allows(e, valueOptions(t.list, t.fieldOf(e.column), e.value))
	})
	t.compile(how)
	t.rewrite = Rewriter(t.names, how.Map)
	if t.edited {
		t.learnMapping()
	}
}

// resolve returns the meaning that the mapping gives a column, or "" if detection applies. A column
// loses its field to one that is mapped to it, and value entries imply a type or status column.
func (t *Talk) resolve(name, detected string) (means string) {
	for _, e := range t.entries {
		switch {
		case e.column == "" || slices.Contains(t.locked, name):
		case !e.isValue && e.column == name:
			return e.means
		case !e.isValue && e.means == detected && !isShared(detected):
			means = t.unused()
		case e.column != name || e.means == wire.MeansSkip || e.means == keep:
		case detected == "status", detected == "" && t.list == orderFile:
			means = cmp.Or(means, "status")
		case t.list == codeFile && (e.means == active || e.means == disabled || e.means == "?" && !isTypeField(detected)):
			means = wire.MeansValues
		case t.list == codeFile && detected == "":
			means = cmp.Or(means, "voucher_type")
		}
	}
	return means
}

func (t *Talk) fieldOf(column string) string {
	if at := slices.Index(t.names, column); at >= 0 {
		return t.fields[at]
	}
	return ""
}

// Fields returns the field of each column after Bind.
func (t *Talk) Fields() []string { return t.fields }

// unmapped removes the columns that the mapping settles, so that they raise no questions.
func (t *Talk) unmapped(all []*column) []*column {
	return slices.DeleteFunc(slices.Clone(all), func(c *column) bool { return slices.Contains(t.overridden, c.header) })
}
