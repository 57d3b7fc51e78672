package mapping

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// A saved mapping decides how the files of other users are read, so it must not drop their data unnoticed.

// savedEntries returns the mapping that is saved for the header.
func (t *Talk) savedEntries() (entries []entry) {
	for _, text := range t.saved[t.savedKey()].Works {
		if e, ok := parseEntry(t.names, text); ok {
			e.saved = true
			entries = append(entries, e)
		}
	}

	return entries
}

// learnMapping adds the mapping to the answers to save. An entry for one upload leaves the saved entry
// of its target in place.
func (t *Talk) learnMapping() {
	earlier := t.savedEntries()
	mapping := wire.ColumnMeaning{Column: truncate(strings.Join(t.names, ", "), valueBytesMax), Means: savedKind}

	for _, e := range t.entries {
		previous := entryOf(earlier, e.target)

		if t.isForOneUpload(e, previous) {
			t.unsaved = append(t.unsaved, e)
			e = previous
		}

		if e.means != "" {
			mapping.Works = append(mapping.Works, e.String())
		}
	}

	if len(mapping.Works)+len(earlier) > 0 {
		t.saveAnswer(t.savedKey(), savedKind, mapping)
	}
}

// isForOneUpload reports whether an entry must not replace the saved one, which may be zero. Only plans
// have such entries. In other files, detection is a guess that a saved mapping must be able to correct.
func (t *Talk) isForOneUpload(e, saved entry) bool {
	if t.list != planFile || e.means == saved.means {
		return false
	}

	if t.isConstant(e) {
		return !describesLayout(e.setting)
	}

	ignoresTranslatedColumn := e.means == ignore && saved.means != ""

	return ignoresTranslatedColumn || t.overridesFile(e)
}

// overridesFile reports whether an entry skips rows or discards a recognized column. In a plan, so does
// any other meaning for a known column or type.
func (t *Talk) overridesFile(e entry) bool {
	switch {
	case e.setting != "":
		return false
	case e.means == wire.MeansSkip:
		return true
	case e.isValue:
		known := planfile.TypeOf(e.value)
		return t.list == planFile && e.means != keep && known != "" && known != e.means
	}

	return t.overridesColumn(e)
}

func (t *Talk) overridesColumn(e entry) bool {
	detected := t.detected[slices.Index(t.names, e.column)]
	isDiscarded := func(means string) bool { return means == "" || means == ignore || means == metadata }

	switch {
	case e.means == detected:
		return false
	case isDiscarded(e.means):
		return !isDiscarded(detected)
	}

	displacesColumn := slices.Contains(t.detected, e.means)

	return t.list == planFile && (detected != "" || displacesColumn)
}

// savedNotes describes the effect of the saved mapping, and what will not be added to it.
func (t *Talk) savedNotes() (notes []string) {
	if slices.ContainsFunc(t.entries, func(e entry) bool { return e.saved }) {
		notes = append(notes, "applied the mapping saved by an earlier import")
	}

	overrides := slices.DeleteFunc(slices.Clone(t.entries), func(e entry) bool { return !e.saved || !t.overridesFile(e) })

	if columns := columnsOf(overrides); columns != "" {
		notes = append(notes, fmt.Sprintf("the saved mapping overrides these columns: %s. To remove that, select automatic detection", columns))
	}

	if columns := columnsOf(t.unsaved); columns != "" {
		notes = append(notes, fmt.Sprintf("the mapping of these columns applies only to this upload: %s", columns))
	}

	return notes
}

// columnsOf lists the columns that some entries refer to.
func columnsOf(entries []entry) string {
	var names []string

	for _, e := range entries {
		if name := planfile.Quote(e.column); e.column != "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}

	return strings.Join(names, ", ")
}
