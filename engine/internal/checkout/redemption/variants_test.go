package redemption_test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

const twoForOneOfAProduct = `{"type":"PERCENT","percent_off":100,"same":"PRODUCT","bundle":[{"quantity":1,"full_price":true},{"quantity":1}]}`

// newVariantShop has three sizes of a shirt, as an import from Shopify stores them, and a cap.
func newVariantShop(t *testing.T) termsShop {
	s := termsShop{newStorefront(t)}
	s.Product(`{"source_id":"cap"}`)

	for _, size := range []string{"small", "medium", "large"} {
		s.setHandle(size, "shirt")
	}

	return s
}

func (s termsShop) setHandle(product, handle string) {
	s.Product(fmt.Sprintf(`{"source_id":%q,"metadata":{"Handle":%q,"Option1 Value":%[1]q}}`, product, handle))
}

func TestImportedVariantsCountAsOneProduct(t *testing.T) {
	t.Parallel()

	const lines = "1*small@1000 1*medium@1000 1*cap@3000"

	s := newVariantShop(t)
	code := withCodes(s.offer(twoForOneOfAProduct))

	changed := s.sell(4000, code, orderOf("o", lines))
	returned := s.sell(4000, code, orderOf("returned", lines))
	s.price(4000, code, orderOf("quoted", lines), `"session":{"type":"LOCK","key":"cart","paying":true}`)

	// Each sale keeps the variants that it was priced with.
	s.setHandle("medium", "other")
	s.setHandle("cap", "shirt")

	quoted := s.sell(4000, code, orderOf("quoted", lines), `"session":{"type":"LOCK","key":"cart"}`)

	s.wantDue(0, orderOf("o", lines))
	s.wantDue(0, orderOf("o", "1*large@1000 1*medium@1000 1*cap@3000"))

	for _, sale := range []*wire.RedeemResponse{changed, returned, quoted} {
		s.takeBack(3000, sale, "cap", wire.PolicyRecompute)
		s.takeBack(0, sale, "medium", wire.PolicyRecompute)
	}
}
