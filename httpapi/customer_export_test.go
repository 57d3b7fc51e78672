package httpapi

import "testing"

func TestOwnerExportsOneCustomer(t *testing.T) {
	s := startClub(t)
	s.pay(false, "TEN")
	s.admin(post, "/v1/orders", `{"source_id":"of-bob","amount":100,"customer":{"source_id":"bob"}}`)
	s.admin(post, "/v1/events", `{"event":"visit","customer":{"source_id":"ann"},"metadata":{"page":"shoes"}}`)

	all := s.want(200, "olga", get, "/v1/customers/ann/export", "")
	s.team.has(all, `"code":"ANNS"`, `"source_id":"o"`, `"product_id":"shirt"`, `"code":"TEN"`, `"page":"shoes"`)
	s.lacks(all, "of-bob", "incomplete")

	s.has(s.call("olga", get, "/staff/v1/audit?event=customer.exported", ""), jsonFields{"total": "1"})
	s.want(403, "sue", get, "/v1/customers/ann/export", "")
	s.want(404, "olga", get, "/v1/customers/nobody/export", "")

	key := s.admin(post, "/v1/keys", `{"role":"ADMIN","scopes":["exports"]}`)
	s.sessions["EXPORTS"] = key["app_id"] + " " + key["app_token"]
	s.want(403, "EXPORTS", get, "/v1/customers/ann/export", "")
}

func TestPortalExportOmitsTheTeamAndItsReasons(t *testing.T) {
	s := startClub(t)
	s.pay(false, "TEN", "CARD")

	s.want(200, "olga", post, "/v1/vouchers/ANNS/balance", `{"amount":5,"reason":"internal: adjusted"}`)
	s.want(200, "olga", post, "/v1/orders/o/returns", `{"items":[{"product_id":"shirt"}],"reason":"internal: returned"}`)
	s.want(200, "olga", post, "/v1/orders/o/returns", `{"amount":100,"reason":"internal: refunded"}`)
	s.want(200, "olga", post, "/v1/orders/o/changes", `{"returned_items":[{"line":0}],"reason":"internal: changed"}`)
	s.want(200, "olga", post, "/v1/orders/o/rollbacks", `{"reason":"internal: rolled back"}`)
	s.want(200, "olga", post, "/v1/orders/o/cancellation", `{}`)

	member := s.call("olga", get, "/staff/v1/session", "")["member.id"]
	s.team.has(s.want(200, "olga", get, "/v1/customers/ann/export", ""), member)

	own := s.want(200, "", get, "/portal/v1/export", "", "Cookie", s.portalCookie("ann"))
	s.team.has(own, `"refund_amount"`)
	s.lacks(own, "internal:", member, "olga")
}
