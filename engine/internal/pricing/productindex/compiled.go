package productindex

import (
	"bytes"
	"encoding/json"
	"slices"
	"sync/atomic"
	"unsafe"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// compiled is one version of a product or SKU. Its texts point into the document, so its size does not
// depend on them.
type compiled struct {
	document *catalog.Document
	parent   *compiled // of a SKU
	readable bool      // a newer version may have written the document

	// collections caches the item's collections. Items with the same collections share one value.
	collections atomic.Pointer[membership]

	family atomic.Pointer[string] // caches Item.Family

	content Content
}

func compile(d *catalog.Document, parent *compiled) *compiled {
	c := &compiled{document: d, parent: parent}
	content := &c.content
	c.readable = json.Unmarshal(d.Body, content) == nil

	content.Metadata = within(d.Body, content.Metadata)
	content.Attributes = within(d.Body, content.Attributes)

	for _, text := range [...]*string{&content.Name, &content.SKU, &content.ImageURL} {
		if *text != "" {
			shared := within(d.Body, []byte(*text))
			*text = unsafe.String(&shared[0], len(shared)) // documents are immutable
		}
	}

	return c
}

// within returns the bytes of body that equal value, or value itself if body has it only with escapes.
func within(body, value []byte) []byte {
	start := bytes.Index(body, value)
	if start < 0 || len(value) == 0 {
		return value
	}

	return slices.Clip(body[start : start+len(value)])
}

// item treats unreadable documents as absent.
func (c *compiled) item() Item {
	item, product := Item{compiled: c}, c

	if c.document.Kind == catalog.DocumentSKU {
		product = c.parent

		if c.readable {
			item.Sku, item.SKU = c.document, &c.content
		}
	}

	if product != nil && product.readable {
		item.Product, item.Content = product.document, &product.content
	}

	return item
}
