//go:build e2e

package test

import (
	"encoding/json"
	"os"
	"strings"
	"time"

	natsserver "github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// tellSources is a shop that redeems by a queue, with the message of the manual, and once by a message that nobody can read.
func tellSources(s *surface) {
	q, err := natsserver.NewServer(&natsserver.Options{Host: "127.0.0.1", Port: natsserver.RANDOM_PORT, JetStream: true, StoreDir: s.TempDir(), NoLog: true, NoSigs: true})
	s.ok(err)
	q.Start()
	defer q.Shutdown()
	if !q.ReadyForConnections(time.Minute) {
		s.Fatal("the queue does not start")
	}
	conn, err := nats.Connect(q.ClientURL())
	s.ok(err)
	defer conn.Close()
	js, err := jetstream.New(conn)
	s.ok(err)
	_, err = js.CreateStream(s.ctx, jetstream.StreamConfig{Name: "COMMANDS", Subjects: []string{"commands"}})
	s.ok(err)
	send := func(body string) {
		s.Helper()
		_, err := js.Publish(s.ctx, "commands", []byte(body))
		s.ok(err)
	}
	ask := func(want int, method, path, body string, into any) {
		s.Helper()
		status, answer := s.send(method, path, "application/json", body)
		if status != want || into != nil && json.Unmarshal([]byte(answer), into) != nil {
			s.Fatalf("%s %s: %d %s", method, path, status, answer)
		}
	}
	project, err := s.c.Project(s.ctx)
	s.ok(err)
	all := "/management/v1/projects/" + project.ID + "/sources"
	var source wire.Source
	var list struct{ Data []wire.Source }
	ask(400, "POST", all, `{"address":"postgres://db.internal/shop"}`, nil)
	ask(200, "POST", all, `{"name":"Shop","address":"nats://`+q.Addr().String()+`"}`, &source)
	if ask(200, "GET", all, "", &list); len(list.Data) != 1 || list.Data[0].Name != "Shop" || source.KeyID == "" {
		s.Errorf("%+v", list)
	}
	manual, err := os.ReadFile("../docs/guides/webhooks.md")
	s.ok(err)
	_, message, _ := strings.Cut(string(manual), "<!-- message -->\n```json\n")
	message, _, _ = strings.Cut(message, "```")
	s.voucher("AUTUMN-10", func(*wire.VoucherCreate) {})
	send(message)
	send(message)
	send("hello")
	one := all + "/" + source.ID
	await.Until(s, "the messages", func() bool {
		ask(200, "GET", one, "", &source)
		return source.Taken == 1 && source.Known == 1 && source.DeadLetters == 1
	})
	if v, err := s.c.Voucher(s.ctx, "AUTUMN-10"); err != nil || v.Redemption.RedeemedQuantity != 1 {
		s.Errorf("%+v, %v", v, err)
	}
	var letters struct{ Data []wire.DeadLetter }
	ask(200, "GET", one+"/dead-letters", "", &letters)
	if len(letters.Data) != 1 || letters.Data[0].Body != "hello" {
		s.Fatalf("%+v", letters)
	}
	letter := one + "/dead-letters/" + letters.Data[0].ID
	ask(400, "POST", letter+"/retry", "", nil)
	ask(204, "DELETE", letter, "", nil)

	// Commands have the rights of a key, and no more.
	own := source.KeyID
	var key wire.APIKey
	ask(200, "POST", "/v1/keys", `{"name":"reader","role":"VIEWER"}`, &key)
	ask(200, "PUT", one, `{"key_id":"`+key.ID+`"}`, &source)
	s.voucher("READER", func(*wire.VoucherCreate) {})
	send(`{"id":"reader","type":"redemption.create","body":{"redeemables":[{"object":"voucher","id":"READER"}]}}`)
	await.Until(s, "the refusal", func() bool { ask(200, "GET", one, "", &source); return source.DeadLetters == 1 })
	ask(200, "GET", one+"/dead-letters", "", &letters)
	if !strings.HasPrefix(letters.Data[0].Reason, wire.KeyForbidden) {
		s.Errorf("%+v", letters)
	}
	ask(200, "PUT", one, `{"key_id":"`+own+`"}`, &source)
	ask(204, "POST", one+"/dead-letters/"+letters.Data[0].ID+"/retry", "", nil)
	if v, err := s.c.Voucher(s.ctx, "READER"); err != nil || v.Redemption.RedeemedQuantity != 1 {
		s.Errorf("%+v, %v", v, err)
	}
	ask(200, "PUT", one, `{"active":false}`, &source)
	if source.Active {
		s.Error("the source is still active")
	}
	ask(204, "DELETE", one, "", nil)
	ask(404, "GET", one, "", nil)
}
