package retailer

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

const pageSize = 100

// Inventory lists a retailer's objects on a server, except for its campaigns, customers and orders.
type Inventory struct {
	prefix             string
	products           []string          // source IDs
	collections, rules map[string]string // IDs, by name
}

// FindInventory lists the objects of a whole or partial build. The segment is created first and
// deleted last, so without it FindInventory returns nil, and does not read the project's catalog.
func FindInventory(ctx context.Context, api *client.Client, prefix string) (*Inventory, error) {
	_, err := api.Segment(ctx, segmentName(prefix))

	switch {
	case client.IsNotFound(err), client.IsDenied(err): // other benchmarks need no access to segments
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("read the retailer's segment: %w", err)
	}

	v, err := listDefinitions(ctx, api, prefix)
	if err != nil {
		return nil, err
	}
	if err := each(ctx, api.Products, v.addProduct); err != nil {
		return nil, fmt.Errorf("list products: %w", err)
	}

	return v, nil
}

// listDefinitions returns an inventory of only the collections and rules.
func listDefinitions(ctx context.Context, api *client.Client, prefix string) (*Inventory, error) {
	v := &Inventory{prefix: prefix, collections: map[string]string{}, rules: map[string]string{}}

	if err := each(ctx, api.ProductCollections, v.addCollection); err != nil {
		return nil, fmt.Errorf("list collections: %w", err)
	}
	if err := each(ctx, api.ValidationRules, v.addRule); err != nil {
		return nil, fmt.Errorf("list validation rules: %w", err)
	}

	return v, nil
}

func (v *Inventory) owns(name string) bool { return strings.HasPrefix(name, v.prefix) }

func (v *Inventory) addProduct(p *wire.Product) {
	if id := string(p.SourceID); v.owns(id) {
		v.products = append(v.products, id)
	}
}

func (v *Inventory) addCollection(c *wire.ProductCollection) {
	if v.owns(c.Name) {
		v.collections[c.Name] = c.ID
	}
}

func (v *Inventory) addRule(rule *wire.ValidationRule) {
	if name := string(rule.Name); v.owns(name) {
		v.rules[name] = rule.ID
	}
}

// Len returns the number of products, collections, rules and segments.
func (v *Inventory) Len() int { return len(v.products) + len(v.collections) + len(v.rules) + 1 }

// Remove deletes the objects. Delete the retailer's campaigns first: the server keeps a rule that is in
// use, so an offer cannot lose its restriction.
func (v *Inventory) Remove(ctx context.Context, api *client.Client) error {
	for _, kind := range []struct {
		name   string
		refs   []string
		remove func(context.Context, string) error
	}{
		{"validation rule", slices.Sorted(maps.Values(v.rules)), api.DeleteValidationRule},
		{"collection", slices.Sorted(maps.Values(v.collections)), api.DeleteProductCollection},
		{"product", v.products, api.DeleteProduct},
		{"segment", []string{segmentName(v.prefix)}, api.DeleteSegment},
	} {
		err := shopload.InParallel(len(kind.refs), func(i int) error {
			if err := kind.remove(ctx, kind.refs[i]); err != nil && !client.IsNotFound(err) {
				return fmt.Errorf("delete %s %s: %w", kind.name, kind.refs[i], err)
			}

			return nil
		})
		if err != nil {
			return err
		}
	}

	return nil
}

// each visits every element of a paged list.
func each[T any](ctx context.Context, list func(context.Context, client.Page) (*wire.List[T], error), visit func(*T)) error {
	for cursor, more := "", true; more; {
		page, err := list(ctx, client.Page{Limit: pageSize, Cursor: cursor})
		if err != nil {
			return err
		}

		for i := range page.Data {
			visit(&page.Data[i])
		}
		cursor, more = page.NextCursor, page.HasMore
	}

	return nil
}
