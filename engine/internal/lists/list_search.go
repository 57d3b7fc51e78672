package lists

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/scrip-engine/scrip/wire"
)

// SearchField is the filter key that matches a substring in any string field.
const SearchField = "$search"

// search is a case-insensitive search term.
type search struct {
	raw     string
	text    string
	encoded []byte // JSON-escaped
	folded  foldedText
}

// readSearch parses a SearchField filter.
func readSearch(filter []byte) (search, bool) {
	var requested map[string]string
	if json.Unmarshal(filter, &requested) != nil || len(requested) != 1 || requested[SearchField] == "" {
		return search{}, false
	}
	return newSearch(requested[SearchField]), true
}

func newSearch(raw string) search {
	text := strings.ToLower(raw)
	encoded := wire.AppendText(nil, text)

	return search{raw, text, encoded[1 : len(encoded)-1], foldAccents(text)}
}

// matches tests an object's JSON. A substring check rejects most objects without decoding.
func (s search) matches(object []byte) bool {
	var value any
	return bytes.Contains(bytes.ToLower(object), s.encoded) && json.Unmarshal(object, &value) == nil && s.isIn(value) || s.isInName(object)
}

// isInName matches the name field, ignoring accents. Codes have no name and stay exact, since a
// search can select them for deletion.
func (s search) isInName(object []byte) bool {
	if s.folded[0] == "" || s.folded[0] == s.text && utf8.RuneCount(object) == len(object) {
		return false
	}
	var name string
	if requested, ok := wire.Raw(object).Field("name"); !ok || json.Unmarshal(requested, &name) != nil {
		return false
	}
	return s.folded.IsIn(name)
}

// foldedText is lowercase text without accents, in two forms: ü as u and as ue. web/src/spelling.ts
// mirrors it.
type foldedText [2]string

func (h foldedText) IsIn(name string) bool {
	if isASCII(name) {
		return h[0] != "" && (containsLowered(name, h[0]) || h[1] != h[0] && containsLowered(name, h[1]))
	}

	has := foldAccents(name)
	return h[0] != "" && (strings.Contains(has[0], h[0]) || strings.Contains(has[1], h[1]))
}

func isASCII(text string) bool {
	for i := range len(text) {
		if text[i] >= utf8.RuneSelf {
			return false
		}
	}

	return true
}

// containsLowered reports whether ASCII text contains a lowercase, non-empty part, ignoring case. It does
// not allocate.
func containsLowered(text, part string) bool {
	const caseBit = 'a' - 'A'

	for i := 0; i+len(part) <= len(text); i++ {
		if text[i]|caseBit == part[0]|caseBit && strings.EqualFold(text[i:i+len(part)], part) {
			return true
		}
	}

	return false
}

func foldAccents(text string) foldedText {
	if isASCII(text) {
		lower := strings.ToLower(text)
		return foldedText{lower, lower}
	}

	parted := strings.ReplaceAll(norm.NFD.String(strings.ToLower(text)), "ß", "ss")
	bare := func(r rune) rune {
		if r >= '\u0300' && r <= '\u036f' { // combining diacritical marks
			return -1
		}
		return r
	}
	return foldedText{strings.Map(bare, parted), strings.Map(bare, strings.ReplaceAll(parted, "\u0308", "e"))}
}

// unsearchedFields hold API constants. A search for "gift" should not match every gift card.
var unsearchedFields = []string{"object", "type", "campaign_type", "status", "result", "effect", "data_ref", "url", "assets", StateMember}

func (s search) isIn(value any) bool {
	switch value := value.(type) {
	case string:
		return strings.Contains(strings.ToLower(value), s.text)
	case []any:
		return slices.ContainsFunc(value, s.isIn)
	case map[string]any:
		for key, member := range value {
			if !slices.Contains(unsearchedFields, key) && s.isIn(member) && !s.isAccidentalMatch(key, member) {
				return true
			}
		}
	}
	return false
}

// isGeneratedID reports whether text has the form of a lowercased Scrip ID.
func isGeneratedID(text string) bool {
	const letters, randomCharsMin = "abcdefghijklmnopqrstuvwxyz", 16

	split := strings.LastIndexByte(text, '_')
	if split < 1 {
		return false
	}

	prefix, random := text[:split], text[split+1:]

	return len(random) >= randomCharsMin && strings.TrimLeft(prefix, letters+"_") == "" && strings.TrimLeft(random, letters+"0123456789") == ""
}

func isIDField(key string) bool {
	return key == "id" || strings.HasSuffix(key, "_id") && key != "source_id"
}

// idPartMin is the shortest text matched inside IDs. Four characters occur by chance in about one
// ID in 10,000.
const idPartMin = 6

// isAccidentalMatch reports whether a match is likely a coincidence inside a random ID.
func (s search) isAccidentalMatch(key string, member any) bool {
	id, _ := member.(string)
	return isIDField(key) && !s.coversIDs() && isGeneratedID(strings.ToLower(id))
}

// coversIDs reports whether the text is specific enough to be matched inside generated IDs.
func (s search) coversIDs() bool { return len(s.text) >= idPartMin || strings.Contains(s.text, "_") }

// Global search looks up a text in the index of each object type that the caller may read.

const (
	// FoundMax bounds the results per object type.
	FoundMax = 8
	// FoundCards bounds the codes listed with a customer.
	FoundCards = 5
	// SuffixChars is the number of characters visible in a masked code.
	SuffixChars = 4
	MaskChars   = "….•* "
	// FoundDeleted is the status of a deleted gift card.
	FoundDeleted = "DELETED"
)
