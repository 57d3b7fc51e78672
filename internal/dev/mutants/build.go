package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// mutantEnv selects the active mutant in a test binary.
const mutantEnv = "SCRIP_MUTANT"

// Building takes longer than running, and inlining is about half of it. Without inlining some code
// allocates more, so a test that counts allocations cannot be a mutant's test.
const (
	quickCompile = "-gcflags=./...=-e -l -dwarf=false"
	quickLink    = "-ldflags=-s -w"
)

// binaries holds test binaries with all compatible mutants compiled in. Separate builds would take
// almost an hour and tens of gigabytes of cache.
type binaries struct {
	tests    map[string]testBinary // by the package as the list names it
	embedded map[string]bool       // compiled-in mutants, by name
	rejected map[string]verdict    // mutants that are stale or do not compile
}

type testBinary struct {
	ImportPath, Dir string
	binary          string
}

// build weaves the mutants into the tests and builds them, into scratch.
func (r runner) build(ctx context.Context, scratch string, list []mutant) (*binaries, error) {
	b := &binaries{tests: map[string]testBinary{}, embedded: map[string]bool{}, rejected: map[string]verdict{}}
	for {
		packages, overlay, err := r.weaveAll(scratch, list, b)
		if err != nil || len(packages) == 0 {
			return b, err
		}
		args := []string{"test", "-c", "-o", scratch + "/", "-overlay=" + overlay, "-vet=off", quickCompile, quickLink}
		_, stderr, err := runGo(ctx, r.root, os.Environ(), append(args, packages...))
		if ctx.Err() != nil {
			return nil, errors.New("interrupted")
		}
		if err == nil {
			return b, r.find(ctx, scratch, packages, b)
		}
		// An error in a mutant's lines names the mutant in place of the file.
		before := len(b.rejected)
		for name := range b.embedded {
			if strings.Contains(stderr.String(), "/"+name+mutantLines+":") || strings.Contains(stderr.String(), "\n"+name+mutantLines+":") {
				b.rejected[name] = verdict{reason: "does not compile", output: stderr.String()}
			}
		}
		if len(b.rejected) == before {
			return nil, fmt.Errorf("build the tests: %w\n%s", err, stderr)
		}
	}
}

// weaveAll writes an overlay of all valid mutants. It returns the packages to build and the
// overlay's path.
func (r runner) weaveAll(scratch string, list []mutant, b *binaries) (packages []string, overlay string, err error) {
	clear(b.embedded)
	byFile := map[string][]mutant{}
	for _, m := range list {
		if _, rejected := b.rejected[m.name]; !rejected {
			byFile[m.file] = append(byFile[m.file], m)
		}
	}
	files := map[string]string{}
	for file, mutants := range byFile {
		content, err := os.ReadFile(filepath.Join(r.root, filepath.FromSlash(file)))
		if errors.Is(err, os.ErrNotExist) {
			for _, m := range mutants {
				b.rejected[m.name] = verdict{reason: "stale: there is no " + file}
			}
			continue
		}
		if err != nil {
			return nil, "", err
		}
		w, err := newWeaver(file, string(content))
		if err != nil {
			return nil, "", err
		}
		for _, m := range mutants {
			mutated, err := m.apply(string(content))
			if err != nil {
				b.rejected[m.name] = verdict{reason: err.Error()}
				continue
			}
			if m.needsOwnBuild() || !w.add(m.name, mutated) {
				continue
			}
			b.embedded[m.name] = true
			if !slices.Contains(packages, m.test[0]) {
				packages = append(packages, m.test[0])
			}
		}
		files[file] = w.text()
		files[path.Join(path.Dir(file), "mutantawake.go")] = "package " + w.packageName() +
			"\n\nimport \"os\"\n\nvar mutantAwake = os.Getenv(\"" + mutantEnv + "\")\n"
	}
	overlay, err = r.writeOverlay(scratch, files)
	return packages, overlay, err
}

// find records each package's test binary.
func (r runner) find(ctx context.Context, scratch string, packages []string, b *binaries) error {
	for _, name := range packages {
		stdout, stderr, err := runGo(ctx, r.root, os.Environ(), []string{"list", "-json=ImportPath,Dir", name})
		if err != nil {
			return fmt.Errorf("go list %s: %w\n%s", name, err, stderr)
		}
		var test testBinary
		if err := json.Unmarshal(stdout.Bytes(), &test); err != nil {
			return fmt.Errorf("go list %s: %w", name, err)
		}
		test.binary = filepath.Join(scratch, path.Base(test.ImportPath)+".test")
		b.tests[name] = test
	}
	return nil
}

// writeOverlay writes the files and a go -overlay manifest, whose path it returns.
func (r runner) writeOverlay(scratch string, files map[string]string) (string, error) {
	replace := map[string]string{}
	for file, content := range files {
		there, err := filepath.Abs(filepath.Join(r.root, filepath.FromSlash(file)))
		if err != nil {
			return "", err
		}
		here := filepath.Join(scratch, strings.ReplaceAll(file, "/", "+"))
		if err := os.WriteFile(here, []byte(content), 0o600); err != nil {
			return "", err
		}
		replace[there] = here
	}
	overlay, err := json.Marshal(map[string]map[string]string{"Replace": replace})
	if err != nil {
		return "", err
	}
	name := filepath.Join(scratch, "overlay.json")
	return name, os.WriteFile(name, overlay, 0o600)
}
