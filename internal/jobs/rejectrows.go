package jobs

import (
	"cmp"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
)

type compactReject struct {
	reason string
	sent   bool
	row    int64
}

// rejectRows is a line of rows with one reason. Rows holds delta-encoded varints.
type rejectRows struct {
	Reject
	Rows []byte `json:"rows,omitempty"`
}

// compactLines sorts rows in place and groups them by reason.
func compactLines(rows []compactReject) (lines []rejectRows) {
	slices.SortFunc(rows, func(a, b compactReject) int {
		return cmp.Or(cmp.Compare(a.reason, b.reason), cmp.Compare(sentFirst(a.sent), sentFirst(b.sent)), cmp.Compare(a.row, b.row))
	})
	var before compactReject
	for _, r := range rows {
		if len(lines) == 0 || r.reason != before.reason || r.sent != before.sent {
			lines = append(lines, rejectRows{Reject: Reject{Reason: r.reason, Sent: r.sent}})
			before.row = 0
		}
		line := &lines[len(lines)-1]
		line.Rows = binary.AppendUvarint(line.Rows, uint64(r.row-before.row))
		before = r
	}
	return lines
}

func sentFirst(sent bool) int {
	if sent {
		return 0
	}
	return 1
}

func eachReject(text []byte, each func(*Reject) bool) error {
	var line rejectRows
	if err := json.Unmarshal(text, &line); err != nil {
		return err
	}
	if line.Rows == nil {
		return yieldReject(&line.Reject, each)
	}
	for rest := line.Rows; len(rest) > 0; {
		above, n := binary.Uvarint(rest)
		if n <= 0 || above == 0 || above > RowsMax {
			return errors.New("the rows of a line cannot be read")
		}
		rest = rest[n:]
		line.Row += int64(above)
		r := line.Reject
		if err := yieldReject(&r, each); err != nil {
			return err
		}
	}
	return nil
}

var errStopIteration = errors.New("enough")

func yieldReject(r *Reject, each func(*Reject) bool) error {
	if r.Row < 1 || r.Row > RowsMax {
		return fmt.Errorf("row %d is not between 1 and %d", r.Row, RowsMax)
	}
	if !each(r) {
		return errStopIteration
	}
	return nil
}
