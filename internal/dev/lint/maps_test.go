package lint

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestPackageDocsNameExistingFiles(t *testing.T) {
	report(t, checkMaps(repository(t)))
}

// mapped is a file as a doc.go names it, alone or with its folder. apply_….go stands for all files that begin so.
var mapped = regexp.MustCompile(`[\w/-]*\w…?\.go\b`)

// checkMaps reports files that a doc.go names and that do not exist.
func checkMaps(tr *tree) (found []finding) {
	named := map[string][]string{} // by folder
	for _, f := range tr.files {
		if path.Base(f.path) == "doc.go" && f.ast.Doc != nil {
			named[f.dir()] = mapped.FindAllString(f.ast.Doc.Text(), -1)
		}
	}
	for _, f := range tr.files {
		if path.Base(f.path) != "doc.go" {
			continue
		}
		for _, name := range named[f.dir()] {
			if !leadsSomewhere(tr, f.dir(), name) {
				found = append(found, finding{f.path, fmt.Sprintf("there is no %s: name the file that has its work now", name)})
			}
		}
	}
	return found
}

// standsFor reports whether a name of a map means a file.
func standsFor(name, file string) bool {
	begin, family := strings.CutSuffix(name, "….go")
	return name == file || family && strings.HasPrefix(file, begin)
}

// leadsSomewhere reports whether there is a file of the name: in the folder, or where the name has a folder itself, below any.
func leadsSomewhere(tr *tree, dir, name string) bool {
	folder, base := path.Split(name)
	return slices.ContainsFunc(tr.files, func(f *goFile) bool {
		if !standsFor(base, path.Base(f.path)) {
			return false
		}
		return folder == "" && f.dir() == dir || folder != "" && strings.HasSuffix("/"+path.Dir(f.path)+"/", "/"+folder)
	})
}
