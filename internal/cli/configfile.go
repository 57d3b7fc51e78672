package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"

	"github.com/alecthomas/kong"
	"go.yaml.in/yaml/v4"

	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

// configBytesMax bounds the configuration file: two dozen lines and comments.
const configBytesMax = 1 << 20

// fileResolver supplies configuration file values to kong. kong ranks resolvers above the
// environment, so it yields when a variable is set (K2).
type fileResolver struct {
	model  *kong.Application
	path   string
	values map[string]fileValue
}

type fileValue struct {
	text string
	line int
}

// Validate is part of kong.Resolver. The keys were checked by load.
func (r *fileResolver) Validate(*kong.Application) error { return nil }

// Resolve returns the file's value of a flag, or nil.
func (r *fileResolver) Resolve(_ *kong.Context, _ *kong.Path, flag *kong.Flag) (any, error) {
	v, ok := r.values[flag.Name]
	if !ok || !isSetting(flag) || variable(flag) != "" {
		return nil, nil
	}
	return v.text, nil
}

// isSetting reports whether flag is allowed in the file. Per-call flags have no environment
// variable.
func isSetting(flag *kong.Flag) bool { return len(flag.Envs) > 0 && flag.Name != "config" }

// variable returns the name of the flag's variable if that is set.
func variable(flag *kong.Flag) string {
	for _, name := range flag.Envs {
		if _, ok := os.LookupEnv(name); ok {
			return name
		}
	}
	return ""
}

// load parses the file, a flat mapping of setting names to scalars.
func (r *fileResolver) load(path string) error {
	text, err := server.ReadBounded(path, configBytesMax)
	if err != nil {
		return usage(fmt.Errorf("configuration file: %w", err))
	}
	r.path, r.values = path, map[string]fileValue{}
	doc, err := document(text)
	if err != nil {
		return usage(fmt.Errorf("configuration file %s: %s", path, quotedAnchor.ReplaceAllString(err.Error(), "a value that begins with * or & needs quotes")))
	}
	if doc == nil {
		return nil // nothing but comments
	}
	if errs := r.read(doc); len(errs) > 0 {
		return usage(fmt.Errorf("configuration file %s: %w", path, errors.Join(errs...)))
	}
	return nil
}

// quotedAnchor matches YAML errors that echo a value, which may be a password.
var quotedAnchor = regexp.MustCompile(`(unknown )?anchor '.*'.*`)

// document returns the one document of the file, or nil if it is empty.
func document(text []byte) (*yaml.Node, error) {
	loader, err := yaml.NewLoader(bytes.NewReader(text))
	if err != nil {
		return nil, err
	}
	var doc, second yaml.Node
	if err := loader.Load(&doc); errors.Is(err, io.EOF) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	if err := loader.Load(&second); !errors.Is(err, io.EOF) {
		return nil, errors.Join(errors.New("it has more than one document"), err)
	}
	if len(doc.Content) == 0 || doc.Content[0].Tag == "!!null" {
		return nil, nil
	}
	return doc.Content[0], nil
}

func (r *fileResolver) read(m *yaml.Node) (errs []error) {
	if m.Kind != yaml.MappingNode {
		return []error{errors.New("it must have lines of the form 'name: value'")}
	}
	known := r.settings()
	for i := 0; i+1 < len(m.Content); i += 2 {
		key, value := m.Content[i], m.Content[i+1]
		switch _, duplicate := r.values[key.Value]; {
		case removedFlags[key.Value] != "":
			errs = append(errs, fmt.Errorf("line %d: %w", key.Line, removedFlagError(key.Value)))
		case !slices.Contains(known, key.Value):
			text := fmt.Sprintf("line %d: unknown setting %q", key.Line, key.Value)
			if near := wire.Nearest(key.Value, known); near != "" {
				text += fmt.Sprintf("; did you mean %q?", near)
			}
			errs = append(errs, errors.New(text))
		case duplicate:
			errs = append(errs, fmt.Errorf("line %d: %s is set twice", key.Line, key.Value))
		case value.Kind != yaml.ScalarNode || value.Tag == "!!null":
			errs = append(errs, fmt.Errorf("line %d: %s must have one value", key.Line, key.Value))
		default:
			r.values[key.Value] = fileValue{text: value.Value, line: key.Line}
		}
	}
	return errs
}

// settings returns the setting names of all commands.
func (r *fileResolver) settings() (names []string) {
	var walk func(n *kong.Node)
	walk = func(n *kong.Node) {
		for _, flag := range n.Flags {
			if isSetting(flag) && !slices.Contains(names, flag.Name) {
				names = append(names, flag.Name)
			}
		}
		for _, child := range n.Children {
			walk(child)
		}
	}
	walk(r.model.Node)
	return names
}
