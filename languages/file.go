package languages

import (
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/mails"
)

// File is all words of one language. What it lacks stays English.
type File struct {
	// Name is what the language calls itself.
	Name  string      `json:"name"`
	Forms mails.Forms `json:"forms"`
	// Shoppers has the sentences of refusals, by the English ones.
	Shoppers map[string]string     `json:"shoppers"`
	Mails    map[string]mails.Text `json:"mails"`
	Pages
}

// Pages are the words that browsers get.
type Pages struct {
	Customer Words `json:"customer,omitempty"`
	Till     Words `json:"till,omitempty"`
	Console  Words `json:"console,omitempty"`
	// Server has what the server says in the console, by the English sentences.
	Server Words `json:"server,omitempty"`
}

// Words are texts by their names, lists of texts, and further words.
type Words = map[string]any

// English is the file with all texts that there are. pages is the JSON of Pages that the build of package web has written.
func English(pages []byte, shopperSentences []string) (*File, error) {
	f := &File{Name: "English", Forms: mails.FormsOf(mails.English), Shoppers: map[string]string{}, Mails: map[string]mails.Text{}}
	if err := json.Unmarshal(pages, &f.Pages); err != nil {
		return nil, fmt.Errorf("parse the English UI strings: %w", err)
	}
	for _, sentence := range shopperSentences {
		f.Shoppers[sentence] = sentence
	}
	for _, kind := range mails.Kinds() {
		f.Mails[kind.Name] = kind.In[mails.English]
	}
	return f, nil
}
