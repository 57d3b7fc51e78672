package coupon

import (
	"errors"
	"math"
	"math/bits"
	"strconv"
	"unicode/utf8"
)

// DefaultCharset omits the easily confused characters 0, O, 1, I and L.
const DefaultCharset = "23456789ABCDEFGHJKMNPQRSTUVWXYZ"

// PatternMark is the placeholder for a random character in CodeConfig.Pattern.
const PatternMark = '#'

// CodeConfig describes generated codes. Zero values select defaults. Pattern overrides Length;
// Prefix and Postfix apply to both.
type CodeConfig struct {
	Length  int    // random characters, without prefix and postfix
	Charset string // printable ASCII without space; characters equal under the rules count once
	Prefix  string
	Postfix string
	Pattern string // literal except for PatternMark
	// CheckCharacter computes the last random character from the others; see pattern_check.go.
	CheckCharacter bool
}

// CodePattern is a CodeConfig that was checked against a project's rules. It is
// immutable and safe for concurrent use.
type CodePattern struct {
	charset  string   // distinct under the rules, at least two
	literals []string // literals[i] precedes the i-th random character; the last is the suffix
	check    bool     // the last random position is a check character
}

// Compile validates c, returning a *PatternError on failure. Generated codes parse to themselves
// under rules, and distinct texts are distinct codes.
func (c CodeConfig) Compile(rules CodeRules) (*CodePattern, error) {
	charset, err := compileCharset(c.Charset, rules)
	if err != nil {
		return nil, err
	}
	template, err := c.template()
	if err != nil {
		return nil, err
	}
	p := &CodePattern{charset: charset, check: c.CheckCharacter}
	if p.literals, err = compileLiterals(template, rules); err != nil {
		return nil, err
	}
	if p.Random() == 0 {
		return nil, &PatternError{fieldPattern, "needs a random character in addition to the check character"}
	}
	if err := p.checkShape(rules); err != nil {
		return nil, err
	}
	return p, nil
}

// patternPiece is a stretch of the template with the field it came from.
type patternPiece struct {
	field  string
	text   string
	random int // random characters after the text
}

// template joins the fields, in order.
func (c CodeConfig) template() ([]patternPiece, error) {
	pieces := []patternPiece{{field: fieldPrefix, text: c.Prefix}}
	if c.Pattern == "" {
		length := c.Length
		if length == 0 {
			length = PatternLengthDefault
		}
		if length < 0 || length > CodePointsMax {
			return nil, &PatternError{fieldLength, "must be from 1 to 128"}
		}
		pieces[0].random = length
		return append(pieces, patternPiece{field: fieldPostfix, text: c.Postfix}), nil
	}
	if len(c.Pattern) > CodeBytesMax {
		return nil, &PatternError{fieldPattern, "exceeds the maximum code length"}
	}
	start := 0
	for i := range len(c.Pattern) {
		if c.Pattern[i] == PatternMark {
			pieces = append(pieces, patternPiece{field: fieldPattern, text: c.Pattern[start:i], random: 1})
			start = i + 1
		}
	}
	if start == 0 {
		return nil, &PatternError{fieldPattern, "must contain a # placeholder for a random character"}
	}
	return append(pieces,
		patternPiece{field: fieldPattern, text: c.Pattern[start:]},
		patternPiece{field: fieldPostfix, text: c.Postfix}), nil
}

// compileCharset removes characters that are duplicates under rules, which would bias the codes.
func compileCharset(charset string, rules CodeRules) (string, error) {
	if charset == "" {
		charset = DefaultCharset
	}
	var seen [utf8.RuneSelf]bool
	var distinct []byte
	for i := range len(charset) {
		c := charset[i]
		if c <= ' ' || c >= 0x7f {
			return "", &PatternError{fieldCharset, "must contain only printable ASCII characters and no spaces"}
		}
		if folded := rules.foldASCII(charset[i : i+1])[0]; !seen[folded] {
			seen[folded] = true
			distinct = append(distinct, c)
		}
	}
	if len(distinct) < 2 {
		return "", &PatternError{fieldCharset, "needs at least two characters that are distinct in this project"}
	}
	return string(distinct), nil
}

// compileLiterals collects the text between random characters. It rejects a leading combining mark,
// which would compose with the preceding character.
func compileLiterals(template []patternPiece, rules CodeRules) ([]string, error) {
	var literals []string
	pending := ""
	for _, piece := range template {
		first, _ := utf8.DecodeRuneInString(piece.text)
		if pending == "" && len(literals) > 0 && piece.text != "" && combiningClass(first) != 0 {
			return nil, &PatternError{piece.field, "begins with a combining mark"}
		}
		pending += piece.text
		if len(pending) > CodeBytesMax {
			return nil, &PatternError{piece.field, "makes the code exceed the maximum length"}
		}
		for range piece.random {
			literals = append(literals, pending)
			pending = ""
		}
	}
	literals = append(literals, pending)
	for i, literal := range literals {
		if utf8.ValidString(literal) {
			literals[i] = string(nfc([]rune(literal)))
		}
	}
	return literals, nil
}

// checkShape parses one sample. Other codes differ only in ASCII characters, so they parse alike.
func (p *CodePattern) checkShape(rules CodeRules) error {
	sample := ""
	for i, literal := range p.literals {
		sample += literal
		if i < len(p.literals)-1 {
			sample += p.charset[:1]
		}
	}
	code, err := rules.Parse(sample)
	if err != nil {
		return &PatternError{fieldPattern, "does not produce a valid code: " + err.Error()}
	}
	if code.Issued != sample {
		return &PatternError{fieldPattern, "must not begin or end with whitespace"}
	}
	return nil
}

// Random is the number of random characters in a code, without a check character.
func (p *CodePattern) Random() int {
	if p.check {
		return len(p.literals) - 2
	}
	return len(p.literals) - 1
}

// Charset returns the deduplicated character set.
func (p *CodePattern) Charset() string { return p.charset }

// Bits returns the entropy of a code.
func (p *CodePattern) Bits() float64 {
	return float64(p.Random()) * math.Log2(float64(len(p.charset)))
}

// Space returns the number of possible codes, or math.MaxUint64 and false on overflow.
func (p *CodePattern) Space() (uint64, bool) {
	space := uint64(1)
	for range p.Random() {
		hi, lo := bits.Mul64(space, uint64(len(p.charset)))
		if hi != 0 {
			return math.MaxUint64, false
		}
		space = lo
	}
	return space, true
}

// SafeCount returns the maximum number of codes to generate; see SafeShare.
func (p *CodePattern) SafeCount() uint64 {
	space, _ := p.Space()
	return space / SafeShare
}

// CheckCount returns a *PatternError if count, existing plus requested codes, exceeds SafeCount.
func (p *CodePattern) CheckCount(count uint64) error {
	if safe := p.SafeCount(); count > safe {
		return unsafeCountError(count, safe)
	}
	return nil
}

// API field names for PatternError.
const (
	fieldLength  = "length"
	fieldCharset = "charset"
	fieldPrefix  = "prefix"
	fieldPostfix = "postfix"
	fieldPattern = "pattern"
	fieldCount   = "vouchers_count"
)

// PatternError reports an invalid or unsafe code configuration and the field to change.
type PatternError struct {
	Field  string
	Reason string
}

// Key is the documented error key.
func (*PatternError) Key() string { return "invalid_code_config" }

func (e *PatternError) Error() string { return e.Field + " " + e.Reason }

// ErrRandomSource means that the random source failed or returned implausible output.
var ErrRandomSource = errors.New("source of random bytes is broken")

func unsafeCountError(count, safe uint64) error {
	return &PatternError{fieldCount, "of " + strconv.FormatUint(count, 10) +
		" is above the safe number for this pattern, " + strconv.FormatUint(safe, 10) +
		": codes could be guessed; use more random characters"}
}
