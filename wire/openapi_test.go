package wire

import (
	"encoding/json"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func description(t *testing.T) *openapi3.T {
	t.Helper()
	doc, err := openapi3.NewLoader().LoadFromFile("../docs/openapi.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return doc
}

// Without this the description could be refused by the tools that it is for.
func TestOpenAPIIsValid(t *testing.T) {
	if err := description(t).Validate(t.Context()); err != nil {
		t.Fatal(err)
	}
}

// described are the types that have a schema, by the schema's name.
func described() map[string]reflect.Type {
	types := make(map[string]reflect.Type)
	for _, v := range []any{
		Error{}, Redeemable{}, GiftUse{}, Order{}, OrderItem{}, ItemProduct{}, Address{}, Options{},
		RedeemRequest{}, Session{}, SessionGranted{}, RollbackRequest{}, Redemption{}, GiftTaken{}, Channel{},
		SimpleCustomer{}, RedeemResponse{}, OrderCalculated{}, OrderItemCalculated{}, Rollback{},
		RollbacksResponse{}, ReturnRequest{}, ReturnItem{}, Return{}, ReturnedItem{}, ReturnedUse{}, ValidationResponse{}, RedeemableResult{}, ResultDetails{}, GiftOffer{}, ResultReason{}, OrderRedemption{},
		StackingRules{}, StackingRulesUpdate{}, VoucherValidation{}, BatchResponse{}, BatchResult{}, Discount{}, DiscountUnits{}, DiscountTarget{}, DiscountTargets{},
		DiscountBuy{}, BundleItem{}, Gift{}, LoyaltyCard{}, RewardUse{}, Voucher{},
		RedemptionSummary{}, VoucherAssets{}, Asset{}, PublishSummary{}, Assignments{}, VoucherCreate{}, RedemptionLimit{},
		CodeConfig{}, VoucherUpdate{}, RedemptionLimitEdit{}, GiftAmount{}, BalanceChange{},
		BalanceResponse{}, PointsChange{}, PointsChanged{}, Reward{}, RewardAttributes{}, RewardParameters{}, RewardCampaign{}, RewardProduct{}, RewardPut{}, RewardAssignment{}, AssignmentParameters{}, RewardPrice{}, RewardAssign{}, MemberReward{}, RedeemedReward{}, EarningRule{}, EarningSource{}, EarnedPoints{}, EarnedByOrder{}, EarnedByItems{}, EarningRate{}, EarningTarget{}, EarningRuleCreate{}, EarningSourceAsked{}, EarningRuleUpdate{}, ObjectRef{}, Campaign{}, CampaignVoucher{}, CampaignLimit{}, LimitUsage{}, CampaignCreate{}, CampaignUpdate{}, ValidityTimeframe{}, ValidityHours{}, DailyHours{},
		ValidationRule{}, RuleError{}, RuleTargets{}, RuleTargetsAsked{}, ValidationRuleCreate{}, ValidationRuleUpdate{}, ValidationRuleAssign{}, RuleAssignment{},
		Person{}, UsedBy{}, GenerateRequest{}, CampaignSummary{}, LoyaltySummary{}, OverviewDay{}, CampaignReport{}, CampaignOverview{}, CampaignStates{}, CampaignProgress{}, Allowance{}, WeekOverview{}, WeekSums{}, WeekDay{}, ReportDay{}, ReportSums{}, PreflightRequest{}, Preflight{}, PreflightCost{}, PreflightCodes{}, PreflightCart{}, PreflightLine{}, Lacks{}, KeyedMessage{}, Need{}, NamedGoods{}, Terms{}, PreflightMeeting{}, CampaignVoucherCounts{}, CampaignRedemptionCount{},
		CustomerSummary{}, CustomerRedemptions{}, CustomerGift{}, CurrencyAmount{}, CustomerOrders{}, CustomerLoyalty{}, CustomerLoyaltyCard{}, CustomerReferrals{}, CustomerAssets{},
		CustomerUpdate{}, CustomerMerge{}, Transaction{}, TransactionDetails{}, TransactionBalance{}, Debt{}, OrderRef{}, IDRef{},
		Accepted{}, ImportReport{}, ImportColumn{}, ImportMapping{}, ImportMoney{}, ImportReject{}, ImportQuestion{}, ImportValue{}, ImportChoice{}, ImportAnswer{}, BeyondLimit{}, AsyncAction{}, AsyncResult{}, AsyncFailure{}, OAuthToken{}, OAuthError{}, APIKey{},
		APIKeyCreate{}, StaffMember{}, StaffMemberCreate{}, StaffMemberUpdate{}, StaffLink{}, StaffLinkUse{}, StaffSignIn{}, StaffSession{}, StaffPassword{}, StaffLanguage{}, StaffFactorBegin{}, StaffFactor{}, StaffFactorConfirm{}, StaffBackupCodes{}, PortalCodeSend{}, PortalTicket{}, PortalLinkCreate{}, PortalLink{}, PortalEnter{}, PortalSession{}, Wallet{}, WalletOffer{}, WalletCode{}, WalletProgram{}, WalletReward{}, WalletTierPrice{}, WalletTimes{}, Schedule{}, CollectionNames{}, PortalClaim{}, PortalCardAdd{}, PortalRewardPurchase{}, PortalExport{}, Project{}, ProjectUpdate{}, Event{}, EventData{}, TestEventSend{}, TestEventSent{}, TestEventArrival{}, ExplainResponse{}, ExplainCheck{}, FindRequest{}, Found{},
		PromotionTier{}, PromotionAction{}, PromotionCampaign{}, PromotionSummary{}, PromotionRedemptions{}, PromotionOrders{}, PromotionTierCreate{}, PromotionTierUpdate{}, PromotionTiers{}, CampaignTiers{}, PromotionValidation{}, PromotionOffer{}, QualificationOptions{}, Prices{}, Price{}, Qualification{}, QualifiedList{}, Qualified{}, NearRedeemable{}, PromotionStack{}, StackTiers{}, PromotionStackCreate{}, PromotionStackUpdate{},
		PermanentDeletion{}, DeletedData{}, Consent{}, RuleValidation{}, OrderCustomer{}, EarlierOrders{}, CustomEvent{}, CustomEventAnswer{}, CustomEventPerson{}, EventReferral{}, EventLoyalty{}, EarnedByEvent{}, ReferralProgram{}, ReferralEvent{}, ReferrerReward{}, RefereeReward{}, CardsSource{}, ReferralHolder{}, ReferralHoldersAdd{}, ReferralHoldersAdded{},
		Demo{}, Refusal{}, RefusalCounts{}, RefusalCount{}, Liability{}, CurrencyLiability{}, OriginLiability{}, OwedCards{}, OwedCard{},
		BacktestRequest{}, Backtest{}, BacktestReport{}, BacktestCoverage{}, BacktestDay{}, BacktestDecline{}, BacktestDiscount{}, BacktestCompetitor{}, BacktestCaveat{}, BacktestWarning{},
		PromotionResults{}, CurrencyResults{}, ProductPromotion{}, CollectionName{},
		DiscountCosts{}, CampaignCost{}, DiscountSums{}, OrderChanged{}, CardReplacement{}, EventWhy{},
		PromotionPlan{}, PlanCounts{}, PlanPriceChange{}, PlanPromotion{}, PlanChange{}, PlanField{}, PlanProblem{}, PlanOverlap{}, PlanContender{}, PromotionsChange{},
		Branch{}, BranchPut{}, Till{}, TillPut{}, BranchBudget{}, DaySums{}, DayRow{}, Receipt{}, OrderCancellation{}, CardTopUp{},
		Product{}, SKUsOfProduct{}, SKU{}, ProductPut{}, SKUPut{}, ProductCollection{}, CollectionItem{}, ProductCollectionCreate{},
		MetadataChange{}, Segment{}, SegmentCreate{}, SegmentName{}, Category{}, CategoryPut{}, MetadataSchema{}, MetadataSchemaPut{},
	} {
		types[reflect.TypeOf(v).Name()] = reflect.TypeOf(v)
	}
	types["CustomerRequest"] = reflect.TypeFor[Customer]()
	types["Customer"] = reflect.TypeFor[CustomerAnswer]()
	return types
}

// Without this a field could be served and not described, or the other way
// round.
func TestSchemasHaveTheFieldsOfTheTypes(t *testing.T) {
	schemas := description(t).Components.Schemas
	for name, typ := range described() {
		schema := schemas[name]
		if schema == nil {
			t.Errorf("no schema of %s", name)
			continue
		}
		var want, got []string
		for _, field := range reflect.VisibleFields(typ) {
			if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); name != "" && name != "-" && field.IsExported() {
				want = append(want, name)
			}
		}
		for property := range schema.Value.Properties {
			got = append(got, property)
		}
		slices.Sort(want)
		slices.Sort(got)
		if !slices.Equal(got, want) {
			t.Errorf("%s: described %v\nis %v", name, got, want)
		}
	}
}

// Without this an answer could break the rules that its description makes: a
// required field absent, or a null where none may be.
func TestResponsesMatchSchemas(t *testing.T) {
	doc := description(t)
	fits[Redemption](t, doc, func(v *Redemption) {
		v.Object, v.Result, v.Status, v.RelatedObjectType = "redemption", ResultSuccess, StatusSucceeded, "voucher"
		v.Channel.Type, v.Reward = "API", nil
		fixVoucher(v.Voucher)
		if tier := v.PromotionTier; tier != nil {
			tier.Object, tier.ValidationAssignment = ObjectPromotionTier, NoAssignments()
			fixCategories(tier.Categories)
			if tier.Campaign != nil {
				tier.Campaign.Object = ObjectCampaign
			}
		}
		fixOrder(v.Order)
		if v.Customer != nil {
			v.Customer.Object = "customer"
		}
	})
	fits[Voucher](t, doc, fixVoucher)
	fits[OrderCalculated](t, doc, fixOrder)
	fits[Error](t, doc, func(v *Error) {
		v.Outcome, v.LimitScope, v.LimitPeriod, v.LimitMeasure = NotDone, ScopePerCode, PeriodDay, MeasureRedemptions
	})
	fits[StackingRules](t, doc, func(v *StackingRules) { *v = DefaultStackingRules() })
	fits[Accepted](t, doc, func(*Accepted) {})
	fits[Order](t, doc, func(*Order) {})
	fits[CampaignCreate](t, doc, func(v *CampaignCreate) {
		v.SessionTTLMax = Some[int64](60)
		if tiers := v.TiersExpiration; tiers != nil && tiers.ExpirationDate != nil && tiers.ExpirationDate.Rounding != nil {
			tiers.ExpirationDate.Rounding.Value = Some[int64](11)
		}
	})
	fits[VoucherUpdate](t, doc, func(*VoucherUpdate) {})
}

func fixCategories(all []Category) {
	for i := range all {
		all[i].Object = "category"
	}
}

func fixVoucher(v *Voucher) {
	if v == nil {
		return
	}
	v.Object, v.Type = "voucher", VoucherDiscount
	fixCategories(v.Categories)
	if v.Publish != nil {
		v.Publish.Object = "list"
	}
	if v.Redemption != nil {
		v.Redemption.Object = "list"
	}
	if v.ValidationAssignment != nil {
		v.ValidationAssignment = NoAssignments()
	}
}

func fixOrder(o *OrderCalculated) {
	if o == nil {
		return
	}
	o.Object = "order"
	for i := range o.Offers {
		o.Offers[i].Object, o.Offers[i].Level = ObjectVoucher, LevelItem
	}
	if o.Customer != nil {
		o.Customer.Object = "customer"
	}
	for i := range o.Items {
		o.Items[i].Object = "order_item"
	}
}

// fits holds random values against the schema of their type; fix sets the
// fields that have constant values.
func fits[T any](t *testing.T, doc *openapi3.T, fix func(*T)) {
	t.Helper()
	rng := suite.Rand(t)
	schema := doc.Components.Schemas[reflect.TypeFor[T]().Name()].Value
	compileOnce := openapi3.WithJSONSchema2020Cache(new(openapi3.JSONSchema2020Cache))
	for range 50 {
		v := randomValue[T](rng)
		fix(v)
		var data any
		if err := json.Unmarshal(plain(t, v), &data); err != nil {
			t.Fatal(err)
		}
		if err := schema.VisitJSON(data, openapi3.EnableJSONSchema2020(), compileOnce); err != nil {
			t.Fatalf("%s: %v", plain(t, v), err)
		}
	}
}

// Without this two operations could have one name, or an operation no answer
// for failures.
func TestOperationsAreComplete(t *testing.T) {
	seen := make(map[string]string)
	for path, item := range description(t).Paths.Map() {
		for method, op := range item.Operations() {
			at := method + " " + path
			if other, ok := seen[op.OperationID]; ok || op.OperationID == "" {
				t.Errorf("%s and %s have the name %q", at, other, op.OperationID)
			}
			seen[op.OperationID] = at
			if op.Responses.Default() == nil || op.Summary == "" || len(op.Tags) != 1 {
				t.Errorf("%s has no answer for failures, no summary or no tag", at)
			}
		}
	}
	if len(seen) < 40 {
		t.Errorf("only %d operations", len(seen))
	}
}

// Without it a bound is raised in the code, and clients go on splitting their lists, or the other way round.
func TestOpenAPIHasListLimits(t *testing.T) {
	doc, seen := description(t), 0
	for name, typ := range described() { // order: each for itself
		schema := doc.Components.Schemas[name]
		for f := range typ.Fields() {
			key, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			if f.Type.Kind() != reflect.Slice || schema == nil || schema.Value.Properties[key] == nil || schema.Value.Properties[key].Value.MaxItems == nil {
				continue
			}
			want := f.Tag.Get("most")
			switch f.Type.Elem() {
			case reflect.TypeFor[OrderItem]():
				want = strconv.Itoa(OrderItemsMax)
			case reflect.TypeFor[Redeemable]():
				want = strconv.Itoa(ordersize.RedemptionsMax) // in an offline sale
			}
			if want == "" {
				continue // what is made of the list bounds it
			}
			seen++
			if got := strconv.FormatUint(*schema.Value.Properties[key].Value.MaxItems, 10); got != want {
				t.Errorf("%s.%s takes %s, and the description says %s", name, key, want, got)
			}
		}
	}
	if seen < 5 {
		t.Errorf("only %d bounds were compared", seen)
	}
}
