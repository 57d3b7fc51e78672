package main

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

func main() {
	tree := flag.String("tree", "..", "source tree to look at")
	binary := flag.String("binary", "../bin/scrip", "program that was built from it")
	releases := flag.String("releases", "../compat", "folder of what releases offered")
	record := flag.String("record", "", "write what the tree offers under this release's name, instead of checking")
	exports := flag.Bool("exports", false, "write the new exports of frozen packages to "+exportsFile+", instead of checking")
	flag.Parse()

	var err error
	if *exports {
		err = writeExports(*tree, *releases)
	} else {
		err = run(*tree, *binary, *releases, *record)
	}

	if err != nil {
		fmt.Fprintln(os.Stderr, "compat:", err)
		os.Exit(1)
	}
}

func run(dir, binary, releases, record string) error {
	binary, err := filepath.Abs(binary)
	if err != nil {
		return err
	}
	now, err := inspect(dir, binary)
	if err != nil {
		return err
	}
	if record != "" {
		return errors.Join(now.write(filepath.Join(releases, record)), writeExports(dir, releases))
	}
	folders, err := filepath.Glob(filepath.Join(releases, "*", "commands.txt.gz"))
	if err != nil || len(folders) == 0 {
		return errors.Join(err, fmt.Errorf("%s has no release", releases))
	}
	var broken int
	var names []string
	for _, file := range folders {
		folder := filepath.Dir(file)
		found, err := now.compareRelease(folder)
		if err != nil {
			return fmt.Errorf("%s: %w", folder, err)
		}
		for _, f := range found {
			fmt.Printf("%s: %s %s\n", filepath.Base(folder), f.key, f.text)
		}
		broken += len(found)
		names = append(names, filepath.Base(folder))
	}
	if broken > 0 {
		return fmt.Errorf("%d things that a release offered are no longer so: keep the old name beside the new one, marked as deprecated, "+
			"or enter a change that must be in allowed.txt with its reason (compat/README.md)", broken)
	}
	fmt.Println("compat: the tree has all that these releases offered:", strings.Join(names, ", "))
	return checkExports(now.tree, releases)
}

// surface is the public interface of a build.
type surface struct {
	program *program
	tree    *tree
	facts   map[string]facts // by the name of their file
}

func inspect(dir, binary string) (*surface, error) {
	s := &surface{program: &program{path: binary}, facts: map[string]facts{}}
	var err error
	if s.facts["commands.txt.gz"], err = commands(s.program); err != nil {
		return nil, err
	}
	if s.facts["routes.txt.gz"], err = routes(filepath.Join(dir, "docs/openapi.yaml")); err != nil {
		return nil, err
	}
	if s.facts["answers.txt.gz"], s.facts["metrics.txt.gz"], err = session(binary, s.facts["routes.txt.gz"]); err != nil {
		return nil, err
	}
	s.tree, err = load(dir)
	return s, err
}

// apiFolder has a file for each package.
const apiFolder = "api"

func (s *surface) write(folder string) error {
	files, err := declare(s.tree)
	if err != nil {
		return err
	}
	for path, text := range files {
		name := filepath.Join(folder, apiFolder, path+".txt")
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, text, 0o644)); err != nil {
			return err
		}
	}
	for name, f := range s.facts {
		if err := f.write(filepath.Join(folder, name)); err != nil {
			return err
		}
	}
	return nil
}

// compareRelease returns breaking changes from the release in folder, except those allowed.
func (s *surface) compareRelease(folder string) (found []finding, err error) {
	for name, now := range s.facts {
		was, err := readFacts(filepath.Join(folder, name))
		if err != nil {
			return nil, err
		}
		if name == "commands.txt.gz" {
			restateChoices(was)
			if err := addHidden(s.program, was, now); err != nil {
				return nil, err
			}
		}
		found = append(found, compare(was, now)...)
	}
	files, err := readAPI(os.DirFS(filepath.Join(folder, apiFolder)))
	if err != nil {
		return nil, err
	}
	lost, err := diffGoAPI(s.tree, files)
	if err != nil {
		return nil, err
	}
	allowed, err := os.ReadFile(filepath.Join(folder, "allowed.txt"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	return except(append(found, lost...), allowed), nil
}

func readAPI(folder fs.FS) (map[string][]byte, error) {
	files := map[string][]byte{}
	return files, fs.WalkDir(folder, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		files[strings.TrimSuffix(name, ".txt")], err = fs.ReadFile(folder, name)
		return err
	})
}

// except drops the findings that allowed.txt names, a line each: its key, " # " and the
// reason. A line without a finding or a reason is a finding itself.
func except(found []finding, allowed []byte) (rest []finding) {
	excused := map[string]bool{}
	for line := range bytes.Lines(allowed) {
		key, reason, _ := strings.Cut(strings.TrimSpace(string(line)), " # ")
		if key == "" || strings.HasPrefix(key, "#") {
			continue
		}
		excused[key] = false
		if reason == "" {
			rest = append(rest, finding{"allowed.txt: " + key, "has no reason"})
		}
	}
	for _, f := range found {
		key := f.key
		if _, listed := excused[key]; !listed {
			key = f.groupKey()
		}
		if _, listed := excused[key]; listed {
			excused[key] = true
			continue
		}
		rest = append(rest, f)
	}
	for key, used := range excused { // order: the caller prints all of them
		if !used {
			rest = append(rest, finding{"allowed.txt: " + key, "excuses nothing"})
		}
	}
	return rest
}

// groupKey returns "package P * added" for a method added to an interface of package P, and the
// finding's own key otherwise. Excusing the group for an old release hides no later addition,
// because the comparison with the newest release reports it.
func (f finding) groupKey() string {
	rest, isPackage := strings.CutPrefix(f.key, "package ")
	if !isPackage || f.text != "added" {
		return f.key
	}
	path, _, _ := strings.Cut(rest, " ")
	return "package " + path + " * added"
}
