package productindex

import "github.com/scrip-engine/scrip/internal/catalog"

// Decoder decodes items in bulk without filling an Index. Consecutive SKUs of a product share its
// decoded content. It is not safe for concurrent use.
type Decoder struct {
	product *compiled
}

// Decode returns the item of a product or SKU.
func (dec *Decoder) Decode(v catalog.View, d *catalog.Document) Item {
	if d.Kind == catalog.DocumentProduct {
		return dec.compileProduct(d).item()
	}

	return compile(d, dec.compileProduct(v.Document(d.Parent))).item()
}

func (dec *Decoder) compileProduct(d *catalog.Document) *compiled {
	if d == nil {
		return nil
	}

	if dec.product == nil || dec.product.document != d {
		dec.product = compile(d, nil)
	}

	return dec.product
}
