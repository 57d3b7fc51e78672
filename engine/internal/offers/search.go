package offers

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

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
}

// readSearch returns what a filter looks for, if it names no field.
func readSearch(filter []byte) (search, bool) {
	var said map[string]string
	if json.Unmarshal(filter, &said) != nil || len(said) != 1 || said[SearchField] == "" {
		return search{}, false
	}
	text := strings.ToLower(said[SearchField])
	encoded := wire.AppendText(nil, text)
	return search{said[SearchField], text, encoded[1 : len(encoded)-1]}, true
}

// finds asks about an object, given as its JSON. Most objects are told from that as a whole.
func (s search) finds(object []byte) bool {
	if !bytes.Contains(bytes.ToLower(object), s.encoded) {
		return false
	}
	var value any
	return json.Unmarshal(object, &value) == nil && s.isIn(value)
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
