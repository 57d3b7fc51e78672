package lists

import (
	"bytes"
	"encoding/json"
	"regexp"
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
	text := strings.ToLower(requested[SearchField])
	encoded := wire.AppendText(nil, text)
	return search{requested[SearchField], text, encoded[1 : len(encoded)-1], FoldAccents(text)}, true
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
	has := FoldAccents(name)
	return h[0] != "" && (strings.Contains(has[0], h[0]) || strings.Contains(has[1], h[1]))
}

func FoldAccents(text string) foldedText {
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

// generatedID matches a lowercased Scrip ID.
var generatedID = regexp.MustCompile(`^[a-z_]+_[0-9a-z]{16,}$`)

// idPartMin is the shortest text matched inside IDs. Four characters occur by chance in about one
// ID in 10,000.
const idPartMin = 6

// isAccidentalMatch reports whether a match is likely a coincidence inside a random ID.
func (s search) isAccidentalMatch(key string, member any) bool {
	id, _ := member.(string)
	isID := key == "id" || strings.HasSuffix(key, "_id") && key != "source_id"
	return isID && len(s.text) < idPartMin && !strings.Contains(s.text, "_") && generatedID.MatchString(strings.ToLower(id))
}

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
