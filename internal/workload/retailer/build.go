package retailer

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// builder holds the IDs that a build's steps pass to later ones.
type builder struct {
	*Retailer
	api      *client.Client
	existing *Inventory

	segmentID     string
	collectionIDs []string
	codeTerms     CodeTerms
}

type step struct {
	name string
	run  func(context.Context) error
}

// Build creates the retailer in the client's project, and reports each step to progress.
// For a long history, use NewClient.
//
// Build resumes an earlier build with the same prefix, seed and scale, also to add weeks.
func (r *Retailer) Build(ctx context.Context, api *client.Client, progress func(format string, args ...any)) (CodeTerms, error) {
	b := &builder{Retailer: r, api: api}

	steps := []step{
		{"looking for an earlier build", b.findExisting},
		{"creating the member segment", b.createSegment}, // the first write; see FindInventory
		{fmt.Sprintf("importing %d products and %d SKUs", r.size.Products, r.size.SKUs()), b.importProducts},
		{"creating collections", b.createCollections},
		{"creating order offers", b.createOrderOffers},
		{"creating member prices", b.createMemberPrices},
		{"creating codes", b.createCodes},
		{"creating regular customers", b.createRegulars},
	}
	for week := range r.size.Weeks + 1 {
		run := func(ctx context.Context) error { return b.buildWeek(ctx, week) }
		steps = append(steps, step{fmt.Sprintf("building week %d of %d", week+1, r.size.Weeks+1), run})
	}

	if r.config.Production {
		steps = slices.Insert(steps, 0, step{"checking that the project is unused", b.claimProject})
		steps = append(steps, step{"creating the offer on past spend", b.createSpendOffer}, step{"creating the loyalty program", b.createLoyaltyProgram})
	}

	for _, s := range steps {
		progress("retailer: %s", s.name)
		if err := s.run(ctx); err != nil {
			return CodeTerms{}, fmt.Errorf("retailer: %s: %w", s.name, err)
		}
	}

	return b.codeTerms, nil
}

func (b *builder) findExisting(ctx context.Context) (err error) {
	b.existing, err = listDefinitions(ctx, b.api, b.config.Prefix)

	return err
}

// decode formats the JSON of a request, and decodes it.
func decode[Request any](format string, args ...any) (*Request, error) {
	req := new(Request)

	return req, json.Unmarshal(fmt.Appendf(nil, format, args...), req)
}

// send passes formatted JSON to a method of the client.
func send[Request, Response any](
	ctx context.Context, call func(context.Context, *Request, ...client.Option) (*Response, error), format string, args ...any,
) (*Response, error) {
	req, err := decode[Request](format, args...)
	if err != nil {
		return nil, err
	}

	return call(ctx, req)
}

func isDuplicate(err error) bool { return client.Is(err, wire.KeyDuplicateFound) }
