package test

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func TestCatalogListsMatchFullScan(t *testing.T) {
	s := newRandomCatalog(t)
	ctx, api := s.Context(), s.Campaigns

	s.must(s.Collection(`{"name":"one field","type":"AUTO_UPDATE","filter":{"metadata.tag":{"conditions":{"$not_in":["Tea","café"]}}}}`))
	s.must(s.Collection(`{"name":"two fields","type":"AUTO_UPDATE","filter":{"junction":"or",
		"price":{"conditions":{"$more_than":[17]}},"metadata.tag":{"conditions":{"$is":["Tea"]}}}}`))

	for range suite.Size(2, 12) {
		checkList(s, lists.ShapeOf[wire.Product]("product", ""), "name source_id price metadata.tag skus.total",
			func(p queries.Page) (*wire.List[wire.Product], error) { return api.Products(ctx, s.Call, p) })

		checkList(s, lists.ShapeOf[wire.SKU]("member", ""), "sku product.name metadata.tag",
			func(p queries.Page) (*wire.List[wire.CollectionProduct], error) {
				return api.CollectionProducts(ctx, s.Call, "one field", p)
			})

		checkList(s, lists.CampaignShape(), `name category campaign_type type creation_status voucher.type automatic exclusive archived in_store
			start_date expiration_date vouchers_count vouchers_generation_status metadata.tag promotion.total`,
			func(p queries.Page) (*wire.List[wire.Campaign], error) {
				return api.Campaigns(ctx, s.Call, queries.CampaignQuery{Page: p})
			})

		checkList(s, lists.ShapeOf[wire.PromotionTier]("tier", ""), "name campaign_id campaign.active validation_rule_assignments.total summary.redemptions.total_redeemed",
			func(p queries.Page) (*wire.List[wire.PromotionTier], error) {
				return lists.ListDocuments(ctx, s.Lists, &s.Call, core.DocumentKind{Kind: catalog.DocumentTier}, p, wire.ListTiers, nil,
					func(v catalog.View, d *catalog.Document) wire.PromotionTier { return *s.Render.Tier(v, d) })
			})

		checkList(s, lists.ShapeOf[wire.ValidationRule]("rule", ""), "name assignments_count",
			func(p queries.Page) (*wire.List[wire.ValidationRule], error) {
				return api.ValidationRules(ctx, s.Call, p)
			})

		s.checkMembers("one field")
		s.checkMembers("two fields")
		s.edit()
	}
}

// checkList compares random queries with a scan of the JSON of the unfiltered list.
func checkList[T any](s *randomCatalog, shape *lists.Shape, paths string, list func(queries.Page) (*wire.List[T], error)) {
	whole, err := list(queries.Page{Limit: catalog.PageMax})
	s.OK(err)

	all := encodeAll(s, whole.Data)
	fields := strings.Fields(paths + " id created_at updated_at")

	for _, filters := range s.queries(all, fields) {
		order := pick(s, "", pick(s, "", "-")+pick(s, slices.DeleteFunc(slices.Clone(fields), isMetadata)...))
		p := queries.Page{Limit: 1 + s.rng.IntN(12), Number: 1 + s.rng.IntN(2), Filters: filters, Order: order}

		want := s.scan(all, shape, p)
		rest := want[min(len(want), (p.Number-1)*p.Limit):]

		for range 2 { // by page number, then by cursor
			got, err := list(p)
			s.OK(err)

			size := min(len(rest), p.Limit)
			if got.Total != int64(len(want)) || got.TotalIsEstimate || got.HasMore != (len(rest) > size) {
				s.Fatalf("%s list, %s: total = %d, has_more = %t; want %d, with %d left", shape.Object, filters, got.Total, got.HasMore, len(want), len(rest)-size)
			}
			if page := encodeAll(s, got.Data); !slices.EqualFunc(page, rest[:size], bytes.Equal) {
				s.Fatalf("%s list, %s, order %q: page = %s, want %s", shape.Object, filters, order, page, rest[:size])
			}
			if !got.HasMore {
				break
			}

			p.Cursor, rest = got.NextCursor, rest[size:]
		}
	}
}

func isMetadata(path string) bool { return strings.HasPrefix(path, "metadata.") }

func encodeAll[T any](s *randomCatalog, objects []T) (encoded [][]byte) {
	for i := range objects {
		object, err := wire.AppendObject(nil, &objects[i])
		s.OK(err)
		encoded = append(encoded, object)
	}

	return encoded
}

func valueAt(object []byte, path string) string {
	var members wire.Members
	members.Read(object)

	return string(members.At(path))
}

func searchFor(text string) string { return fmt.Sprintf(`{"$search":%q}`, text) }

// queries returns a filter on each field, and searches for parts of the objects.
func (s *randomCatalog) queries(all [][]byte, fields []string) []string {
	today := s.date(0)[:len(time.DateOnly)] // finds everything that the last edit affected
	filters := []string{"", searchFor(today), searchFor(s.word()), searchFor("müller")}

	for _, id := range s.deleted {
		filters = append(filters, searchFor(id), queries.Page{}.Match("id", id).Filters)
	}

	for range 8 {
		values := strings.Split(string(pick(s, all...)), `":"`)
		value, _, _ := strings.Cut(pick(s, values[1:]...), `"`)

		if text := []rune(value); len(text) > 0 {
			text = text[s.rng.IntN(len(text)):]
			filters = append(filters, searchFor(string(text[:1+s.rng.IntN(len(text))])))
		}
	}

	for _, field := range fields {
		filter := s.condition(all, field)
		filters = append(filters, pick(s, "{"+filter+"}", "{"+filter+"}",
			`{"junction":"or",`+filter+","+s.condition(all, "id")+"}",
			"[{"+filter+"},"+searchFor(s.word())+"]"))
	}

	return filters
}

func (s *randomCatalog) condition(all [][]byte, field string) string {
	value := valueAt(pick(s, all...), field)
	if value == "" || strings.ContainsAny(value[:1], "n[{") {
		return fmt.Sprintf(`%q:{"conditions":{%q:true}}`, field, pick(s, "$has_value", "$is_unknown"))
	}

	return fmt.Sprintf(`%q:{"conditions":{%q:[%s]}}`, field, pick(s, "$is", "$in", "$is_not"), value)
}

// scan filters and sorts objects that are given newest first.
func (s *randomCatalog) scan(all [][]byte, shape *lists.Shape, p queries.Page) [][]byte {
	filter, err := s.Lists.ReadFilters(&s.Call, domain.ProjectOf(&s.Call, s.Core.Catalog.View()), shape, p.Filters)
	s.OK(err)

	path, descending := strings.CutPrefix(cmp.Or(p.Order, "-created_at"), "-")
	byKey := map[string][][]byte{}

	for _, object := range slices.Backward(all) {
		if !filter.Matches(object) {
			continue
		}

		key := strings.TrimPrefix(valueAt(object, path), "null")
		if number, err := strconv.Atoi(key); err == nil {
			key = fmt.Sprintf("%09d", number)
		}

		key = strings.TrimSuffix(key, `"`)
		byKey[key] = append(byKey[key], object)
	}

	var matches [][]byte
	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		matches = append(matches, byKey[key]...)
	}

	if descending {
		slices.Reverse(matches)
	}

	return matches
}

func (s *randomCatalog) checkMembers(collection string) {
	v := s.Core.Catalog.View()
	p := domain.ProjectOf(&s.Call, v)
	d, _ := v.DocumentByRef(p.Ordinal, catalog.DocumentCollection, collection)
	set, _ := s.Domain.Sets.Of(v, d)

	members, err := s.Lists.CollectionMembers(s.Context(), v, p, set)
	s.OK(err)

	for _, kind := range []catalog.DocumentKind{catalog.DocumentProduct, catalog.DocumentSKU} {
		v.EachDocument(p.Ordinal, kind, func(d *catalog.Document) {
			item := s.Domain.FindProduct(v, p.Ordinal, "", "", d.ID, kind.String())

			if want := set.Filter.Meets(v.Time(), time.UTC, item.Field); slices.Contains(members, d) != want {
				s.Fatalf("collection %q contains %s = %t, want %t", collection, d.Body, !want, want)
			}
		})
	}
}

func TestCampaignsOverlappingRange(t *testing.T) {
	w := bootstraptest.New(t, 1)

	const from, until = "2090-03-01T00:00:00Z", "2090-04-01T00:00:00Z"

	for _, terms := range []string{
		`"name":"undated"`,
		`"name":"before","expiration_date":"` + from + `"`,
		`"name":"during","start_date":"` + from + `","expiration_date":"` + until + `"`,
		`"name":"after","start_date":"` + until + `"`,
	} {
		w.Campaign(`{"campaign_type":"PROMOTION",` + terms + `}`)
	}

	march := time.Date(2090, time.March, 1, 0, 0, 0, 0, time.UTC)
	list, err := w.Campaigns.Campaigns(w.Context(), w.Call, queries.CampaignQuery{
		Page:        queries.Page{Order: "start_date"},
		ValidAfter:  wire.Time(march.UnixMilli()),
		ValidBefore: wire.Time(march.AddDate(0, 1, 0).UnixMilli()),
	})
	w.OK(err)

	var names []string
	for _, m := range list.Data {
		names = append(names, m.Name)
	}

	if want := []string{"undated", "during"}; !slices.Equal(names, want) {
		t.Errorf("campaigns = %q, want %q", names, want)
	}
}
