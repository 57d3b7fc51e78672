//go:build e2e

package lint

import (
	"io/fs"
	"os"
	"os/exec"
	"path"
	"strings"
	"testing"
)

// A release has only part of the tree, so links that work in the repository can break in it.
func TestReleaseDocsHaveNoBrokenLinks(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if out, err := exec.Command(path.Join(root, "tools/scripts/dist-docs.sh"), "v9.9.9", dir).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	files, release := os.DirFS(dir), &tree{texts: map[string][]byte{}}
	err := fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, err error) error {
		if err == nil && path.Ext(name) == ".md" {
			release.texts[name], err = fs.ReadFile(files, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if readme := string(release.texts["README.md"]); !strings.HasPrefix(readme, "# Scrip v9.9.9\n") {
		t.Errorf("the release has the wrong README:\n%s", readme)
	}
	exists := func(name string) bool {
		_, err := fs.Stat(files, name)
		return err == nil
	}
	for name, text := range release.texts {
		for _, link := range linkTarget.FindAllStringSubmatch(fencedCode.ReplaceAllString(string(text), ""), -1) {
			if problem := checkLink(release, name, link[1], exists); problem != "" {
				t.Errorf("%s: the link %s %s; see tools/scripts/dist-docs.sh", name, link[1], problem)
			}
		}
	}
}
