package test

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/wire"
)

// filesWith are the files of the data directory that hold some bytes.
func (w *world) filesWith(b []byte) (found []string) {
	w.t.Helper()
	var look func(dir string)
	look = func(dir string) {
		names, err := w.fs.List(dir)
		w.ok(err)
		for _, name := range names {
			name = w.fs.PathJoin(dir, name)
			info, err := w.fs.Stat(name)
			if err == nil && info.IsDir() {
				look(name)
				continue
			}
			data, err := durable.ReadFile(w.fs, name)
			if !errors.Is(err, fs.ErrNotExist) { // else it was removed meanwhile
				w.ok(err)
			}
			if bytes.Contains(data, b) {
				found = append(found, name)
			}
		}
	}
	look(w.cfg.Dir)
	return found
}

// Without it the key of a deleted customer's profile stands beside the profile in an old file of the log, or in a table of its
// store, on every copy of the disk: in a quiet shop for weeks.
func TestNoFileHasAKeyOfAnErasedCustomer(t *testing.T) {
	w, ctx := newWorld(t, 1, func(c *Config) { c.ShowMails = true }), context.Background()
	ann, err := w.put("", `{"source_id":"ann-7","name":"Ann Unforgettable","email":"ann@unforgettable.example","phone":"+49 151 7654321"}`)
	w.ok(err)
	key := w.dataKey(ann.ID)
	_, err = w.put("", `{"source_id":"ann-7","description":"moved"}`) // the log now has the customer twice
	w.ok(err)
	if len(w.filesWith(key)) == 0 {
		t.Fatal("no file has the key: this test tests nothing")
	}
	w.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	const told = `{"deliver_to":"Elm Road 9"}`
	r := w.shop().Redeem("MANY", `,"customer":{"source_id":"ann-7"},"order":{"amount":900,"metadata":`+told+`,"items":[{"product_id":"p","amount":900,"metadata":`+told+`}]},"metadata":`+told)
	_, err = w.events.TrackEvent(ctx, w.c, bootstraptest.Decode[wire.CustomEvent](t, `{"event":"called","customer":{"source_id":"ann-7"},"metadata":`+told+`}`))
	w.ok(err)
	_, err = w.orders.Rollback(ctx, w.c, r.ID, bootstraptest.Decode[wire.RollbackRequest](t, `{"metadata":`+told+`}`))
	w.ok(err)
	mail := &Mail{To: "Ann@unforgettable.example", Template: mails.SignInCode, Values: map[string]string{"code": "123456"}}
	w.ok(w.access.SendMail(ctx, &w.c, mail)) // nobody sends it here, so it would stay for a week
	w.clock.Advance(time.Second)
	w.ok(w.forget("", "ann-7"))
	w.clock.Advance(time.Second)
	w.node.PurgeErased(ctx)
	if w.node.PurgePending() {
		t.Error("something is still owed")
	}
	for _, left := range [][]byte{key, []byte("Unforgettable"), []byte("unforgettable.example"), []byte("ann-7"), []byte("7654321"), []byte("123456"), []byte("Elm Road")} {
		if files := w.filesWith(left); len(files) > 0 {
			t.Errorf("%q is in %q", left, files)
		}
	}
}
