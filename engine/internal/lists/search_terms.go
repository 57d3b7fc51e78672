package lists

import (
	"bytes"
	"slices"
	"strings"

	"github.com/go-faster/jx"

	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/internal/text/productkeys"
	"github.com/scrip-engine/scrip/wire"
)

// The terms of an object are the lowercased strings of its JSON. Their classes determine which queries
// find them.
const (
	termText        listindex.Class = 1 << iota // found by any search
	termGeneratedID                             // found only by some; see search.coversIDs
	termIdentifier                              // the object's own ID, source ID or barcode
	termLabel                                   // a value of a product's metadata; see labelOf

	// termNumeric is never queried. It separates times and numbers from words, so that a search for a
	// word skips them.
	termNumeric

	termName         // see plainName
	termBareName     // the first form of foldedText
	termExpandedName // its second form

	// termBarcode marks the barcodes of an identifierColumn, which has no other text.
	termBarcode = termText

	// embeddedTerms also find the object that embeds their own, such as the product of a SKU.
	embeddedTerms = termText | termGeneratedID | termIdentifier
	allTerms      = ^listindex.Class(0)
)

// termQuery adds the matching objects of a column to found, considering only the given classes.
type termQuery func(found *listindex.Set, terms listindex.Column, classes listindex.Class)

// containing is the indexed form of search.matches.
func (s search) containing(found *listindex.Set, terms listindex.Column, classes listindex.Class) {
	wanted := map[string]listindex.Class{s.text: termText}

	if s.coversIDs() {
		wanted[s.text] |= termGeneratedID
	}

	if s.folded[0] != "" {
		wanted[s.folded[0]] |= termBareName
		wanted[s.folded[1]] |= termExpandedName
	}

	for text, class := range wanted {
		terms.Search(found, class&classes, text)
	}

	if forms := productkeys.Paddings(s.text); forms != nil {
		terms.Lookup(found, termIdentifier&classes, forms...)
	}
}

// equalTo finds the objects that have one of texts as a term of a class, ignoring case.
func equalTo(class listindex.Class, texts ...string) termQuery {
	lower := make([]string, len(texts))
	for i, text := range texts {
		lower[i] = strings.ToLower(text)
	}

	return func(found *listindex.Set, terms listindex.Column, classes listindex.Class) {
		terms.Lookup(found, class&classes, lower...)
	}
}

// addTerms adds the strings that search.matches examines in a rendered object.
func addTerms(row listindex.Row, rendered any) error {
	object, err := wire.AppendObject(nil, rendered)
	if err != nil {
		return err
	}

	return addMemberTerms(row, jx.DecodeBytes(object), false)
}

func addMemberTerms(row listindex.Row, d *jx.Decoder, isID bool) error {
	switch d.Next() {
	case jx.String:
		text, err := d.StrBytes()
		if len(text) > 0 {
			text = bytes.ToLower(text)
			row.Add(classOfText(text, isID), text)
		}

		return err

	case jx.Array:
		return d.Arr(func(d *jx.Decoder) error { return addMemberTerms(row, d, false) })

	case jx.Object:
		return d.ObjBytes(func(d *jx.Decoder, key []byte) error {
			if slices.Contains(unsearchedFields, string(key)) {
				return d.Skip()
			}

			return addMemberTerms(row, d, isIDField(string(key)))
		})

	default:
		return d.Skip()
	}
}

func classOfText(text []byte, isID bool) listindex.Class {
	switch {
	case isID && isGeneratedID(string(text)):
		return termGeneratedID
	case text[0] >= '0' && text[0] <= '9':
		return termText | termNumeric
	}

	return termText
}

func addTerm(row listindex.Row, class listindex.Class, text string) {
	if text != "" {
		row.Add(class, []byte(strings.ToLower(text)))
	}
}

func addNameTerms(row listindex.Row, name string) {
	folded := foldAccents(name)

	addTerm(row, termName, plainName(name))
	addTerm(row, termBareName, folded[0])
	addTerm(row, termExpandedName, folded[1])
}

// plainName normalizes the spaces in a name.
func plainName(name string) string { return strings.Join(strings.Fields(name), " ") }
