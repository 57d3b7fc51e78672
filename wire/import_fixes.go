package wire

import "strconv"

// Actions that a correction can specify instead of column=value.
const (
	FixOn   = "on"   // enable the code regardless of its row
	FixOff  = "off"  // disable the code
	FixSkip = "skip" // skip the row
	FixUndo = "undo" // discard the row's earlier corrections
	// FixShipping makes it a code for free shipping.
	FixShipping = MeansShipping
)

// FixesMax and FixBytesMax limit the count and total size of corrections, which are sent in the
// query string and stored with the job.
const (
	FixesMax    = 200
	FixBytesMax = 4000
)

// FixOfLine returns the prefix of a correction for line.
func FixOfLine(line int) string { return "line " + strconv.Itoa(line) + ":" }
