package wire

import (
	"bytes"
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"testing"
)

var rewrite = flag.Bool("rewrite", false, "write the golden files instead of comparing; review the difference")

// golden compares compact JSON with an indented file.
func golden(t *testing.T, name string, got []byte) {
	t.Helper()
	var pretty bytes.Buffer
	if err := json.Indent(&pretty, got, "", "  "); err != nil {
		t.Fatalf("%s: %v in %s", name, err, got)
	}
	pretty.WriteByte('\n')
	path := filepath.Join("testdata", "golden", name+".json")
	if *rewrite {
		if err := os.WriteFile(path, pretty.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(want, pretty.Bytes()) {
		t.Errorf("%s is\n%s\nwant\n%s", name, pretty.Bytes(), want)
	}
}

// Without this the shapes that clients are written against could change without
// anybody deciding it.
func TestGoldenResponses(t *testing.T) {
	answer := benchAnswer()
	golden(t, "redeem", answer.AppendJSON(nil))
	golden(t, "redeem_minimal", answer.AppendMinimal(nil))

	rejected := NewError(KeyVoucherExpired, "expired at 2026-11-23T10:00:00.000Z")
	rejected.RequestID, rejected.ResourceID, rejected.ResourceType = "req_1", "SUMMER-2026", "voucher"
	golden(t, "error", rejected.AppendJSON(nil))

	valid := &ValidationResponse{Valid: true, Redeemables: []RedeemableResult{{
		Status: Applicable, ID: "SUMMER-2026-AB12", Object: ObjectVoucher, Order: answer.Order,
		Result: ResultDetails{Discount: &Discount{Type: DiscountPercent, PercentOff: Some[Percent](1250)}},
	}}, Order: answer.Order, TrackingID: "track_1", StackingRules: DefaultStackingRules()}
	golden(t, "validation", valid.AppendJSON(nil))
	invalid := &ValidationResponse{Redeemables: []RedeemableResult{{
		Status: Inapplicable, ID: "OLD", Object: ObjectVoucher, Result: ResultDetails{Error: &rejected},
	}}, StackingRules: DefaultStackingRules()}
	golden(t, "validation_refused", invalid.AppendJSON(nil))
	golden(t, "validation_minimal", invalid.AppendMinimal(nil))

	goldenStacks(t, answer, rejected)

	batch := &BatchResponse{Results: []BatchResult{
		{Status: 200, Redemption: &answer.Redemptions[0]}, {Status: 400, Error: &rejected},
	}}
	golden(t, "batch_minimal", batch.AppendMinimal(nil))

	rollback := &Rollback{ID: "rr_0123456789abcdef", Object: "redemption_rollback", Date: 1790000001000,
		Amount: Some[int64](500), Redemption: "r_0123456789abcdef", Reason: "returned", Result: ResultSuccess,
		Status: StatusSucceeded, Channel: Channel{"app", "API"}, RelatedObjectType: "voucher",
		RelatedObjectID: "v_0123456789abcdef", Gift: &GiftTaken{500}}
	golden(t, "rollback", rollback.AppendJSON(nil))

	golden(t, "campaign", plain(t, Campaign{ID: "camp_0123456789abcdef", Name: "Summer",
		CampaignType: CampaignDiscountCoupons, Type: CampaignStatic, Active: true, VouchersCount: 3,
		CreationStatus: GenerationDone, VouchersGenerationStatus: GenerationInProgress,
		ValidationAssignment: NoAssignments(), CreatedAt: 1780000000000, Object: "campaign"}))
	golden(t, "customer", plain(t, CustomerAnswer{ID: "cust_0123456789abcdef", SourceID: "c",
		Loyalty: CustomerLoyalty{Programs: &map[string]ProgramPoints{}}, CreatedAt: 1780000000000, Object: "customer"}))
	golden(t, "async_action", plain(t, AsyncAction{ID: "aa_1", Type: AsyncGenerate, Status: AsyncDone,
		OperationStatus: AsyncDone, Progress: 100, ProcessingTime: 12, CreatedAt: 1780000000000,
		Result: &AsyncResult{DoneCount: 2, FailedCount: 1,
			Failed: []AsyncFailure{{Code: "A", Row: 2, Reason: KeyDuplicateFound}}}, Object: "async_action"}))
}

// goldenStacks has the answers to requests that name several codes: two were applied,
// one was refused and one skipped.
func goldenStacks(t *testing.T, item *RedeemResponse, rejected Error) {
	t.Helper()
	parent := item.Redemptions[0]
	parent.ID, parent.RelatedObjectType, parent.Voucher = "r_aaaaaaaaaaaaaaaa", "redemption", nil
	parent.RelatedObjectID = parent.ID
	first, second := item.Redemptions[0], item.Redemptions[0]
	first.Parent, second.Parent, second.ID = Nullable(parent.ID), Nullable(parent.ID), "r_bbbbbbbbbbbbbbbb"
	order := *item.Order
	order.Redemptions = map[string]OrderRedemption{parent.ID: {Date: parent.Date, RelatedObjectType: "redemption",
		RelatedObjectID: parent.ID, Stacked: []string{first.ID, second.ID}}}
	verdicts := []RedeemableResult{
		{Status: Applicable, ID: "CARD", Object: ObjectVoucher, Order: item.Order,
			Result: ResultDetails{Gift: &GiftOffer{Credits: 500, Balance: Some[int64](2000), LockedBalance: Some[int64](100)}}},
		{Status: Applicable, ID: "POINTS", Object: ObjectVoucher,
			Result: ResultDetails{LoyaltyCard: &LoyaltyCard{Points: Some[int64](60), Balance: Some[int64](100)}}},
		RefusedWith("OLD", &rejected), SkippedFor("MORE", SkipExclusion),
	}
	inapplicable, skipped := LeftOut(verdicts)
	stack := &RedeemResponse{Redemptions: []Redemption{first, second}, Parent: &parent, Order: &order,
		Inapplicable: inapplicable, Skipped: skipped}
	golden(t, "redeem_stack", stack.AppendJSON(nil))
	golden(t, "redeem_stack_minimal", stack.AppendMinimal(nil))

	asked := Session{TTLUnit: unitMinutes}
	validation := &ValidationResponse{Valid: true, Redeemables: verdicts, Inapplicable: inapplicable, Skipped: skipped,
		Order: item.Order, Session: asked.Granted("cart-7", 900_000, 1790000900000), StackingRules: DefaultStackingRules()}
	validation.StackingRules.CategoryHierarchy = []string{"gift cards"}
	golden(t, "validation_stack", validation.AppendJSON(nil))

	back := Rollback{ID: "rr_0123456789abcdef", Object: "redemption_rollback", Date: 1790000001000, Redemption: first.ID,
		Result: ResultSuccess, Status: StatusSucceeded, Channel: Channel{"app", "API"}, RelatedObjectType: "voucher",
		RelatedObjectID: "v_0123456789abcdef"}
	whole := back
	whole.ID, whole.Redemption, whole.RelatedObjectType, whole.RelatedObjectID = "rr_aaaaaaaaaaaaaaaa", parent.ID, "redemption", parent.ID
	golden(t, "rollbacks_stack", (&RollbacksResponse{Rollbacks: []Rollback{back}, Parent: &whole}).AppendJSON(nil))
}
