package offers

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

// SearchField is the member of a filter that names no field: any text of the object has to
// contain what it says.
const SearchField = "$search"

// search is a text that people look for, without a look at capitals.
type search struct {
	said    string
	text    string
	encoded []byte // as the JSON of an object has it
	spelt   heardText
}

// readSearch returns what a filter looks for, if it names no field.
func readSearch(filter []byte) (search, bool) {
	var said map[string]string
	if json.Unmarshal(filter, &said) != nil || len(said) != 1 || said[SearchField] == "" {
		return search{}, false
	}
	text := strings.ToLower(said[SearchField])
	encoded := wire.AppendText(nil, text)
	return search{said[SearchField], text, encoded[1 : len(encoded)-1], asHeard(text)}, true
}

// finds asks about an object, given as its JSON. Most objects are told from that as a whole.
func (s search) finds(object []byte) bool {
	var value any
	return bytes.Contains(bytes.ToLower(object), s.encoded) && json.Unmarshal(object, &value) == nil && s.isIn(value) || s.isInName(object)
}

// isInName forgives what cannot be heard, in the object's own name alone. Codes have none: a search may choose those that are deleted.
func (s search) isInName(object []byte) bool {
	if s.spelt[0] == "" || s.spelt[0] == s.text && utf8.RuneCount(object) == len(object) {
		return false
	}
	var name string
	if said, ok := wire.Raw(object).Field("name"); !ok || json.Unmarshal(said, &name) != nil {
		return false
	}
	return s.spelt.isIn(name)
}

// heardText is a text in small letters without its accents, and the same with ue for ü. web/src/spelling.ts has them for the pages.
type heardText [2]string

func (h heardText) isIn(name string) bool {
	has := asHeard(name)
	return h[0] != "" && (strings.Contains(has[0], h[0]) || strings.Contains(has[1], h[1]))
}

func asHeard(text string) heardText {
	parted := strings.ReplaceAll(norm.NFD.String(strings.ToLower(text)), "ß", "ss")
	bare := func(r rune) rune {
		if r >= '\u0300' && r <= '\u036f' { // the block of combining accents
			return -1
		}
		return r
	}
	return heardText{strings.Map(bare, parted), strings.Map(bare, strings.ReplaceAll(parted, "\u0308", "e"))}
}

// words are members that say what an object is, in words of the API: whoever looks for "gift"
// does not mean every gift card.
var words = []string{"object", "type", "campaign_type", "status", "result", "effect", "data_ref", "url", "assets", stateMember}

func (s search) isIn(value any) bool {
	switch value := value.(type) {
	case string:
		return strings.Contains(strings.ToLower(value), s.text)
	case []any:
		return slices.ContainsFunc(value, s.isIn)
	case map[string]any:
		for key, member := range value {
			if !slices.Contains(words, key) && s.isIn(member) && !s.isChanceIn(key, member) {
				return true
			}
		}
	}
	return false
}

// drawn is an id that Scrip has made, in small letters.
var drawn = regexp.MustCompile(`^[a-z_]+_[0-9a-z]{16,}$`)

// idPartMin is the least that is taken for a piece of an id. Four letters that somebody reads out are in one id of some ten thousand.
const idPartMin = 6

// isChanceIn says whether the text is in a member only because ids have all sorts of letters.
func (s search) isChanceIn(key string, member any) bool {
	id, _ := member.(string)
	isID := key == "id" || strings.HasSuffix(key, "_id") && key != "source_id"
	return isID && len(s.text) < idPartMin && !strings.Contains(s.text, "_") && drawn.MatchString(strings.ToLower(id))
}
