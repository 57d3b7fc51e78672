package carttest

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

func TestMain(m *testing.M) {
	suite.Configure(m)
	m.Run()
}

// randomShop generates products, collections, edits and carts over a small range of names. Products
// and SKUs share those names, and some use another's ID as their source ID.
type randomShop struct {
	*bootstraptest.World
	rng *rand.Rand

	ids, collectionIDs []string // the newest ones, some of them deleted

	now  int64
	zone *time.Location
}

func newRandomShop(t *testing.T) *randomShop {
	s := &randomShop{World: bootstraptest.New(t, 1), rng: suite.Rand(t), ids: []string{"none"}, collectionIDs: []string{"none"}}
	s.changeTime()

	return s
}

func (s *randomShop) project() uint32 { return s.Call.Caller.Project }

func (s *randomShop) pick(options ...string) string { return options[s.rng.IntN(len(options))] }

func (s *randomShop) sourceID() string { return fmt.Sprint("n", s.rng.IntN(10)) }

func (s *randomShop) name() string { return s.pick(s.sourceID(), s.sourceID(), s.pick(s.ids...)) }

func (s *randomShop) collectionName() string { return fmt.Sprint("c", s.rng.IntN(6)) }

func (s *randomShop) collection() string {
	return s.pick(s.collectionName(), s.pick(s.collectionIDs...))
}

func withNewest(ids []string, id string) []string { return append(ids[max(len(ids)-7, 0):], id) }

func (s *randomShop) value() string {
	return s.pick(`"a"`, `"b"`, `"é<\""`, `1.5`, `"1.50"`, `true`, `"TRUE"`, `"2026-01-02"`, `"2026-01-02T23:00:00Z"`)
}

func (s *randomShop) metadata() string {
	return s.pick(`{"size":1}`, `{"tag":`+s.value()+`}`, `{"tag":[`+s.value()+`,`+s.value()+`],"brand":`+s.value()+`}`)
}

func (s *randomShop) filter() string {
	values := "[" + s.value() + "," + s.value() + "]"
	onTag := s.pick(`"$in":`+values, `"$in":`+values, `"$is_not":`+values, `"$today":[true]`, `"$after":["2026-01-03"]`, `"$less_than":[2]`)
	other := s.pick(
		"",
		`,"metadata.brand":{"conditions":{"$is":`+values+`}}`,
		`,"price":{"conditions":{"$is":[1000]}}`,
		`,"name":{"conditions":{"$is":["a"]}}`,
		`,"source_id":{"conditions":{"$in":["n1","n2","unlisted"]}}`,
	)

	return `{"junction":"` + s.pick("and", "or") + `","metadata.tag":{"conditions":{` + onTag + `}}` + other + `}`
}

// edit makes one change, unless it picks an object that does not exist.
func (s *randomShop) edit() {
	v := s.Core.Catalog.View()
	found := s.find(v, "", "", s.name(), s.pick("", wire.ObjectSKU))

	switch choice := s.rng.IntN(12); {
	case choice < 4:
		s.putProduct()
	case choice < 7 && found.Exists():
		s.putSKU(found)
	case choice == 7 && found.Sku != nil:
		s.OK(s.Campaigns.DeleteSKU(s.Context(), s.Call, found.Product.ID, found.Sku.ID))
	case choice == 8 && found.Exists():
		s.OK(s.Campaigns.DeleteProduct(s.Context(), s.Call, found.Product.ID))
	case choice == 9:
		s.changeTime()
	case choice > 9:
		s.replaceCollection(found)
	}
}

func (s *randomShop) putProduct() {
	body := fmt.Sprintf(`{"source_id":%q,"name":%s,"price":%d,"metadata":%s}`, s.sourceID(), s.pick(`"a"`, `"<b>"`), 1000*s.rng.IntN(3), s.metadata())
	s.ids = withNewest(s.ids, s.Product(body).ID)
}

func (s *randomShop) putSKU(of productindex.Item) {
	sourceID := s.pick(s.sourceID(), s.sourceID(), of.Product.ID)
	if existing := s.find(s.Core.Catalog.View(), "", sourceID, "", ""); existing.Exists() {
		of = existing
	}

	body := fmt.Sprintf(`{"source_id":%q,"sku":"S","metadata":%s}`, sourceID, s.pick("{}", s.metadata()))
	s.ids = withNewest(s.ids, s.SKU(of.Product.ID, body).ID)
}

func (s *randomShop) replaceCollection(member productindex.Item) {
	name := s.collectionName()
	if err := s.Campaigns.DeleteProductCollection(s.Context(), s.Call, name); !core.IsKey(err, wire.KeyNotFound) {
		s.OK(err)
	}

	content := `"type":"AUTO_UPDATE","filter":` + s.filter()
	if listed := cmp.Or(member.Sku, member.Product); listed != nil && s.rng.IntN(3) == 0 {
		content = fmt.Sprintf(`"products":[{"object":%q,"id":%q}]`, listed.Kind, listed.ID)
	}

	created, err := s.Collection(`{"name":"` + name + `",` + content + `}`)
	s.OK(err)

	s.collectionIDs = withNewest(s.collectionIDs, created.ID)
}

// changeTime moves to a time near the dates in the metadata, and sometimes to another time zone.
func (s *randomShop) changeTime() {
	s.now = time.Date(2026, 1, 1, s.rng.IntN(96), 0, 0, 0, time.UTC).UnixMilli()

	zone, err := s.Domain.Zones.Find(s.pick("UTC", "Asia/Tokyo"))
	s.OK(err)

	s.zone = zone
}

func (s *randomShop) cart() []wire.OrderItem {
	lines := make([]string, 1+s.rng.IntN(6))

	for i := range lines {
		name := s.pick(
			fmt.Sprintf(`%q:%q`, s.pick("product_id", "sku_id", "source_id"), s.name()),
			fmt.Sprintf(`"source_id":%q,"related_object":%q`, s.name(), s.pick("product", "sku")),
			fmt.Sprintf(`"product_id":%q,"sku_id":%q`, s.name(), s.name()),
			fmt.Sprintf(`%q:{%q:%q,"name":"a","metadata":%s}`, s.pick("product", "sku"), s.pick("id", "source_id"), s.name(), s.metadata()),
			fmt.Sprintf(`"source_id":%q`, s.pick(wire.SourceOfCollection+s.collection(), wire.SourceOther, discount.ShippingSource, "unlisted")),
		)

		lines[i] = fmt.Sprintf(`{%s,"quantity":%d,"price":%d,"metadata":%s}`, name, 1+s.rng.IntN(3), 500*s.rng.IntN(4), s.pick("{}", "{}", s.metadata()))
	}

	items, err := wire.DecodeItems([]byte("[" + strings.Join(lines, ",") + "]"))
	s.OK(err)

	return items
}

func (s *randomShop) discount() *discount.Discount {
	targets := func() string {
		product := fmt.Sprintf(`{"object":%q,%q:%q}`, s.pick("product", "sku"), s.pick("id", "source_id"), s.name())
		collection := fmt.Sprintf(`{"object":"products_collection","id":%q}`, s.collection())

		return "[" + s.pick(product, collection, collection+","+product) + "]"
	}

	terms := s.pick(
		`"effect":"APPLY_TO_ITEMS","applicable_to":`+targets(),
		`"evaluation":3,"effect":"APPLY_TO_ITEMS","applicable_to":`+targets()+`,"buy":{"quantity":2,"of":`+targets()+`}`,
		`"evaluation":3,"bundle":[{"quantity":2,"of":`+targets()+`}]`,
	)

	d, err := discount.FromRequest(bootstraptest.Decode[wire.Discount](s, `{"type":"PERCENT","percent_off":15,`+terms+`}`))
	s.OK(err)

	return &d
}
