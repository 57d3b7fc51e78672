package dialect

import (
	"strings"
	"testing"
)

// TestRestrictionsAreKept reads two rows, of which only the second is restricted or ended by the last column.
func TestRestrictionsAreKept(t *testing.T) {
	t.Parallel()

	const (
		shopify  = "Name,Value,Value Type,"
		woo      = "code,discount_type,amount,"
		rule     = "code,simple_action,discount_amount,"
		mageworx = "Card Code,Card Balance,"
		adobe    = "Code,Balance,"
		lost     = "lost"
	)

	for _, tc := range []struct{ format, header, row, free, restricted, want string }{
		{"shopify", shopify + "Combines with Order Discounts", "A,-10,percentage", "1", "", lost},
		{"shopify", shopify + "Combines with Product Discounts", "A,-10,percentage", "true", "false", lost},
		{"shopify", shopify + "Combines with Order Discounts,Combines with Shipping Discounts", "A,-10,percentage,1", "1", "", lost},
		{"shopify", shopify + "Context", "A,-10,percentage", "all", "markets", lost},
		{"shopify", shopify + "Usage Limit Per Code", "A,-10,percentage", "Unlimited", "-1", "Redemption Quantity=-1"},
		{"shopify-gift-cards", "Code,Balance,Disabled At", "A,5", "", "2026-04-01", "Active=false"},
		{"woocommerce", woo + "date_expires_gmt", "A,percent,10", "", "2026-06-30T22:00:00", "Expiration Date=2026-06-30T22:00:00Z"},
		{"woocommerce", woo + "date_created,status", "A,percent,10,2031-01-01T09:00:00", "publish", "future", "Start Date=2031-01-01T09:00:00"},
		{"woocommerce", woo + "status", "A,percent,10", "publish", "future", "Active=false"},
		{"woocommerce", woo + "meta_data", "A,percent,10", "[]", "[{'key': 'roles'}]", lost},
		{"magento", "Coupon Code,Times Used,Uses", "A,", "No", "Yes", "Redeemed Quantity=1"},
		{"magento-rules", rule + "stop_rules_processing", "A,by_percent,10", "0", "1", lost},
		{"magento-rules", rule + "product_ids", "A,by_percent,10", "NULL", "17", lost},
		{"magento-rules", rule + "discount_step", "A,by_percent,10", "1", "3", lost},
		{"magento-rules", rule + "updated_in", "A,by_percent,10", "2147483647", "1772355600", lost},
		{"mageworx-gift-cards", mageworx + "Store Code", "A,5", "us", "eu", lost},
		{"mageworx-gift-cards", mageworx + "Group Name", "A,5", "", "Wholesale", lost},
		{"mageworx-gift-cards", mageworx + "Card Status", "A,5", "1", "2", "Active=false"},
		{"adobe-gift-cards", adobe + "Website", "A,5", "Main", "Outlet", lost},
		{"adobe-gift-cards", adobe + "Status", "A,5", "Available", "Expired", "Active=false"},
		{"adobe-gift-cards", adobe + "Status", "A,5", "Available", "Used", "Active=false"},
		{"talon-one", "value,is_reservation_mandatory", "A", "false", "true", lost},
		{"talon-one", "value,campaignid", "A", "7", "8", lost},
		{"talon-one", "value,deleted_changelogid", "A", "0", "91", "refused"},
		{"stripe", "code,livemode", "A", "true", "false", lost},
		{"stripe-coupons", "id,percent_off,livemode", "A,10", "true", "false", lost},
		{"odoo", "code,program_type,points", "A,coupons", "1", "0", "Redeemed Quantity=1"},
		{"odoo", "code,program_type,use_count", "A,coupons", "0", "1", "Redeemed Quantity=1"},
		{"vendure", "couponCode,timesUsed,actions,deletedAt", "A,0," + vendureAction, "", "2026-04-01", "refused"},
	} {
		t.Run(tc.format+"/"+tc.header[strings.LastIndex(tc.header, ",")+1:], func(t *testing.T) {
			t.Parallel()

			header := strings.Split(tc.header, ",")

			o, err := Named(tc.format, header)
			if err != nil {
				t.Fatal(err)
			}

			read := func(last string) string {
				result := translate(o, [][]string{append(strings.SplitN(tc.row, ",", len(header)-1), last)})[0]
				if len(o.Lost()) > 0 {
					return lost
				}

				return result
			}

			if got := read(tc.free); got == lost || strings.Contains(got, "refused") || strings.Contains(got, tc.want) {
				t.Errorf("with %q: %s", tc.free, got)
			}

			if got := read(tc.restricted); !strings.Contains(got, tc.want) {
				t.Errorf("with %q: %s, want %s", tc.restricted, got, tc.want)
			}
		})
	}
}

const vendureAction = `[{"code":"order_percentage_discount","args":[{"name":"discount","value":"10"}]}]`
