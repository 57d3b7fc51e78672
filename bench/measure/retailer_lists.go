package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
)

// firstPage is a request that a screen of the console starts with.
type firstPage struct {
	name     string
	request  string // a path, and for a POST, a space and the body
	contains string // in a correct response
}

// pageCost is server CPU time in milliseconds, which the kernel counts in steps of ten.
type pageCost struct {
	Name     string  `json:"name"`
	First    float64 `json:"first_ms"`
	Repeated float64 `json:"repeated_ms"`
}

func (r *retailerRun) firstPages(collectionID string) []firstPage {
	const (
		search   = "/v1/products?limit=50&order=relevance&search="
		overview = "/v1/overview/campaigns?"
		anyOwn   = "retailer-"
	)

	product, barcode := r.retailer.ProductID(0), retailer.Barcode(0, 1)
	promotion := r.retailer.WeeklyPromotion(0, 0)
	oldestProduct, oldestPromotion := strconv.Quote(product), strconv.Quote(promotion)

	now := time.Now().UTC()
	month := "valid_after=" + now.AddDate(0, 0, -15).Format(time.RFC3339) + "&valid_before=" + now.AddDate(0, 0, 15).Format(time.RFC3339)

	return []firstPage{
		{"product by ID", search + product, oldestProduct},
		{"product by barcode", search + barcode, oldestProduct},
		{"product by name", search + "Product+0", oldestProduct},
		{"products by a word that all have", search + "product", anyOwn},
		{"barcode scan", "/v1/products?identifier=" + barcode, oldestProduct},
		{"global search", `/v1/find {"text":"` + barcode + `"}`, oldestProduct},
		{"products", "/v1/products?limit=50", anyOwn},
		{"SKUs of a product", "/v1/products/" + product + "/skus", barcode},
		{"collections", "/v1/product-collections?limit=25", anyOwn},
		{"products of a collection", "/v1/product-collections/" + collectionID + "/products?limit=25", `"total"`},
		{"campaigns", "/v1/campaigns?limit=50", anyOwn},
		{"campaign picker", "/v1/campaigns?limit=25&order=relevance&search=" + promotion, oldestPromotion},
		{"tiers", "/v1/promotions/tiers?limit=50", anyOwn},
		{"available tiers", "/v1/promotions/tiers?limit=50&is_available=true", anyOwn},
		{"Home: top campaigns", overview + "state=running&limit=8&order=-this_week", anyOwn},
		{"Home: this week", "/v1/overview/week", "{"},
		{"Campaigns: open", overview + "state=open&limit=50", anyOwn},
		{"Campaigns: ended", overview + "state=ended&limit=50", anyOwn},
		{"Campaigns: search", overview + "limit=50&search=" + promotion, promotion},
		{"Promotions", overview + "campaign_type=PROMOTION&limit=50", anyOwn},
		{"Calendar", overview + "dated=true&order=start_date&limit=50&" + month, anyOwn},
		{"Discount costs", "/v1/discount-costs?limit=50", "{"},
		{"validation rules", "/v1/validation-rules?limit=50", anyOwn},
		{"segments", "/v1/segments?limit=50", anyOwn},
		{"codes", "/v1/vouchers?limit=50", anyOwn},
		{"orders", "/v1/orders?limit=25", anyOwn},
		{"redemptions", "/v1/redemptions?limit=50", anyOwn},
		{"customers", "/v1/customers?limit=50", anyOwn},
	}
}

func (r *retailerRun) measureLists(ctx context.Context) (err error) {
	if r.report.Pages, err = r.pageCosts(ctx); err != nil {
		return err
	}

	var first, repeated float64
	for _, page := range r.report.Pages {
		first, repeated = max(first, page.First), max(repeated, page.Repeated)
	}

	r.report.addBounded("CPU of the slowest search or list, first request", first, goalFirstPageMillis, " ms")
	r.report.addBounded("CPU of the slowest search or list, repeated", repeated, goalFirstPageMillis, " ms")

	return nil
}

func (r *retailerRun) pageCosts(ctx context.Context) (costs []pageCost, err error) {
	collections, err := r.aged.api.ProductCollections(ctx, client.Page{Limit: 1})
	if err != nil {
		return nil, err
	}
	if len(collections.Data) == 0 {
		return nil, errors.New("the shop has no collections")
	}

	// Otherwise one request could be charged for collecting the garbage of the start.
	if _, err := r.aged.node.liveHeapMiB(ctx); err != nil {
		return nil, err
	}

	for _, page := range r.firstPages(collections.Data[0].ID) {
		samples := make([]float64, 1+r.rounds)
		for i := range samples {
			if samples[i], err = r.aged.pageMillis(ctx, page); err != nil {
				return nil, fmt.Errorf("%s: %w", page.name, err)
			}
		}

		logf("%s: %v ms", page.name, samples)
		costs = append(costs, pageCost{Name: page.name, First: samples[0], Repeated: bench.SpreadOf(samples[1:]).Median})
	}

	return costs, nil
}

func (s *shopServer) pageMillis(ctx context.Context, page firstPage) (float64, error) {
	before, err := cpuTimeOf(s.pids)
	if err != nil {
		return 0, err
	}

	body, err := s.fetch(ctx, page.request)
	if err != nil {
		return 0, err
	}
	if !strings.Contains(body, page.contains) {
		return 0, fmt.Errorf("the response lacks %s: %.200s", page.contains, body)
	}

	after, err := cpuTimeOf(s.pids)

	return float64((after - before).Milliseconds()), err
}

func (s *shopServer) fetch(ctx context.Context, request string) (string, error) {
	if path, body, isPost := strings.Cut(request, " "); isPost {
		return s.node.post(ctx, path, body)
	}

	return s.get(ctx, request)
}
