package languages

import (
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/internal/delivery/mails"
)

// File holds the translations for one language. Missing entries fall back to English.
type File struct {
	// Name is the language's native name.
	Name  string      `json:"name"`
	Forms mails.Forms `json:"forms"`
	// Shoppers holds decline messages, keyed by their English text.
	Shoppers map[string]string     `json:"shoppers"`
	Mails    map[string]mails.Text `json:"mails"`
	Pages
}

// Pages holds the strings sent to browsers.
type Pages struct {
	Customer Words `json:"customer,omitempty"`
	Till     Words `json:"till,omitempty"`
	Console  Words `json:"console,omitempty"`
	// Server holds server messages shown in the console, keyed by their English text.
	Server Words `json:"server,omitempty"`
}

// Words maps keys to strings, lists of strings or nested Words.
type Words = map[string]any

// English returns the complete source file. pages is the JSON of Pages produced by the web build.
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
