package web

import (
	"compress/gzip"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/scrip-engine/scrip/internal/i18n/languages"
)

// A translation of a released version has that version's keys, placeholders and plural forms.
// Loading the released English texts as a translation shows that all of them are still accepted.
func TestReleasedKeysAndPlaceholders(t *testing.T) {
	eachReleasedText(t, checkReleasedKeys)
}

// eachReleasedText runs check on the English texts of every release that has language files.
func eachReleasedText(t *testing.T, check func(*testing.T, languages.Pages)) {
	t.Parallel()

	files, err := filepath.Glob("testdata/words-*.json.gz")
	if err != nil || len(files) == 0 {
		t.Fatalf("found %d released texts: %v", len(files), err)
	}

	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) { check(t, readPages(t, file)) })
	}
}

func checkReleasedKeys(t *testing.T, released languages.Pages) {
	words, err := Words()
	if err != nil {
		t.Fatal(err)
	}
	english, err := languages.English(words, nil)
	if err != nil {
		t.Fatal(err)
	}
	released.Server = nil // covered by TestReleasedMessageKeys
	file, err := json.Marshal(released)
	if err != nil {
		t.Fatal(err)
	}
	loaded, err := languages.ReadFile(fstest.MapFS{"fr.json": {Data: file}}, "fr.json", english)
	if err != nil {
		t.Fatal(err)
	}
	if len(loaded.Console) == 0 || len(loaded.Till) == 0 || len(loaded.Customer) == 0 {
		t.Fatal("a section of the released texts is empty")
	}
	for _, rejected := range withoutRemoved(t, loaded.Unfit) {
		t.Error(rejected)
	}
}

func readPages(t *testing.T, name string) languages.Pages {
	t.Helper()
	f, err := os.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	unzipped, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	var pages languages.Pages
	if err := json.NewDecoder(unzipped).Decode(&pages); err != nil {
		t.Fatal(err)
	}
	return pages
}
