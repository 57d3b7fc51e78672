package loyalty

import (
	"cmp"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// referredOrder is an order with its own friend and referrer. The friend has a wallet and earns points.
type referredOrder struct {
	*world
	name                   string // of the order and the friend
	referralCode           string
	walletCard, memberCard string

	mugs        int
	giftCard    string            // the latest one used
	redemptions map[string]string // the latest ID, by code
	history     []string          // the actions that succeeded
}

// orderRewards is what an order has earned its friend and referrer.
type orderRewards struct {
	credit, points int64
	activeRewards  int
}

const (
	discountCode       = "TEN"
	initialWalletValue = 100
)

func (w *world) newReferredOrder(name string) *referredOrder {
	assign := func(customer, campaign string) string {
		return w.publish(fmt.Sprintf(`{"customer":{"source_id":%q},"campaign":%q}`, customer, campaign)).Voucher.Code
	}

	return &referredOrder{
		world:        w,
		name:         name,
		referralCode: assign(name+"-referrer", "Friends"),
		walletCard:   assign(name, "Wallet"),
		memberCard:   assign(name, "club"),
		mugs:         4,
		redemptions:  map[string]string{},
	}
}

var orderActions = map[string]func(*referredOrder) error{
	"refer":           func(o *referredOrder) error { return o.redeem(o.referralCode) },
	"discount":        func(o *referredOrder) error { return o.redeem(discountCode) },
	"card":            func(o *referredOrder) error { return o.payByCard(100_00) },
	"card-part":       func(o *referredOrder) error { return o.payByCard(30_00) },
	"undo-card":       func(o *referredOrder) error { return o.undo(o.giftCard) },
	"pay-nothing":     func(o *referredOrder) error { return o.update(`{"status":"PAID","amount":0}`) },
	"pay-all":         func(o *referredOrder) error { return o.update(`{"status":"PAID",` + mugLines(o.mugs) + `}`) },
	"undo-referral":   func(o *referredOrder) error { return o.undo(o.referralCode) },
	"undo-discount":   func(o *referredOrder) error { return o.undo(discountCode) },
	"pay":             func(o *referredOrder) error { return o.update(`{"status":"PAID"}`) },
	"pay-less":        func(o *referredOrder) error { return o.update(`{"status":"PAID",` + mugLines(1) + `}`) },
	"cancel":          func(o *referredOrder) error { return o.update(`{"status":"CANCELED"}`) },
	"return":          (*referredOrder).returnMug,
	"shrink":          func(o *referredOrder) error { return o.resize(max(o.mugs-2, 1)) },
	"grow":            func(o *referredOrder) error { return o.resize(o.mugs + 1) },
	"change-referral": func(o *referredOrder) error { return o.changeCodeTo(o.referralCode) },
	"change-discount": func(o *referredOrder) error { return o.changeCodeTo(discountCode) },
}

// suspension is a cancellation that keeps the codes. Only fixed lifecycles have it.
const suspension = "suspend"

func actionNamed(name string) func(*referredOrder) error {
	if name == suspension {
		return func(o *referredOrder) error { return o.update(`{"status":"CANCELED","keep_codes":true}`) }
	}

	return orderActions[name]
}

// try performs an action unless the order's state rules it out.
func (o *referredOrder) try(action string) {
	if err := actionNamed(action)(o); !domain.IsPermanentError(err) {
		o.OK(err)
		o.history = append(o.history, action)
	}
}

func mugLines(quantity int) string {
	return fmt.Sprintf(`"items":[{"product_id":"mug","quantity":%d,"price":1000}]`, quantity)
}

func (o *referredOrder) redeem(code string) error {
	key := fmt.Sprint(o.name, "-", len(o.history))

	redemption, err := o.Try(key, code, fmt.Sprintf(`,"customer":%q,"order":{"source_id":%[1]q,%s}`, o.name, mugLines(o.mugs)))
	if err == nil {
		o.redemptions[code] = redemption.ID
	}

	return err
}

func (o *referredOrder) payByCard(balance int64) error {
	o.giftCard = cmp.Or(o.giftCard, o.name) + "-card"
	o.Create(o.giftCard, fmt.Sprintf(`{"gift":{"amount":%d}}`, balance))

	return o.redeem(o.giftCard)
}

func (o *referredOrder) undo(code string) error {
	_, err := o.Orders.Rollback(o.Context(), o.Call, o.redemptions[code], new(wire.RollbackRequest))

	return err
}

func (o *referredOrder) update(body string) error {
	update := new(wire.OrderPut)
	o.OK(update.Decode([]byte(body)))

	_, err := o.Orders.UpdateOrder(o.Context(), o.Call, o.name, update)

	return err
}

func (o *referredOrder) returnMug() error {
	sale := cmp.Or(o.redemptions[o.referralCode], o.redemptions[o.giftCard], o.redemptions[discountCode])
	request := &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: "mug"}}}
	_, err := o.Orders.Return(o.Context(), o.Call, sale, request)

	return err
}

func (o *referredOrder) resize(mugs int) error {
	_, err := o.change(`{"order":{` + mugLines(mugs) + `}}`)
	if err == nil {
		o.mugs = mugs
	}

	return err
}

func (o *referredOrder) changeCodeTo(code string) error {
	changed, err := o.change(fmt.Sprintf(`{"redeemables":[{"object":"voucher","id":%q}]}`, code))
	if err == nil {
		o.redemptions[code] = changed.Redemptions[0].ID
	}

	return err
}

func (o *referredOrder) change(body string) (*wire.RedeemResponse, error) {
	changed := new(wire.RedeemResponse)

	return changed, o.Changes.ChangeOrder(o.Context(), o.Call, o.name, bootstraptest.Decode[wire.OrderChange](o, body), changed)
}

func (o *referredOrder) earned() (r orderRewards) {
	r.points, _ = o.valueOf(o.memberCard)
	r.credit, _ = o.valueOf(o.walletCard)
	r.credit -= initialWalletValue

	for _, reward := range o.thanks(o.name + "-referrer") {
		if reward.Active {
			r.activeRewards++
		}
	}

	return r
}
