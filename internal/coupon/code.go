package coupon

import "slices"

// CodeRules defines how a project normalizes codes. It is immutable, because code hashes depend on
// it.
type CodeRules struct {
	// Version must be CodeRulesVersion.
	Version uint8
	// Fold makes codes case-insensitive, the default for new projects.
	Fold bool
}

// CodeRulesVersion is normalisation 1: valid UTF-8 → trim White_Space → NFC →
// (Fold) full default case folding, not Turkic → NFC, all by the tables of
// Unicode in unicode_tables.go, whatever the Go version.
const CodeRulesVersion = 1

// DefaultCodeRules returns the rules of a new project.
func DefaultCodeRules() CodeRules { return CodeRules{Version: CodeRulesVersion, Fold: true} }

// Code is a normalized code.
type Code struct {
	Issued string // display form: trimmed, NFC, case preserved
	Folded string // form that is compared and hashed
}

// Parse normalizes user input. Errors are of type *CodeError. It is idempotent: parsing either form
// again yields the same Folded.
func (r CodeRules) Parse(raw string) (Code, error) {
	if r.Version != CodeRulesVersion {
		return Code{}, codeErrors[CodeRulesUnknown]
	}
	if text, plain := trimASCII(raw); plain {
		if err := checkASCII(text); err != nil {
			return Code{}, err
		}
		return Code{Issued: text, Folded: r.foldASCII(text)}, nil
	}
	return r.parseUnicode(raw)
}

// ParseNew is like Parse but also rejects reserved words. Use it when issuing a code.
func (r CodeRules) ParseNew(raw string) (Code, error) {
	code, err := r.Parse(raw)
	if err != nil {
		return Code{}, err
	}
	if code.Reserved() {
		return Code{}, codeErrors[CodeReserved]
	}
	return code, nil
}

// AppendFolded appends the folded form of raw to dst, which must not overlap it. For ASCII it needs
// no tables and allocates only to grow dst. On error it returns dst unchanged.
func (r CodeRules) AppendFolded(dst, raw []byte) ([]byte, error) {
	if r.Version != CodeRulesVersion {
		return dst, codeErrors[CodeRulesUnknown]
	}
	text, plain := trimASCII(raw)
	if !plain {
		code, err := r.parseUnicode(string(raw))
		if err != nil {
			return dst, err
		}
		return append(dst, code.Folded...), nil
	}
	if err := checkASCII(text); err != nil {
		return dst, err
	}
	start := len(dst)
	dst = append(dst, text...)
	if r.Fold {
		lowerASCII(dst[start:])
	}
	return dst, nil
}

type text interface{ ~string | ~[]byte }

// trimASCII trims ASCII white space. It returns false for non-ASCII input.
func trimASCII[T text](raw T) (T, bool) {
	for i := range len(raw) {
		if raw[i] >= 0x80 {
			return raw, false
		}
	}
	start, end := 0, len(raw)
	for start < end && isSpaceASCII(raw[start]) {
		start++
	}
	for end > start && isSpaceASCII(raw[end-1]) {
		end--
	}
	return raw[start:end], true
}

// checkASCII validates trimmed ASCII, returning the same errors as parseUnicode.
func checkASCII[T text](text T) error {
	if len(text) == 0 {
		return codeErrors[CodeEmpty]
	}
	if len(text) > rawCodePointsMax {
		return codeErrors[CodeTooLong]
	}
	for i := range len(text) {
		if text[i] < 0x20 || text[i] == 0x7f {
			return codeErrors[CodeControl]
		}
	}
	if len(text) > CodePointsMax {
		return codeErrors[CodeTooLong]
	}
	return nil
}

// foldASCII does not allocate if there is nothing to fold.
func (r CodeRules) foldASCII(text string) string {
	if !r.Fold {
		return text
	}
	for i := range len(text) {
		if text[i] >= 'A' && text[i] <= 'Z' {
			folded := []byte(text)
			lowerASCII(folded)
			return string(folded)
		}
	}
	return text
}

func lowerASCII(b []byte) {
	for i, c := range b {
		if c >= 'A' && c <= 'Z' {
			b[i] = c + ('a' - 'A')
		}
	}
}

// isSpaceASCII is White_Space below 0x80: tab to carriage return, and space.
func isSpaceASCII(c byte) bool { return c == ' ' || (c >= 0x09 && c <= 0x0d) }

// CodeReason is the reason that a code is invalid.
type CodeReason uint8

const (
	CodeEmpty        CodeReason = iota + 1 // nothing is left after trimming
	CodeTooLong                            // above CodePointsMax or CodeBytesMax, issued or folded
	CodeNotUTF8                            // not valid UTF-8
	CodeControl                            // a control character or a line separator
	CodeFormat                             // an invisible format character
	CodePrivate                            // a private-use character
	CodeUnassigned                         // not assigned in the Unicode version of the rules
	CodeReserved                           // one of ReservedWords
	CodeRulesUnknown                       // the project's rules are of a later version
)

// CodeError reports an invalid code. There is one shared value per reason.
type CodeError struct{ Reason CodeReason }

// Key is the documented error key.
func (*CodeError) Key() string { return "invalid_code" }

func (e *CodeError) Error() string {
	switch e.Reason {
	case CodeEmpty:
		return "the code is empty"
	case CodeTooLong:
		return "the code is longer than 128 characters or 512 bytes"
	case CodeNotUTF8:
		return "the code is not valid UTF-8"
	case CodeControl:
		return "the code contains a control character or a line break"
	case CodeFormat:
		return "the code contains an invisible format character"
	case CodePrivate:
		return "the code contains a private-use character"
	case CodeUnassigned:
		return "the code contains a character that is not assigned in Unicode " + UnicodeVersion
	case CodeReserved:
		return "the code is a word reserved by the API"
	case CodeRulesUnknown:
		return "the project's code rules require a newer version of Scrip"
	}
	return "the code is invalid"
}

// codeErrors is preallocated, so that rejecting a code does not allocate.
var codeErrors = [...]*CodeError{
	CodeEmpty:        {CodeEmpty},
	CodeTooLong:      {CodeTooLong},
	CodeNotUTF8:      {CodeNotUTF8},
	CodeControl:      {CodeControl},
	CodeFormat:       {CodeFormat},
	CodePrivate:      {CodePrivate},
	CodeUnassigned:   {CodeUnassigned},
	CodeReserved:     {CodeReserved},
	CodeRulesUnknown: {CodeRulesUnknown},
}

// reservedWords are the voucher actions in the paths of any API version. POST /v1/vouchers/{code}
// would otherwise create a guessable code such as "publish" when a client uses another version or
// an empty code.
var reservedWords = [...]string{
	"async", "balance", "bulk", "disable", "enable", "export", "import", "importCSV", "metadata",
	"publications", "publish", "qualification", "redemption", "redemptions", "rollback", "sessions",
	"timeline", "transactions", "usage", "validate",
}

// reservedBytesMax allows for three-byte letters that fold to ASCII.
const reservedBytesMax = 3 * len("qualification")

// ReservedWords returns the words that new codes may not equal in any letter case. Earlier releases
// may have issued some of them.
func ReservedWords() []string { return slices.Clone(reservedWords[:]) }

// Reserved reports whether c is a reserved word, ignoring case even in case-sensitive projects. "."
// and ".." are reserved because clients normalize them out of URLs.
func (c Code) Reserved() bool {
	if len(c.Issued) > reservedBytesMax {
		return false
	}
	if c.Issued == "." || c.Issued == ".." {
		return true
	}
	var space [reservedBytesMax]byte
	folded, err := DefaultCodeRules().AppendFolded(space[:0], []byte(c.Issued))
	return err == nil && slices.ContainsFunc(reservedWords[:], func(word string) bool { return equalFolded(folded, word) })
}

// equalFolded compares a folded text with a word of ASCII.
func equalFolded(folded []byte, word string) bool {
	if len(folded) != len(word) {
		return false
	}
	for i, c := range folded {
		if w := word[i]; c != w && (w < 'A' || w > 'Z' || c != w+('a'-'A')) {
			return false
		}
	}
	return true
}
