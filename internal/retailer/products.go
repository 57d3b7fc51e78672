package retailer

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/shopload"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// productsPerImport bounds the work that an interrupted build waits for.
	productsPerImport = 500
	importTimeout     = 5 * time.Minute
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

// catalogFiles returns the import files for the products from first to end-1.
func (r *Retailer) catalogFiles(first, end int) (products, skus []byte) {
	products = []byte("source_id,name,price,price_unit,category,brand\n")
	skus = []byte("product_id,source_id,sku,price,price_unit,barcode\n")

	for number := first; number < end; number++ {
		p, id := r.product(number), r.ProductID(number)
		products = fmt.Appendf(products, "%s,Product %d,%d,minor,%s,%s\n",
			id, number, p.price, r.collectionName(p.category), r.collectionName(p.brand))

		for variant, size := range [skusPerProduct]string{"S", "M", "L", "XL"} {
			skus = fmt.Appendf(skus, "%s,%s,Product %d %s,%d,minor,%s\n",
				id, r.SKUID(number, variant), number, size, p.skuPrice(variant), Barcode(number, variant))
		}
	}

	return products, skus
}

// importProducts starts at the first product that lacks a SKU.
func (b *builder) importProducts(ctx context.Context) error {
	first := 0
	for b.existing.skus[b.ProductID(first)] == skusPerProduct {
		first++
	}

	for ; first < b.size.Products; first += productsPerImport {
		products, skus := b.catalogFiles(first, min(first+productsPerImport, b.size.Products))
		if err := b.importFile(ctx, b.api.ImportProductsCSV, products); err != nil {
			return err
		}
		if err := b.importFile(ctx, b.api.ImportSKUsCSV, skus); err != nil {
			return err
		}
	}

	return nil
}

type importCall func(context.Context, io.Reader, ...client.Option) (*wire.Accepted, error)

// importFile waits for a started import even if ctx ends, so that it adds nothing after a cleanup.
func (b *builder) importFile(ctx context.Context, start importCall, file []byte) error {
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
		job, err := b.api.AsyncAction(ctx, accepted.AsyncActionID)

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
