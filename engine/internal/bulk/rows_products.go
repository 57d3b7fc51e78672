package bulk

import (
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/importer/products"
)

func (k *rowKind) isProduct() bool {
	return k.schema == domain.SchemaProduct || k.schema == domain.SchemaSKU
}

// settleVariants keeps ImportParams.Variants only if the file needs it.
func (f *rowsFile) settleVariants(k *rowKind) {
	f.params.Variants = f.params.Variants && k.schema == domain.SchemaProduct && products.HasVariants(f.header)
}

// longDescriptions counts the rows whose descriptions an import will shorten.
type longDescriptions struct {
	rows int
	err  error
}

// add examines a row. fields holds the detected or mapped field of each column.
func (l *longDescriptions) add(k *rowKind, header, fields, cells []string) {
	if !k.isProduct() || l.err != nil {
		return
	}

	var untyped *discount.Schema
	metadata := map[string]json.RawMessage{}
	for i, cell := range cells[:min(len(cells), len(header))] {
		if name := metadataName(header[i]); cell != "" && (fields[i] == "" || fields[i] == "metadata") {
			metadata[name] = untyped.FromText(name, cell)
		}
	}

	shortened, err := products.FitMetadata(metadata)
	if shortened {
		l.rows++
	}
	l.err = err
}

func (l *longDescriptions) notes() []string {
	if l.rows == 0 {
		return nil
	}

	return []string{fmt.Sprintf("rows whose descriptions are shortened to fit the size limit of metadata: %d", l.rows)}
}
