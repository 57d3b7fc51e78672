package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/scrip-engine/scrip/internal/i18n/languages"
	"github.com/scrip-engine/scrip/internal/server"
)

type languageCmds struct {
	English languageEnglishCmd `cmd:"" help:"Print the English strings as a translation template."`
	Check   languageCheckCmd   `cmd:"" help:"Report invalid and missing translations in a language file."`
}

type languageEnglishCmd struct{}

// Run prints the English translation file.
func (*languageEnglishCmd) Run(a *app) error {
	english, err := server.EnglishTexts()
	if err != nil {
		return err
	}
	out := json.NewEncoder(a.out)
	out.SetEscapeHTML(false)
	out.SetIndent("", "  ")
	return out.Encode(english)
}

type languageCheckCmd struct {
	File    string `arg:"" help:"Language file, named by its language tag: fr.json, pt-BR.json."`
	Missing bool   `help:"List every missing translation."`
}

// Run validates a translation file offline.
func (c *languageCheckCmd) Run(a *app) error {
	english, err := server.EnglishTexts()
	if err != nil {
		return err
	}
	l, err := languages.ReadFile(os.DirFS(filepath.Dir(c.File)), filepath.Base(c.File), english)
	if err != nil {
		return err
	}
	found := struct {
		Language string   `json:"language"`
		Name     string   `json:"name"`
		Unfit    []string `json:"unfit"`
		Missing  []string `json:"missing"`
	}{l.Tag, l.Name, append([]string{}, l.Unfit...), append([]string{}, l.Missing...)}
	err = a.show(found, func(t *table) {
		t.field("Language", l.Tag+", "+l.Name)
		for _, reason := range l.Unfit {
			t.field("Skipped", reason)
		}
		if !c.Missing {
			t.field("Missing", len(l.Missing))
			return
		}
		for _, name := range l.Missing {
			t.field("Missing", name)
		}
	})
	if err == nil && len(l.Unfit) > 0 {
		err = fmt.Errorf("%s has invalid translations, which fall back to English", c.File)
	}
	return err
}
