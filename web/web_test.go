package web

import (
	"crypto/sha256"
	"encoding/hex"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/encoding/codeimage"
)

// Without it a change of the console is committed and never served.
func TestTheBuiltFilesAreCurrent(t *testing.T) {
	names := []string{"index.html", "my.html", "till.html", "package.json", "package-lock.json", "vite.config.ts", "tsconfig.json"}
	for _, folder := range []string{"src", "public"} {
		err := fs.WalkDir(os.DirFS("."), folder, func(name string, d fs.DirEntry, err error) error {
			if err == nil && !d.IsDir() && d.Name() != "schema.d.ts" {
				names = append(names, name)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	slices.Sort(names)
	sum := sha256.New()
	for _, name := range names {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		sum.Write([]byte(name + "\x00"))
		sum.Write(text)
		sum.Write([]byte{0})
	}
	files, err := Files()
	if err != nil {
		t.Fatal(err)
	}
	noted, err := fs.ReadFile(files, "sources.sha256")
	if err != nil {
		t.Fatal(err)
	}
	if strings.TrimSpace(string(noted)) != hex.EncodeToString(sum.Sum(nil)) {
		t.Error("dist was built of other sources: run make web, and commit it")
	}
}

// Without it a new till shows its scanner something else than it waits for, and refuses every one.
func TestNewRegisterScannerCheck(t *testing.T) {
	page, err := os.ReadFile("src/pos/new-till.tsx")
	if err != nil {
		t.Fatal(err)
	}
	said := regexp.MustCompile(`const expected = '(.+)'`).FindSubmatch(page)
	if said == nil {
		t.Fatal("new-till.tsx does not say what the pictures say")
	}
	f := func(name string, draw func(string) (*codeimage.Image, error)) {
		t.Helper()
		image, err := draw(string(said[1]))
		if err != nil {
			t.Fatal(err)
		}
		shown, err := os.ReadFile("public/" + name)
		if err != nil {
			t.Fatal(err)
		}
		if string(shown) != string(image.SVG()) {
			t.Errorf("%s is not the picture of %s. It has to be:\n%s", name, said[1], image.SVG())
		}
	}
	f("scanner-qr.svg", codeimage.QR)
	f("scanner-barcode.svg", codeimage.Barcode)
}
