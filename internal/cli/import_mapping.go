package cli

import (
	"cmp"
	"fmt"
	"os"
	"strings"

	rows "github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

// mappingFlags are shared by all import commands.
type mappingFlags struct {
	Map     []string `help:"Override a row of the mapping table: COLUMN=FIELD, COLUMN[VALUE]=MEANING or @SETTING=VALUE. Repeatable." placeholder:"NAME=MEANING" sep:"none"`
	MapFile string   `help:"Read mapping entries from this file, one per line. --map takes precedence." placeholder:"FILE"`
	SaveMap string   `help:"Write the mapping table to this file, for --map-file." placeholder:"FILE"`
	Answers string   `help:"Answers to the import questions, such as 4821b-0937a. Prefer --map."`
}

// mappingComment starts a comment line. Column names often start with #.
const mappingComment = "//"

// load prepends the entries of --map-file to Map.
func (m *mappingFlags) load() error {
	if m.MapFile == "" {
		return nil
	}
	text, err := server.ReadBounded(m.MapFile, configBytesMax)
	if err == nil {
		text, err = rows.UTF8(text)
	}
	if err != nil {
		return usage(fmt.Errorf("--map-file: %w", err))
	}
	var entries []string
	for line := range strings.Lines(string(text)) {
		if entry := strings.TrimSpace(line); entry != "" && !strings.HasPrefix(entry, mappingComment) {
			entries = append(entries, entry)
		}
	}
	m.Map = append(entries, m.Map...)
	return nil
}

// saving writes the table of each valid dry run to --save-map. Detected and open rows are comments.
func (m *mappingFlags) saving(try dryRunFunc) dryRunFunc {
	return func() (*wire.ImportReport, error) {
		r, err := try()
		if err != nil || m.SaveMap == "" || r.Mapping == nil || r.MappingErrors != nil {
			return r, err
		}
		var text strings.Builder
		for _, row := range r.Mapping {
			entry := strings.Join(strings.Fields(row.Key), " ") + "="
			switch row.State {
			case "open":
				fmt.Fprintln(&text, mappingComment, entry+"?")
			case "detected":
				fmt.Fprintln(&text, mappingComment, entry+row.Means)
			default:
				fmt.Fprintln(&text, entry+row.Means)
			}
		}
		return r, server.WriteFileAtomic(m.SaveMap, []byte(text.String()), os.Rename)
	}
}

// flags returns the mapping and answers as command-line arguments.
func (m *mappingFlags) flags() (text string) {
	for _, entry := range m.Map {
		text += " --map=" + quoted(entry)
	}
	if m.Answers != "" {
		text += " --answers " + quoted(m.Answers)
	}
	return text
}

// edit handles a line typed at the review prompt and reports whether it changed the mapping.
func (m *mappingFlags) edit(a *app, r *wire.ImportReport, line string) bool {
	before := len(m.Map)
	key, wantsOptions := strings.CutSuffix(line, "=?")
	if !wantsOptions && strings.Contains(line, "=") {
		m.Map = append(m.Map, line)
	}
	for _, row := range r.Mapping {
		if wantsOptions && strings.EqualFold(row.Key, key) {
			a.notef("%s", strings.Join(row.Options, ", "))
		} else if strings.EqualFold(line, "accept") && row.State == "open" && row.Means != "" {
			m.Map = append(m.Map, row.Key+"="+row.Means)
		}
	}
	return len(m.Map) > before
}

func unresolved(r *wire.ImportReport) (open []wire.ImportMapping) {
	for _, row := range r.Mapping {
		if row.State == "open" {
			open = append(open, row)
		}
	}
	return open
}

// showMapping prints the mapping table and, once no row is open, the preview.
func showMapping(t *table, r *wire.ImportReport) {
	if r.Mapping == nil { // JSON, or a server before mappings
		for _, c := range r.Columns {
			t.row(c.Name, "→ "+cmp.Or(c.Field, "ignore"), c.Form)
		}
	} else {
		t.row("NAME", "EXAMPLE", "STATE", "MEANING")
	}
	for _, row := range r.Mapping {
		if row.Kind == "value" {
			row.Key = "  " + row.Key
		}
		if row.Kind == "setting" && row.Column != "" {
			row.Example = row.Column + ": " + row.Example
		}
		if row.Rows > 0 {
			row.Example += fmt.Sprintf(" (%d)", row.Rows)
		}
		if row.State == "open" {
			row.Means += "?"
			if row.Kind != "column" {
				row.Means += " (" + strings.Join(row.Options, ", ") + ")"
			}
		}
		t.row(row.Key, row.Example, row.State, "→ "+row.Means)
	}
	t.blank()
	if unresolved(r) != nil || r.Preview == nil {
		return
	}
	for _, row := range r.Preview {
		text := row.Money
		if row.As != nil {
			text = formatTerms(&row)
		}
		if row.OrderBefore != "" {
			text += fmt.Sprintf(". An order of %s costs %s", row.OrderBefore, row.OrderAfter)
		}
		t.row(row.Code, text)
	}
	t.blank()
}

// printUnresolved prints a command with a placeholder for each open row, and reports whether there is any.
// The placeholders replace the entries that m has contributed to command for those rows.
func (a *app) printUnresolved(r *wire.ImportReport, command string, m *mappingFlags) bool {
	open := unresolved(r)
	switch {
	case a.json:
	case open != nil:
		for _, q := range r.Questions {
			if q.Stops {
				a.notef("%s", server.OneLine(q.Text))
			}
		}

		command += a.connectionFlags()
		for _, row := range open {
			command = m.withoutEntries(command, row.Key) + " --map=" + quoted(row.Key+"=?")
		}
		a.notef("Replace each ? with a meaning, or leave it to list the options:\n  %s", command)
	default:
		a.printQuestions(r.Questions)
	}
	return open != nil || r.Questions != nil
}

// withoutEntries removes the --map flags for one row from a command.
func (m *mappingFlags) withoutEntries(command, key string) string {
	command += " "

	for _, entry := range m.Map {
		if strings.HasPrefix(entry, key+"=") {
			command = strings.Replace(command, " --map="+quoted(entry)+" ", " ", 1)
		}
	}

	return strings.TrimSuffix(command, " ")
}

// printQuestions lists questions that come without a mapping table: those of a job or an older server.
func (a *app) printQuestions(open []wire.ImportQuestion) {
	for _, q := range open {
		a.notef("%s", server.OneLine(q.Text))
		for _, choice := range q.Answers {
			a.notef("    --answers %s%s  %s", q.ID, choice.ID, server.OneLine(choice.Text))
		}
	}
}
