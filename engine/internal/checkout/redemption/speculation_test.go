package redemption_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestStaleFollowerFollowsTheCurrentReservation(t *testing.T) {
	// Each code is worth three units at 10.00.
	offers := map[string]string{
		"card":       `"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":3000}}`,
		"unit limit": `"limits":[{"scope":"per_code","units":3}],"voucher":{"type":"DISCOUNT_VOUCHER","discount":` + everyItemFree + `,"redemption":{"quantity":null}}`,
	}

	reserve := func(units int64) func(*bootstraptest.World) {
		return func(w *bootstraptest.World) { w.Validate("SALE", saleCart("ann", units, 1000)+saleSession("cart")) }
	}
	release := func(w *bootstraptest.World) { w.OK(w.Redemption.EndSession(w.Context(), w.Call, "cart")) }

	cases := map[string]struct {
		applied, missed func(*bootstraptest.World)
		want            int64
	}{
		"created":   {release, reserve(1), 1000},
		"increased": {reserve(1), reserve(2), 2000},
		"decreased": {reserve(3), reserve(2), 2000},
		"released":  {reserve(1), release, 3000},
	}

	for kind, offer := range offers {
		for name, c := range cases {
			t.Run(kind+"/"+name, func(t *testing.T) {
				cluster := bootstraptest.NewCluster(t, 2, bootstraptest.StableLeader)
				leader, follower := cluster.Nodes[0], cluster.Nodes[1]

				leader.Campaign(`{"name":"sale",` + offer + `}`)
				leader.Add("sale", "SALE", `{}`)
				c.applied(leader)

				req := bootstraptest.Request(t, "SALE", saleCart("ann", 3, 1000)+saleSession("cart"))
				response := follower.RedeemWhileStale(req, func() { c.missed(leader) })

				if got := response.Order.TotalDiscountAmount; got != c.want {
					t.Errorf("deduction = %d, want %d", got, c.want)
				}
			})
		}
	}
}

func TestStaleFollowerDoesNotCountInThePeriodOfAReleasedReservation(t *testing.T) {
	cluster := bootstraptest.NewCluster(t, 2, bootstraptest.StableLeader)
	leader, follower := cluster.Nodes[0], cluster.Nodes[1]

	leader.Campaign(`{"name":"sale","limits":[{"scope":"per_campaign","redemptions":1,"period":"day"}],` +
		`"voucher":{"type":"DISCOUNT_VOUCHER","discount":` + everyItemFree + `,"redemption":{"quantity":null}}}`)
	leader.Add("sale", "SALE", `{}`)

	const day = 24 * time.Hour
	now := leader.Clock.Now()
	cart := saleCart("ann", 1, 1000) + saleSession("cart")

	cluster.Advance(now.Truncate(day).Add(day - time.Minute).Sub(now))
	leader.Validate("SALE", cart)
	cluster.Advance(2 * time.Minute)

	follower.RedeemWhileStale(bootstraptest.Request(t, "SALE", cart), func() {
		leader.OK(leader.Redemption.EndSession(t.Context(), leader.Call, "cart"))
	})

	_ = leader.Declined("SALE", saleCart("bob", 1, 1000), wire.KeyQuantityExceeded)
}

func TestBatchItemsShareAReadIndex(t *testing.T) {
	const items = 100

	metrics := prometheus.NewRegistry()
	cluster := bootstraptest.NewCluster(t, 2, bootstraptest.StableLeader, bootstraptest.MetricsOf("b", metrics))

	follower := cluster.Nodes[1]
	follower.Create("CARD", `{"gift":{"amount":100000}}`)

	readIndexes := func() (count float64) {
		for labels, value := range bootstraptest.Gathered(t, metrics, "scrip_raftstore_proofs_total") {
			if strings.Contains(labels, "shard") {
				count += value
			}
		}

		return count
	}

	item := wire.BatchItem{RedeemRequest: *bootstraptest.Request(t, "CARD", `,"order":{"amount":100}`+saleSession("cart"))}
	batch := &wire.BatchRequest{Redemptions: slices.Repeat([]wire.BatchItem{item}, items)}

	before := readIndexes()
	follower.OK(follower.Redemption.RedeemBatch(t.Context(), follower.Call, batch, new(wire.BatchResponse)))

	if got := readIndexes() - before; got != 1 {
		t.Errorf("read indexes = %v, want 1", got)
	}
	if balance := follower.Voucher("CARD").Gift.Balance.Value; balance != 90000 {
		t.Errorf("balance = %d, want 90000", balance)
	}
}

func TestStaleFollowerKeepsAProfileThatIsSetBack(t *testing.T) {
	cluster := bootstraptest.NewCluster(t, 2, bootstraptest.StableLeader)
	leader, follower := storefront{&world{World: cluster.Nodes[0]}}, cluster.Nodes[1]

	code := leader.offer(amountOffOrder(100))
	customer := func(newsletter string) string {
		return `"order":{"amount":1000},"customer":{"source_id":"ann","metadata":{"newsletter":` + newsletter + `}}`
	}

	leader.sell(900, withCodes(code), customer("false"))

	optOut := bootstraptest.Request(t, code, ","+customer("false"))
	follower.RedeemWhileStale(optOut, func() { leader.sell(900, withCodes(code), customer("true")) })

	stored, err := leader.Customers.Customer(t.Context(), leader.Call, "ann")
	leader.OK(err)

	if got, _ := stored.Metadata.Field("newsletter"); string(got) != "false" {
		t.Errorf("newsletter = %s, want false", got)
	}
}

func TestStaleFollowerPrefersTheCodeWithTheExactText(t *testing.T) {
	cluster := bootstraptest.NewCluster(t, 2, bootstraptest.StableLeader)
	leader, follower := cluster.Nodes[0], cluster.Nodes[1]

	leader.Create("AB-CD", `{"discount":{"type":"AMOUNT","amount_off":100}}`)

	response := follower.RedeemWhileStale(bootstraptest.Request(t, "ABCD", `,"order":{"amount":1000}`), func() {
		leader.Create("ABCD", `{"discount":{"type":"AMOUNT","amount_off":200}}`)
	})

	if got := response.Order.TotalDiscountAmount; got != 200 {
		t.Errorf("deduction = %d, want 200", got)
	}
}
