package spreadsheet

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"
)

// XLSX is parsed here because Go libraries either load whole sheets to get cell types or stop
// silently on corruption. Tests compare against files written by excelize.

const zipMagic = "PK\x03\x04"

type workbook struct {
	parts   map[string]*zip.File // by lowercase name
	sheets  []sheetPart
	days    int // date offset: 1,462 in the 1904 date system
	formats []cellFormat
	texts   sharedStrings
	read    int64 // unpacked bytes of all parts
}

type sheetPart struct {
	name, part string
	hidden     bool
}

// otherArchives identifies non-XLSX archives by a characteristic part.
var otherArchives = []struct{ part, is string }{
	{"content.xml", "this is an OpenDocument file (.ods)" + saveAs},
	{"index/document.iwa", "this is a Numbers file: export it from Numbers as Excel (.xlsx) or CSV"},
	{"index.zip", "this is a Numbers file: export it from Numbers as Excel (.xlsx) or CSV"},
	{"xl/workbook.bin", "this is a binary workbook (.xlsb)" + saveAs},
	{"word/document.xml", "this is a text document (Word): copy its table into a spreadsheet, and save that as .xlsx or CSV UTF-8"},
}

func openWorkbook(file io.ReaderAt, size int64, o *Options) (*Table, error) {
	archive, err := zip.NewReader(file, size)
	if err != nil {
		return nil, damaged(err)
	}
	w := &workbook{parts: map[string]*zip.File{}}
	for _, part := range archive.File {
		w.parts[strings.ToLower(strings.TrimPrefix(part.Name, "/"))] = part
	}
	if w.parts["[content_types].xml"] == nil || w.parts["xl/workbook.bin"] != nil || w.parts["word/document.xml"] != nil {
		for _, other := range otherArchives {
			if w.parts[other.part] != nil {
				return nil, fileErrorf("%s", other.is)
			}
		}
		return nil, fileErrorf("this is a ZIP archive: unpack it, and import the file that is in it")
	}
	if err := w.readParts(); err != nil {
		return nil, err
	}
	if o.Sheet != "" {
		return w.openNamed(o)
	}
	return w.open(o)
}

func damaged(err error) error {
	var known *FileError
	if errors.As(err, &known) {
		return err
	}
	return fileErrorf("the workbook is damaged (%v)"+saveAs, err)
}

func (w *workbook) readParts() error {
	book, targets := "xl/workbook.xml", map[string]string{}
	err := w.elements("_rels/.rels", func(_ string, e *node) error {
		if strings.HasSuffix(e.attr("Type"), "/officeDocument") {
			book = strings.ToLower(strings.TrimPrefix(e.attr("Target"), "/"))
		}
		return nil
	})
	if err != nil {
		return err
	}
	folder, name := path.Split(book)
	err = w.elements(folder+"_rels/"+name+".rels", func(_ string, e *node) error {
		target := e.attr("Target")
		if !strings.HasPrefix(target, "/") {
			target = folder + target
		}
		target = strings.ToLower(strings.TrimPrefix(path.Clean(target), "/"))
		switch kind := e.attr("Type"); {
		case strings.HasSuffix(kind, "/worksheet"): // others are charts
			targets[e.attr("Id")] = target
		case strings.HasSuffix(kind, "/styles"):
			return w.readFormats(target)
		case strings.HasSuffix(kind, "/sharedStrings"):
			return w.texts.read(w, target)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return w.elements(book, func(_ string, e *node) error {
		switch string(e.name) {
		case "workbookPr":
			if on, _ := strconv.ParseBool(e.attr("date1904")); on {
				w.days = 1462
			}
		case "sheet":
			if len(w.sheets) == sheetsMax {
				return fileErrorf("the workbook has more than %d sheets: save the one with the table as CSV UTF-8", sheetsMax)
			}
			state := e.attr("state")
			w.sheets = append(w.sheets, sheetPart{e.attr("name"), targets[e.attr("id")], state != "" && state != "visible"})
		}
		return nil
	})
}

// elements visits a part's elements with their parent's name. A missing part is empty.
func (w *workbook) elements(name string, yield func(parent string, e *node) error) error {
	in, err := w.part(name, partBytesMax)
	if in == nil || err != nil {
		return err
	}
	open := []string{""}
	for {
		e, err := in.next()
		switch {
		case errors.Is(err, io.EOF) && len(open) == 1:
			return nil
		case err != nil:
			return damaged(err)
		}
		switch e.kind {
		case nodeBegin:
			if err := yield(open[len(open)-1], &e); err != nil {
				return err
			}
			if open = append(open, string(e.name)); len(open) > depthMax {
				return damaged(fmt.Errorf("an element is nested more than %d levels deep", depthMax))
			}
		case nodeEnd:
			if open = open[:len(open)-1]; len(open) == 0 {
				return damaged(errors.New("a closing tag has no opening tag"))
			}
		}
	}
}

// open selects the first visible sheet with a recognized header, or else with any rows.
func (w *workbook) open(o *Options) (*Table, error) {
	var first *Table
	var others []string
	known := false
	for i := range w.sheets {
		part := &w.sheets[i]
		if part.hidden || w.parts[part.part] == nil {
			continue
		}
		t, recognized, err := w.openSheet(part, o)
		switch {
		case known: // ignore errors in later sheets
			if recognized {
				others = append(others, strconv.Quote(part.name))
			}
		case err != nil:
			return nil, err
		case recognized || first == nil:
			first, known = t, recognized
		}
	}
	switch {
	case first == nil:
		return nil, fileErrorf("the workbook is empty")
	case len(w.sheets) > 1:
		w.noteSheet(first, others, o)
	}
	return first, nil
}

// openSheet returns nil for an empty sheet, and reports whether the header was recognized.
func (w *workbook) openSheet(part *sheetPart, o *Options) (t *Table, recognized bool, err error) {
	probe, err := w.rows(part)
	if err != nil {
		return nil, false, err
	}
	var rows [][]string
	var lines []int
	for len(rows) <= probeRows {
		cells, err := probe.Read()
		var bad *RowError
		switch {
		case errors.Is(err, io.EOF):
		case errors.As(err, &bad):
			cells = nil
		case err != nil:
			return nil, false, err
		case countFilled(cells) == 0:
			continue
		}
		if errors.Is(err, io.EOF) {
			break
		}
		rows, lines = append(rows, slices.Clone(cells)), append(lines, probe.Line())
	}
	if len(rows) == 0 {
		return nil, false, nil
	}
	at, recognized := o.headerOf(rows)
	in, err := w.rows(part)
	if err != nil {
		return nil, false, err
	}
	for in.Line() < lines[at] {
		var bad *RowError
		if _, err = in.Read(); err != nil && !errors.As(err, &bad) {
			return nil, false, err
		}
	}
	if rows[at] == nil {
		return nil, false, fileErrorf("the header row cannot be read: %v", err)
	}
	if recognized && at+1 < len(rows) && isTwoRowHeader(rows[at], rows[at+1]) {
		return nil, false, twoRowHeaderError(lines[at])
	}
	in.header = lines[at]
	t = &Table{rows: in, header: rows[at], key: -1}
	if at > 0 {
		t.notes = append(t.notes, pluralize(at, "row", "rows")+" above the header skipped")
	}
	return t, recognized, nil
}

type partReader struct {
	*xmlReader
	name string
}

// part opens a part with a size limit, or returns nil if it is missing.
func (w *workbook) part(name string, limit uint64) (*partReader, error) {
	file := w.parts[name]
	if file == nil {
		return nil, nil
	}
	if file.UncompressedSize64 > limit {
		return nil, fileErrorf("%s of the workbook has %d MB, above %d: save the sheet as CSV UTF-8", path.Base(name), file.UncompressedSize64>>20, limit>>20)
	}
	packed, err := file.Open()
	if err != nil {
		return nil, damaged(err)
	}
	return &partReader{newXMLReader(&unpacked{io.LimitReader(packed, int64(limit)), w}), path.Base(name)}, nil
}

// unpacked enforces unpackedBytesMax.
type unpacked struct {
	in   io.Reader
	book *workbook
}

func (u *unpacked) Read(p []byte) (int, error) {
	n, err := u.in.Read(p)
	if u.book.read += int64(n); u.book.read > unpackedBytesMax {
		return 0, fileErrorf("the workbook has more than %d MB: save the sheet as CSV UTF-8", unpackedBytesMax>>20)
	}
	return n, err
}
