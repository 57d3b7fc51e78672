//go:build e2e

package test

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/scrip-engine/scrip/wire"
)

// tellWebhooks is a shop whose own system hears of a new code, and checks who has told it.
func tellWebhooks(s *surface) {
	type heard struct {
		id, stamp, signature string
		body                 []byte
	}
	came := make(chan heard, 100)
	shop := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			s.Error(err)
		}
		came <- heard{r.Header.Get("Webhook-Id"), r.Header.Get("Webhook-Timestamp"), r.Header.Get("Webhook-Signature"), body}
	}))
	defer shop.Close()
	ask := func(want int, method, path, body string, into any) {
		s.Helper()
		status, answer := s.send(method, path, "application/json", body)
		if status != want || into != nil && json.Unmarshal([]byte(answer), into) != nil {
			s.Fatalf("%s %s: %d %s", method, path, status, answer)
		}
	}
	project, err := s.c.Project(s.ctx)
	s.ok(err)
	all := "/management/v1/projects/" + project.ID + "/webhooks"
	var hook wire.Webhook
	var list struct{ Data []wire.Webhook }
	if ask(200, "GET", all, "", &list); len(list.Data) != 0 {
		s.Errorf("%+v is there already", list)
	}
	ask(400, "POST", all, `{"target_url":"no address","events":["*"]}`, nil)
	ask(200, "POST", all, `{"target_url":"`+shop.URL+`/hooks","events":["voucher.created"]}`, &hook)
	if ask(200, "GET", all, "", &list); len(list.Data) != 1 || list.Data[0].Secret != "" {
		s.Errorf("%+v", list)
	}
	_, err = s.c.CreateVoucher(s.ctx, "HEARD-1", &wire.VoucherCreate{Type: wire.VoucherDiscount, Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](100)}})
	s.ok(err)
	got := <-came
	var event wire.Event
	var seconds int64
	s.ok(json.Unmarshal([]byte(got.stamp), &seconds))
	signer, err := standardwebhooks.NewWebhook(hook.Secret)
	s.ok(err)
	signature, err := signer.Sign(got.id, time.Unix(seconds, 0), got.body)
	s.ok(err)
	if json.Unmarshal(got.body, &event) != nil || event.Data.Code != "HEARD-1" || got.signature != signature {
		s.Errorf("%+v came: %s", got, got.body)
	}

	one := all + "/" + hook.ID
	var sent struct{ Data []wire.WebhookDelivery }
	for len(sent.Data) == 0 { // it is written down a moment later
		ask(200, "GET", one+"/deliveries", "", &sent)
	}
	var again wire.WebhookDelivery
	ask(200, "POST", one+"/deliveries/"+sent.Data[0].ID, "", &again)
	if second := <-came; second.id != got.id || again.Status != 200 {
		s.Errorf("%+v was sent again, and %s came", again, second.id)
	}
	tested, err := s.c.SendTestEvent(s.ctx, &wire.TestEventSend{Type: wire.EventOrderPaid, Receiver: hook.ID})
	s.ok(err)
	if third := <-came; third.id != tested.Event.ID || json.Unmarshal(third.body, &event) != nil || !event.Test {
		s.Errorf("%s came, and %+v was sent as a test", third.body, tested)
	}
	if ask(200, "GET", one+"/deliveries", "", &sent); sent.Data[0].ID != tested.Event.ID {
		s.Errorf("%+v was sent last", sent.Data[0])
	}
	ask(200, "GET", one, "", nil)
	ask(200, "PUT", one, `{"active":false}`, nil)
	if ask(200, "GET", one, "", &hook); hook.Active {
		s.Error("the webhook is still active")
	}
	changeSecret(s, one, hook.Secret, ask, func() (http.Header, []byte) {
		ask(200, "POST", one+"/deliveries/"+sent.Data[0].ID, "", &again)
		next := <-came
		return http.Header{"Webhook-Id": {next.id}, "Webhook-Timestamp": {next.stamp}, "Webhook-Signature": {next.signature}}, next.body
	})
	ask(204, "DELETE", one, "", nil)
	ask(404, "GET", one, "", nil)
	if ask(200, "GET", all, "", &list); len(list.Data) != 0 {
		s.Errorf("%+v is still there", list)
	}
}

// changeSecret replaces the secret of a webhook. The published library of Standard Webhooks takes what comes by the old secret
// and by the new one, until the old one has ended.
func changeSecret(s *surface, hook, old string, ask func(want int, method, path, body string, into any), next func() (http.Header, []byte)) {
	s.Helper()
	var now wire.Webhook
	if ask(200, "PUT", hook, `{"new_secret":true,"old_secret_hours":72}`, &now); now.Secret == "" || now.Secret == old || now.OldSecretUntil == 0 {
		s.Errorf("%+v has no new secret, or does not say how long the old one signs", now)
	}
	takes := func(secret string, want bool) {
		s.Helper()
		receiver, err := standardwebhooks.NewWebhook(secret)
		s.ok(err)
		head, body := next()
		if err := receiver.Verify(body, head); (err == nil) != want {
			s.Errorf("%s for %s: %v", head, secret, err)
		}
	}
	takes(old, true)
	takes(now.Secret, true)
	ask(200, "PUT", hook, `{"old_secret_hours":0}`, nil)
	takes(old, false)
	takes(now.Secret, true)
	ask(400, "PUT", hook, `{"old_secret_hours":721}`, nil)
}
