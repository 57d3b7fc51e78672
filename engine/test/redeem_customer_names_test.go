package test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// once opens a campaign whose codes each customer may use n times.
func (w *world) once(n int, codes ...string) {
	w.t.Helper()
	camp := w.shop().TenPercent("Per customer", "", fmt.Sprintf(`,"redemption":{"quantity":null,"per_customer":%d}`, n)).ID
	for _, code := range codes {
		w.shop().Add(camp, code, `{}`)
	}
}

func customer(fields string) string { return `,"customer":{` + fields + `}` }

// Whoever uses a code as a guest, logs in and uses it again has used it twice,
// in whichever order, by address or by phone.
func TestGuestsAndAccountsAreOneCustomer(t *testing.T) {
	w := newWorld(t, 1)
	w.once(1, "A", "B", "C", "D", "E")
	const guest, account, phone = `"email":"Ann@x.de"`, `"source_id":"ann","email":"ann@x.de","phone":"+49 151 2345678"`, `"phone":"0049151/2345678"`
	first := w.shop().Redeem("A", customer(guest)).Customer
	w.shop().Declined("A", customer(guest), wire.KeyQuantityExceeded)
	w.shop().Declined("A", customer(account), wire.KeyQuantityExceeded)
	if got := w.shop().Redeem("B", customer(account)).Customer; got.ID != first.ID || got.SourceID != "ann" {
		t.Fatalf("the guest %+v opened an account and is %+v", first, got)
	}
	for _, identity := range []string{guest, account, phone, `"source_id":"ann"`, `"id":"` + first.ID + `"`} {
		if e := w.shop().Declined("A", customer(identity), wire.KeyQuantityExceeded); e.LimitScope != wire.ScopePerCustomerPerCode {
			t.Fatalf("%s: scope %q", identity, e.LimitScope)
		}
	}
	w.shop().Declined("B", customer(phone), wire.KeyQuantityExceeded)
	w.shop().Declined("B", customer(guest), wire.KeyQuantityExceeded)
	w.shop().Redeem("B", customer(`"email":"bob@x.de"`))

	// Two records that were there already: nobody knew that bob is bob@x.de.
	bob := w.shop().Redeem("C", customer(`"source_id":"bob"`)).Customer
	w.shop().Redeem("A", customer(`"source_id":"bob"`))
	w.shop().Declined("B", customer(`"source_id":"bob","email":"bob@x.de"`), wire.KeyQuantityExceeded)
	if got := w.shop().Redeem("D", customer(`"source_id":"bob","email":"bob@x.de"`)).Customer; got.ID != bob.ID {
		t.Fatalf("bob %+v is %+v with an address", bob, got)
	}
	w.shop().Declined("C", customer(`"email":"bob@x.de"`), wire.KeyQuantityExceeded)
	got, err := w.customers.Customer(context.Background(), w.c, "bob")
	if err != nil || got.ID != bob.ID || len(got.MergedIDs) != 1 || got.Email != "bob@x.de" {
		t.Fatalf("%+v %v", got, err)
	}
	w.shop().Redeem("E", customer(fmt.Sprintf(`"id":%q,"email":"bob@x.de","name":"B."`, got.MergedIDs[0])))
	w.shop().Declined("E", customer(`"source_id":"bob"`), wire.KeyQuantityExceeded)
}

// An address belongs to whoever had it first, and two accounts are two customers until
// somebody says otherwise: a family shares a phone.
func TestAccountsAreNotMergedAutomatically(t *testing.T) {
	w := newWorld(t, 1)
	w.once(1, "A")
	ann := w.shop().Redeem("A", customer(`"source_id":"ann","phone":"+491512345678"`)).Customer
	bob := w.shop().Redeem("A", customer(`"source_id":"bob","phone":"+491512345678"`)).Customer
	if ann.ID == bob.ID {
		t.Fatal("two accounts are one")
	}
	e := w.shop().Declined("A", customer(`"phone":"+491512345678"`), wire.KeyQuantityExceeded)
	if e.LimitScope != wire.ScopePerCustomerPerCode {
		t.Errorf("scope %q", e.LimitScope)
	}
	w.shop().Redeem("A", customer(`"email":"new@x.de"`))
	w.shop().Declined("A", customer(`"email":"new@x.de","phone":"+491512345678"`), wire.KeyQuantityExceeded)
}

// "one per customer" is passed with a tag or a dot, unless the project says that
// one mailbox is one customer.
func TestTaggedAddresses(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.once(1, "A", "B")
		w.shop().Redeem("A", customer(`"email":"ann+1@gmail.com"`))
		w.shop().Declined("A", customer(`"email":"ANN+1@gmail.com","name":"Ann"`), wire.KeyQuantityExceeded)
		w.shop().Redeem("A", customer(`"email":"ann+2@gmail.com"`))
		p, err := w.access.UpdateProject(context.Background(), w.c, &wire.ProjectUpdate{EmailIdentity: "mailbox"})
		if w.ok(err); p.EmailIdentity != "mailbox" {
			t.Fatalf("%+v", p)
		}
		w.shop().Redeem("B", customer(`"email":"a.nn+3@gmail.com"`))
		for _, mail := range []string{"ann@gmail.com", "a.n.n@googlemail.com", "ANN+4@gmail.com"} {
			w.shop().Declined("B", customer(`"email":"`+mail+`"`), wire.KeyQuantityExceeded)
		}
	})
}

// Who says nothing by which he could be known again is nobody to a limit of
// customers, on every path, and no error of the server.
func TestMissingCustomerOnEveryPath(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		w.once(1, "PER")
		w.shop().Create("ANNS", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"holder_id":"ann"}`)
		w.shop().Create("FREE", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":9}}`)
		const order = `,"order":{"amount":1000}`
		for _, identity := range []string{"", customer(""), customer(`"name":"Ann"`), customer(`"email":"n/a","phone":"0000000000"`), customer(`"metadata":{"vip":true}`)} {
			for _, code := range []string{"PER", "ANNS"} {
				w.shop().Declined(code, order+identity, wire.KeyMissingCustomer) // by a validation too
				v, err := w.redemption.ValidateVoucher(ctx, w.c, code, bootstraptest.Request(t, code, order+identity))
				if w.ok(err); v.Error == nil || v.Error.Key != wire.KeyMissingCustomer {
					t.Errorf("%s %s: validated %+v", code, identity, v.Error)
				}
				if x, err := w.redemption.Explain(ctx, w.c, bootstraptest.Request(t, code, order+identity)); err != nil || x.Key != wire.KeyMissingCustomer {
					t.Errorf("%s %s: explained %+v %v", code, identity, x, err)
				}
				batch, out := &wire.BatchRequest{Redemptions: []wire.BatchItem{{RedeemRequest: *bootstraptest.Request(t, code, order+identity)}}}, new(wire.BatchResponse)
				if w.ok(w.redemption.RedeemBatch(ctx, w.c, batch, out)); out.Results[0].Error == nil || out.Results[0].Error.Key != wire.KeyMissingCustomer {
					t.Errorf("%s %s: in a batch %+v", code, identity, out.Results[0])
				}
			}
			w.shop().Redeem("FREE", order+identity)
		}
	})
}

// Two checkouts of somebody who was never seen, one as a guest and one with an account,
// must not both find that they are the first.
func TestCreationsByDifferentNamesRace(t *testing.T) {
	rng := suite.Rand(t)
	w := newWorld(t, 1)
	codes := make([]string, 40)
	for i := range codes {
		codes[i] = fmt.Sprint("RACE-", i)
	}
	w.once(1, codes...)
	for i, code := range codes {
		mail := fmt.Sprintf(`"email":"c%d@x.de"`, i)
		bodies := []string{mail, fmt.Sprintf(`"source_id":"c%d",%s`, i, mail), fmt.Sprintf(`%s,"phone":"+4915100%04d"`, mail, i), mail + `,"name":"N"`}
		rng.Shuffle(len(bodies), func(i, k int) { bodies[i], bodies[k] = bodies[k], bodies[i] })
		var passed atomic.Int32
		var wg sync.WaitGroup
		for _, body := range bodies {
			wg.Go(func() {
				_, err := w.shop().Try("", code, customer(body))
				switch {
				case err == nil:
					passed.Add(1)
				case bootstraptest.KeyOf(err) != wire.KeyQuantityExceeded:
					t.Errorf("%s: %v", body, err)
				}
			})
		}
		if wg.Wait(); passed.Load() != 1 {
			t.Fatalf("customer %d used the code %d times", i, passed.Load())
		}
	}
}

// From the answer to a merge on, the two are one to every limit, whatever is under way.
func TestMergeUnderLoad(t *testing.T) {
	rng := suite.Rand(t)
	w := newWorld(t, 1)
	w.once(20, "LOAD")
	for round := range 8 {
		names := []string{fmt.Sprint("a", round), fmt.Sprint("b", round)}
		for _, name := range names {
			_, err := w.put("", `{"source_id":"`+name+`"}`)
			w.ok(err)
		}
		var merged atomic.Bool
		var early, late atomic.Int32
		enough, reached := int32(1+rng.IntN(20)), make(chan struct{})
		var wg sync.WaitGroup
		for i := range 8 {
			wg.Go(func() {
				for range 8 {
					after := merged.Load()
					_, err := w.shop().Try("", "LOAD", customer(`"source_id":"`+names[i%2]+`"`))
					switch {
					case err != nil && bootstraptest.KeyOf(err) != wire.KeyQuantityExceeded:
						t.Errorf("%v", err)
					case err == nil && after:
						late.Add(1)
					case err == nil && early.Add(1) == enough:
						close(reached)
					}
				}
			})
		}
		<-reached
		_, err := w.customers.MergeCustomers(context.Background(), w.c, names[0], &wire.CustomerMerge{From: names[1]})
		w.ok(err)
		merged.Store(true)
		wg.Wait()
		if n := early.Load() + late.Load(); late.Load() > 0 && n > 20 || n < 20 {
			t.Fatalf("%d uses, %d of them after the merge, where 20 are allowed", n, late.Load())
		}
		w.shop().Declined("LOAD", customer(`"source_id":"`+names[0]+`"`), wire.KeyQuantityExceeded)
	}
}

// What a request says of who is who is written before its redemption. A crash between the
// two leaves a customer who is known better, and a retry that is the first use.
func TestCrashBetweenNamesAndRedemption(t *testing.T) {
	w := newWorld(t, 1)
	w.once(2, "A")
	guest := w.shop().Redeem("A", customer(`"email":"ann@x.de"`)).Customer
	const identity = `"source_id":"ann","email":"ann@x.de"`
	c := w.shop().Keyed("k")
	r := w.redemption.NewRedemption(&c, bootstraptest.Request(t, "A", customer(identity)))
	w.ok(r.Begin(context.Background()))
	_, known, err := r.Decide(context.Background())
	if w.ok(err); known {
		t.Fatal("answered without the log")
	}
	_, err = r.Prepare(context.Background())
	w.ok(err)
	r.Release()
	w.reopen()
	again, err := w.shop().Try("k", "A", customer(identity))
	if w.ok(err); again.Customer.ID != guest.ID {
		t.Fatalf("%+v is not %+v", again.Customer, guest)
	}
	w.shop().Declined("A", customer(`"source_id":"ann"`), wire.KeyQuantityExceeded)
}

// People share a phone. Who gives another address with it is another customer: else a
// family would share one use, and one of them would see the other's profile. Who only says
// more than before, or less, is the same one still.
func TestAPhoneIsWeakerThanAnAddress(t *testing.T) {
	w := newWorld(t, 1)
	codes := make([]string, 30)
	for i := range codes {
		codes[i] = fmt.Sprint("ROW-", i)
	}
	w.once(1, codes...)
	rows := 0
	// The last one of who uses a code that all before have used, each once; "known" is one
	// who was only created. #a, #b are addresses of the row, #p its phone.
	f := func(same bool, identity ...string) {
		t.Helper()
		rows++
		code := codes[rows]
		names := strings.NewReplacer("#ann", fmt.Sprintf(`"source_id":"ann%d"`, rows), "#bob", fmt.Sprintf(`"source_id":"bob%d"`, rows),
			"#a", fmt.Sprintf(`"email":"a%d@x.de"`, rows), "#b", fmt.Sprintf(`"email":"b%d@x.de"`, rows), "#p", fmt.Sprintf(`"phone":"+4915100%05d"`, rows))
		seen := map[string]bool{}
		for i, one := range identity {
			one, known := strings.CutPrefix(one, "known ")
			one = names.Replace(one)
			switch {
			case known:
				_, err := w.put("", "{"+one+"}")
				w.ok(err)
			case i == len(identity)-1 && same:
				w.shop().Declined(code, customer(one), wire.KeyQuantityExceeded)
			default:
				r := w.shop().Redeem(code, customer(one))
				if seen[r.Customer.ID] {
					t.Errorf("%v: the last is one of those before", identity)
				}
				seen[r.Customer.ID] = true
			}
		}
	}
	const same, another = true, false
	f(another, `#a,#p`, `#b,#p`)
	f(another, `#ann,#a,#p`, `#b,#p`)
	f(another, `#a,#p`, `#ann,#b,#p`)
	f(another, `#ann,#a,#p`, `#bob,#b,#p`)
	f(another, `#ann,#p`, `#bob,#p`)
	f(another, `#ann,#a`, `#bob,#a`)
	f(another, `known #ann,#a`, `#b,#p`, `#ann,#p`) // her own address speaks, also unsaid
	f(another, `#a,#p`, `known #ann,#b`, `#ann,#p`)
	f(same, `#a,#p`, `#b,#p`, `#b`)
	f(same, `#a,#p`, `#b,#p`, `#a,#p`)
	f(same, `#a,#p`, `#b,#p`, `#p`) // whoever had it first
	f(same, `#p`, `#a,#p`)
	f(same, `#a,#p`, `#p`)
	f(same, `#a,#p`, `#ann,#p`)
	f(same, `#a,#p`, `#ann,#a`)
	f(same, `#ann,#p`, `#a,#p`)
	f(same, `#ann,#a,#p`, `#p`)
	f(same, `known #a`, `#p`, `#a,#p`) // two guests, and nothing speaks against it
}

// The other side of it: with a new address for each order "once per customer" is once per
// address. Who has checked the phone counts by the phone.
func TestInventedAddressesMeetTheLimitOfThePhone(t *testing.T) {
	w := newWorld(t, 1)
	w.limited("Once", `{"scope":"per_customer_per_campaign","redemptions":1},{"scope":"per_identifier","identifier":"phone","redemptions":1}`, "")
	w.shop().Add("Once", "ONCE", `{}`)
	const phone = `"phone":"+491512345678"`
	identity := func(mail string) string {
		return `,"order":{"amount":1000},"identifiers":{` + phone + `}` + customer(`"email":"`+mail+`",`+phone)
	}
	w.shop().Redeem("ONCE", identity("a@x.de"))
	if e := w.shop().Declined("ONCE", identity("b@x.de"), wire.KeyQuantityExceeded); e.LimitScope != wire.ScopePerIdentifier {
		t.Errorf("%+v", e)
	}
}
