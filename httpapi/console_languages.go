package httpapi

import (
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/languages"
)

// A page brings along its words of the languages that a shop has added: so it asks for nothing more, and has them without network.

// languagesPlace begins the element that has them.
const languagesPlace = `<script type="application/json" id="languages">`

type pageLanguage struct {
	Tag   string          `json:"tag"`
	Name  string          `json:"name"`
	Words languages.Words `json:"words"`
	// Said is what the server says, for the console.
	Said languages.Words `json:"said,omitempty"`
}

// languagesOfPages returns languagesPlace with its content, by the file of each page that has any. No text ends the element: < is escaped.
func languagesOfPages(added languages.Set) (map[string][]byte, error) {
	of := map[string][]pageLanguage{}
	for _, l := range added {
		for index, page := range map[string]pageLanguage{"index.html": {Words: l.Console, Said: l.Server}, "till.html": {Words: l.Till}, "my.html": {Words: l.Customer}} {
			if page.Tag, page.Name = l.Tag, l.Name; len(page.Words) > 0 {
				of[index] = append(of[index], page)
			}
		}
	}
	elements := map[string][]byte{}
	for index, all := range of {
		text, err := json.Marshal(all)
		if err != nil {
			return nil, fmt.Errorf("the languages of %s: %w", index, err)
		}
		elements[index] = append([]byte(languagesPlace), text...)
	}
	return elements, nil
}
