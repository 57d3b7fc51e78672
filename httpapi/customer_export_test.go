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
