package main

import (
	"bytes"
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// unusedKeyMarker begins the page of a key that this version never returns.
const unusedKeyMarker = "\n\nThis version never returns this key"

func main() {
	log.SetFlags(0)
	docs := flag.String("docs", "", "the folder of the pages")
	flag.Parse()
	if err := write(*docs); err != nil {
		log.Fatal(err)
	}
}

func write(docs string) error {
	reasons, err := readReasons(filepath.Join(docs, "../../internal/coupon/outcome.go"))
	if err != nil {
		return err
	}
	keys, err := keyTable(docs)
	if err != nil {
		return err
	}
	page := filepath.Join(docs, "README.md")
	text, err := os.ReadFile(page)
	if err == nil {
		text, err = replaceSection(text, "precedence", precedenceTable(reasons))
	}
	if err == nil {
		text, err = replaceSection(text, "keys", keys)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", page, err)
	}
	return os.WriteFile(page, text, 0o644)
}

func replaceSection(page []byte, name string, table []byte) ([]byte, error) {
	begin := []byte("<!-- " + name + ": written by internal/dev/errordoc -->\n")
	end := []byte("<!-- /" + name + " -->\n")
	head, rest, found := bytes.Cut(page, begin)
	_, tail, closed := bytes.Cut(rest, end)
	if !found || !closed {
		return nil, fmt.Errorf("no place between %q and %q", begin, end)
	}
	return bytes.Join([][]byte{head, begin, table, end, tail}, nil), nil
}

// readReasons returns each outcome's trailing comment, keyed by numeric value.
func readReasons(path string) (map[string]string, error) {
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments)
	if err != nil {
		return nil, err
	}
	reasons := map[string]string{}
	ast.Inspect(file, func(n ast.Node) bool {
		if spec, ok := n.(*ast.ValueSpec); ok && spec.Comment != nil && len(spec.Values) == 1 {
			if number, ok := spec.Values[0].(*ast.BasicLit); ok {
				reasons[number.Value] = strings.TrimSpace(spec.Comment.Text())
			}
		}
		return true
	})
	return reasons, nil
}

// nonRedemptionOutcomes are unused or apply only to other operations.
var nonRedemptionOutcomes = []coupon.Outcome{
	coupon.DuplicateFound, coupon.CodeBlocked, coupon.LastKey, coupon.AlreadyRolledBack, coupon.InvalidRollback, coupon.InvalidAmount,
	coupon.CustomerRules,
}

func precedenceTable(reasons map[string]string) []byte {
	var b bytes.Buffer
	b.WriteString("\n| | key | reason |\n|---|---|---|\n")
	n := 0
	for _, o := range coupon.Precedence() {
		if slices.Contains(nonRedemptionOutcomes, o) {
			continue
		}
		n++
		fmt.Fprintf(&b, "| %d | [%s](%s.md) | %s |\n", n, o.Key(), o.Key(), reasons[fmt.Sprint(uint16(o))])
	}
	b.WriteByte('\n')
	return b.Bytes()
}

func keyTable(docs string) ([]byte, error) {
	var b bytes.Buffer
	b.WriteString("\n| key | HTTP | family | meaning |\n|---|---|---|---|\n")
	for _, k := range wire.Keys() {
		page, err := os.ReadFile(filepath.Join(docs, k.Key+".md"))
		if err != nil {
			return nil, err
		}
		note := ""
		if bytes.Contains(page, []byte(unusedKeyMarker)) {
			note = " (not returned by this version)"
		}
		fmt.Fprintf(&b, "| [%s](%s.md) | %d | %s | %s%s |\n", k.Key, k.Key, k.Status, k.Family, k.Message, note)
	}
	b.WriteByte('\n')
	return b.Bytes(), nil
}
