package lists

import (
	"context"
	"errors"
	"strings"

	"github.com/go-faster/jx"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/text/productkeys"
	"github.com/scrip-engine/scrip/wire"
)

func (s scope) productTable() *Table[catalog.Document] {
	fields := documentFields()
	fields["source_id"] = textField(func(d *catalog.Document) string { return d.Key })

	return &Table[catalog.Document]{
		scope:  s,
		get:    s.view.Document,
		keys:   map[string]func(string) []uint32{"id": s.byRef(catalog.DocumentProduct)},
		match:  s.matcher(productTerms(), skuTerms()),
		direct: fields,
		column: productColumn,
	}
}

func (s scope) skuTable() *Table[catalog.Document] {
	return &Table[catalog.Document]{
		scope:  s,
		get:    s.view.Document,
		keys:   map[string]func(string) []uint32{"id": s.byRef(catalog.DocumentSKU)},
		match:  s.matcher(skuTerms()),
		column: fieldColumns(skuSource(), render.SKU),
	}
}

// ItemTable returns the table of a project's products and SKUs as a collection lists them.
func (svc *Service) ItemTable(v catalog.View, project uint32) *Table[catalog.Document] {
	s := scope{svc, v, project}

	return &Table[catalog.Document]{
		scope:  s,
		get:    v.Document,
		match:  s.matchItems,
		column: fieldColumns(itemSource(), render.CollectionProduct),
	}
}

// matchItems reverses the usual relation: in a collection, a SKU embeds its product.
func (s scope) matchItems(ctx context.Context, query termQuery) (listindex.Set, error) {
	products, err := s.load(ctx, productTerms())
	if err != nil {
		return nil, err
	}

	skus, err := s.load(ctx, skuTerms())
	if err != nil {
		return nil, err
	}

	var found, embedded listindex.Set
	query(&found, products, allTerms)
	query(&found, skus, allTerms)
	query(&embedded, products, embeddedTerms)

	for sku, product := range skus.Rows() {
		if embedded.Has(product) {
			found.Add(sku)
		}
	}

	return found, nil
}

func productSource() source[catalog.Document] {
	return source[catalog.Document]{name: "product", get: catalog.View.Document, changed: changedProducts}
}

func skuSource() source[catalog.Document] {
	return source[catalog.Document]{name: "sku", get: catalog.View.Document, changed: changedSKUs}
}

func itemSource() source[catalog.Document] {
	return source[catalog.Document]{name: "item", get: catalog.View.Document, changed: changedItems}
}

func changedProducts(from, to catalog.View, project uint32) []uint32 {
	return to.ChangedDocuments(from, project, catalog.DocumentProduct)
}

// changedProductsWithSKUs includes the products of changed SKUs.
func changedProductsWithSKUs(from, to catalog.View, project uint32) []uint32 {
	changed := changedProducts(from, to, project)

	eachChanged(from, to, project, catalog.DocumentSKU, func(d *catalog.Document) {
		changed = append(changed, d.Parent)
	})

	return changed
}

// changedSKUs includes all SKUs if the project's response format has changed.
func changedSKUs(from, to catalog.View, project uint32) []uint32 {
	changed := to.ChangedDocuments(from, project, catalog.DocumentSKU)
	format := func(v catalog.View) bool { return domain.DefaultsOf(v.Project(project)).VoucherifyFormat }

	if from != (catalog.View{}) && format(from) != format(to) {
		changed = append(changed, to.ChangedDocuments(catalog.View{}, project, catalog.DocumentSKU)...)
	}

	return changed
}

// changedItems includes the SKUs of changed products.
func changedItems(from, to catalog.View, project uint32) []uint32 {
	changed := append(changedProducts(from, to, project), changedSKUs(from, to, project)...)

	eachChanged(from, to, project, catalog.DocumentProduct, func(d *catalog.Document) {
		for _, sku := range to.DocumentsOfParent(d.Ordinal) {
			changed = append(changed, sku.Ordinal)
		}
	})

	return changed
}

// productColumn renders the SKUs only for a field that needs them.
func productColumn(path string) listindex.Definition {
	products := productSource()

	if topLevel(path) == "skus" {
		products.changed = changedProductsWithSKUs

		return fieldColumns(products, render.ProductWithSKUs)(path)
	}

	return fieldColumns(products, func(_ catalog.View, d *catalog.Document) *wire.Product { return render.Product(d) })(path)
}

func productTerms() listindex.Definition {
	return productSource().terms(func(_ catalog.View, d *catalog.Document, row listindex.Row) error {
		product := render.Product(d)
		product.Barcodes, product.VariantOf = nil, "" // the metadata has these terms

		addIdentifiers(row, d, product.Metadata)
		addNameTerms(row, string(product.Name))

		return errors.Join(addLabels(row, product.Metadata), addTerms(row, product))
	})
}

func skuTerms() listindex.Definition {
	return skuSource().terms(func(v catalog.View, d *catalog.Document, row listindex.Row) error {
		sku := render.SKU(v, d)
		sku.Barcodes = nil // the metadata has these terms

		row.SetOwner(d.Parent)
		addIdentifiers(row, d, sku.Metadata)

		return addTerms(row, sku)
	})
}

// addIdentifiers also makes a barcode searchable that is stored as a number.
func addIdentifiers(row listindex.Row, d *catalog.Document, metadata wire.Raw) {
	addTerm(row, termIdentifier, d.ID)
	addTerm(row, termIdentifier, d.Key)

	keys := productkeys.Of(metadata)
	addTerm(row, termIdentifier, keys.ItemNumber)

	for _, barcode := range keys.Barcodes {
		addTerm(row, termIdentifier|termBarcode, barcode)
	}
}

// scalarText returns the text of a JSON string or number, and "" for any other value.
func scalarText(value []byte) string {
	d := jx.DecodeBytes(value)
	if d.Next() == jx.Number {
		return string(value)
	}

	text, err := d.Str()
	if err != nil {
		return ""
	}

	return text
}

func addLabels(row listindex.Row, metadata wire.Raw) error {
	d := jx.DecodeBytes(metadata)
	if d.Next() != jx.Object {
		return nil
	}

	return d.ObjBytes(func(d *jx.Decoder, _ []byte) error {
		if d.Next() != jx.String {
			return d.Skip()
		}

		text, err := d.Str()
		addTerm(row, termLabel, labelOf(text))

		return err
	})
}

// labelOf normalizes a metadata value. Uppercasing unifies letters with two lowercase forms, such as σ
// and ς.
func labelOf(text string) string { return strings.ToUpper(strings.TrimSpace(text)) }
