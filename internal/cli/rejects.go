package cli

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

// saveRejects writes a job's rejected rows to path and counts them by reason. With quietDuplicates,
// codes that already existed are not printed.
func saveRejects(a *app, cl *client.Client, job, path string, quietDuplicates bool) (by map[string]int64, _ error) {
	var text, reported bytes.Buffer
	if err := cl.RejectsCSV(a.ctx, job, codefile.NewCellWriter(&text)); err != nil {
		return nil, fmt.Errorf("read the rejects: %w", err)
	}
	if err := server.WriteFileAtomic(path, text.Bytes(), os.Rename); err != nil {
		return nil, fmt.Errorf("write the rejects: %w", err)
	}
	by = map[string]int64{}
	rows, all := csv.NewReader(bytes.NewReader(text.Bytes())), text.Bytes()
	for from := int64(0); ; from = rows.InputOffset() {
		row, err := rows.Read()
		if err != nil || len(row) < 3 { // a row that cannot be read counts as rejected
			break
		}
		if by[row[2]]++; !quietDuplicates || row[2] != wire.KeyDuplicateFound {
			reported.Write(all[from:rows.InputOffset()])
		}
	}
	if !a.json {
		for _, line := range summarizeRejects(&reported) {
			a.notef("%s", line)
		}
	}
	return by, nil
}

func rejectLabel(reason string) string {
	if reason == wire.ReasonLeftOut {
		return "skipped"
	}
	return "rejected"
}

var linePrefix = regexp.MustCompile(`^line [0-9]+: `)

// rejectKindsMax limits the reasons in the summary.
const rejectKindsMax = 10

// rowSpecificText matches the row-specific parts of a message: quoted values and numbers.
var rowSpecificText = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|[0-9]+`)

// summarizeRejects groups rejects by error key and message, most frequent first, with an example of
// each. It stops at a parse error.
func summarizeRejects(list io.Reader) (lines []string) {
	type kind struct {
		reason, example string
		rows            int
	}
	var kinds []kind
	rows := csv.NewReader(list)
	_, err := rows.Read() // the header
	for err == nil {
		var row []string
		if row, err = rows.Read(); err != nil || len(row) < 3 {
			continue
		}
		reason := row[2] + rowSpecificText.ReplaceAllString(strings.Join(row[3:], ""), "#")
		i := slices.IndexFunc(kinds, func(k kind) bool { return k.reason == reason })
		if i < 0 {
			example := row[2]
			if len(row) > 3 && row[3] != "" {
				example += " (" + row[3] + ")"
			}
			if len(row) < 4 || !linePrefix.MatchString(row[3]) {
				example += ", such as row " + row[0]
			}
			if row[1] != "" {
				example += ", " + row[1]
			}
			i, kinds = len(kinds), append(kinds, kind{reason: reason, example: rejectLabel(row[2]) + ": " + example})
		}
		kinds[i].rows++
	}
	slices.SortStableFunc(kinds, func(a, b kind) int { return cmp.Compare(b.rows, a.rows) })
	reported := min(len(kinds), rejectKindsMax)
	for _, k := range kinds[:reported] {
		lines = append(lines, fmt.Sprintf("%d %s", k.rows, k.example))
	}
	rest := 0
	for _, k := range kinds[reported:] {
		rest += k.rows
	}
	if rest > 0 {
		lines = append(lines, fmt.Sprintf("%d rejected for other reasons; see the rejects file", rest))
	}
	return lines
}
