package server

import (
	"fmt"
	"log/slog"
	"os"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/i18n/languages"
	"github.com/scrip-engine/scrip/web"
)

// EnglishTexts returns every translatable text.
func EnglishTexts() (*languages.File, error) {
	pages, err := web.Words()
	if err != nil {
		return nil, err
	}
	return languages.English(pages, engine.ShopperSentences())
}

// readLanguages loads the --languages directory, if set.
func readLanguages(folder string, log *slog.Logger) (languages.Set, error) {
	if folder == "" {
		return nil, nil
	}
	english, err := EnglishTexts()
	if err != nil {
		return nil, err
	}
	all, err := languages.Read(os.DirFS(folder), english)
	if err != nil {
		return nil, fmt.Errorf("--languages %s: %w", folder, err)
	}
	for _, l := range all {
		if len(l.Unfit) > 0 {
			log.Warn("invalid translations fall back to English; list them with scrip language check", "language", l.Tag, "texts", len(l.Unfit), "first", l.Unfit[0])
		}
	}
	return all, nil
}
