package httpapi

import (
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/internal/i18n/languages"
)

// Custom translations are inlined in the page, so they need no extra request and work offline.

const languagesTag = `<script type="application/json" id="languages">`

type pageLanguage struct {
	Tag   string          `json:"tag"`
	Name  string          `json:"name"`
	Words languages.Words `json:"words"`
	// Said translates server messages for the console.
	Said languages.Words `json:"said,omitempty"`
}

// languagesOfPages returns languagesTag plus its JSON, keyed by index file. < is escaped, so no
// string can close the element.
func languagesOfPages(added languages.Set) (map[string][]byte, error) {
	byPage := map[string][]pageLanguage{}
	for _, l := range added {
		for index, page := range map[string]pageLanguage{"index.html": {Words: l.Console, Said: l.Server}, "till.html": {Words: l.Till}, "my.html": {Words: l.Customer}} {
			if page.Tag, page.Name = l.Tag, l.Name; len(page.Words) > 0 {
				byPage[index] = append(byPage[index], page)
			}
		}
	}
	elements := map[string][]byte{}
	for index, all := range byPage {
		text, err := json.Marshal(all)
		if err != nil {
			return nil, fmt.Errorf("the languages of %s: %w", index, err)
		}
		elements[index] = append([]byte(languagesTag), text...)
	}
	return elements, nil
}
