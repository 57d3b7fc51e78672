package invariant

// Violation is the panic value of a failed check. It deliberately does not implement error, so it
// cannot be handled as one.
type Violation struct {
	// Text is the message, starting with the invariant's label.
	Text string
}

// String returns the text; the runtime prints it when the panic ends the process.
func (v Violation) String() string { return v.Text }

// Check panics with text unless ok. The text is a constant, so that a check on
// the hot path costs one branch and no allocation:
//
//	invariant.Check(used <= limit, "S5: used above the limit")
func Check(ok bool, text string) {
	if !ok {
		panic(Violation{Text: text})
	}
}
