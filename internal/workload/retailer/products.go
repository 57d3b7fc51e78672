package retailer

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

const (
	importTimeout = 20 * time.Minute
	// importPoll replaces the backoff of Client.Wait, which would dominate short imports.
	importPoll = 50 * time.Millisecond
)

type product struct {
	category, brand int // collection numbers
	price           int // in minor units
}

func (r *Retailer) product(number int) product {
	rng := r.random(streamProducts, number)

	return product{
		category: rng.IntN(r.size.Categories),
		brand:    r.size.Categories + rng.IntN(r.size.Brands),
		price:    99 + 10*rng.IntN(100),
	}
}

func (p product) skuPrice(variant int) int { return p.price + 50*variant }

// ProductID returns a product's source ID. Product 0 is the most popular.
func (r *Retailer) ProductID(product int) string { return r.name("p", product) }

// SKUID returns the source ID of a product's variant, from 0 to 3.
func (r *Retailer) SKUID(product, variant int) string {
	return r.ProductID(product) + "-" + strconv.Itoa(variant)
}

// Barcode returns a SKU's EAN-13. It starts with 952, which GS1 reserves for examples.
func Barcode(product, variant int) string {
	digits := fmt.Sprintf("952%09d", product*skusPerProduct+variant)

	sum := 0
	for i, digit := range digits {
		sum += int(digit-'0') * (1 + i%2*2)
	}

	return digits + strconv.Itoa((10-sum%10)%10)
}

// collectionField returns the metadata key that a collection filters on. Categories come first.
func (r *Retailer) collectionField(number int) string {
	if number < r.size.Categories {
		return "category"
	}

	return "brand"
}

// collectionName returns a collection's name, which is also the value that it filters on.
func (r *Retailer) collectionName(number int) string {
	return r.name(r.collectionField(number)+"-", number)
}

// catalogFiles returns the import files, with surcharge added to every price.
func (r *Retailer) catalogFiles(surcharge int) (products, skus []byte) {
	products = []byte("source_id,name,price,price_unit,category,brand\n")
	skus = []byte("product_id,source_id,sku,price,price_unit,barcode\n")

	for number := range r.size.Products {
		p, id := r.product(number), r.ProductID(number)
		p.price += surcharge
		products = fmt.Appendf(products, "%s,Product %d,%d,minor,%s,%s\n",
			id, number, p.price, r.collectionName(p.category), r.collectionName(p.brand))

		for variant, size := range [skusPerProduct]string{"S", "M", "L", "XL"} {
			skus = fmt.Appendf(skus, "%s,%s,Product %d %s,%d,minor,%s\n",
				id, r.SKUID(number, variant), number, size, p.skuPrice(variant), Barcode(number, variant))
		}
	}

	return products, skus
}

// importProducts does nothing if there are collections, which are created after it.
func (b *builder) importProducts(ctx context.Context) error {
	if len(b.existing.collections) > 0 {
		return nil
	}

	return b.ImportCatalog(ctx, b.api, 0)
}

// ImportCatalog imports all products and SKUs, with surcharge added to every stored price. Carts state
// their own prices, so their totals do not change.
func (r *Retailer) ImportCatalog(ctx context.Context, api *client.Client, surcharge int) error {
	products, skus := r.catalogFiles(surcharge)
	if err := importFile(ctx, api, api.ImportProductsCSV, products); err != nil {
		return err
	}

	return importFile(ctx, api, api.ImportSKUsCSV, skus)
}

type importCall func(context.Context, io.Reader, ...client.Option) (*wire.Accepted, error)

// importFile waits for a started import even if ctx ends, so that it adds nothing after a cleanup.
func importFile(ctx context.Context, api *client.Client, start importCall, file []byte) error {
	if err := ctx.Err(); err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), importTimeout)
	defer cancel()

	accepted, err := start(ctx, bytes.NewReader(file))
	if err != nil {
		return err
	}

	for poll := time.Tick(importPoll); ; <-poll {
		job, err := api.AsyncAction(ctx, accepted.AsyncActionID)

		switch {
		case err != nil:
			return err
		case job.Status == wire.AsyncFailed:
			return &client.JobFailedError{Action: job}
		case job.Status != wire.AsyncDone:
		case job.Result != nil && len(job.Result.Failed) > 0:
			return fmt.Errorf("import %s rejected %d rows: %s", job.ID, job.Result.FailedCount, job.Result.Failed[0].Reason)
		default:
			return nil
		}
	}
}

func (b *builder) createCollections(ctx context.Context) error {
	b.collectionIDs = make([]string, b.size.Collections())

	return shopload.InParallel(len(b.collectionIDs), func(i int) error {
		name := b.collectionName(i)
		if id, exists := b.existing.collections[name]; exists {
			b.collectionIDs[i] = id
			return nil
		}

		created, err := send(ctx, b.api.CreateProductCollection,
			`{"name":%q,"type":"AUTO_UPDATE","filter":{"metadata.%s":{"conditions":{"$is":[%[1]q]}}}}`, name, b.collectionField(i))
		if err != nil {
			return err
		}
		b.collectionIDs[i] = created.ID

		return nil
	})
}
