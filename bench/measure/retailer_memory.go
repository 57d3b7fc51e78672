package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
)

// measureMemory bounds the catalog and its indexes by the heap that an empty server lacks. That also
// includes the caches of the lists and the archive.
func (r *retailerRun) measureMemory(ctx context.Context) error {
	if r.report.Pages == nil {
		if _, err := r.pageCosts(ctx); err != nil {
			return err
		}
	}
	if err := r.priceEverySKU(ctx, r.aged); err != nil {
		return err
	}

	resident, err := residentBytes(r.aged.pids[0])
	if err != nil {
		return err
	}
	heap, err := r.aged.node.liveHeapMiB(ctx)
	if err != nil {
		return err
	}

	empty, err := r.emptyHeapMiB(ctx)
	if err != nil {
		return err
	}

	r.report.add("live heap, after every list and a cart with each SKU", "%.0f MiB", heap)
	r.report.addGoal("catalog, indexes and caches: that heap less an empty server's", heap-empty, goalCatalogMiB, " MiB")
	r.report.add("resident memory", "%d MiB", resident>>20)

	return nil
}

func (r *retailerRun) priceEverySKU(ctx context.Context, s *shopServer) error {
	const productsPerCart = 10

	size := r.retailer.Size()
	carts := (size.Products + productsPerCart - 1) / productsPerCart

	for cart := range carts {
		var lines []string
		for product := cart; product < size.Products; product += carts {
			for variant := range size.SKUs() / size.Products {
				lines = append(lines, fmt.Sprintf(`{"source_id":%q,"related_object":"sku","quantity":1}`, r.retailer.SKUID(product, variant)))
			}
		}

		body := `{"options":{"automatic_promotions":true},"order":{"items":[` + strings.Join(lines, ",") + `]}}`
		if _, err := s.node.post(ctx, "/v1/validations", body); err != nil {
			return err
		}
	}

	return nil
}

func (r *retailerRun) emptyHeapMiB(ctx context.Context) (float64, error) {
	s := r.newServer(filepath.Join(r.scratch, "empty"))
	if err := s.start(ctx); err != nil {
		return 0, err
	}

	heap, err := s.node.liveHeapMiB(ctx)

	return heap, errors.Join(err, s.kill())
}
