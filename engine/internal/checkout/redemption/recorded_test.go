package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// These tests continue orders that were sold in an earlier format.

func recordedShop(t *testing.T, name string) (termsShop, map[string]string) {
	w, ids := bootstraptest.Recorded(t, name)

	return termsShop{storefront{&world{w}}}, ids
}

func saleWithID(id string) *wire.RedeemResponse {
	return &wire.RedeemResponse{Redemptions: []wire.Redemption{{ID: id}}}
}

// Order "begun" has two of a at 100.00, and the cheaper one is free. By unit, the sale price of 40.00
// would make that 40.00.
func TestOrderOfFormat4KeepsItsArithmetic(t *testing.T) {
	s, codes := recordedShop(t, "format4-by-line")

	s.sell(8000, withCodes(codes["sale"]), orderOf("begun", "2*a@10000"))
	s.sell(4000, withCodes(codes["free"], codes["sale"]), orderOf("later", "2*a@10000"))
}

// A paidOrder has played "charge PAID undo".
func TestPaymentOfFormat4IsInferred(t *testing.T) {
	s, ids := recordedShop(t, "format4-inferred-payment")
	o := paidOrder{world: s.world, sale: ids["sale"]}

	if got := o.returnAll(); got != "6000" {
		t.Errorf("refund = %s, want 6000", got)
	}
}

// See TestReturnAfterThePaidOrderIsPlacedAgain, whose last return is left.
func TestOrderOfFormat4WasPlacedAgain(t *testing.T) {
	s, ids := recordedShop(t, "format4-replaced-card")
	s.takeBack(250, saleWithID(ids["sale"]), "mug", wire.PolicyKeep)

	s.Ledger("FIRST", 4000)
	s.Ledger("SECOND", 750)
}

// Order "o" has a at 90.00 and b at 30.00, with 30.00 off from 100.00. The minimum has since been lowered.
func TestSaleOfFormat5HasNoTerms(t *testing.T) {
	s, ids := recordedShop(t, "format5-no-terms")
	sale := saleWithID(ids["sale"])

	if s.termsOf(sale).IsRecorded() {
		t.Fatal("the recorded sale has terms")
	}

	s.wantDue(0)
	s.takeBack(6000, sale, "a", wire.PolicyRecompute)

	if !s.termsOf(s.sell(1000, withCodes(ids["code"]), orderOf("new", "1*a@4000"))).IsRecorded() {
		t.Error("a sale with a rule has no terms")
	}
}

// Order "o" got only the first tier of a twoTierSale, since each tier counted as a promotion.
func TestSaleTiersOfFormat6StandAlone(t *testing.T) {
	t.Parallel()

	for _, name := range []string{"format6-exclusive-sale", "format6-daily-sale"} {
		t.Run(name, func(t *testing.T) {
			s, ids := recordedShop(t, name)
			sale := saleWithID(ids["sale"])

			s.wantDue(0, orderOf("o", shoeAndCap))
			s.takeBack(2000, sale, "cap", wire.PolicyRecompute)
			s.rollBack(sale)
			twoTierSale{termsShop: s}.wantNext(8000)
		})
	}
}

// An overLimitShop has reported 52.00 beyond limits, which the order does not record.
func TestOverLimitAmountsOfFormat6AreRefunded(t *testing.T) {
	s, ids := recordedShop(t, "format6-over-limit-amounts")

	overLimitShop{s}.wantCash(9500)
	s.takeBack(5700, saleWithID(ids["sale"]), "a", wire.PolicyKeep)
}

// A shoe of 100.00 was sold at 30% off. After the tier rose to 50%, a change added a second one at 30% off.
func TestAddedUnitOfFormat6KeepsItsPrice(t *testing.T) {
	s, ids := recordedShop(t, "format6-added-unit")
	sale := saleWithID(ids["sale"])

	s.wantSteps(sale, "select 3*shoe@10000 = 5000")
	s.reopen()
	s.wantSteps(sale, "change 3*shoe@10000 = 0")
}

// See termsShop.chargeGift.
func TestChargedGiftOfFormat6IsAnOrdinaryLine(t *testing.T) {
	s, _ := recordedShop(t, "format6-charged-gift")
	s.wantDue(-4000, orderOf("o", "1*large@2000"))
}

// See TestSaleKeepsItsTies. Generated IDs gave the discount to the second product.
func TestSaleOfFormat6KeepsItsTies(t *testing.T) {
	s, v := recordedShop(t, "format6-ties")
	s.wantTiesKept(withCodes(v["code"]), v["lines"], v["first"], 2000, saleWithID(v["changed"]), saleWithID(v["returned"]))
}

// The sizes of a shirt counted as separate products for twoForOneOfAProduct.
func TestVariantsOfFormat6StayApart(t *testing.T) {
	const lines = "1*small@1000 1*medium@1000 2*cap@3000"

	s, ids := recordedShop(t, "format6-variants")

	s.wantDue(0, orderOf("o", "1*small@1000 1*medium@1000 1*cap@3000"), `"dry":true`) // the free cap
	s.wantDue(0, orderOf("o", lines))
	s.takeBack(1000, saleWithID(ids["sale"]), "medium", wire.PolicyRecompute)
	s.sell(4000, withCodes(ids["code"]), orderOf("later", lines))
}

// A report of six shirts exceeded fiveUnits, and became an order write. Its retry makes the order a sale,
// and deducts its discount once.
func TestReportOfFormat7IsRetried(t *testing.T) {
	shop, ids := recordedShop(t, "format7-over-limit-report")
	s := flashShop{shop, &wire.PromotionTier{ID: ids["tier"]}}

	s.takeBack(1000, s.reportShirts("o", 6, 6000), "shirt", wire.PolicyKeep)
	s.wantBooks(0, 0)
}
