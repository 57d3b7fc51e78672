package main

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/languages"
	"github.com/scrip-engine/scrip/web"
)

type languageCmds struct {
	English languageEnglishCmd `cmd:"" help:"Print all texts in English, as the file that you translate."`
	Check   languageCheckCmd   `cmd:"" help:"Say which texts of a file cannot be used, and which it lacks."`
}

type languageEnglishCmd struct{}

func englishTexts() (*languages.File, error) {
	pages, err := web.Words()
	if err != nil {
		return nil, err
	}
	return languages.English(pages, engine.ShopperSentences())
}

// Run prints the file. It asks nobody.
func (*languageEnglishCmd) Run(a *app) error {
	english, err := englishTexts()
	if err != nil {
		return err
	}
	out := json.NewEncoder(a.out)
	out.SetEscapeHTML(false)
	out.SetIndent("", "  ")
	return out.Encode(english)
}

type languageCheckCmd struct {
	File    string `arg:"" help:"The file, called by its language: fr.json, pt-BR.json."`
	Missing bool   `help:"Name each text that is missing."`
}

// Run fails if a text cannot be used. It asks nobody.
func (c *languageCheckCmd) Run(a *app) error {
	english, err := englishTexts()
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
		for _, why := range l.Unfit {
			t.field("Left out", why)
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
		err = fmt.Errorf("%s has texts that cannot be used: they stay English", c.File)
	}
	return err
}

// readLanguages reads the folder of --languages; "" is none.
func readLanguages(folder string, log *slog.Logger) (languages.Set, error) {
	if folder == "" {
		return nil, nil
	}
	english, err := englishTexts()
	if err != nil {
		return nil, err
	}
	all, err := languages.Read(os.DirFS(folder), english)
	if err != nil {
		return nil, fmt.Errorf("--languages %s: %w", folder, err)
	}
	for _, l := range all {
		if len(l.Unfit) > 0 {
			log.Warn("some texts of a language cannot be used and stay English: scrip language check names them", "language", l.Tag, "texts", len(l.Unfit), "first", l.Unfit[0])
		}
	}
	return all, nil
}
