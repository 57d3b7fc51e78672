package languages

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/language"
	"golang.org/x/text/language/display"
	"golang.org/x/text/transform"
)

const (
	// filesMax limits page size, since each page includes every language.
	filesMax = 32
	// fileBytesMax is several times the English file at three bytes per character.
	fileBytesMax = 2 << 20
	extension    = ".json"
)

// Language is a validated translation file.
type Language struct {
	Tag string // as fr or pt-BR
	File
	// Unfit lists dropped translations with reasons (LA2). Missing lists untranslated keys.
	Unfit, Missing []string
}

// Read loads the .json files in folder.
func Read(folder fs.FS, english *File) (Set, error) {
	entries, err := fs.ReadDir(folder, ".")
	if err != nil {
		return nil, err
	}
	var all Set
	for _, entry := range entries {
		if name := entry.Name(); strings.HasPrefix(name, ".") || !strings.HasSuffix(strings.ToLower(name), extension) {
			continue
		}
		if len(all) == filesMax {
			return nil, fmt.Errorf("there are more than %d languages", filesMax)
		}
		l, err := ReadFile(folder, entry.Name(), english)
		if err != nil {
			return nil, err
		}
		if all.byTag(l.Tag) != nil {
			return nil, fmt.Errorf("%s: another file already defines the language %s", entry.Name(), l.Tag)
		}
		all = append(all, l)
	}
	return all, nil
}

// ReadFile loads one file, named after its language tag.
func ReadFile(folder fs.FS, name string, english *File) (*Language, error) {
	tag, err := language.Parse(strings.TrimSuffix(strings.ToLower(name), extension))
	if err != nil || tag == language.Und {
		return nil, fmt.Errorf("%s: the file name must be a language tag, such as fr.json or pt-BR.json", name)
	}
	text, err := readText(folder, name)
	if err != nil {
		return nil, err
	}
	l := &Language{Tag: tag.String()}
	reader := json.NewDecoder(bytes.NewReader(text))
	reader.DisallowUnknownFields()
	if err := reader.Decode(&l.File); err != nil {
		return nil, fmt.Errorf("%s%s: %w", name, lineOf(text, err), err)
	}
	if reader.More() {
		return nil, fmt.Errorf("%s: unexpected data after the closing brace", name)
	}
	if l.Name == "" || l.Name == english.Name { // unchanged from the English template
		l.Name = cmp.Or(display.Self.Name(tag), l.Tag)
	}
	l.pruneInvalid(english)
	return l, nil
}

// readText reads a file as UTF-8, or in the encoding given by its byte order mark.
func readText(folder fs.FS, name string) ([]byte, error) {
	f, err := folder.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(transform.NewReader(f, unicode.BOMOverride(unicode.UTF8.NewDecoder())), fileBytesMax+1))
	switch {
	case err != nil:
		return nil, fmt.Errorf("%s: %w", name, err)
	case len(text) > fileBytesMax:
		return nil, fmt.Errorf("%s has more than %d MiB", name, fileBytesMax>>20)
	case bytes.Contains(text, []byte("\uFFFD")):
		return nil, fmt.Errorf("%s is not saved as UTF-8", name)
	}
	return text, nil
}

func lineOf(text []byte, err error) string {
	var at int64
	if e, ok := errors.AsType[*json.SyntaxError](err); ok {
		at = e.Offset
	} else if e, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		at = e.Offset
	} else {
		return ""
	}
	return fmt.Sprintf(", line %d", 1+bytes.Count(text[:min(at, int64(len(text)))], []byte("\n")))
}
