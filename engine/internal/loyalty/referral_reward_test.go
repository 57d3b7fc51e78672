package loyalty

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// settleAll rewards and takes back what there is, all of it once more, as after a crash.
func (w *world) settleAll() {
	w.Helper()
	ctx := w.Context()

	// A follower can acknowledge a write before the leader has applied it.
	for _, g := range w.Core.Shards {
		_, err := g.Log.ReadIndex(ctx)
		w.OK(err)
	}

	for range 2 {
		w.OK(w.Customers.AwaitViews(ctx))
		for _, c := range referralPrograms(w.Core.Catalog.View()) {
			if d, ok := w.Core.Catalog.View().DocumentByRef(w.Call.Caller.Project, referralKind.Kind, c.ID); ok {
				w.OK(w.Core.DeleteDocument(ctx, &w.Call, referralKind, d.ID))
			}
			w.OK(w.loyalty.settleReferrals(ctx, c))
		}
		w.OK(w.Customers.AwaitViews(ctx))
		var run earningsRun
		w.OK(w.loyalty.settleOrders(ctx, &run))
	}
	w.OK(w.Customers.AwaitViews(ctx))
}

// rewards compares what both sides have of a referral: Ann's codes by their status, and the balance
// of a friend's cards.
func (w *world) rewards(friend, referrer string, credits ...int64) {
	w.Helper()
	w.settleAll()
	have := []string{}
	held, err := w.publications.Redeemables(w.Context(), w.Call, "ann", queries.WalletQuery{Page: queries.Page{Order: "created_at"}, Campaign: "Thanks"})
	w.OK(err)
	for _, r := range held.Data {
		have = append(have, r.Redeemable.Status)
	}
	balances := []int64(nil)
	cards, err := w.publications.Redeemables(w.Context(), w.Call, friend, queries.WalletQuery{Campaign: "Wallet"})
	w.OK(err)
	for _, r := range cards.Data {
		balances = append(balances, r.Redeemable.Voucher.Gift.Balance.Value)
	}
	if fmt.Sprint(have) != referrer || fmt.Sprint(balances) != fmt.Sprint(credits) {
		w.Fatalf("Ann has %v, %s has %v; want %s and %v", have, friend, balances, referrer, credits)
	}
}

// referral makes a program that rewards both sides, and gives Ann her code.
func (w *world) referral(by string) (code string) {
	w.Helper()
	w.TenPercent("Thanks", `,"type":"AUTO_UPDATE"`, "")
	w.Campaign(`{"name":"Wallet","type":"AUTO_UPDATE","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":100}}}`)
	w.TenPercent("Friends", `,"type":"AUTO_UPDATE","campaign_type":"REFERRAL_PROGRAM","referral_program":{`+by+`"referrer_reward":{"campaign":"Thanks"},
		"referee_reward":{"type":"GIFT_VOUCHER","amount":400,"related_object_parent":{"name":"Wallet"}}}`, `,"redemption":{"quantity":null}`)
	return w.publish(`{"customer":{"source_id":"ann"},"campaign":"Friends"}`).Voucher.Code
}

// Without this only one side is rewarded, one of them twice, or a friend sends everything back and
// keeps the money.
func TestReferralsRewardBothSides(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	code := w.referral("")
	const order = `,"customer":{"source_id":%q},"order":{%s"items":[{"product_id":"mug","quantity":4,"price":1000}]}`
	bobs := w.Redeem(code, fmt.Sprintf(order, "bob", ""))
	w.rewards("bob", "[ACTIVE]", 500)
	_, err := w.Orders.Return(ctx, w.Call, bobs.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: "mug"}}})
	w.OK(err)
	w.rewards("bob", "[ACTIVE]", 400)
	_, err = w.Orders.Return(ctx, w.Call, bobs.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: "mug", Quantity: wire.Some[int64](3)}}})
	w.OK(err)
	w.rewards("bob", "[DISABLED]", 100)

	cats := w.Redeem(code, fmt.Sprintf(order, "cat", `"source_id":"o-1",`))
	w.rewards("cat", "[DISABLED ACTIVE]", 500)
	w.suspend("o-1")
	w.rewards("cat", "[DISABLED DISABLED]", 100)
	w.PutOrder(`{"source_id":"o-1","customer":{"source_id":"cat"},"status":"PAID","amount":4000}`)
	w.rewards("cat", "[DISABLED ACTIVE]", 500)
	_, err = w.Orders.Rollback(ctx, w.Call, cats.ID, &wire.RollbackRequest{})
	w.OK(err)
	w.rewards("cat", "[DISABLED DISABLED]", 100)

	plain := w.Redeem(code, `,"customer":{"source_id":"dan"}`) // without an order
	w.rewards("dan", "[DISABLED DISABLED ACTIVE]", 500)
	_, err = w.Orders.Rollback(ctx, w.Call, plain.ID, &wire.RollbackRequest{})
	w.OK(err)
	w.rewards("dan", "[DISABLED DISABLED DISABLED]", 100)
}

// Without this nobody can see whom a code has brought, or somebody is said to have brought himself.
func TestReferralHolders(t *testing.T) {
	w := newWorld(t, 1)
	ctx := t.Context()
	code := w.referral("")
	w.Advance(time.Millisecond)
	w.Redeem(code, `,"customer":{"source_id":"bob"},"order":{"amount":1000}`)
	holders := func(p queries.Page, want string) (last wire.ReferralHolder) {
		t.Helper()
		list, err := w.loyalty.ReferralHolders(ctx, w.Call, "Friends", code, p)
		w.OK(err)
		got := []string{}
		for _, h := range list.Data {
			customer, err := w.Customers.Customer(ctx, w.Call, h.CustomerID)
			w.OK(err)
			got, last = append(got, h.HolderRole+" "+customer.SourceID), h
		}
		if fmt.Sprint(got) != want {
			t.Errorf("holders %v, want %s", got, want)
		}
		return last
	}
	w.Advance(time.Millisecond)
	holders(queries.Page{Order: "created_at"}, "[REFERRER ann REFEREE bob]")
	add := func(body string) (*wire.ReferralHoldersAdded, error) {
		return w.loyalty.AddReferees(ctx, w.Call, "", code, bootstraptest.Decode[wire.ReferralHoldersAdd](t, body))
	}
	_, err := add(`{"holders":[{"source_id":"dan"},{"source_id":"ann"}]}`)
	w.Wants(err, wire.KeyReferrerNotPermittedToRedeem)
	_, err = w.Customers.Customer(ctx, w.Call, "dan") // all or none
	w.Wants(err, wire.KeyNotFound)
	var dan wire.ReferralHolder
	for range 2 {
		made, err := add(`{"holders":[{"source_id":"cat","name":"Cat"},{"source_id":"dan"}],"metadata":{"stand":7}}`)
		if w.OK(err); len(made.Holders) != 2 || string(made.Holders[1].Metadata) != `{"stand":7}` {
			t.Fatalf("%+v", made)
		}
		dan = made.Holders[1]
	}
	w.OK(w.loyalty.RemoveReferee(ctx, w.Call, "Friends", code, dan.ID))
	w.Wants(w.loyalty.RemoveReferee(ctx, w.Call, "", code, dan.ID), wire.KeyNotFound)
	holders(queries.Page{Filters: `{"holder_role":{"conditions":{"$is":["REFEREE"]}}}`, Order: "-created_at", Limit: 1}, "[REFEREE cat]")
	bob := holders(queries.Page{Order: "created_at", Limit: 2}, "[REFERRER ann REFEREE bob]")
	w.Wants(w.loyalty.RemoveReferee(ctx, w.Call, "", code, bob.ID), wire.KeyInvalidPayload)
	holders(queries.Page{Order: "created_at"}, "[REFERRER ann REFEREE bob REFEREE cat]")
	w.Create("PLAIN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	_, err = w.loyalty.ReferralHolders(ctx, w.Call, "", "PLAIN", queries.Page{})
	w.Wants(err, wire.KeyNotFound)
}

func TestRefereeWithTheHolderIDOfTheReferrerIsRemoved(t *testing.T) {
	w := newWorld(t, 1)
	ctx, project := t.Context(), domain.ProjectOf(&w.Call, w.Core.Catalog.View())

	// The first customer and the first code of a slot have the same number.
	w.Customer(`{"source_id":"friend"}`)
	w.TenPercent("Friends", `,"campaign_type":"REFERRAL_PROGRAM"`, "")

	code, slot := "1000", w.loyalty.domain.CustomerName(project, "friend").Slot()
	for i := 0; w.loyalty.domain.RefByText(project, []byte(code)).Query.Hash.Slot() != slot; i++ {
		code = fmt.Sprint(1000 + i)
	}

	w.Create(code, `{"campaign":"Friends"}`)
	w.publish(`{"customer":{"source_id":"ann"},"voucher":"` + code + `"}`)

	holders := func() []wire.ReferralHolder {
		list, err := w.loyalty.ReferralHolders(ctx, w.Call, "", code, queries.Page{})
		w.OK(err)

		return list.Data
	}

	referrer := holders()[0]

	added, err := w.loyalty.AddReferees(ctx, w.Call, "", code, &wire.ReferralHoldersAdd{Holders: []wire.Customer{{SourceID: "friend"}}})
	w.OK(err)

	if id := added.Holders[0].ID; id != referrer.ID {
		t.Fatalf("holder ID = %s, want the referrer's %s", id, referrer.ID)
	}

	w.OK(w.loyalty.RemoveReferee(ctx, w.Call, "", code, referrer.ID))
	w.Wants(w.loyalty.RemoveReferee(ctx, w.Call, "", code, referrer.ID), wire.KeyInvalidPayload)

	if left := holders(); len(left) != 1 || left[0].HolderRole != wire.HolderReferrer {
		t.Errorf("holders = %v, want only the referrer", left)
	}
}

// Without it a referrer puts a tag into her address and gets the discount and the reward of her own code.
func TestSelfReferralByPlusAddressIsDeclined(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("Friends", `,"type":"AUTO_UPDATE","campaign_type":"REFERRAL_PROGRAM"`, `,"redemption":{"quantity":null}`)
	code := w.publish(`{"customer":{"source_id":"ann","email":"ann.a@home.example"},"campaign":"Friends"}`).Voucher.Code
	const order = `,"order":{"amount":5000},"customer":`
	for _, customer := range []string{`{"source_id":"ann"}`, `{"email":"ANN.A@home.example"}`, `{"email":"ann.a+1@home.example"}`, `{"source_id":"other","email":"Ann.A+shop@home.example"}`} {
		w.Declined(code, order+customer, wire.KeyReferrerNotPermittedToRedeem)
	}
	w.Redeem(code, order+`{"email":"anna@home.example"}`)
	w.Redeem(code, order+`{"source_id":"bob"}`)
}

func TestFriendOfAnErasedReferrerIsCredited(t *testing.T) {
	w := newWorld(t, 1)
	code := w.referral("")
	w.OK(w.Customers.DeleteCustomer(t.Context(), w.Call, "ann"))

	w.Redeem(code, `,"customer":{"source_id":"bob"},"order":{"amount":4000}`)

	w.Customer(`{"source_id":"ann"}`) // a new customer, who has referred nobody
	w.rewards("bob", "[]", 500)
}
